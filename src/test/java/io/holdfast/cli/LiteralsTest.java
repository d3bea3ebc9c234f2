package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.terminal.LiteralText;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that JSON has no type for, as Node programs, people and scripts get them. */
class LiteralsTest {
  private static final String KEY = "the shared key of this test";
  private static final Map<String, String> ENVIRONMENT = Map.of("HOLDFAST_AUTHKEY", KEY);
  private static final List<Object> LITERALS = List.of(new UUID(1, 2), new BigDecimal("9.5"), new BigDecimal("-1.0E-9"),
      LocalDate.of(2027, 1, 31), LocalTime.of(12, 0, 0, 1), Duration.ofMillis(-90_500));
  /** Node reads these as a Date. */
  private static final List<Object> TIMES = List.of(LocalDateTime.parse("2027-01-31T12:00:01"),
      OffsetDateTime.parse("2027-01-31T12:00:01.000001+02:00"));

  @Closing
  private static Vertx vertx;
  private static SharedObjects objects;
  private static String address;

  @SharedType("keeper")
  public interface Keeper {
    /** Returns the actor's key. */
    Future<String> keep(Object value);
  }

  public record Kept(Object value) {
  }

  public static class KeeperActor extends Actor<Kept> implements Keeper {
    @Override
    protected Kept initial() {
      return new Kept("");
    }

    @Override
    public Future<String> keep(Object value) {
      setState(new Kept(value));
      return Future.succeededFuture(key());
    }
  }

  @BeforeAll
  static void serve() {
    vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    await(vertx.deployVerticle(Actors.of(KeeperActor.class)));
    objects = await(SharedObjects.connect(vertx));
    address = "127.0.0.1:" + await(Bridge.start(host,
        new BridgeOptions(KEY.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0))).port();
  }

  static Stream<Object> kinds() {
    return Stream.concat(LITERALS.stream(), TIMES.stream());
  }

  private static String json(Object value) {
    return ValueJson.toText(JavaValues.toValue(value));
  }

  @Test
  void nodeUsesThemAsKeysAndWritesThemBackUnchanged() throws Exception {
    PythonScript.assumeNewest();
    LITERALS.forEach(each -> await(objects.list("literals", Object.class).append(List.of(each, each.toString()))));
    PythonScript.run(PythonScript.newest().get(), Map.of("PYTHONPATH", "clients/python"),
        Path.of("src/test/python/literals.py"), address, KEY);

    NodeProgram.run("src/test/node/literal_cases.mjs", address, KEY);

    for (Object each : LITERALS) {
      assertThat(await(objects.state(objects.actor(Keeper.class, each.toString()), Kept.class)).state())
          .isEqualTo(new Kept(each.toString()));
    }
    for (String list : List.of("literals", "instances")) {
      assertThat(json(await(objects.call(list + "-again", "copy")))).isEqualTo(json(await(objects.call(list, "copy"))));
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aPersonSeesTheTextAndAScriptTheTag(Object value) throws Exception {
    await(objects.actor(Keeper.class, "shown").keep(value));
    await(objects.value("shown").set(JavaValues.toValue(value)));
    String state = "{\"value\":" + json(value) + "}";

    assertThat(onScreen("call", "--at", address, "shown", "get")).containsExactly(value.toString());
    assertThat(onScreen("call", "--at", address, "--json", "shown", "get")).containsExactly(json(value));
    assertThat(onScreen("state", "--at", address, "keeper/shown")).containsExactly("{\"value\":\"" + value + "\"}");
    assertThat(CommandRun.run(Path.of("."), ENVIRONMENT, "state", "--at", address, "keeper/shown").out())
        .containsExactly(state);
  }

  private static List<String> onScreen(String... arguments) throws Exception {
    return CommandRun.onScreen(Path.of("."), ENVIRONMENT, arguments).out();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void dataThatLooksLikeATagStaysAsItIs(Object value) {
    for (Value data : List.of(Value.of(json(value)), ValueJson.fromText(json(value).replace("$", "$$")))) {
      assertThat(LiteralText.untagged(json(data))).isEqualTo(json(data));
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aLineThatWasCutShowsWhatIsLeftOfTheText(Object value) {
    for (int length = "{\"$fo".length(); length < json(value).length(); length++) {
      assertThat("\"" + value + "\"")
          .startsWith(LiteralText.untagged(json(value).substring(0, length) + "…").replace("…", ""));
    }
  }

  @Test
  void theDashboardShowsTheText() throws Exception {
    List<List<String>> cases = kinds().map(each -> List.of(json(each), each.toString())).toList();
    NodeProgram.run("src/test/node/dashboard_literals.mjs", json(cases));
  }
}
