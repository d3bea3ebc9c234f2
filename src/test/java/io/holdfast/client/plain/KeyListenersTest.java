package io.holdfast.client.plain;

import static io.holdfast.client.ListenerNotice.Kind.ENDED;
import static io.holdfast.client.ListenerNotice.Kind.MISSED;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Self;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.ActorState;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.model.CallTarget;
import io.holdfast.model.SharedType;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The listeners of a class that is deployed with {@code perKey}. */
@Timeout(120)
class KeyListenersTest {
  private static final String ROOM = "room/1";

  public interface RoomView {
    Future<Void> join(Consumer<String> player);

    Future<Void> joinAndFail(Consumer<String> player);

    Future<Void> watch(Consumer<String> visitor);

    Future<Void> leave(Consumer<String> player);

    Future<Void> leaveAndFail(Consumer<String> player);

    Future<Void> noteLater(Consumer<String> player);

    Future<Void> say(String text);

    Future<Void> sayAndFail(String text);

    Future<Void> sayAtGate(String text);

    Future<Void> sayAfterCall(String text);

    Future<Void> hang();

    Future<Void> lookAndFail();

    Future<Void> timeOutIn(long ms);

    Future<Integer> players();
  }

  @SharedType("room")
  public interface MarkedView {
    Future<Void> join(Consumer<String> player);

    Future<Void> sendFailure();
  }

  /** What the test shares with all rooms. */
  public static class Stage {
    final AtomicInteger open = new AtomicInteger();
    final Promise<Void> atGate = Promise.promise();
    final Promise<Void> gate = Promise.promise();
    final Promise<Void> pastGate = Promise.promise();
  }

  public static class Room {
    private final Self<Room> self;
    private final transient Stage stage;
    private final Set<Consumer<String>> players = new LinkedHashSet<>();
    private final transient List<Consumer<String>> visitors = new ArrayList<>();
    private int said;

    Room(Self<Room> self, Stage stage) {
      this.self = self;
      this.stage = stage;
    }

    public void join(Consumer<String> player) {
      players.add(player);
    }

    public void joinAndFail(Consumer<String> player) {
      join(player);
      sayAndFail("joined");
    }

    public void watch(Consumer<String> visitor) {
      visitors.add(visitor);
    }

    public void leave(Consumer<String> player) {
      if (players.remove(player)) {
        say("left");
      }
    }

    public void leaveAndFail(Consumer<String> player) {
      leave(player);
      sayAndFail("gone");
    }

    public void noteLater(Consumer<String> player) {
      self.remind("note", Duration.ZERO, Room::note, player);
    }

    void note(Object anything) {
    }

    public void say(String text) {
      said++;
      tell(text);
    }

    private void tell(String text) {
      players.forEach(each -> each.accept(text));
      visitors.forEach(each -> each.accept("seen " + text));
    }

    public void sayAndFail(String text) {
      say(text);
      throw new IllegalStateException("not your turn");
    }

    public Future<Void> sayAtGate(String text) {
      say(text);
      stage.atGate.complete();
      return stage.gate.future();
    }

    public void sayAfterCall(String text) {
      stage.gate.future().onComplete(open -> tell(text));
    }

    /** Ignores the interrupt. */
    public void hang() {
      say("before");
      stage.atGate.complete();
      stage.gate.future().toCompletionStage().toCompletableFuture().join();
      say("after");
      stage.pastGate.complete();
    }

    public void lookAndFail() {
      tell("looked");
      throw new IllegalStateException("nothing to see");
    }

    public void sendFailure() {
      self.send(Room.class, "other", Room::sayAndFail, "never");
      self.send(Room.class, "other", Room::timeOutIn, 3_600_000L);
    }

    public void timeOutIn(long ms) {
      self.remind("timeout", Duration.ofMillis(ms), Room::timeOut);
    }

    void timeOut() {
      say("over");
      self.delete();
    }

    public int players() {
      return players.size();
    }

    void opened() {
      stage.open.incrementAndGet();
    }
  }

