package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Sale;
import io.holdfast.http.Program.Answer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class IdempotencyHeadersTest extends HttpHost {
  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
  }

  private static Answer post(Program program, String key, String path, String body) {
    return program.with(IdempotencyHeaders.KEY, key).post(path, body);
  }

  private static int teasOf(Program program, String sale) {
    return program.get("/api/actors/sale/" + sale + "/state").json().getJsonObject("state").getJsonObject("items")
        .getInteger("tea");
  }

  @Test
  void eachSpellingOfAKeyGetsTheFirstAnswer() {
    Program program = program();
    Answer first = post(program, "é\"1", "/api/actors/sale/1/add", "[\"tea\"]");
    assertThat(first.headers()).doesNotContainKey("idempotent-replayed");
    String utf8 = new String("é\"1".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    for (String key : List.of("é\"1", "\"é\\\"1\"", utf8)) {
      Answer repeat = post(program, key, "/api/actors/sale/1/add", "{\"item\": \"tea\"}");
      assertThat(repeat.json()).isEqualTo(first.json());
      assertThat(repeat.headers()).containsEntry("idempotent-replayed", "true");
    }
    assertThat(teasOf(program, "1")).isOne();
  }

  @Test
  void aKeyThatCannotCountIsRefused() {
    Program program = program();
    post(program, "used", "/api/actors/sale/2/add", "[\"coffee\"]");
    for (String key : List.of("", "\"\"", "k".repeat(256), "used")) {
      assertThat(post(program, key, "/api/actors/sale/2/add", "[\"tea\"]").error()).as(key).isEqualTo("BadArguments");
    }
    assertThat(post(program, "k".repeat(255), "/api/actors/sale/2/add", "[\"tea\"]").status()).isEqualTo(200);
    assertThat(teasOf(program, "2")).isOne();
  }

  @Test
  void withACookieTheKeyCountsOnEveryRoute() {
    Program program = program().with("Authorization", "Bearer of-a-proxy");
    for (int i = 0; i < 2; i++) {
      assertThat(post(program, "k", "/api/objects/sale%2F3/add", "[\"tea\"]").status()).isEqualTo(200);
    }
    assertThat(teasOf(program, "3")).isOne();
    make("counter", "stock");
    assertThat(post(program, "k", "/api/objects/stock/add", "").error()).isEqualTo("BadArguments");
  }
}
