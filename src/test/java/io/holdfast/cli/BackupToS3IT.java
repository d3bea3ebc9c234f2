package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.host.KeptHost;
import io.holdfast.journal.Events;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.server.settings.Terminal;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/backups.md, through the launcher and with a real S3 server. */
@ReleaseTest
class BackupToS3IT {
  private static final String ARCHIVE = "s3://backups/our shop/é";

  @TempDir
  private Path directory;

  private Ended run(Map<String, String> environment, int code, String... arguments) throws Exception {
    Ended ended = HoldfastProcess.start(directory, environment, arguments).ended();
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    assertThat(ended.toString()).doesNotContain(S3Server.KEY_ID, S3Server.SECRET, "another secret");
    return ended;
  }

  private String top(String at) {
    try {
      return String.join("\n", CommandRun.run(directory, Map.of(), "top", "--once", "--at", at).out());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aHostIsBackedUpAndRestoredAndGoesOnWhenTheBucketIsGone() throws Exception {
    assumeTrue(Terminal.ofProcess().program("weed").isPresent(), "SeaweedFS is not installed");
    try (S3Server s3 = new S3Server(directory.resolve("s3"));
        HoldfastProcess host = HoldfastProcess.start(directory, Map.of(), "serve", "--bridge", "127.0.0.1:0",
            "--declare", "hits=counter")) {
      String at = host.awaitBridge();
      s3.awaitBucket();
      Map<String, String> keys = s3.environment();
      try (HoldfastProcess backup = HoldfastProcess.start(directory, keys, "backup", "run", ARCHIVE, "--every", "200ms",
          "--at", at)) {
        String first = backup.awaitLine("20").split(" ")[0];
        run(keys, 0, "call", "--at", at, "hits", "add", "7");
        assertThat(backup.awaitLine("20")).contains("backup 2 added");
        assertThat(top(at)).contains("Backup to " + ARCHIVE + ": the last good one is ");
        assertThat(run(keys, 0, "backup", "list", ARCHIVE + "/").out()).hasSize(3);
        assertThat(run(keys, 0, "backup", "check", ARCHIVE).err().toString()).contains("no problems in 2 backups");
        run(keys, 0, "backup", "restore", ARCHIVE, "--data", "latest");
        run(keys, 0, "backup", "restore", ARCHIVE, "--data", "earlier", "--time", first);
        for (String data : List.of("earlier", "latest")) {
          try (KeptHost restored = KeptHost.start(directory.resolve(data))) {
            assertThat(restored.call("hits", "get")).isEqualTo(Value.of(data.equals("latest") ? 7 : 0));
          }
        }
        refusals(keys);

        s3.close();
        Events.until(() -> top(at).contains("The latest attempt failed"), "the failure in top");
        assertThat(run(keys, 0, "call", "--at", at, "hits", "add", "1").out()).containsExactly("8");
        Ended stopped = backup.terminate().ended();
        assertThat(stopped.code()).isZero();
        assertThat(stopped.toString()).contains("will be tried again", "--s3-endpoint").doesNotContain(S3Server.SECRET);
      }
    }
  }

  private void refusals(Map<String, String> keys) throws Exception {
    Map<String, String> wrong = new HashMap<>(keys);
    wrong.put("AWS_SECRET_ACCESS_KEY", "another secret");
    assertThat(run(wrong, 2, "backup", "list", ARCHIVE).err().toString()).contains("403", "check the keys");
    assertThat(run(keys, 2, "backup", "list", "s3://misspelt").err().toString()).contains("create the bucket");
    assertThat(run(keys, 2, "backup", "list", "s3://backups/our").err().toString()).contains("there is no backup");
  }
}
