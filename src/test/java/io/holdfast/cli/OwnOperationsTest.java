package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.model.Operation;
import io.holdfast.model.OperationModel;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.SharedObject;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.pool.WorkerReports;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The permission {@code own-operations}, from the command that grants it to the answers of a host. */
class OwnOperationsTest {
  @TempDir
  private static Path directory;
  @Closing
  private static Vertx vertx;
  private static JsonObject config;

  @SharedType("purse")
  public interface CoinPurse {
    Future<Integer> add(int coins);

    /** Has the name of an operator's operation, which the permission must not grant for that reason. */
    Future<Integer> revertActor();
  }

  public static class CoinPurseActor extends Actor<CoinPurseActor.State> implements CoinPurse {
    public record State(int coins) {}

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Integer> add(int coins) {
      setState(new State(state().coins() + coins));
      return coins < 0 ? Future.failedFuture(new IllegalStateException("no debts"))
          : Future.succeededFuture(state().coins());
    }

    @Override
    public Future<Integer> revertActor() {
      return add(0);
    }
  }

  @SharedType("fuse")
  public interface SharedFuse {
    @Operation("Fails.")
    Future<Void> blow();
  }

  /** A declared type, because neither actors nor plain classes take batches. */
  public static class FuseObject extends SharedObject<FuseObject.Fact> implements SharedFuse {
    sealed interface Fact {}

    record Blown() implements Fact {}

    @Override
    public Future<Void> blow() {
      throw new IllegalStateException("blown");
    }

    @Override
    protected void apply(Fact fact) {
      // It has no state.
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.empty();
    }
  }

  public static class DescribingTally extends AtomicLong {
    public long describe() {
      return incrementAndGet();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    for (String words : List.of("add shop --key-file shop --call purse/* --call fuse --call tally",
        "add all --key-file all --allow *", "add typed --key-file typed",
        "allow typed * own-operations reads --type purse", "add named --key-file named --call purse/*",
        "allow named purse/* add", "add taker --key-file taker", "allow taker jobs create get",
        "add reader --key-file reader", "allow reader tally reads", "allow reader counter/* reads")) {
      assertThat(users(words).code()).as(words).isZero();
    }
    vertx = Vertx.vertx();
    config = VerticleHost.config(directory).put("inMemory", true).put("python", "off")
        .put("deploy", List.of("fuse=" + FuseObject.class.getName(),
            "tally=" + DescribingTally.class.getName() + ":describe+get"))
        .put("access", JsonObject.of("users", directory.resolve("conf/users.json").toString()));
    await(vertx.deployVerticle(Actors.of(CoinPurseActor.class, TillActor.class, ServedShop.TallyActor.class)));
    await(VerticleHost.deploy(vertx, config));
  }

  private static Ended users(String words) throws Exception {
    return CommandRun.run(directory, Map.of(), ("users " + words).split(" "));
  }

  private static SharedObjects connect(String user) throws Exception {
    return await(SharedObjects.connect(vertx, BridgeAddress.of(config.getString("bridge"),
        Files.readString(directory.resolve(user))).withUser(user)));
  }

