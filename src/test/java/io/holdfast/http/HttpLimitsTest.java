package io.holdfast.http;

import static io.holdfast.http.Program.KEY;
import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.http.Program.Answer;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Everything from outside has a limit, and an error that names it. */
class HttpLimitsTest extends HttpHost {
  private static final JsonObject NOTHING = new JsonObject();

  @Override
  HttpOptions options() {
    HttpOptions options = super.options().setBodyBytes(10_000).setConnections(20);
    options.signedIn = 5;
    options.strangers = 4;
    options.viewers = 2;
    options.wrongKeys = 1;
    return options;
  }

  @Test
  void aBody() {
    make("list", "long");
    Program program = program();
    assertThat(program.call("/api/objects/long/append", "[\"" + "x".repeat(9_000) + "\"]")).isNull();
    Answer answer = program.post("/api/objects/long/append", "[\"" + "x".repeat(10_000) + "\"]");
    assertThat(answer.status()).isEqualTo(413);
    assertThat(answer.error()).isEqualTo("TooLarge");
    assertThat(answer.message()).contains("10000 bytes");
  }

  /** As curl and Python send it. */
  @Test
  void aBodyThatSaysItIsAForm() {
    make("list", "form");
    assertThat(program().with("Content-Type", "application/x-www-form-urlencoded")
        .call("/api/objects/form/append", "[\"" + "x".repeat(9_000) + "\"]")).isNull();
  }

  @Test
  void aLargeBodyWaitsForMemory() {
    make("list", "large");
    HttpOptions options = super.options();
    Program program = stranger(entrance(options)).signedIn();
    FrameMemory.Claim others = host().frameMemory().claim((int) (Runtime.getRuntime().maxMemory() / 16), () -> { });
    assertThat(others.isGranted()).isTrue();
    Future<HttpClientResponse> answer = program.request(HttpMethod.POST, "/api/objects/large/append")
        .compose(request -> request.send("[\"" + "x".repeat(FrameMemory.SMALL) + "\"]"));
    assertThat(program().call("/api/objects/large/append", "[\"small\"]")).isNull();
    assertThat(answer.isComplete()).isFalse();
    others.close();
    assertThat(await(answer).statusCode()).isEqualTo(200);
  }

  @Test
  void theBodyOfAStranger() {
    assertThat(stranger().post("/api/session", "{\"op\":\"" + "x".repeat(5_000) + "\"}").status()).isEqualTo(413);
  }

  @Test
  void aResult() {
    make("queue", "wide");
    Program program = program();
    program.call("/api/objects/wide/put", "[\"" + "x".repeat(6_000) + "\"]");
    program.call("/api/objects/wide/put", "[\"" + "x".repeat(6_000) + "\"]");
    Answer answer = program.post("/api/objects/wide/get_many", "{\"most\":2}");
    assertThat(answer.error()).as("%s", answer).isEqualTo("TooLarge");
    assertThat(answer.message()).contains("had no effect").contains("10000");
    assertThat(program.call("/api/objects/wide/size", "")).isEqualTo(2);
    assertThat(program.post("/api/objects/wide/peek_many", "{\"most\":2}").message()).contains("has run")
        .contains("10000");
  }

  @Test
  void anAddressAndHeaders() {
    assertThat(stranger().get("/" + "x".repeat(9_000)).status()).isEqualTo(414);
    assertThat(stranger().with("X-Long", "x".repeat(17_000)).get("/").status()).isEqualTo(431);
  }

  @Test
  void connectionsOfStrangers() throws IOException {
    List<Program> strangers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      strangers.add(stranger());
      assertThat(strangers.get(i).get("/health/live").status()).isEqualTo(200);
    }
    assertClosesTheNextConnection(http());
    strangers.get(0).signedIn().get("/api/objects");
    assertThat(stranger().get("/health/live").status()).as("one of them is known now").isEqualTo(200);
  }

  @Test
  void connections() throws IOException {
    HttpEntrance small = entrance(super.options().setConnections(1));
    stranger(small).get("/health/live");
    assertClosesTheNextConnection(small);
  }

  @Test
  void theTimeOfAStranger() throws IOException {
    HttpOptions options = super.options();
    options.strangerMs = 1;
    assertClosesTheNextConnection(entrance(options));
  }

  @Test
  void peopleWhoAreSignedIn() {
    Program first = program();
    List<Program> others = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      others.add(program());
    }
    assertThat(first.get("/api/session").status()).as("idle for longest").isEqualTo(401);
    assertThat(others.get(4).get("/api/session").status()).isEqualTo(200);
  }

  @Test
  void wrongKeysAtATime() {
    HttpOptions options = super.options();
    options.wrongKeys = 0;
    Answer answer = stranger(entrance(options)).prove(KEY, NOTHING);
    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.message()).contains("too many people");
  }

  /** With a plain socket: the HTTP client of Vert.x may wait for ever if a connection closes as its request begins. */
  private static void assertClosesTheNextConnection(HttpEntrance entrance) throws IOException {
    try (Socket silent = new Socket("127.0.0.1", entrance.port())) {
      silent.setSoTimeout(10_000);
      assertThat(silent.getInputStream().read()).as("the host closes the connection").isEqualTo(-1);
    }
  }
}
