package io.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.HostOptions;
import io.holdfast.host.KeptHost;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@LongTest
class BackupCommandTest {
  @TempDir
  private Path directory;

  private static Permission mayCall(String operation) {
    return new Permission(List.of(new NamePattern("")), List.of(), List.of(operation));
  }

  @Test
  void aUserWithThePermissionMakesABackupWhichTopShowsUntilItIsForgotten() throws Exception {
    try (AnasHost host = new AnasHost(directory, new HostOptions().setData(directory.resolve("data")),
        mayCall("backup"))) {
      host.connect("test").counter("hits").add(1).await();
      assertThat(host.runAsAna("backup run", "archive", "--once").out()).singleElement().asString()
          .contains("backup 1 added");
      assertThat(host.runAsAna("backup run", "archive", "--once").onlyError()).contains("nothing has changed");
      assertThat(host.run("top", "--once").out().get(1))
          .matches("Backup to " + directory.resolve("archive") + ": the last good one is \\d+ s old");
      assertThat(host.runAsAna("backup forget", "archive").code()).isZero();
      assertThat(host.run("top", "--once").out()).noneMatch(line -> line.contains("Backup"));
    }
  }

  @Test
  void otherUsersAreDenied() throws Exception {
    try (AnasHost host = new AnasHost(directory, mayCall("reads"))) {
      assertThat(host.runAsAna("backup run", "archive", "--once").onlyError()).contains("Denied", "'backup'");
      assertThat(host.runAsAna("backup forget", "archive").onlyError()).contains("Denied", "'backup'");
      assertThat(host.runAsAna("call", "", "backup_report", "x", "0").onlyError()).contains("Denied", "'backup'");
    }
  }

  @Test
  void aKeyInAnAddressIsNotRepeated() throws Exception {
    Map<String, String> given = S3Server.environment("http://127.0.0.1:1");
    for (List<String> words : List.of(List.of("s3://id:hunter2@bucket/shop"), List.of("https://id:hunter2@127.0.0.1/x"),
        List.of("s3://bucket/shop?key=hunter2"), List.of("s3://b", "--s3-endpoint=http://id:hunter2@127.0.0.1:1"))) {
      Ended refused = CommandRun.run(directory, given, ("backup list " + String.join(" ", words)).split(" "));
      assertThat(refused.code()).isEqualTo(2);
      assertThat(refused.onlyError()).contains("AWS_ACCESS_KEY_ID").doesNotContain("hunter2");
    }
  }

  @ParameterizedTest
  @CsvSource({"403 AccessDenied,check the keys", "400 ExpiredToken,has expired", "400 InvalidToken,AWS_SESSION_TOKEN"})
  void aRefusalIsNamedWithoutTheRequestThatItQuotes(String refusal, String advice) throws Exception {
    try (MockBucket bucket = new MockBucket(directory)) {
      bucket.refusal = refusal;
      assertThat(CommandRun.run(directory, bucket.environment(), "backup", "list", "s3://bucket").onlyError())
          .contains(refusal, advice).doesNotContain(S3Server.KEY_ID, "--s3-region");
    }
  }

  @Test
  void slipsInTheLocationAndInTheTimeToKeepAreNamed() throws Exception {
    try (AnasHost host = new AnasHost(directory, new HostOptions().setData(directory.resolve("data")))) {
      assertThat(host.run("backup run s3:shop --once").onlyError()).contains("s3://BUCKET/PATH");
      assertThat(directory.resolve("s3:shop")).doesNotExist();
      assertThat(host.run("backup run ./s3:shop --once --keep 30d").err()).isEmpty();
      Ended existing = host.run("backup run s3:shop --once");
      assertThat(existing.code()).isZero();
      assertThat(existing.err().get(0)).contains("warning", "a directory of this machine");

      assertThat(host.run("backup run ./s3:shop --once --keep 6m").onlyError()).contains("in 24 h");
      assertThat(host.run("top --once").out()).anyMatch(line -> line.contains("BACKUP EXPIRY"));
      assertThat(host.run("backup run ./s3:shop --once --keep 30d").onlyError()).contains("goes on keeping");
      assertThat(host.run("backup run ./s3:shop --once --keep 6m --yes").onlyError()).contains("now keeps");
    }
  }

  @Test
  void historyAndRevertCountBackFromTheClustersTime() throws Exception {
    try (KeptHost host = new KeptHost(directory, Instant.parse("2100-01-01T09:00:00Z").toEpochMilli())) {
      String at = "--at=127.0.0.1:" + Bridge.start(host.host(), new BridgeOptions(TestHost.KEY.getBytes(UTF_8))
          .setAddress("127.0.0.1", 0)).await().port();
      assertThat(CommandRun.run(directory, TestHost.WITH_KEY, "history", "account/", "--since=10m ago", at).out())
          .anyMatch(line -> line.contains("after 2100-01-01T08:50"));
      assertThat(CommandRun.run(directory, TestHost.WITH_KEY, "revert", "account/", "--time=2100-01-01T08:50Z", at)
          .code()).isZero();
    }
  }
}
