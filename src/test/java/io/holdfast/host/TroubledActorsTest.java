package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.kit.LongTest;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator can do with actors on a host whose code fails or blocks. */
class TroubledActorsTest {
  @TempDir
  private Path directory;
  private final AtomicBoolean isMended = new AtomicBoolean();
  private final Promise<String> slow = Promise.promise();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  @SharedType("desk")
  interface Desk {
    Future<List<String>> note(String name);

    Future<Void> noteLater(String name);

    Future<Void> block(boolean inCallback);

    Future<Void> noteAfterTimeout();

    Future<Void> letCallbackRun();

    Future<Void> remindOfBad();
  }

  record Notes(Set<String> names) {
  }

  final class DeskActor extends Actor<Notes> implements Desk {
    @Override
    protected Notes initial() {
      return new Notes(new TreeSet<>());
    }

    @Override
    public Future<List<String>> note(String name) {
      if (name.equals("bad") && !isMended.get()) {
        throw new IllegalStateException("a bug");
      }
      state().names().add(name);
      return Future.succeededFuture(List.copyOf(state().names()));
    }

    @Override
    public Future<Void> noteLater(String name) {
      send(Desk.class, key(), Desk::note, name);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> noteAfterTimeout() {
      return slow.future().onSuccess(state().names()::add).compose(this::note).timeout(1, TimeUnit.MILLISECONDS)
          .otherwiseEmpty().mapEmpty();
    }

    @Override
    public Future<Void> letCallbackRun() {
      slow.complete("late");
      return note("next").mapEmpty();
    }

    @Override
    public Future<Void> remindOfBad() {
      remind("bad", Duration.ZERO, Desk::note, "bad");
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> block(boolean inCallback) {
      note("lost");
      Promise<Void> begun = Promise.promise();
      if (inCallback) {
        Vertx.currentContext().runOnContext(later -> begun.complete());
      } else {
        begun.complete();
      }
      return begun.future().map(now -> gate.join());
    }
  }

  private SharedObjects connect(KeptHost kept) {
    await(kept.host().vertx().deployVerticle(Actors.of(DeskActor.class, () -> new DeskActor())));
    return await(SharedObjects.connect(kept.host().vertx()));
  }

  @Test
  void aFailedMessageAndASortedStateOutliveExportAndImport() throws IOException {
    FailedMessage before;
    try (KeptHost kept = KeptHost.start(directory.resolve("a"))) {
      SharedObjects objects = connect(kept);
      await(objects.actor(Desk.class, "1").noteLater("bad"));
      until("a failure", () -> kept.host().actors().get(0).kept() == 1);
      await(objects.actor(Desk.class, "1").note("good"));
      before = await(objects.host().failedMessages("", "", 10)).messages().get(0);
    }
    String export = JournalExportTest.export(directory.resolve("a"), true);
    assertThat(export).contains("message_failed");
    JournalExportTest.importInto(directory.resolve("b"), export);
    try (KeptHost kept = KeptHost.start(directory.resolve("b"))) {
      SharedObjects objects = connect(kept);
      assertThat(await(objects.host().failedMessages("", "", 10)).messages()).singleElement()
          .extracting(FailedMessage::id, FailedMessage::call, FailedMessage::error, FailedMessage::stack)
          .containsExactly(before.id(), before.call(), before.error(), before.stack());
      isMended.set(true);
      assertThat(await(objects.host().retryMessages("desk/1", ""))).isEqualTo(1);
      until("an empty outbox", () -> kept.host().actors().get(0).waiting() == 0);
      assertThat(await(objects.actor(Desk.class, "1").note("any"))).containsExactly("any", "bad", "good");
    }
  }

  @LongTest
  @Test
  void aLateCallbackChangesNothingAndAReminderThatThrowsIsTriedAgain() {
    try (KeptHost kept = KeptHost.start(directory)) {
      Desk desk = connect(kept).actor(Desk.class, "1");
      await(desk.noteAfterTimeout().compose(done -> desk.letCallbackRun()).compose(done -> desk.remindOfBad()));
      until("a failed attempt", () -> kept.host().actors().get(0).delay().isPresent());
      isMended.set(true);
      until("the next attempt", () -> kept.host().actors().get(0).delay().isEmpty());
      assertThat(await(desk.note("any"))).containsExactly("any", "bad", "next");
    }
  }

  /** A timer of the host could be on the blocked loop. */
  private CompletableFuture<Void> named(KeptHost kept) {
    boolean isNamed = gate.isDone()
        || kept.host().actors().get(0).stalls().stream().anyMatch(stall -> stall.text().contains("event loop"));
    return isNamed ? CompletableFuture.completedFuture(null) : CompletableFuture.completedFuture(kept)
        .thenComposeAsync(this::named, CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS));
  }

  @LongTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whoDescribeAndAbortAnswerWhileAnOperationBlocksItsLoop(boolean inCallback) {
    try (KeptHost kept = KeptHost.start(directory)) {
      SharedObjects objects = connect(kept);
      Future<Void> blocking = objects.actor(Desk.class, "1").block(inCallback);
      try {
        named(kept).orTimeout(1, TimeUnit.MINUTES).join();
        assertThat(JavaValues.toJava(kept.call("desk/1", "who"), Who.class).holders()).singleElement()
            .extracting(Who.Holds::name).isEqualTo("block, whose event loop is blocked");
        assertThat(((DictValue) kept.call("desk/1", "describe")).get("type")).isEqualTo(Value.of("desk"));
        assertThat(kept.call("", "abort_operation", "desk/1")).isEqualTo(Value.of("block"));
      } finally {
        gate.complete(null);
      }
      assertThatThrownBy(() -> await(blocking)).isInstanceOf(Cancelled.class);
      assertThat(await(objects.actor(Desk.class, "1").note("next"))).containsExactly("next");
    }
  }
}
