package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.host.HostOptions;
import io.holdfast.host.KeptHost;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.InstalledPrograms;
import io.holdfast.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/backups.md, through the launcher and with a real S3 server or a mock that misbehaves. */
@ReleaseTest
@Tag("lane:tools") @Tag("journal") @Tag("archive")
class BackupToS3IT {
  private static final String ARCHIVE = "s3://backups/our shop/é";

  @TempDir
  private Path directory;

  private Ended run(Map<String, String> environment, int code, String... arguments) throws Exception {
    Ended ended = CommandRun.fork(directory, environment, arguments).ended();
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
    assumeTrue(InstalledPrograms.find("weed").isPresent(), "SeaweedFS is not installed");
    try (S3Server s3 = new S3Server(directory.resolve("s3"));
        TestHost host = TestHost.serve(directory, "--declare", "hits=counter")) {
      String at = host.at("bridge");
      s3.awaitBucket();
      Map<String, String> keys = s3.environment();
      try (CommandRun backup = CommandRun.fork(directory, keys, "backup", "run", ARCHIVE, "--every", "200ms",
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
        run(keys, 0, "backup", "run", ARCHIVE, "--once", "--full", "--at", at);
        run(keys, 0, "call", "--at", at, "hits", "add", "1");
        assertThat(backup.awaitLine("20")).as("the service goes on").contains("backup 4 added");

        s3.close();
        until("the failure in top", () -> top(at).contains("The latest attempt failed"));
        assertThat(run(keys, 0, "call", "--at", at, "hits", "add", "1").out()).containsExactly("9");
        Ended stopped = backup.terminate().ended();
        assertThat(stopped.code()).isZero();
        assertThat(stopped.toString()).contains("will be tried again", "--s3-endpoint").doesNotContain(S3Server.SECRET);
      }
    }
  }

  private MockBucket bucketWithABackup() throws Exception {
    try (AnasHost host = new AnasHost(directory, new HostOptions().setData(directory.resolve("data")))) {
      host.connect("test").counter("hits").add(7).await();
      assertThat(host.run("backup run archive --once").code()).isZero();
    }
    return new MockBucket(directory.resolve("archive"));
  }

  @Test
  void aRestoreOutlastsABusyServerAndBrokenDownloads() throws Exception {
    try (MockBucket bucket = bucketWithABackup()) {
      bucket.refusal = "503 SlowDown";
      bucket.breaksDownloads = true;
      try (CommandRun restore = CommandRun.fork(directory, bucket.environment(), "backup", "restore",
          "s3://bucket", "--data", "restored")) {
        assertThat(restore.awaitError("SlowDown")).contains("trying again");
        bucket.refusal = null;
        assertThat(restore.awaitError("cannot read data/")).contains("trying again");
        bucket.breaksDownloads = false;
        assertThat(restore.ended().code()).isZero();
      }
    }
    try (KeptHost restored = KeptHost.start(directory.resolve("restored"))) {
      assertThat(restored.call("hits", "get")).isEqualTo(Value.of(7));
    }
  }

  private boolean warnsOfVersions(MockBucket bucket) throws Exception {
    return run(bucket.environment(), 0, "backup", "check", "s3://bucket").err().toString().contains("has versioning");
  }

  @Test
  void aCheckWarnsOfVersionsThatNoRuleDeletes() throws Exception {
    try (MockBucket bucket = bucketWithABackup()) {
      assertThat(warnsOfVersions(bucket)).isFalse();
      bucket.version = "3";
      assertThat(warnsOfVersions(bucket)).as("although the keys may not read the settings").isTrue();
      bucket.version = "null";
      bucket.settings.put("versioning", "<Status>Suspended</Status>");
      for (String prefix : List.of("other/", "")) {
        bucket.settings.put("lifecycle", "<Rule><Status>Enabled</Status><Filter><Prefix>" + prefix + "</Prefix>"
            + "</Filter><NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays></NoncurrentVersionExpiration>"
            + "</Rule>");
        assertThat(warnsOfVersions(bucket)).isEqualTo(!prefix.isEmpty());
      }
    }
  }

  @Test
  void theRoleOfAServiceAccountGivesTheKeys() throws Exception {
    try (MockBucket bucket = bucketWithABackup()) {
      bucket.key = MockBucket.KEY_OF_ROLE;
      Path token = Files.writeString(directory.resolve("token"), MockBucket.TOKEN_OF_ACCOUNT);
      Map<String, String> pod = new HashMap<>(bucket.environment());
      pod.putAll(Map.of("AWS_ACCESS_KEY_ID", "", "AWS_SECRET_ACCESS_KEY", "", "AWS_WEB_IDENTITY_TOKEN_FILE",
          token.toString(), "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/backups",
          // the SDK must find no other source of keys on this machine
          "AWS_CONFIG_FILE", "none", "AWS_SHARED_CREDENTIALS_FILE", "none"));
      List<String> list = new ArrayList<>(List.of("env", "-i"));
      pod.forEach((name, value) -> list.add(name + "=" + value));
      list.addAll(HostJvm.command());
      list.addAll(List.of("backup", "list", "s3://bucket"));
      assertThat(CommandRun.program(directory, Map.of(), list).ended().onlyError()).contains("1 backup");
      Files.writeString(token, "another secret");
      assertThat(CommandRun.program(directory, Map.of(), list).ended().onlyError())
          .contains("AWS_WEB_IDENTITY_TOKEN_FILE", "trust policy").doesNotContain("another secret");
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
