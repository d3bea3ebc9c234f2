package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.FailureEnded;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.kit.LogLines;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.overview.ActorDelays;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Thresholds;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No message or reminder is dropped. */
class FailedMessagesTest extends Steps {
  private static final ObjectCall PUT = ObjectCall.of("jobs", "put", 1);

  private final List<ObjectCall> taken = new ArrayList<>();

  private void refuse(String object, RuntimeException error) {
    kit.stub(object, call -> {
      throw error;
    });
  }

  private static Future<?> bug(Scripted actor) {
    throw new IllegalStateException("a bug");
  }

  @Test
  void aFailedMessageIsKeptWithItsStackUntilItIsRetried() {
    steps.put("work", FailedMessagesTest::bug);
    let(actor -> {
      actor.send(Script.class, "two", Script::run, "work");
      actor.delete();
    });
    FailedMessage failed = kit.advance(Duration.ofHours(1)).restart().failed().get(0);
    assertThat(failed).extracting(FailedMessage::actor, FailedMessage::call, FailedMessage::waits, FailedMessage::agoMs)
        .containsExactly("script/one", ObjectCall.of("script/two", "run", "work"), false, 3_600_000L);
    assertThat(failed.error()).contains("IllegalStateException: a bug");
    assertThat(failed.stack()).contains("FailedMessagesTest.bug").doesNotContain("ObjectRuntime");
    assertThat(kit.use().kept()).isEqualTo(1);

    assertThat(kit.retry(failed).failed()).singleElement().extracting(FailedMessage::id).isNotEqualTo(failed.id());
    steps.put("work", actor -> actor.note("done"));
    assertThat(kit.retry(kit.failed().get(0)).retry(failed).restart().failed()).isEmpty();
    assertThat(kit.actor(Script.class, "two").notes().result()).containsExactly("done");
  }

  /** Journals have these bytes, so they stay as they are. */
  @Test
  void theFactsOfProtocol4HaveTheirForm() {
    Map.of(new MessageFailed(7, "jobs", "put", PUT.args(), false, Optional.of("r"), 5, 2, "no", "at x"), """
        ["message_failed",{"number":7,"object":"jobs","op":"put","args":[1],"to_actor":false,"reminder":"r",\
        "at_ms":5,"times":2,"error":"no","stack":"at x"}]""",
        new ActorFact.Traced("7", "00-a", "b=1"), """
        ["traced",{"id":"7","traceparent":"00-a","tracestate":"b=1"}]""",
        new FailureEnded(7), "[\"failure_ended\",{\"number\":7}]").forEach((fact, golden) -> {
          FactCodec codec = FactObject.STORED.facts();
          assertThat(codec.encode(fact)).asString().isEqualTo(golden);
          assertThat(codec.decode(golden.getBytes(StandardCharsets.UTF_8))).isEqualTo(fact);
          assertThat(codec.isReadable(fact, 3)).isFalse();
        });
  }

  @Test
  void aDiscardedMessageLeavesNothing() {
    refuse("jobs", new BadArguments("never"));
    let(actor -> actor.send(PUT));
    assertThat(kit.discard(kit.failed().get(0)).use().lastFailure()).isEmpty();
    assertThat(kit.restart().use()).extracting(ActorUse::actors, ActorUse::kept).containsExactly(0L, 0L);
  }

  @Test
  void aMessageWaitsForAQueueThatNobodyHasMadeAndCanBeDiscarded() {
    refuse("jobs", new NoSuchObject("no object is called 'jobs'"));
    let(actor -> IntStream.range(0, 4).forEach(job -> actor.send(ObjectCall.of("jobs", "put", job))));
    assertThat(kit.advance(Duration.ofMinutes(1)).use().delay().orElseThrow().text())
        .contains("waits for jobs.put", "no object is called 'jobs'");
    List<FailedMessage> waiting = kit.failed();
    assertThat(waiting).hasSize(4).allMatch(FailedMessage::waits);
    kit.discard(waiting.get(2)).discard(waiting.get(0)).stub("jobs", taken::add).retry(waiting.get(1));
    assertThat(taken).containsExactly(ObjectCall.of("jobs", "put", 1), ObjectCall.of("jobs", "put", 3));
    assertThat(kit.restart().use().waiting()).isZero();
  }

  @Test
  void aMessageThatWaitsAtAnActorThatHangsCanBeDiscarded() {
    Promise<Void> slow = Promise.promise();
    steps.put("hang", actor -> slow.future());
    steps.put("note", actor -> actor.note("came"));
    kit.actor(Script.class, "two").run("hang");
    let(actor -> List.of("note", "note").forEach(step -> actor.send(Script.class, "two", Script::run, step)));
    kit.advance(Duration.ofSeconds(2)).discard(kit.failed().get(0));
    slow.complete();
    assertThat(kit.advance(Duration.ofSeconds(2)).failed()).isEmpty();
    assertThat(kit.actor(Script.class, "two").notes().result()).containsExactly("came");
  }

