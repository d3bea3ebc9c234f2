package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.NotebookActor;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.StateForm;
import io.holdfast.object.ObjectType;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host with a journal keeps an object of a plain class in memory only if the program has said so. */
class DeployedInMemoryTest {
  private static final String ATOMIC = "=" + AtomicLong.class.getName();

  @TempDir
  private Path data;
  @Closing
  private final Vertx vertx = Vertx.vertx();

  public static class Tally implements StateForm<Tally.State> {
    record State(int count) {
    }

    private int count;

    public int add() {
      return ++count;
    }

    @Override
    public State state() {
      return new State(count);
    }

    @Override
    public void restore(State state) {
      count = state.count();
    }
  }

  private Future<String> serve(String declaration, boolean inMemory) {
    return vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of(
        "data", data.toString(), "inMemory", inMemory, "deploy", List.of(declaration),
        "bridge", "off", "python", "off", "http", JsonObject.of("address", "off"))));
  }

  private Value call(String name, String operation) {
    return await(SharedObjects.connect(vertx).compose(objects -> objects.call(name, operation)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hits", "get_hits({0})"})
  void aClassThatCannotBeStoredIsRefusedAtTheStart(String name) {
    assertThat(failureOf(serve(name + ATOMIC, false)))
        .hasMessageContainingAll("hits", "StateForm", "SharedVerticle.durable", "durability=memory");
  }

  @Test
  void itRunsIfTheDeclarationOrTheHostChoosesMemory() {
    String host = await(serve("hits" + ATOMIC + ",durability=memory", false));
    assertThat(call("hits", "increment_and_get")).isEqualTo(Value.of(1));
    await(vertx.undeploy(host));
    host = await(serve("hits" + ATOMIC, true));
    assertThat(call("hits", "increment_and_get")).isEqualTo(Value.of(1));
    await(vertx.undeploy(host));
    await(serve("Unnamed()" + ATOMIC, false));
  }

  /** The only kind of {@code serve} that has no journal without {@code --in-memory}. */
  @Test
  @StartsCluster
  void serveWithAHazelcastFileRefusesActors() throws IOException {
    String own = ClusterOfHosts.freeAddress();
    Files.writeString(data.resolve("own.xml"), Files.readString(Path.of("cluster.xml"))
        .replaceAll("<port .*</port>", "<port auto-increment=\"false\">" + own.split(":")[1] + "</port>")
        .replaceAll("<member>.*</member>", "<member>" + own + "</member>"));
    CommandRun.Ended ended = CommandRun.run(data, Map.of(), "serve", "--cluster", "own.xml", "--bridge", "off",
        "--python", "off", "--http", "off", "--actors", NotebookActor.class.getName());
    assertThat(ended.code()).as("%s", ended).isNotZero();
    assertThat(ended.err()).anyMatch(line -> line.contains("'notebook' cannot be stored") && line.contains("inMemory"));
  }

  @Test
  void aCallerMustChooseMemoryToCreateOneButNotToFindIt() {
    Host host = await(Host.start(vertx, new HostOptions().setData(data)
        .addType(ObjectType.ofPlainClass("atomic", AtomicLong.class, Set.of()))));
    assertThat(failureOf(host.create("atomic", "hits", DictValue.of()))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("durability=memory");
    assertThat(host.has("hits")).isFalse();
    assertThat(await(host.create("atomic", "hits", DictValue.of("durability", "memory"))).created()).isTrue();
    assertThat(await(host.create("atomic", "hits", DictValue.of())).created()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInstanceWithAStateFormIsRefused(boolean hasJournal) {
    Host host = await(Host.start(vertx, hasJournal ? new HostOptions().setData(data) : new HostOptions()));
    for (Future<?> deployed : List.of(vertx.deployVerticle(SharedVerticle.ofPlain("tally", new Tally())),
        host.deployPlain("tally", new Tally()))) {
      assertThat(failureOf(deployed)).isInstanceOf(BadArguments.class)
          .hasMessageContainingAll("'tally'", "StateForm", "SharedVerticle.durable(\"tally\", Tally.class");
    }
    assertThat(host.has("tally")).isFalse();
  }

  @Test
  void itNeedsNoVersionOnAHostThatHasChosenMemory() {
    await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    await(vertx.deployVerticle(SharedVerticle.ofPlain("tally", new Tally())));
    assertThat(call("tally", "add")).isEqualTo(Value.of(1));
  }
}