  @TempDir
  Path data;
  @Closing
  private Vertx ofHost;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Stage stage = new Stage();
  private ThreadingModel model;
  private Host host;
  private CuttingProxy network;
  private SharedObjects client;
  private RoomView room;
  private final Heard heard = new Heard();
  private final Consumer<String> player = heard::add;

  private void start(ThreadingModel threads) {
    model = threads;
    network = await(new CuttingProxy(vertx, startHost()).open());
    client = connect();
    room = client.existing(RoomView.class, ROOM);
    heard.withNoticesOf(client);
  }

  private SharedObjects connect() {
    return await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1", network.port(), WithHost.KEY)));
  }

  private int startHost() {
    ofHost = Vertx.vertx();
    await(ofHost.deployVerticle(SharedVerticle.perKey("room", Room.class, (key, self) -> new Room(self, stage))
        .reading("players", "lookAndFail").without("stage", "visitors").afterRestore(Room.class, Room::opened)
        .listenerRemoval(Room.class, "leave"), new DeploymentOptions().setThreadingModel(model)));
    host = await(Host.start(ofHost, new HostOptions().setData(data)));
    return await(Bridge.start(host, new BridgeOptions(WithHost.KEY).setAddress("127.0.0.1", 0))).port();
  }

  @AfterEach
  void closeClientFirst() {
    await(client.close());
  }

  /** Returns whether the next call needs a new instance. */
  private boolean unloads() {
    await(room.players());
    int before = stage.open.get();
    await(HostInside.extension(host).unloadAll());
    await(room.players());
    return stage.open.get() > before;
  }

  private List<StoredState> states() {
    return await(client.states("room/", Map.class).toList()).stream().map(ActorState::stored).toList();
  }

  private void revert(String name, long number, StoredState to) {
    await(client.host().revertActor(name, number,
        Optional.of(new PastValue(to.version(), to.state().orElseThrow(), Optional.empty())), List.of()));
  }

