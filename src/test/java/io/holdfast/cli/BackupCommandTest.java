package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.LongTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void theErrorOfAServerThatQuotesTheRequestIsNotRepeated() throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> {
      byte[] body = ("<Error><Code>AccessDenied</Code><Message>" + request.getRequestHeaders().get("Authorization")
          + "</Message></Error>").getBytes(StandardCharsets.UTF_8);
      request.sendResponseHeaders(403, body.length);
      request.getResponseBody().write(body);
      request.close();
    });
    server.start();
    try {
      assertThat(CommandRun.run(directory, S3Server.environment("http://127.0.0.1:" + server.getAddress().getPort()),
          "backup", "list", "s3://bucket/shop").onlyError()).contains("403 AccessDenied", "check the keys")
          .doesNotContain(S3Server.KEY_ID);
    } finally {
      server.stop(0);
    }
  }
}
