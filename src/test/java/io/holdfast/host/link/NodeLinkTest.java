package io.holdfast.host.link;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.TestCall;
import io.holdfast.kit.Closing;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Guard;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two links over one event bus, which loses what a test says. */
class NodeLinkTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final AtomicBoolean losing = new AtomicBoolean();
  private final List<Call> received = new CopyOnWriteArrayList<>();
  private volatile boolean isFull;
  private NodeLink asking;
  private NodeLink answering;

  @BeforeEach
  void open() {
    vertx.eventBus().addInboundInterceptor((DeliveryContext<Object> delivery) -> {
      if (!losing.get()) {
        delivery.next();
      }
    });
    asking = link("asking");
    answering = link("answering");
  }

  private Transport transport(String node) {
    Transport bus = new BusTransport(vertx, node);
    return (Transport) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Transport.class},
        (proxy, method, arguments) -> method.getName().equals("isFull") ? isFull : method.invoke(bus, arguments));
  }

  @Message.Topic("echo")
  private record Echo(String text) implements Message<String> {
  }

  @Message.Topic("silence")
  private record Silence() implements Message<Void> {
  }

  private NodeLink link(String node) {
    ContextInternal context = ((VertxInternal) vertx).createEventLoopContext();
    NodeLink link = new NodeLink(transport(node), node, other -> true, new ContextClock(context));
    link.answer(Echo.class, (from, said) -> Future.succeededFuture(said.text));
    await(link.open(call -> {
      received.add(call);
      if (call.operation().equals("absent")) {
        call.notHere(null);
      }
    }, (other, why) -> { }), "the link");
    return link;
  }

  private TestCall forward(String object, String operation) {
    TestCall call = new TestCall(object, operation, new Caller("asking/session", "holder", 7, 5), Call.NO_DEADLINE, 1,
        "two");
    asking.forward("answering", call, NodeLink.failing(call));
    return call;
  }

  private Call arrived(int count) {
    until("call " + count + " arrives", () -> received.size() >= count);
    return received.get(count - 1);
  }

  @Test
  void longValuesGoIntoTailsOnceTheOtherNodeHasSaidThatItReadsThem() {
    List<Boolean> tails = new CopyOnWriteArrayList<>();
    vertx.eventBus().addOutboundInterceptor((DeliveryContext<Object> delivery) -> {
      tails.add(delivery.body().toString().contains("$tail"));
      delivery.next();
    });
    String text = "\"é".repeat(1_000);
    for (int i = 0; i < 2; i++) {
      assertThat(await(asking.ask("answering", new Echo(text)))).isEqualTo(text);
    }
    assertThat(tails).containsExactly(false, true, true, true);
  }

  @Test
  void aNodeThatHasNotSaidSoGetsJson() {
    List<String> answers = new CopyOnWriteArrayList<>();
    await(vertx.eventBus().<Buffer>consumer("holdfast.host.plain", answer -> answers.add(answer.body().toString()))
        .completion());
    String call = "{\"type\":\"call\",\"id\":1,\"object\":\"queue\",\"call\":{\"op\":\"get\"}}";
    new BusTransport(vertx, "plain").send("answering", Buffer.buffer().appendInt(call.length()).appendString(call));
    arrived(1).succeed(Value.of("x".repeat(1_000)));
    until("the answer arrives", () -> !answers.isEmpty());
    assertThat(answers.getFirst()).endsWith("x\"}");
  }

  @Test
  void aCallArrivesAsItWasSentAndItsAnswerComesBack() {
    TestCall call = forward("queue", "put");
    Call there = arrived(1);
    assertThat(there.target()).isEqualTo(call.target());
    assertThat(there.caller()).isEqualTo(call.caller());
    assertThat(there.deadlineMs()).isEqualTo(Call.NO_DEADLINE);
    assertThat(List.of(there.arguments().value(0), there.arguments().value(1)))
        .containsExactly(Value.of(1), Value.of("two"));
    there.succeed(Value.of("done"));
    assertThat(await(call.answer(), "the answer")).isEqualTo(Value.of("done"));
  }

  @Test
  void longAnswersAreNotKeptForANodeThatReadsNone() {
    isFull = true;
    TestCall large = forward("dict", "get");
    TestCall small = forward("dict", "get");
    arrived(1).succeed(Value.of("x".repeat(2_000)));
    arrived(2).succeed(Value.of("x"));
    assertThat(await(small.answer(), "the short answer")).isEqualTo(Value.of("x"));
    assertThat(large.answer().cause()).isInstanceOf(Unknown.class).hasMessageContaining("too many of its answers");
  }

  @Test
  void theOpenNumbersOfItsCallerArriveToo() {
    Caller caller = new Caller("asking/session", "holder", 7, 5, new long[] {1, 3});
    TestCall call = new TestCall("queue", "put", caller, Call.NO_DEADLINE);
    asking.forward("answering", call, NodeLink.failing(call));
    assertThat(arrived(1).caller()).isEqualTo(call.caller());
  }

  @Test
  void itsGuardArrivesWithAndWithoutOpenNumbers() {
    long[][] openNumbers = {null, {1, 3}};
    for (int i = 0; i < openNumbers.length; i++) {
      Caller caller = new Caller("asking/session", "holder", 7, 5, openNumbers[i]);
      TestCall call = new TestCall("queue", "get", caller, new Guard("some/lock", Guard.GREATEST_TOKEN));
      asking.forward("answering", call, NodeLink.failing(call));
      assertThat(arrived(i + 1).guard()).isEqualTo(call.guard());
      assertThat(arrived(i + 1).caller()).isEqualTo(call.caller());
    }
  }

  @Test
  void aCallThatTheOtherNodeCannotReadFailsAtOnce() {
    Value deep = Value.none();
    for (int i = 0; i <= ValueJson.MAX_ARGUMENT_DEPTH; i++) {
      deep = Value.list(deep);
    }
    TestCall call = new TestCall("queue", "put", Caller.anonymous(), Call.NO_DEADLINE, deep);
    asking.forward("answering", call, NodeLink.failing(call));
    assertThatThrownBy(() -> await(call.answer(), "the answer")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("nested too deep");
    assertThat(received).isEmpty();
  }

  @Test
  void anObjectThatIsNotThereIsSaidNotToBe() {
    assertThatThrownBy(() -> await(forward("queue", "absent").answer(), "the answer")).isInstanceOf(ObjectGone.class);
  }

  @Test
  void aLostCallFailsWithUnknownAndAWaitingOneDoesNot() {
    TestCall waiting = forward("queue", "get");
    Call there = arrived(1);
    losing.set(true);
    TestCall lost = forward("queue", "put");
    await(asking.register(), "the link's context, behind the sending");
    await(vertx.timer(10), "a tick");
    losing.set(false);
    assertThatThrownBy(() -> await(lost.answer(), "the end of the lost call")).isInstanceOf(Unknown.class)
        .hasMessageContaining("lost");
    assertThat(waiting.isAnswered()).isFalse();
    there.succeed(Value.of("late"));
    assertThat(await(waiting.answer(), "the answer of the call that waited")).isEqualTo(Value.of("late"));
  }

  @Test
  void aLostAnswerEndsTheCallAtItsDeadlineAtTheLatest() {
    TestCall call = new TestCall("queue", "get", Caller.anonymous(), System.nanoTime() / 1_000_000 + 300);
    asking.forward("answering", call, NodeLink.failing(call));
    Call there = arrived(1);
    assertThat(there.deadlineMs()).isBetween(System.nanoTime() / 1_000_000 - 1_000,
        System.nanoTime() / 1_000_000 + 300);
    losing.set(true);
    there.succeed(Value.none());
    assertThatThrownBy(() -> await(call.answer(), "the end of the call")).isInstanceOf(Unknown.class);
  }

  @Test
  void callsUnderWayToANodeThatLeavesAreUnknownBecauseTheyMayHaveRun() {
    TestCall ofObject = forward("queue", "put");
    TestCall ofHost = forward("", "create");
    Future<Void> question = asking.ask("answering", new Silence());
    Call there = arrived(2);
    asking.left("answering"); // it may only have been paused: it still runs what it was sent
    there.succeed(Value.none());
    assertThatThrownBy(() -> await(ofObject.answer(), "the call")).isInstanceOf(Unknown.class)
        .hasMessageContaining("queue.put").hasMessageContaining("left the cluster");
    assertThatThrownBy(() -> await(ofHost.answer(), "the call")).isInstanceOf(Unknown.class);
    assertThatThrownBy(() -> await(question, "the question")).isInstanceOf(RuntimeException.class);
  }

  @Test
  void callsUnderWayWhenTheirOwnNodeLeavesAreUnknownAndLaterOnesDoNotRun() {
    TestCall underWay = forward("queue", "put");
    arrived(1);
    await(asking.close(), "the end of the link");
    assertThatThrownBy(() -> await(underWay.answer(), "the call")).isInstanceOf(Unknown.class);
    TestCall late = forward("queue", "put");
    assertThatThrownBy(() -> await(late.answer(), "the late call")).isInstanceOf(Unavailable.class)
        .hasMessageContaining("did not run");
    assertThat(received).hasSize(1);
  }

  @Test
  void whatANodeThatLeavesHadUnderWayHereIsCancelled() {
    forward("queue", "get");
    Call there = arrived(1);
    AtomicBoolean cancelled = new AtomicBoolean();
    there.onCancel(() -> cancelled.set(true));
    answering.left("asking");
    assertThat(cancelled).isTrue();
  }

  @Test
  void aNodeThatNobodyListensForIsUnavailableAtOnce() {
    TestCall call = new TestCall("queue", "get", Caller.anonymous(), Call.NO_DEADLINE);
    asking.forward("nobody", call, NodeLink.failing(call));
    assertThatThrownBy(() -> await(call.answer(), "the answer")).isInstanceOf(Unavailable.class)
        .hasMessageContaining("nobody");
  }

  /** After a partition, the cluster may not know for a moment where a node listens. */
  @Test
  void anAnswerThatCannotLeaveIsSentAgain() {
    TestCall asked = new TestCall("queue", "get", Caller.anonymous(), Call.NO_DEADLINE);
    vertx.eventBus().send("holdfast.host.answering", LinkMessage.call(7, asked, 0, false),
        new DeliveryOptions().addHeader("from", "deaf"));
    arrived(1).succeed(Value.of("an item"));
    await(answering.ask("answering", new Echo("")), "the link's context, behind the sending");
    List<Value> answers = new CopyOnWriteArrayList<>();
    vertx.eventBus().<Buffer>consumer("holdfast.host.deaf", message -> LinkMessage.readAll(message.body(), 0,
        frame -> answers.add(frame.result)));
    until("the answer", () -> !answers.isEmpty());
    assertThat(answers).containsExactly(Value.of("an item"));
  }

  /** A later version may send it. */
  @Test
  void aMessageOfAnUnknownTypeIsAnswered() {
    List<String> answers = new CopyOnWriteArrayList<>();
    vertx.eventBus().<Buffer>consumer("holdfast.host.later", message -> answers.add(message.body().getString(4,
        message.body().length())));
    String sent = "{\"type\":\"sing\",\"id\":7}";
    vertx.eventBus().send("holdfast.host.answering", Buffer.buffer().appendInt(sent.length()).appendString(sent),
        new DeliveryOptions().addHeader("from", "later"));
    until("an answer", () -> !answers.isEmpty());
    assertThat(answers).containsExactly("{\"type\":\"unknown_type\",\"id\":7,\"of\":\"sing\"}");
  }

  @Test
  void aCallThatTheOtherVersionDoesNotUnderstandDidNotRun() {
    TestCall call = new TestCall("queue", "put", Caller.anonymous(), Call.NO_DEADLINE);
    vertx.eventBus().<Buffer>consumer("holdfast.host.earlier", message -> LinkMessage.readAll(message.body(), 0,
        frame -> vertx.eventBus().send("holdfast.host.asking", LinkMessage.unknownType(frame.id, frame.type),
            new DeliveryOptions().addHeader("from", "earlier"))));
    asking.forward("earlier", call, NodeLink.failing(call));
    assertThatThrownBy(() -> await(call.answer(), "the answer")).isInstanceOf(Unavailable.class)
        .hasMessageContaining("update that host");
  }

  @Test
  void framesThatAreNoneAreDroppedAndTheNextMessageIsRead() {
    List<Buffer> hostile = new ArrayList<>(List.of(Buffer.buffer("x"), Buffer.buffer().appendInt(-1),
        Buffer.buffer().appendInt(Integer.MAX_VALUE).appendString("[]"), Buffer.buffer()
            .appendInt(Outbox.LONGEST_FRAME + 1),
        Buffer.buffer().appendInt(2).appendString("[]"), Buffer.buffer().appendInt(3).appendString("[9]"),
        Buffer.buffer().appendInt(12).appendString("{\"type\":\"x\"}"),
        Buffer.buffer().appendInt(5).appendString("[2,\"]"), Buffer.buffer().appendInt(4).appendString("null"),
            Buffer.buffer()));
    DeliveryOptions from = new DeliveryOptions().addHeader("from", "asking");
    hostile.forEach(body -> vertx.eventBus().send("holdfast.host.answering", body, from));
    vertx.eventBus().send("holdfast.host.answering", Buffer.buffer());
    assertThat(await(asking.ask("answering", new Echo("hello")), "an answer after them")).isEqualTo("hello");
    assertThat(received).isEmpty();
  }
}