  @Test
  void aMarkedViewPassesAListenerThatOutlastsAFailedMessage() {
    start(ThreadingModel.EVENT_LOOP);
    MarkedView marked = client.actor(MarkedView.class, "1");
    await(marked.join(player));
    await(marked.sendFailure());
    until("the message is kept as failed, and holds up no other", () ->
        await(client.describe("room/other")).get("reminders").truth()
            && await(client.host().failedMessages("", "", 10)).messages().stream().map(FailedMessage::waits).toList()
                .equals(List.of(false)));

    await(room.say("one"));
    heard.expect("one");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void aCallThatThrowsSendsNoEventAndChangesNoListener(ThreadingModel threads) {
    start(threads);
    await(room.join(player));
    await(room.say("one"));
    failureOf(room.sayAndFail("never"));
    failureOf(room.joinAndFail(text -> heard.add("the second player has heard " + text)));
    failureOf(room.leaveAndFail(player));
    failureOf(room.lookAndFail());
    await(room.say("two"));
    heard.expect("one", "two");
    assertThat(await(room.players())).isOne();
    assertThat(((DictValue) await(client.call(ROOM, "describe"))).get("listeners")).isEqualTo(Value.of(1));

    await(room.leave(player));
    assertThat(await(room.players())).isZero();
  }

  @Test
  void anEventWaitsForTheEndOfItsCall() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.join(player));
    Future<Void> slow = room.sayAtGate("never");
    await(stage.atGate.future());
    await(client.call(ROOM, "describe"));
    stage.gate.fail(new IllegalStateException("declined"));
    failureOf(slow);
    await(room.say("next"));
    heard.expect("next");
  }

  @Test
  void aThreadThatOutlivesItsAbortedCallReachesNoListener() {
    start(ThreadingModel.WORKER);
    await(room.join(player));
    Future<Void> hanging = room.hang();
    await(stage.atGate.future());
    until("it is aborted", () -> await(client.host().abortOperation(ROOM)).isPresent());
    failureOf(hanging);
    await(room.say("one"));
    stage.gate.complete();
    await(stage.pastGate.future());
    await(room.say("two"));
    heard.expect("one", "two");
  }

  @Test
  void anEventOfALateCallbackLeavesWithoutAFurtherCall() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.join(player));
    await(room.sayAfterCall("late"));
    stage.gate.complete();
    heard.expect("late");
  }

  @Test
  void aRoomThatTimesOutSendsItsLastEventAndThenTheNotice() {
    start(ThreadingModel.WORKER);
    await(room.join(player));
    await(room.timeOutIn(1));
    heard.expect("over", ENDED);
    assertThat(states()).isEmpty();

    await(room.join(player));
    await(room.say("again"));
    heard.expect("again");
    await(client.call(ROOM, "drop"));
    heard.expect(ENDED);
  }

  @Test
  void aQueueListensThroughAFailureUntilTheKeyIsDeleted() {
    start(ThreadingModel.EVENT_LOOP);
    await(client.queue("events", Value.class).size());
    await(client.call(ROOM, "join", new RefValue("events", "queue", CallTarget.ANY)));
    failureOf(room.sayAndFail("never"));
    await(room.timeOutIn(1));
    assertThat(await(client.call("events", "get"))).isEqualTo(Value.tuple(Value.of("accept"),
        Value.list(Value.of("over"))));
    assertThat(await(client.call("events", "get"))).isEqualTo(Value.tuple(Value.of("$ended"), Value.list()));
    until("the key leaves the heap", this::unloads);
  }

  @Test
  void aKeyStaysInTheHeapOnlyWhileAClientListens() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.join(player));
    assertThat(unloads()).isFalse();
    await(room.leave(player));
    until("the key leaves the heap", this::unloads);
    await(room.join(player));
    await(room.say("no notice has come"));
    heard.expect("no notice has come");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theListenerOfAClientThatHasGoneIsRemovedInAStoredTurn(ThreadingModel threads) {
    start(threads);
    await(room.join(player));
    for (boolean lacksInstance : List.of(false, true)) {
      SharedObjects other = connect();
      await(other.existing(RoomView.class, ROOM).join(text -> { }));
      if (lacksInstance) {
        failureOf(room.sayAndFail("never"));
      }
      await(other.close());
      heard.expect("left");
      failureOf(room.sayAndFail("never"));
      assertThat(await(room.players())).isOne();
    }
  }

  @Test
  void aListenerThatIsNotStoredEndsWithItsInstance() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.watch(heard::add));
    assertThat(unloads()).isFalse();
    await(room.say("one"));
    failureOf(room.sayAndFail("never"));
    heard.expect("seen one", ENDED);
  }

  @Test
  void listenersContinueAfterARestart() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.join(player));
    await(ofHost.close());
    network.target(startHost());
    heard.expect(MISSED);
    failureOf(room.sayAndFail("never"));
    await(room.say("back"));
    heard.expect("back");
    await(room.leave(player));
    assertThat(await(room.players())).isZero();
  }

  @Test
  void aRevertAndAnImportReviveNoListener() {
    start(ThreadingModel.EVENT_LOOP);
    Consumer<String> former = text -> heard.add("the former player has heard " + text);
    await(room.join(player));
    StoredState withOne = states().getFirst();
    await(room.join(former));
    StoredState withBoth = states().getFirst();
    await(room.leave(former));
    heard.expect("left");

    revert(ROOM, states().getFirst().number(), withBoth);
    heard.expect("left"); // the host has removed it again
    await(room.say("one"));
    heard.expect("one");
    assertThat(await(room.players())).isOne();

    revert("room/2", 0, withBoth);
    RoomView copy = client.existing(RoomView.class, "room/2");
    until("the copy has no listeners", () -> await(copy.players()) == 0);

    Heard later = new Heard();
    await(room.join(later::add));
    revert(ROOM, states().getFirst().number(), withOne);
    heard.expect(ENDED);
    await(room.say("two"));
    heard.expect("two");
  }

  @Test
  void aListenerCannotLeaveItsFields() {
    start(ThreadingModel.EVENT_LOOP);
    await(room.join(player));
    assertThat(failureOf(room.noteLater(player))).hasMessageContaining("only be kept in a field");
    assertThat(await(room.players())).isOne();
  }
}
