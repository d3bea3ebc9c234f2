package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
  /** As every version has written it for a host without a cluster. */
  private static final String ALONE = """
      {
        "format" : 1,
        "node" : "ahqr1eg07sm6g",
        "begun" : true
      }""";

  @TempDir
  Path directory;

  private Path file() {
    return directory.resolve("journal.json");
  }

  @Test
  void theFileOfALoneHostIsReadAndWrittenAsBeforeThereWereClusters() throws Exception {
    Files.writeString(file(), ALONE);
    JournalFile read = JournalFile.read(directory);
    assertThat(read).isEqualTo(new JournalFile("ahqr1eg07sm6g", true, "", ""));
    read.write(directory);
    assertThat(Files.readString(file())).isEqualToNormalizingNewlines(ALONE);
  }

  @Test
  void aVoterRemembersItsClusterAndItsName() throws Exception {
    Files.writeString(file(), ALONE);
    JournalFile joined = JournalFile.read(directory).inCluster(directory, "2290bbq1dutli", "host");
    assertThat(joined).isEqualTo(new JournalFile("ahqr1eg07sm6g", true, "2290bbq1dutli", "host"));
    assertThat(JournalFile.read(directory)).isEqualTo(joined);
  }
}
