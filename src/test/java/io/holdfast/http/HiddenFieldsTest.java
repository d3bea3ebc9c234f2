package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.object.Failures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Plain JSON has only what the declared type shows. Python's cases are in {@code test_shown_results.py}. */
class HiddenFieldsTest extends HttpHost {
  private static final String SECRET = "hunter2";
  private static final String PROFILE = "/api/actors/hiding/1/";
  private static final String SHOWN = """
      {"person":ANN,"list":[ANN],"map":{"7":ANN},"maybe":ANN,"visit":{"type":"guest","person":ANN},"login":ANN,\
      "logins":[ANN]}""".replace("ANN", "{\"name\":\"ann\"}");

  public static class PublicPerson {
    public String name = "ann";
    @JsonIgnore
    public String pin = SECRET;
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    public String token = SECRET;
  }

  public static class WholePerson extends PublicPerson {
    public String password = SECRET;
  }

  @JsonIgnoreProperties("salt")
  public record HidingLogin(String name, @JsonIgnore String pinCode,
      @JsonProperty(value = "key", access = JsonProperty.Access.WRITE_ONLY) String token, String salt) {
  }

  public sealed interface Visiting {
    record Guest(PublicPerson person) implements Visiting { }

    record Nobody(int days) implements Visiting { }
  }

  public record AllPlaces(PublicPerson person, List<PublicPerson> list, Map<Integer, PublicPerson> map,
      Optional<PublicPerson> maybe, Visiting visit, HidingLogin login, Set<HidingLogin> logins) {
  }

  public record LastLogin(Optional<HidingLogin> login) {
  }

  static final class LoginRefused extends RuntimeException {
    public final String password = SECRET;

    LoginRefused() {
      super("refused");
    }
  }

  @SharedType("hiding")
  public interface Hiding {
    Future<AllPlaces> all();

    Future<Void> keep();

    Future<Void> refuse();
  }

  @SharedType("crowd")
  public interface Crowd {
    Future<List<PublicPerson>> people();
  }

  public static class HidingActor extends Actor<LastLogin> implements Hiding {
    private final HidingLogin login = new HidingLogin("ann", SECRET, SECRET, SECRET);

    @Override
    protected LastLogin initial() {
      return new LastLogin(Optional.of(login)); // a call could not set its hidden parts;
    }

    @Override
    public Future<AllPlaces> all() {
      PublicPerson ann = new WholePerson();
      return Future.succeededFuture(new AllPlaces(ann, List.of(ann), Map.of(7, ann), Optional.of(ann),
          new Visiting.Guest(ann), login, Set.of(login)));
    }

    @Override
    public Future<Void> keep() {
      setState(new LastLogin(Optional.of(login)));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> refuse() {
      throw new LoginRefused();
    }
  }

  public static class CrowdActor extends Actor<LastLogin> implements Crowd {
    @Override
    protected LastLogin initial() {
      return new LastLogin(Optional.empty());
    }

    @Override
    public Future<List<PublicPerson>> people() {
      return Future.succeededFuture(List.of(new WholePerson()));
    }
  }

  public static class Directory {
    public PublicPerson person() {
      return new WholePerson();
    }
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(HidingActor.class)));
    await(vertx().deployVerticle(Actors.of(CrowdActor.class)));
    await(vertx().deployVerticle(SharedVerticle.ofPlain("directory", new Directory())));
    await(vertx().deployVerticle(SharedVerticle.perKey("branch", Directory.class, key -> new Directory())));
  }

  @Test
  void aResultAndItsRepeatLackWhatASubclassAddsAndWhatJacksonHides() {
    Program program = program().with("Idempotency-Key", "one");
    assertThat(List.of(program.post(PROFILE + "all", ""), program.post(PROFILE + "all", "")))
        .allSatisfy(answer -> assertThat(answer).hasToString("200 {\"result\":" + SHOWN + "}"));
  }

  @Test
  void tagsShowNoMore() {
    for (String path : List.of("actors/crowd/1/people?tagged=true", "objects/crowd%2F1/people")) {
      assertThat(program().post("/api/" + path, "")).hasToString("200 {\"result\":[{\"name\":\"ann\"}]}");
    }
    assertThat(program().post(PROFILE + "all?tagged=true", "").toString()).startsWith("200 ")
        .doesNotContain("\"password\"", SECRET);
  }

  @Test
  void norDoesABatch() {
    assertThat(program().post("/api/host/batch", """
        [[{"object": "hiding/1", "op": "all"}, {"object": "crowd/1", "op": "people"},
          {"object": "branch/1", "op": "person"}]]""").toString()).startsWith("200 ").contains("ann")
        .doesNotContain("\"password\"", SECRET);
  }

  @Test
  void norDoesAPlainClassOrACallWithoutHttp() {
    for (String path : List.of("objects/directory/person", "actors/branch/1/person",
        "actors/branch/1/person?tagged=true")) {
      assertThat(program().post("/api/" + path, "")).hasToString("200 {\"result\":{\"name\":\"ann\"}}");
    }
    SharedObjects objects = await(SharedObjects.connect(vertx()));
    Map.of("directory", "person", "branch/1", "person", "crowd/1", "people", "hiding/1", "all")
        .forEach((name, operation) -> assertThat(await(objects.call(name, operation))).asString().contains("ann")
            .doesNotContain("password"));
    await(objects.close());
  }

  @Test
  void aStateLacksTheHiddenPartsThatAreStored() {
    Program program = program();
    program.call(PROFILE + "keep", "");
    assertThat(program.get(PROFILE + "state").toString()).contains("\"state\":{\"login\":{\"name\":\"ann\"}}");
    assertThat(program.get(PROFILE + "state?tagged=true").toString()).contains(SECRET);
  }

  @Test
  void anErrorLacksTheFieldsOfItsException() {
    assertThat(((Failed) Failures.of(new LoginRefused())).attributes()).asString().contains(SECRET);
    Program repeating = program().with("Idempotency-Key", "refused");
    for (String path : List.of(PROFILE + "refuse", PROFILE + "refuse?tagged=true", "/api/objects/hiding%2F1/refuse")) {
      assertThat(program().post(path, "").toString()).contains("422", "LoginRefused").doesNotContain(SECRET);
    }
    assertThat(List.of(repeating.post(PROFILE + "refuse", ""), repeating.post(PROFILE + "refuse", "")))
        .allSatisfy(answer -> assertThat(answer.toString()).contains("LoginRefused").doesNotContain(SECRET));
  }

  @Test
  void theDocumentMarksHiddenFields() {
    JsonObject fields = program().get("/api/openapi.json").json().getJsonObject("components").getJsonObject("schemas")
        .getJsonObject("hiding.HidingLogin").getJsonObject("properties");
    assertThat(fields.fieldNames()).filteredOn(name -> !fields.getJsonObject(name).containsKey("writeOnly"))
        .containsExactly("name");
  }
}
