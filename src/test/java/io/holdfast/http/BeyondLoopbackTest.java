package io.holdfast.http;

import static io.holdfast.http.Program.KEY;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.TlsChannels.assertEncryptsInSlices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Certificates;
import io.holdfast.http.Program.Answer;
import io.holdfast.kit.LongTest;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** The entrance for other machines: with TLS, behind a proxy, and in the web server of an application. */
@LongTest
class BeyondLoopbackTest extends HttpHost {
  @TempDir static Path directory;

  /** Reached from this machine only, by its address. */
  private static HttpOptions everywhere() {
    return new HttpOptions(KEY.getBytes()).setAddress("0.0.0.0", 0);
  }

  @Test
  void plainHttpStaysOnThisMachine() {
    assertThatThrownBy(() -> HttpEntrance.start(host(), everywhere()).toCompletionStage().toCompletableFuture().get())
        .hasMessageContaining("needs TLS or a proxy");
  }

  @Test
  void withTlsAndClientCertificates() {
    Certificates certificates = new Certificates(directory).issuer("issuer").issued("host", "CN=host", "issuer")
        .issued("ana", "CN=ana", "issuer");
    HttpEntrance http = entrance(everywhere().setTls(certificates.certificate("host"), certificates.key("host"))
        .setClientCa(certificates.certificate("issuer")));
    HttpClientOptions tls = new HttpClientOptions().setSsl(true)
        .setTrustOptions(new PemTrustOptions().addCertPath(certificates.certificate("issuer")));
    try (Program without = new Program(vertx(), http.port(), tls);
        Program with = new Program(vertx(), http.port(), new HttpClientOptions(tls).setKeyCertOptions(
            new PemKeyCertOptions().setCertPath(certificates.certificate("ana"))
                .setKeyPath(certificates.key("ana"))))) {
      assertThat(without.get("/health/ready").status()).isEqualTo(200);
      assertThat(without.get("/metrics").message()).contains("certificate");
      assertThat(without.post("/api/session", "{\"op\":\"hello\"}").status()).isEqualTo(403);

      assertThat(with.get("/metrics").status()).as("not on loopback alone").isEqualTo(401);
      Answer signedIn = with.prove(KEY, new JsonObject());
      assertThat(signedIn.headers().get("set-cookie")).contains("Secure");
      assertThat(with.get("/metrics").status()).isEqualTo(200);
    }
  }

  @Test
  void itEncryptsInSlices() throws Exception {
    Certificates certificates = new Certificates(directory).own("sliced");
    HttpEntrance http = entrance(new HttpOptions(KEY.getBytes()).setAddress("127.0.0.1", 0)
        .setTls(certificates.certificate("sliced"), certificates.key("sliced")));
    try (Program program = new Program(vertx(), http.port(), new HttpClientOptions().setSsl(true).setTrustAll(true)
        .setVerifyHost(false))) {
      program.get("/health/ready");
      Set<?> strangers = (Set<?>) ReflectionSupport.tryToReadFieldValue(HttpEntrance.class
          .getDeclaredField("strangers"), http).get();
      Channel channel = ((HttpServerConnection) strangers.iterator().next()).channelHandlerContext().channel();
      channel.pipeline().remove(HttpResponseEncoder.class); // it takes no plain bytes
      assertEncryptsInSlices(channel);
    }
  }

  /** As browsers do it. */
  @Test
  void withHttp2() {
    Certificates certificates = new Certificates(directory).own("own");
    HttpEntrance http = entrance(everywhere().setTls(certificates.certificate("own"), certificates.key("own")));
    make("queue", "quiet");
    try (Program browser = new Program(vertx(), http.port(), new HttpClientOptions().setSsl(true).setTrustAll(true)
        .setVerifyHost(false).setUseAlpn(true).setProtocolVersion(HttpVersion.HTTP_2))) {
      browser.signedIn();
      Future<HttpClientRequest> waiting = browser.request(HttpMethod.POST, "/api/objects/quiet/get")
          .onSuccess(HttpClientRequest::send);
      until("a waiting call", () -> isWaited(browser, 1));
      await(waiting.map(request -> request.reset()));
      until("its end", () -> isWaited(browser, 0));
      assertThat(await(browser.request(HttpMethod.GET, "/api/live").compose(HttpClientRequest::send)
          .map(answer -> answer.exceptionHandler(closed -> { }))).version()).isEqualTo(HttpVersion.HTTP_2);
    }
  }

  private static boolean isWaited(Program browser, int times) {
    return ((JsonObject) browser.call("/api/objects/quiet/describe", "")).getInteger("waiting") == times;
  }

  @Test
  void behindAProxy() {
    HttpEntrance http = entrance(everywhere().setBehindProxy("https://holdfast.example.com"));
    Program browser = stranger(http).calling("holdfast.example.com").with("Origin", "https://holdfast.example.com")
        .with("X-Forwarded-For", "6.6.6.6, 10.1.2.3"); // the browser sent the first itself
    Answer signedIn = browser.prove(KEY, new JsonObject().put("name", "proxied"));
    assertThat(signedIn.headers().get("set-cookie")).contains("Secure");
    assertThat(browser.get("/api/clients?prefix=proxied").json().getJsonArray("clients").getJsonObject(0)
        .getString("address")).isEqualTo("10.1.2.3");
    assertThat(stranger(http).get("/metrics").status()).as("the proxy may pass on strangers").isEqualTo(401);
    assertThat(stranger(entrance(everywhere().setBehindProxy("http://p").setOpenMetrics(true))).calling("monitored")
        .get("/metrics").status()).isEqualTo(200);
    assertThatThrownBy(() -> everywhere().setBehindProxy("holdfast.example.com"))
        .hasMessageContaining("https://holdfast.example.com");
  }

  @Test
  void inTheWebServerOfAnApplication() {
    HttpEntrance mounted = HttpEntrance.mounted(host(), everywhere());
    Router application = Router.router(vertx());
    application.route("/ops/*").subRouter(mounted.router());
    HttpServer server = await(vertx().createHttpServer().requestHandler(application).listen(0, "127.0.0.1"));
    try (Program browser = new Program(vertx(), server.actualPort())) {
      Answer signedIn = browser.post("/ops/api/session", Program.proof(KEY,
          browser.post("/ops/api/session", "{\"op\":\"hello\"}").json().getString("challenge")));
      assertThat(signedIn.headers().get("set-cookie")).contains("Path=/ops/");
      assertThat(browser.get("/ops/api/overview").status()).isEqualTo(200);
    }
    await(mounted.stop());
    await(server.close());
  }
}
