package io.holdfast.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start gets more time from systemd only while it reads. */
class ProcessReadsTest {
  @Test
  void readingIsProgressAndATrickleOfHeartbeatsIsNot(@TempDir Path directory) throws IOException {
    Path counters = directory.resolve("io");
    ProcessReads reads = new ProcessReads(counters);
    assertThat(reads.poll()).as("without counters").isEmpty();

    for (long megabytes = 1; megabytes < 20; megabytes++) {
      Files.writeString(counters, "rchar: " + (megabytes << 20) + "\nwchar: " + (megabytes << 30) + "\n");
      assertThat(reads.poll()).isEmpty();
    }
    Files.writeString(counters, "rchar: " + (5_000L << 20) + "\nwchar: 0\n");

    assertThat(reads.poll()).hasValue("reading the journal: 5000 MB so far");
    assertThat(reads.poll()).isEmpty();
  }
}