  @SharedType("worried")
  interface Worried {
    Future<Void> begin();

    Future<Void> fail();
  }

  static final class WorriedActor extends Actor<Scripted.State> implements Worried {
    @Override
    protected Scripted.State initial() {
      return new Scripted.State(new ArrayList<>());
    }

    @Override
    public Future<Void> begin() {
      send(PUT);
      send(ObjectCall.of("bombs", "put", 1));
      remind("r", Duration.ofSeconds(1), Worried::fail);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> fail() {
      return Future.failedFuture("no");
    }

    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      state().notes().add(call.object());
      if (call.object().equals("bombs")) {
        throw new IllegalStateException("the handler has a bug");
      }
    }
  }

  @Test
  void aClassThatHandlesRefusalsIsToldAtOnceAndOnlyWhatItThrowsOnIsKept() {
    ActorKit<Worried> worried = ActorKit.of(WorriedActor.class, "1");
    for (String object : List.of("jobs", "bombs")) {
      worried.stub(object, call -> {
        throw new NoSuchObject("there is none");
      });
    }
    worried.actor().begin();
    assertThat(worried.advance(Duration.ofSeconds(1)).state(Scripted.State.class).orElseThrow().notes())
        .containsExactly("jobs", "worried/1");
    assertThat(worried.failed()).singleElement().extracting(FailedMessage::error).asString()
        .contains("there is none", "the handler has a bug");
  }

  @Test
  void aListingGoesOverManyActors() {
    refuse("jobs", new BadArguments("never"));
    steps.put("send", actor -> {
      actor.send(PUT);
      actor.send(PUT);
      return Future.succeededFuture();
    });
    IntStream.range(0, 250).forEach(key -> kit.actor(Script.class, "" + key).run("send"));
    refuse("later", new NoSuchObject("no object is called 'later'"));
    let(actor -> IntStream.range(0, 1_200).forEach(job -> actor.send(ObjectCall.of(job % 2 == 0 ? "jobs" : "later",
        "put", job))));
    assertThat(kit.failed()).extracting(FailedMessage::position).hasSize(1_700).isSorted().doesNotHaveDuplicates();
  }

  // ---------------------------------------------------------------- reminders

  @Test
  void aReminderHasFiveAttemptsWithGrowingPausesAndIsThenKept() {
    Instant start = kit.now();
    List<Long> seconds = new ArrayList<>();
    steps.put("tick", actor -> {
      seconds.add(Duration.between(start, actor.now()).toSeconds());
      return bug(actor);
    });
    steps.put("other", actor -> Future.succeededFuture());
    let(actor -> {
      actor.remind("tick", Duration.ofSeconds(10), Script::run, "tick");
      actor.remindEvery("other", Duration.ofMillis(300), Script::run, "other"); // which uses up none of them
    });
    assertThat(kit.advance(Duration.ofSeconds(12)).failed()).singleElement().matches(FailedMessage::waits);
    FailedMessage failed = kit.advance(Duration.ofMinutes(1)).failed().get(0);
    assertThat(seconds).containsExactly(10L, 11L, 13L, 17L, 25L);
    assertThat(failed.reminder()).contains("tick");
    steps.put("tick", actor -> actor.note("came"));
    assertThat(kit.retry(failed).failed()).isEmpty();
    assertThat(notes()).containsExactly("came");
  }

  @Test
  void aReminderThatAlwaysThrowsIsKeptOnceAndLoggedWithOneStack() {
    String thread = Thread.currentThread().getName();
    LogLines lines = new LogLines("io.holdfast.actor.ActorObject");
    try (lines) {
      steps.put("tick", FailedMessagesTest::bug);
      let(actor -> actor.remindEvery("tick", Duration.ofMillis(100), Script::run, "tick"));
      kit.advance(Duration.ofMillis(25_700));
    }
    assertThat(kit.failed()).singleElement().extracting(FailedMessage::times).isEqualTo(257L);
    assertThat(lines.events().stream().filter(line -> line.getThreadName().equals(thread))
        .map(ILoggingEvent::getFormattedMessage)).satisfiesExactly(
            line -> assertThat(line).contains("FailedMessagesTest.bug"),
            line -> assertThat(line).endsWith("(10 such failures so far)"),
            line -> assertThat(line).endsWith("(100 such failures so far)"));
  }