  /** Posts the body, or gets the page if the body is empty. */
  private static HttpResponse<String> http(String user, String path, String body) throws Exception {
    URI uri = URI.create("http://" + config.getJsonObject("http").getString("address") + "/api/" + path);
    return HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).version(HttpClient.Version.HTTP_1_1)
        .header("Authorization", "Bearer " + users("token " + user).out().get(0))
        .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "typed"})
  void itAllowsTheOperationsOfTheClass(String user) throws Exception {
    SharedObjects client = connect(user);
    assertThat(await(client.actor(CoinPurse.class, user).add(2))).isEqualTo(2);
    assertThat(await(client.actor(CoinPurse.class, user).revertActor())).isEqualTo(2);
    assertThat(http(user, "actors/purse/" + user + "/add", "{\"coins\":1}").body()).isEqualTo("{\"result\":3}");
    assertThat(http(user, "openapi.json", "").body()).contains("/actors/purse/{key}/add").doesNotContain("/till/");
    assertThatThrownBy(() -> await(client.actor(Till.class, "1").pay(1))).isInstanceOf(Denied.class);
  }

  @Test
  void aMethodNamedDescribeIsAnOperationOfItsClass() throws Exception {
    SharedObjects shop = connect("shop");
    SharedObjects reader = connect("reader");
    assertThatThrownBy(() -> await(reader.call("tally", "describe"))).isInstanceOf(Denied.class);
    assertThatThrownBy(() -> await(shop.describe("tally"))).isInstanceOf(Denied.class);
    assertThat(await(reader.describe("tally")).get("operations")).hasToString("['describe', 'get']");
    assertThat(await(shop.call("tally", "describe"))).isEqualTo(Value.of(1));
    assertThat(http("shop", "objects/tally/describe", "[]").body()).isEqualTo("{\"result\":2}");
    assertThat(http("shop", "objects/tally/$describe", "[]").body()).contains("may not call");
  }

  @Test
  void aReaderMayNotChangeAnActorThroughTheNameOfABuiltInRead() throws Exception {
    SharedObjects reader = connect("reader");
    assertThatThrownBy(() -> await(reader.call("counter/1", "get"))).isInstanceOf(Denied.class);
    assertThat(http("reader", "objects/counter%2F1/get", "[]").body()).contains("may not call");
  }

  @Test
  void itAllowsNoOperationThatHoldfastAddsToAnActor() throws Exception {
    List<String> builtIn = new ArrayList<>(List.of(WorkerReports.OPERATION));
    ObjectOperations.MODEL.operations().stream().map(OperationModel::name).forEach(builtIn::add);
    for (Field constant : StateCalls.class.getFields()) {
      if (constant.get(null) instanceof String operation) {
        builtIn.add(operation);
      }
    }
    SharedObjects client = connect("shop");
    for (String ofOwnCall : List.of("cancel", "put_back")) {
      builtIn.remove(ofOwnCall);
      assertThat(await(client.call("purse/1", ofOwnCall, 1_000))).isEqualTo(Value.of(false));
    }
    for (String operation : builtIn) {
      assertThatThrownBy(() -> await(client.call("purse/1", operation, List.of())), operation)
          .isInstanceOf(Denied.class).hasMessageContaining("may not call");
      assertThat(users("check shop purse/1 " + operation).code()).as(operation).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"host/revert_actor|[\"purse/1\",0,null,[]]", "host/mend_state|[\"purse/1\",0]",
      "host/abort_operation|[\"purse/1\"]", "host/begin_migration|[\"purse\"]", "host/create|[\"queue\",\"purse/1\"]",
      "objects/purse/1/drop|[]", "objects/purse/1/batch|[[{\"op\":\"drop\",\"args\":[]}]]"})
  void onlyTheStarAllowsWhatOperatorsDo(String path, String body) throws Exception {
    assertThat(http("shop", path, body).body()).contains("may not call");
    assertThat(http("typed", path, body).body()).contains("may not call");
    assertThat(http("all", path, body).body()).doesNotContain("may not call");
  }

  @ParameterizedTest
  @CsvSource({"shop,false", "typed,false", "named,true", "all,true"})
  void itsErrorsHaveNoStack(String user, boolean hasStack) throws Exception {
    SharedObjects client = connect(user);
    assertThatThrownBy(() -> await(client.call("purse/2", "add", -1))).hasMessageContaining("no debts")
        .isInstanceOfSatisfying(Failed.class, error -> assertThat(error.remoteStack().isEmpty()).isEqualTo(!hasStack));
    assertThat(http(user, "actors/purse/2/add", "[-1]").body()).contains("no debts")
        .matches(body -> body.contains(".java:") == hasStack);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"objects/fuse/batch|[[{\"op\":\"blow\",\"args\":[]}]]",
      "host/batch|[[{\"object\":\"fuse\",\"op\":\"blow\",\"args\":[]}]]"})
  void theErrorsOfItsBatchesHaveNoStack(String path, String body) throws Exception {
    assertThat(http("all", path, body).body()).contains("blown", ".java:");
    assertThat(http("shop", path, body).body()).contains("blown").doesNotContain(".java:");
  }

  @Test
  void anItemThatItsTakerCannotReadGoesBackWithoutAPermissionForThat() throws Exception {
    SharedQueue<String> jobs = connect("all").queue("jobs", String.class);
    await(jobs.put("no number"));
    SharedObjects taker = connect("taker");
    assertThatThrownBy(() -> await(taker.queue("jobs", Integer.class).get())).isNotInstanceOf(Denied.class);

    assertThat(await(jobs.get(Wait.none()))).isEqualTo("no number");
    assertThat(users("check taker jobs put_back").code()).isZero();
    assertThatThrownBy(() -> await(taker.call("fuse", "put_back", 1))).isInstanceOf(Denied.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"actors/purse/1/state", "actors/purse/1/entries?name=coins", "search/purse", "totals/purse"})
  void aDeniedReadNamesThePermissionThatItNeeds(String path) throws Exception {
    assertThat(http("shop", path, "").body()).contains("needs the permission 'reads'");
  }

  @Test
  void theCommandsSayWhatEachPermissionIncludes() throws Exception {
    assertThat(users("check shop purse/1 add").out()).containsExactly(
        "allowed: by the permission: own-operations on purse/*");
    assertThat(users("check typed purse/1 add --type purse").code()).isZero();
    assertThat(users("check shop purse/1 revert_actor").code()).isEqualTo(1);
    assertThat(users("check all purse/1 revert_actor").code()).isZero();
    for (String words : List.of("add eve --allow purse/*", "allow eve till/* *", "ls")) {
      assertThat(users(words).err()).as(words).anyMatch(line -> line.contains("revert_actor"));
    }
    assertThat(users("allow eve debt/* own-operations").err()).isEmpty();
  }
}
