package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the dashboard's list says about each object, and who may know it. */
class ObjectSummariesTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";
  private static final String SUMMARIES = "/api/summaries";

  private final Users users = new Users(UsersFile.EMPTY);
  private SharedObjects objects;

  public static class Book {
    private final List<Runnable> listeners = new ArrayList<>();
    private int total;

    public int add(int amount) {
      return total += amount;
    }

    public void listen(Runnable listener) {
      listeners.add(listener);
    }

    void removeListener(Runnable listener) {
      listeners.remove(listener);
    }
  }

  interface Listening {
    Future<Void> listen(Runnable listener);
  }

  @Override
  HttpOptions options() {
    return super.options().setUsers(users);
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(SharedVerticle.durable("book", Book.class, Book::new)
        .listenerRemoval(Book.class, "removeListener")));
    await(vertx().deployVerticle(SharedVerticle.singleton("desk", Book.class, Book::new)));
    await(vertx().deployVerticle(SharedVerticle.perKey("cart", Book.class, key -> new Book(), "add")));
    await(vertx().deployVerticle(SharedVerticle.ofPlain("note", new Book())));
    await(host().create("list", "prices", DictValue.of()));
    objects = await(SharedObjects.connect(vertx()));
    List.of("cart/1", "cart/2", "cart/2").forEach(name -> await(objects.call(name, "add", 1)));
    List.of(1, 2).forEach(item -> await(objects.call("prices", "append", item)));
  }

  private static List<JsonObject> summaries(Program asker, String... names) {
    return asker.post(SUMMARIES, JsonObject.of("names", List.of(names))).json().getJsonArray("summaries").stream()
        .map(JsonObject.class::cast).toList();
  }

  private JsonObject summary(String name) {
    return summaries(program(), name).get(0);
  }

  @Test
  void eachObjectHasItsKindAndItsNode() {
    List<JsonObject> all = summaries(program(), "book", "desk", "cart/", "cart/1", "note", "prices", "nothing", "no/");
    assertThat(all).map(one -> one.getString("name") + " " + one.getString("kind")).containsExactly("book durable",
        "desk singleton", "cart/ per_key", "cart/1 per_key", "note in_memory", "prices in_memory");
    assertThat(all).map(one -> one.getJsonArray("nodes")).containsOnly(JsonArray.of(host().nodeId()));
    assertThat(all).as("this host has no journal").map(one -> one.getBoolean("stored")).containsOnly(false);
  }

  @Test
  void theSizeIsInBytesOrItemsOrKeys() {
    assertThat(summary("book").getValue("bytes"))
        .isEqualTo(((JsonObject) program().call("/api/objects/book/$describe", "[]")).getValue("state_bytes"));
    assertThat(summary("prices").getInteger("items")).isEqualTo(2);
    assertThat(summary("cart/").getInteger("items")).isEqualTo(2);
    assertThat(summary("note").getMap()).doesNotContainKeys("bytes", "items");
  }

  @Test
  void lookingAtAnObjectDoesNotCountAsACallOfIt() {
    int before = summary("book").getInteger("calls");
    await(objects.call("book", "add", 1));
    for (String name : List.of("book", "cart/1")) {
      await(objects.describe(name));
      await(objects.call(name, "who"));
    }
    assertThat(summary("book").getInteger("calls")).isEqualTo(before + 1);
    assertThat(summary("cart/").getInteger("calls")).isEqualTo(3);
  }

  @Test
  void onlyAReadCanBeAnInspection() {
    await(host().create("counter", "visits", DictValue.of()));
    program().call("/api/objects/visits/get?inspect=true", "[]");
    assertThat(summary("visits").getInteger("calls")).isZero();
    assertThat(program().get("/metrics").toString().lines().filter(line -> line.contains("type=\"counter\"")))
        .isNotEmpty().noneMatch(line -> line.contains("operation=\"get\""));
    program().call("/api/objects/visits/set?inspect=true", "[1]");
    program().call("/api/objects/visits/get", "[]");
    assertThat(summary("visits").getInteger("calls")).isEqualTo(2);
  }

  @Test
  void aQuestionAboutPermissionsIsShort() {
    List<String> many = Collections.nCopies(40, "book");
    assertThat(List.of("", "[]", "{\"names\":[]}", "{\"names\":[1],\"operations\":[]}",
        "{\"names\":[],\"operations\":[],\"type\":1}", JsonObject.of("names", many, "operations", many).encode(),
        JsonObject.of("names", List.of("x".repeat(256)), "operations", List.of()).encode()))
        .map(body -> program().post("/api/permitted", body).error()).containsOnly("BadArguments");
    assertThat(stranger().post("/api/permitted", "{}").status()).isEqualTo(401);
  }

  @Test
  void aDescriptionSaysWhoseListenersItHas() {
    Listening desk = objects.existing(Listening.class, "desk");
    await(desk.listen(() -> { }));
    await(desk.listen(() -> { }));
    JsonArray owners = ((JsonObject) program().call("/api/objects/desk/$describe", "[]")).getJsonArray("listeners_of");
    JsonObject own = owners.getJsonObject(0);
    assertThat(owners).hasSize(1);
    assertThat(own.getInteger("listeners")).isEqualTo(2);
    assertThat(program().get("/api/clients?prefix=" + own.getString("client")).json().getJsonArray("clients")
        .getJsonObject(0).getString("name")).isEqualTo(own.getString("name"));
  }

  @Test
  void aUserLearnsOnlyOfWhatTheyMayDescribe() {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(permission("book", "reads"), permission("prices", "append"), permission("cart/1", "reads")),
        List.of(), List.of())));
    Program ana = stranger();
    assertThat(ana.post(SUMMARIES, "{\"names\":[\"book\"]}").status()).isEqualTo(401);
    ana.prove(ANAS_KEY, JsonObject.of("user", "ana"));
    assertThat(summaries(ana, "book", "desk", "prices", "cart/", "cart/1", "cart/2")).map(one -> one.getString("name"))
        .containsExactly("book", "cart/1");
  }

  private static Permission permission(String object, String operation) {
    return new Permission(List.of(new NamePattern(object)), List.of(), List.of(operation));
  }

  @Test
  void theNamesAreAShortListOfTexts() {
    assertThat(List.of("", "[]", "{\"names\":[1]}", "{\"names\":\"book\"}",
        JsonObject.of("names", Collections.nCopies(101, "book")).encode(),
        JsonObject.of("names", List.of("x".repeat(5_000))).encode()))
        .map(body -> program().post(SUMMARIES, body).error()).containsOnly("BadArguments");
    assertThat(summaries(program(), "", "/", "*", "cart/%")).map(one -> one.getString("name")).doesNotContain("", "/");
  }
}
