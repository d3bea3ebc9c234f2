package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Guestbook;
import io.holdfast.actor.Sale;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paths that need no {@code %2F}. */
class ObjectPathsTest extends HttpHost {
  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
    await(vertx().deployVerticle(Actors.of(Guestbook.GuestbookActor.class)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      42            |                  | 42
      eu/42         |                  | eu/42
      us%2F42       |                  | us/42
      a/state       |                  | a/state
      a*b           |                  | a*b
      c%2ad         |                  | c*d
      100%25        |                  | 100%
      a%252Fb       |                  | a%2Fb
      a+b%20c;d     |                  | a+b c;d
      v1.2/...      |                  | v1.2/...
      Zo%C3%AB      |                  | Zoë
      -             |                  | -
      -             | ?key=..          | ..
      -             | ?key=https://a/  | https://a/
      -             | ?key=            | ''
      -             | ?key=a;b+c%2Bd   | a;b c+d
      """)
  void aKeyIsEncodedOnceAsInAnyUrl(String inPath, String query, String key) {
    Program program = program();
    String path = "/api/actors/sale/" + inPath + "/OP" + (query == null ? "" : query);
    program.call(path.replace("OP", "place"), "{\"count\":3}");
    JsonObject state = program.get(path.replace("OP", "state")).json();
    assertThat(state.getString("key")).isEqualTo(key);
    assertThat(state.getJsonObject("state").getInteger("count")).isEqualTo(3);
  }

  @Test
  void lettersThatWereNotEncodedAreUtf8() throws Exception {
    Program program = program();
    program.call("/api/actors/sale/%C3%BC/place", "[1]");
    try (Socket socket = new Socket("127.0.0.1", http().port())) {
      socket.getOutputStream().write(("GET /api/actors/sale/ü/state HTTP/1.0\r\nHost: localhost\r\nCookie: "
          + program.cookie() + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("\"key\":\"ü\"");
    }
  }

  @Test
  void aPathThatCouldMeanAnotherActorIsRefused() {
    Program program = program();
    for (String path : List.of("sale/a//b/pay", "sale/a/./b/pay", "sale/a/%2E%2e/b/pay", "sale/a//pay", "sale/%FF/pay",
        "sale/-/pay?key=%FF", "sale/-/pay?key=100%", "sale/a/pay?x=%zz",
        "sale%2Fa/b/pay", "sale/a/pay?key=b", "sale/-/pay?key=a&key=b", "sale/" + "k".repeat(2_000) + "/pay")) {
      assertThat(program.post("/api/actors/" + path, "").error()).as(path).isEqualTo("BadArguments");
    }
    assertThat(program.post("/api/actors/sale/pay", "").status()).isEqualTo(404);
    assertThat(stranger().post("/api/actors/sale/1/pay", "").status()).isEqualTo(401);
  }

  @Test
  void entriesAndTheLiveStateHaveSuchPaths() {
    Program program = program().with("Content-Type", "application/x-www-form-urlencoded");
    program.call("/api/actors/guestbook/a/b/write", "[1,2,\"100% & more\"]");
    assertThat(program.get("/api/actors/guestbook/-/entries?name=lines&key=a/b").toString()).contains("100% & more");
    String event = await(program.request(HttpMethod.GET, "/api/actors/guestbook/a/b/live")
        .compose(request -> request.send().compose(response -> Future.<String>future(first ->
            response.handler(data -> first.tryComplete(data.toString()))))));
    assertThat(event).startsWith("event: message").contains("\"key\":\"a/b\"");
  }

  @Test
  void theNameOfAnyObjectMayKeepItsSlashes() {
    make("counter", "hits/eu/1");
    Program program = program();
    program.call("/api/objects/hits%2Feu%2F1/add", "[1]");
    assertThat(program.call("/api/objects/hits/eu/1/add", "[1]")).isEqualTo(2);
    assertThat(program.get("/api/objects/hits/eu/1").json().getString("type")).isEqualTo("counter");
  }

  @Test
  void theyWorkInTheWebServerOfAnApplication() {
    HttpEntrance mounted = HttpEntrance.mounted(host(), options());
    Router application = Router.router(vertx());
    application.route("/ops/*").subRouter(mounted.router());
    HttpServer server = await(vertx().createHttpServer().requestHandler(application).listen(0, "127.0.0.1"));
    try (Program program = new Program(vertx(), server.actualPort())) {
      program.post("/ops/api/session", Program.proof(Program.KEY,
          program.post("/ops/api/session", "{\"op\":\"hello\"}").json().getString("challenge")));
      program.call("/ops/api/actors/sale/in/ops/place", "[1]");
      assertThat(program.get("/ops/api/actors/sale/in/ops/state").json().getString("key")).isEqualTo("in/ops");
    }
    await(mounted.stop());
    await(server.close());
  }
}