  enum Size { SMALL }

  enum RenamedSize { LITTLE }

  @SharedType("box")
  interface Box {
    Future<Void> pack(Size size);
  }

  @SharedType("box")
  interface RenamedBox {
    Future<Void> pack(RenamedSize size);
  }

  static final class BoxActor extends ActorTest.Undeclared<ActorTest.Count> implements Box {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Void> pack(Size size) {
      if (state().count() == 0) {
        remind("again", Duration.ofMinutes(1), Box::pack, size);
      }
      setState(new ActorTest.Count(state().count() + 1));
      return Future.succeededFuture();
    }
  }

  static final class RenamedBoxActor extends ActorTest.Undeclared<ActorTest.Count> implements RenamedBox {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Void> pack(RenamedSize size) {
      return Future.succeededFuture();
    }
  }

  @SharedType("box")
  interface SealedBox {
    Future<Void> shake();
  }

  static final class SealedBoxActor extends ActorTest.Undeclared<ActorTest.Count> implements SealedBox {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Void> shake() {
      return Future.succeededFuture();
    }
  }

  static final class PackerActor extends ActorTest.Undeclared<ActorTest.Count> implements Worried {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Void> begin() {
      send(Box.class, "1", Box::pack, Size.SMALL);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> fail() {
      return Future.failedFuture("no");
    }

    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      setState(new ActorTest.Count(state().count() + 1));
    }
  }

  @Test
  void aClassThatHandlesRefusalsIsToldOfArgumentsThatCannotBeRead() {
    ActorKit<Worried> packer = ActorKit.of(Actors.of(PackerActor.class, RenamedBoxActor.class), Worried.class, "1");
    packer.actor().begin();
    assertThat(packer.failed()).isEmpty();
    assertThat(packer.state(ActorTest.Count.class)).contains(new ActorTest.Count(1));
  }

  @Test
  void aReminderThatTheClassCannotRunIsStuckAsEarlyAsADeadlockAlsoBesideYoungerOnes() {
    Thresholds usual = new Thresholds(5_000, 60_000);
    for (Actors older : List.of(Actors.of(RenamedBoxActor.class), Actors.of(SealedBoxActor.class))) {
      ActorKit<Box> boxes = ActorKit.of(BoxActor.class, "1");
      boxes.actor().pack(Size.SMALL);
      boxes.advance(Duration.ofSeconds(9)).actor(Box.class, "2").pack(Size.SMALL);
      boxes.restart(older).advance(Duration.ofSeconds(53));
      assertThat(ActorDelays.isStuck(boxes.use(), usual)).isFalse();
      Event delay = boxes.advance(Duration.ofSeconds(8)).use().delay().orElseThrow();
      assertThat(delay.text()).contains("box/1");
      assertThat(ActorDelays.isStuck(boxes.use(), usual)).as(delay.text()).isTrue();
    }
    Event worded = new Event(59_000, "A message of 'box/1' waits for a class that can read its arguments");
    assertThat(ActorDelays.isStuck(new ActorUse("box", 1, 1, 0, 1, Optional.of(worded), 0, Optional.empty()), usual))
        .isFalse();
  }

  @Test
  void remindersAndMessagesWaitForAClassThatCanReadTheirArguments() {
    Actors scripted = Actors.of(Scripted.class, () -> new Scripted(steps));
    ActorKit<Box> boxes = ActorKit.of(scripted.and(BoxActor.class), Box.class, "1");
    boxes.actor().pack(Size.SMALL);
    boxes.actor(Box.class, "2").pack(Size.SMALL);
    steps.put("send", actor -> {
      actor.send(Box.class, "1", Box::pack, Size.SMALL);
      actor.send(ObjectCall.of("box/3", "pack", "no class has written this"));
      return Future.succeededFuture();
    });
    boxes.restart(scripted.and(RenamedBoxActor.class)).actor(Script.class, "one").run("send");
    assertThat(boxes.advance(Duration.ofMinutes(10)).failed()).extracting(FailedMessage::actor, FailedMessage::waits)
        .containsExactly(tuple("box/1", true), tuple("box/2", true), tuple("script/one", true),
            tuple("script/one", false));
    assertThat(boxes.failed().get(0).error()).contains("can read its arguments", "little");
    assertThat(boxes.discard(boxes.failed().get(1)).failed()).hasSize(3);
    boxes.restart(scripted.and(BoxActor.class)).advance(Duration.ofSeconds(1));
    assertThat(boxes.state(ActorTest.Count.class)).contains(new ActorTest.Count(3));
    assertThat(boxes.sent()).hasSize(2);
  }
}
