package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.actor.Actors;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The plain JSON of the routes of actors, and what describes it. {@code GeneratedClientsIT} adds Python. */
class ActorApiTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";
  private static final String ECHO = "/api/actors/java_echo/";
  private static final String DESCRIBED = ECHO + "{key}/";

  private final Users users = new Users(UsersFile.EMPTY);

  @Override
  HttpOptions options() {
    return super.options().setUsers(users).setBodyBytes(20_000);
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(Echo.EchoActor.class)));
  }

  private Program ana(String objects, String... operations) {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(new Permission(List.of(new NamePattern(objects)), List.of(), List.of(operations))), List.of(),
        List.of())));
    Program ana = stranger();
    ana.prove(ANAS_KEY, new JsonObject().put("user", "ana"));
    return ana;
  }

  private static List<String> routesFor(Program program) {
    return program.get("/api/openapi.json").json().getJsonObject("paths").fieldNames().stream()
        .filter(path -> path.startsWith(DESCRIBED)).map(path -> path.substring(DESCRIBED.length())).toList();
  }

  @Test
  void everyTypeComesBackWithoutTags() {
    Program program = program();
    for (String arguments : List.of("[" + Echo.EVERYTHING + "]", "{\"value\":" + Echo.EVERYTHING + "}")) {
      assertThat(program.post(ECHO + "1/echo", arguments)).hasToString("200 {\"result\":" + Echo.EVERYTHING + "}");
    }
    assertThat(program.post(ECHO + "1/real", "[\"-Infinity\"]")).hasToString("200 {\"result\":\"-Infinity\"}");
    assertThat(program.post(ECHO + "1/add", "[\"tea\", 0.10, 2.0]").toString()).contains("\"total\":\"0.20\"");
  }

  @Test
  void statesEntriesAndEventsArePlainToo() {
    Program program = program();
    program.call(ECHO + "2/keep", "[" + Echo.EVERYTHING + "]");
    program.call(ECHO + "2/add", "[\"tea\", \"1.50\"]");
    String state = program.get(ECHO + "2/state").body().toString();
    assertThat(state).contains("\"state\":{\"count\":1,\"kept\":" + Echo.EVERYTHING + "}");
    assertThat(program.get(ECHO + "2/entries?name=prices"))
        .hasToString("200 {\"entries\":[{\"key\":\"tea\",\"version\":1,\"value\":\"1.50\"}],\"next\":null}");
    Promise<String> event = Promise.promise();
    StringBuilder heard = new StringBuilder();
    program.request(HttpMethod.GET, ECHO + "2/live").compose(HttpClientRequest::send).onFailure(event::tryFail)
        .onSuccess(stream -> stream.exceptionHandler(event::tryFail).handler(part -> {
          if (heard.append(part).indexOf("\n\n") >= 0) {
            event.tryComplete(heard.toString());
          }
        }));
    assertThat(await(event.future())).isEqualTo("event: message\ndata: " + state + "\n\n");
  }

  @Test
  void theReleasedRoutesKeepTheirTagsAndTheNewOnesHaveThemOnRequest() {
    Program program = program();
    String arguments = "[\"tea\", {\"$int\": \"2\"}]";
    for (String path : List.of("/api/objects/java_echo%2F3/add", ECHO + "3/add?tagged=true")) {
      assertThat(program.post(path, arguments).toString()).contains("{\"$datetime\":", "{\"$foreign\":");
    }
    assertThat(program.get(ECHO + "3/entries?name=prices&tagged=true").toString()).contains("{\"$foreign\":");
    assertThat(program.post(ECHO + "3/add", arguments).error()).isEqualTo("BadArguments");
    assertThat(program.post(ECHO + "3/count?tagged=yes", "").message()).contains("true or false");
  }

  @Test
  void whatDoesNotFitIsRefusedByItsName() {
    Program program = program();
    List.of(List.of("\"AQL/\"", "\"no base64\"", "bytes"), List.of("\"7\":", "\"seven\":", "seats"),
        List.of("\"7\":", "\"" + "[".repeat(500) + "\":", "seats"),
        List.of("\"7\":", "\" 7\":\"bob\",\"7\":", "means the same"),
        List.of("\\\"x\\\":1,", "", "by_cell")).forEach(change -> {
          Program.Answer refused = program.post(ECHO + "4/echo",
              "[" + Echo.EVERYTHING.replace(change.get(0), change.get(1)) + "]");
          assertThat(refused.toString()).startsWith("400").contains(change.get(2));
        });
    assertThat(program.post("/api/actors/no_echo/4/echo", "[1]").status()).isEqualTo(404);
    assertThat(program.post("/api/host/actor_classes", new JsonObject().put("types", Collections.nCopies(1_001, "a")))
        .message()).contains("at most 1000");
  }

  @Test
  void anAnswerHasTheSameLimitAsOnOtherRoutes() {
    String large = Echo.EVERYTHING.replace("\"AQ==\"", "\"AQ==\"," + IntStream.range(1_000, 1_500)
        .mapToObj(year -> "\"" + year + "-01-01\":\"\"").collect(Collectors.joining(",")));
    assertThat(program().post(ECHO + "5/echo", "[" + large + "]").toString()).startsWith("413").contains("its answer");
  }

  @Test
  void theDocumentHasTheParametersAndTheHeaders() {
    JsonObject document = program().get("/api/openapi.json").json();
    JsonObject add = document.getJsonObject("paths").getJsonObject(DESCRIBED + "add").getJsonObject("post");
    assertThat(add.encode()).contains("\"Idempotency-Key\"", "\"security\":[{\"token\":[]}]", "what they cost",
        "\"required\":[\"sku\",\"price\"]", "\"count\":{\"type\":\"integer\",\"format\":\"int32\",\"default\":1}",
        "#/components/schemas/java_echo.AddResponse");
    assertThat(document.getJsonObject("paths").getJsonObject(DESCRIBED + "count").encode())
        .doesNotContain("Idempotency-Key", "requestBody");
    assertThat(document.getJsonObject("components").getJsonObject("schemas").fieldNames())
        .as("generators would take java_echo.Tree for the released java_echo.tree")
        .contains("java_echo.tree", "java_echo.TreeModel").doesNotContain("java_echo.Secret");
  }

  @Test
  void aClassWithoutAnInstanceHasTheEntriesThatAreRemembered() {
    Program program = program();
    program.call(ECHO + "6/count", "");
    await(vertx().deployVerticle(Actors.of(Echo.EchoActor.class)));
    assertThat(host().schemaOf("java_echo/6").orElseThrow().entries()).isEmpty();
    assertThat(program.get("/api/openapi.json").json().getJsonObject("paths").getJsonObject(DESCRIBED + "entries")
        .encode()).contains("prices", "\"format\":\"decimal\"");
  }

  @Test
  void aUserSeesOnlyWhatTheyMayCall() {
    assertThat(routesFor(program()))
        .containsExactly("add", "count", "echo", "fail", "keep", "real", "tree", "state", "live", "entries");
    assertThat(routesFor(ana("java_echo/eu*", "reads")))
        .containsExactly("count", "echo", "real", "tree", "state", "live", "entries");
    assertThat(routesFor(ana("other/*", "*"))).isEmpty();
    Program ana = ana("java_echo/7", "add", "find");
    assertThat(routesFor(ana)).containsExactly("add");
    assertThat(ana.post("/api/host/actor_classes", "").toString()).contains("AddResponse", "Stage")
        .doesNotContain("Everything", "State", "Secret");
    assertThat(ana.get("/api/objects/java_echo/7").toString()).contains("\"choices\":[\"\\\"open\\\"\"")
        .containsOnlyOnce("\"typed\":true");
  }
}
