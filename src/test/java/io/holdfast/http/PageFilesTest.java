package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.http.Program.Answer;
import io.holdfast.kit.Directories;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageFilesTest extends HttpHost {
  private static final String LIBRARY = "/lib/htm/3.1.1/preact/standalone.module.js";

  @Test
  void everyFileOfThePageIsServed() throws IOException {
    Program browser = stranger();
    for (Path file : Directories.list(Path.of("src/main/resources/io/holdfast/http/page")).toList()) {
      assertThat(browser.get("/" + file.getFileName()).body().toString()).isEqualTo(Files.readString(file));
    }
    assertThat(browser.get("/").headers().get("content-type")).startsWith("text/html");
    assertThat(browser.get(LIBRARY).headers().get("content-type")).startsWith("text/javascript");
    Answer head = browser.ask(HttpMethod.HEAD, "/");
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.body().length()).isZero();
  }

  @Test
  void aBrowserAsksWhetherThePageHasChanged() {
    Answer first = stranger().get("/main.js");
    assertThat(first.headers()).containsEntry("cache-control", "no-cache");
    Program again = stranger().with("If-None-Match", first.headers().get("etag"));
    assertThat(again.get("/main.js").status()).isEqualTo(304);
    assertThat(again.get("/page.css").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/nothing.js", "/lib/htm/", "/lib/htm/3.1.1", "/../PageFiles.class", "/..%2fpage/main.js",
      "/..%5cpage/main.js", "/lib/htm/%2e%2e/htm/3.1.1/preact/standalone.module.js/x.js"})
  void nothingElseIsServed(String path) {
    assertThat(stranger().get(path).status()).isEqualTo(404);
  }

  @Test
  void theyAreFoundInTheWebServerOfAnApplication() {
    HttpEntrance mounted = HttpEntrance.mounted(host(), options());
    Router application = Router.router(vertx());
    application.route("/ops/*").subRouter(mounted.router());
    HttpServer server = await(vertx().createHttpServer().requestHandler(application).listen(0, "127.0.0.1"));
    try (Program browser = new Program(vertx(), server.actualPort())) {
      assertThat(browser.get("/ops/").body().toString()).contains("main.js");
      assertThat(browser.get("/ops" + LIBRARY).status()).isEqualTo(200);
      assertThat(browser.get("/ops").headers()).containsEntry("location", "/ops/");
    }
    await(mounted.stop());
    await(server.close());
  }
}
