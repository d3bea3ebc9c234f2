package io.holdfast.cli;

import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Certificates;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** SIGHUP and {@code holdfast reload} have a host read its settings again. */
@ReleaseTest
@DisabledOnOs(OS.WINDOWS)
@Tag("lane:commands") @Tag("bridge") @Tag("server") @Tag("cli")
class ReloadIT {
  @TempDir
  Path directory;

  private void write(JsonObject tls, int objects, int threads, String... declared) throws Exception {
    Files.writeString(directory.resolve("conf.json"), new JsonObject().put("declare", new JsonArray(java.util.List.of(
        declared))).put("limits", new JsonObject().put("objects", objects)).put("eventLoops", threads).put("tls", tls)
        .encode());
  }

  /** Whose certificate a new connection gets. */
  private static String certified(int port) throws Exception {
    SSLContext trusting = SSLContext.getInstance("TLS");
    trusting.init(null, new TrustManager[] {new X509TrustManager() {
      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type) {
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type) {
      }

      @Override
      public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
      }
    }}, null);
    try (SSLSocket socket = (SSLSocket) trusting.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.startHandshake();
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSubjectX500Principal().getName();
    }
  }

  /** A JVM that was started with nohup takes no SIGHUP, and passes that on to its processes. */
  private static boolean isDeafToHangUps() throws Exception {
    Path status = Path.of("/proc/self/status");
    return Files.exists(status) && Files.readString(status).matches("(?s).*\nSigIgn:\\s+[0-9a-f]*[13579bdf]\n.*");
  }

  @Test
  void newSettingsApplyWithoutARestartAndWrongOnesDoNot() throws Exception {
    assumeMachine(!isDeafToHangUps(), "SIGHUP is ignored here");
    Certificates certificates = new Certificates(directory).own("first").own("second");
    Path certificate = directory.resolve("host.pem");
    Path key = directory.resolve("host.key");
    Files.copy(Path.of(certificates.certificate("first")), certificate);
    Files.copy(Path.of(certificates.key("first")), key);
    JsonObject tls = new JsonObject().put("certificate", "host.pem").put("key", "host.key");
    write(tls, 2, 2, "jobs=queue");
    try (CommandRun host = CommandRun.fork(directory, Map.of(), "serve", "--in-memory", "--config",
        "conf.json", "--bridge", "127.0.0.1:0", "--http", "127.0.0.1:0")) {
      JsonObject ready = host.awaitReady();
      int bridge = Integer.parseInt(ready.getString("bridge").replaceAll(".*:", ""));
      int http = Integer.parseInt(ready.getString("http").replaceAll(".*:", ""));
      assertThat(certified(bridge)).isEqualTo("CN=first");

      write(tls, 0, 2, "jobs=queue");
      host.signal("HUP");
      assertThat(host.awaitError("cannot be used")).contains("limits.objects");

      Files.delete(certificate);
      Files.delete(key);
      Files.copy(Path.of(certificates.certificate("second")), certificate);
      Files.copy(Path.of(certificates.key("second")), key);
      write(tls, 1_000, 3, "jobs=queue", "hits=counter", "more=list", "still=dict");
      host.signal("HUP");
      assertThat(host.awaitError("after a restart")).contains("eventLoops");
      host.awaitError("were read again and apply");
      assertThat(certified(bridge)).isEqualTo("CN=second");
      assertThat(certified(http)).isEqualTo("CN=second");
      assertThat(CommandRun.run(directory, Map.of(), "ls", "--at", ready.getString("bridge"),
          "--trust", certificate.toString()).out().toString()).contains("hits").contains("still");
    }
  }

  private CommandRun serve() throws Exception {
    return CommandRun.fork(directory, Map.of(), "serve", "--config", "conf.json", "--bridge", "127.0.0.1:0",
        "--http", "127.0.0.1:0");
  }

  private void configure(String more) throws Exception {
    Files.writeString(directory.resolve("conf.json"), "{\"access\": {\"users\": \"conf/users.json\"}, " + more + "}");
  }

  private Ended run(String line) throws Exception {
    return CommandRun.run(directory, Map.of(), line.split(" "));
  }

  @Test
  void theCommandAppliesQuotasLimitsAndLogLevelsAndSaysWhatIsWrong() throws Exception {
    run("users add ana --key-file ana.key");
    run("users allow ana * create append reads");
    String asAna = " --user ana --authkey-file ana.key";
    configure("");
    try (CommandRun host = serve()) {
      String at = " --at " + host.awaitReady().getString("bridge");
      assertThat(run("call" + at + asAna + " --create list,$creator=bob hers append 1").code()).isZero();
      assertThat(run("call" + at + " hers describe").out().toString()).contains("\"options\":{}");
      assertThat(run("reload" + at + asAna).err().toString()).contains("Denied");
      host.terminate().ended();
    }
    try (CommandRun host = serve()) {
      JsonObject ready = host.awaitReady();
      String at = " --at " + ready.getString("bridge");
      configure("\"quotas\": [{\"user\": \"ana\", \"item\": 1}], \"logLevels\": [\"loud\"]");
      Ended wrong = run("reload" + at);
      assertThat(wrong.code()).isEqualTo(1);
      assertThat(wrong.err().toString()).contains("conf.json: quotas", "conf.json: logLevels");

      configure("\"quotas\": [{\"user\": \"ana\", \"items\": 1}], \"eventLoops\": 3, \"logLevels\": [\"warn\"]");
      assertThat(run("reload" + at).out().toString()).contains("These need a restart: eventLoops.");
      assertThat(run("call" + at + " hers append 2").err().toString()).contains("the quota of user ana is used up");
      try (InputStream metrics = URI.create("http://" + ready.getString("http") + "/metrics").toURL().openStream()) {
        assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8)).contains(
            "holdfast_quota_used{quota=\"user ana\",resource=\"items\"} 1.0",
            "holdfast_quota_limit{quota=\"user ana\",resource=\"items\"} 1.0");
      }

      configure("\"declare\": [\"old=list\", \"jobs=queue\"], \"logLevels\": [\"warn\"]");
      assertThat(run("reload" + at).code()).isZero();
      assertThat(run("call" + at + " old drop").code()).isZero();
      assertThat(run("call" + at + " jobs drop").code()).isZero();
      configure("\"declare\": [\"jobs=queue,maxsize=5\"], \"logLevels\": [\"warn\"]");
      assertThat(run("reload" + at).err()).isEmpty();
      assertThat(run("call" + at + " jobs describe").out().toString()).contains("\"maxsize\":5");
      assertThat(run("ls" + at + " old").out().toString()).doesNotContain("list");

      configure("\"limits\": {\"bridge\": {\"connections\": 1}}");
      assertThat(run("reload" + at).code()).isZero();
      try (Socket only = new Socket("127.0.0.1", Integer.parseInt(at.replaceAll(".*:", "")));
          Socket orThis = new Socket("127.0.0.1", only.getPort())) {
        host.awaitError("1 connections, its limit");
      }
      assertThat(host.terminate().ended().err().toString()).as("the log, whose level was warn at the second reload")
          .containsOnlyOnce("were read again and apply");
    }
  }
}
