package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import org.junit.jupiter.api.Test;

class OlderHostTest {
  private final BadArguments lacks = new BadArguments("limiter has no parameter 'limit'; it takes [permits]");

  @Test
  void anOlderHostThatLacksANameIsCalledTooOld() {
    assertThat(OlderHost.explained(lacks, "holdfast/0.1.0", "0.3.0")).isInstanceOf(BadArguments.class)
        .hasMessage(lacks.getMessage() + ". If the name is right, the host is too old: it has version 0.1.0, "
            + "and this client 0.3.0. Upgrade the host");
    assertThat(OlderHost.explained(new NoSuchOperation("queue has no operation 'pause'"), "holdfast/0.9.0", "0.10.0"))
        .isInstanceOf(NoSuchOperation.class).hasMessageContaining("too old");
  }

  @Test
  void otherRefusalsStayAsTheyAre() {
    BadArguments other = new BadArguments("it is negative");
    assertThat(OlderHost.explained(other, "holdfast/0.1.0", "0.3.0")).isSameAs(other);
    assertThat(OlderHost.explained(lacks, "holdfast/0.3.0", "0.3.1")).isSameAs(lacks);
    assertThat(OlderHost.explained(lacks, "holdfast/development", "0.3.0")).isSameAs(lacks);
    assertThat(OlderHost.explained(lacks, "holdfast/0.1.0", null)).isSameAs(lacks);
  }
}
