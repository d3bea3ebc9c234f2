package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramNameTest {
  /** No specification promises the property that has the name. Without it, every program is called "java". */
  @Test
  void theJvmTellsWhichProgramItRuns() {
    assertThat(ProgramName.ofProcess()).matches("\\S+ " + ProcessHandle.current().pid()).doesNotStartWith("java ");
  }
}
