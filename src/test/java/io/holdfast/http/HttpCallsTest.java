package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.ErrorCode;
import io.holdfast.http.Program.Answer;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls on objects over HTTP. */
class HttpCallsTest extends HttpHost {

  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static int waiting(Program program, String object) {
    return ((JsonObject) program.call("/api/objects/" + object + "/describe", "")).getInteger("waiting");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "ledger/close-day", "50% + 1?&#=;:@", "<img src=x onerror=alert(1)>", "دفتر ۱",
      "..x", "%2F"})
  void anObjectCanHaveAnyName(String name) {
    make("counter", name);
    Program program = program();
    assertThat(program.call("/api/objects/" + encoded(name) + "/add", "{\"amount\":3}")).isEqualTo(3);
    assertThat(program.get("/api/objects/" + encoded(name)).json().getString("name")).isEqualTo(name);
    assertThat(program.get("/api/objects?limit=1&prefix=" + encoded(name)).json().getJsonArray("objects")
        .getJsonObject(0).getString("name")).isEqualTo(name);
  }

  @Test
  void argumentsComeByNameOrByPosition() {
    make("dict", "prices");
    Program program = program();
    assertThat(program.call("/api/objects/prices/set", "{\"key\":\"tea\",\"value\":{\"eur\":[2.5,null]}}")).isNull();
    assertThat(program.call("/api/objects/prices/get", "[\"tea\"]")).isEqualTo(new JsonObject("{\"eur\":[2.5,null]}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      nobody/get          |                 | 404 | NoSuchObject
      jobs/dig            |                 | 404 | NoSuchOperation
      jobs/put            |                 | 400 | BadArguments
      jobs/put            | 5               | 400 | BadArguments
      jobs/put            | [1] [2]         | 400 | BadArguments
      jobs/put            | {"item":        | 400 | BadArguments
      jobs/get            | {"wait":0}      | 409 | Empty
      jobs/get?timeout=1  |                 | 504 | Timeout
      jobs/get?timeout=x  |                 | 400 | BadArguments
      jobs/get?timeout=-1 |                 | 400 | BadArguments
      table/delete        | ["nothing"]     | 422 | Failed
      """)
  void errorsAreThoseOfTheBridge(String call, String body, int status, String error) {
    make("queue", "jobs");
    make("dict", "table");
    Answer answer = program().post("/api/objects/" + call, body == null ? "" : body);
    assertThat(answer.status()).as("%s", answer).isEqualTo(status);
    assertThat(answer.error()).isEqualTo(error);
    assertThat(answer.message()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/%", "/api/objects/%zz/get", "/health/live%0"})
  void aMalformedAddressIsRefused(String path) {
    Answer answer = stranger().get(path);
    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.message()).contains("the address is malformed");
  }

  @ParameterizedTest
  @EnumSource(ErrorCode.class)
  void noErrorHasAStatusAfterWhichBrowsersRepeatARequest(ErrorCode code) {
    assertThat(HttpAnswers.status(code)).isBetween(400, 504).isNotIn(401, 408, 421, 425);
  }

  @Test
  void aWaitingCallIsCancelledWhenItsClientDisconnects() {
    make("queue", "orders");
    Program impatient = program();
    await(impatient.request(HttpMethod.POST, "/api/objects/orders/get").compose(HttpClientRequest::send).timeout(1,
        java.util.concurrent.TimeUnit.MICROSECONDS).otherwiseEmpty());
    Program other = program();
    until("a waiting call", () -> waiting(other, "orders") == 1);
    impatient.close();
    until("its end", () -> waiting(other, "orders") == 0);
    other.call("/api/objects/orders/put", "[\"kept\"]");
    assertThat(other.call("/api/objects/orders/get", "")).isEqualTo("kept");
  }

  @Test
  void everyDeclaredOperationIsDescribed() {
    JsonObject page = program().get("/api/openapi.json").json();
    assertThat(page.getString("openapi")).isEqualTo("3.1.0");
    Set<String> paths = new TreeSet<>(page.getJsonObject("paths").fieldNames());
    for (TypeModel type : host().types()) {
      assertThat(paths).as(type.name()).containsAll(type.operations().stream().map(OperationModel::name)
          .map(operation -> "/api/objects/{name}/" + operation).collect(Collectors.toSet()));
    }
    assertThat(paths).contains("/api/objects/{name}/who", "/api/host/end_session", "/api/overview");
    JsonObject schemas = page.getJsonObject("components").getJsonObject("schemas");
    assertThat(schemas.getJsonObject("queue.put").getJsonArray("required")).containsExactly("item");
    assertThat(page.encode().split("\"\\$ref\":\"#/components/schemas/")).allSatisfy(part ->
        assertThat(part.startsWith("{") || schemas.containsKey(part.substring(0, part.indexOf('"')))).isTrue());
  }
}
