package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.scope.Recorder;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.SharedType;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.FailedMessage;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RequestsTest {
  private final Queue<Consumer<BuyerActor>> steps = new ArrayDeque<>();
  private final ActorKit<Buyer> kit = ActorKit.of(Actors.of(BuyerActor.class, () -> new BuyerActor(steps)), Buyer.class,
      "1");
  private final AtomicBoolean isOpen = new AtomicBoolean();

  private Future<Void> run(Consumer<BuyerActor> step) {
    steps.add(step);
    return kit.actor().run();
  }

  private List<String> notes() {
    return kit.actor().notes().result();
  }

  private static PlannedRequest<Integer> twice(BuyerActor actor, int number) {
    return actor.request(Buyer.class, "2", other -> other.twice(number));
  }

  /** It gives this result once the test has opened it. */
  private PlannedRequest<String> askGate(BuyerActor actor, String result) {
    kit.stub("gate", call -> {
      if (!isOpen.get()) {
        throw new Unavailable("closed");
      }
      return result;
    });
    return actor.request(ObjectCall.of("gate", "pass"), String.class);
  }

  private void openGate() {
    isOpen.set(true);
    kit.advance(Duration.ofSeconds(2));
  }

  @Test
  void theResultOrTheErrorComesBackAsAnOperation() {
    run(actor -> List.of(21, -1).forEach(number -> twice(actor, number).then(Buyer::got).orElse(Buyer::failed)));
    assertThat(notes()).containsExactly("42", "Failed: java.lang.IllegalStateException: negative");
    assertThat(kit.actor(Buyer.class, "2").notes().result()).containsExactly("twice 21");
    assertThat(kit.sent())
        .containsExactly(ObjectCall.of("buyer/2", "twice", 21), ObjectCall.of("buyer/2", "twice", -1));
    assertThat(kit.failed()).isEmpty();
  }

  @Test
  void furtherArgumentsTellRepliesApartAndAnOutcomeMayBeLeftOut() {
    run(actor -> {
      twice(actor, 1).then((Buyer own, Integer number) -> own.gotFor("one", number));
      twice(actor, 2).then(Buyer::done);
      twice(actor, -1).orElse((Buyer own) -> own.got(7));
    });
    assertThat(notes()).containsExactly("one 2", "done", "7");
  }

  @Test
  void anErrorWithoutOrElseIsKeptAndItsRetryStillContinues() {
    kit.stub("counter", call -> Integer.parseInt(isOpen.get() ? "5" : "five"));
    run(actor -> actor.request(ObjectCall.of("counter", "add", 1), Integer.class).then(Buyer::got));
    FailedMessage failed = kit.restart().failed().get(0);
    assertThat(failed.error()).contains("NumberFormatException");
    isOpen.set(true);
    assertThat(kit.retry(failed).failed()).isEmpty();
    assertThat(notes()).containsExactly("5");
  }

  @Test
  void aContinuationThatThrowsIsKeptWithItsResultAndOrElseDoesNotRun() {
    run(actor -> twice(actor, 4).then(Buyer::explode).orElse(Buyer::failed));
    assertThat(kit.failed()).singleElement().extracting(FailedMessage::call)
        .isEqualTo(ObjectCall.of("buyer/1", "explode", 8));
    run(actor -> actor.note("mended"));
    kit.retry(kit.failed().get(0));
    assertThat(notes()).containsExactly("mended", "8");
  }

  @Test
  void aFunctionThatWouldNotPassTheResultOnFailsTheSendingCall() {
    List<Consumer<BuyerActor>> slips = List.of(
        actor -> twice(actor, 1).then((Buyer own, Integer number) -> own.got(number + 1)),
        actor -> twice(actor, 1).then((Buyer own, Integer number) -> own.gotFor("n" + number, number)),
        actor -> twice(actor, 1).then((Buyer own, Integer number) -> own.done()),
        actor -> twice(actor, 1).then((Buyer own, Integer number) -> { }),
        actor -> twice(actor, 1).then((Script other, Integer number) -> other.run("x")),
        actor -> twice(actor, 1).then(Buyer::got).then(Buyer::done),
        actor -> twice(actor, 1).orElse((Buyer own, HoldfastException error) -> own.gotText(error.getMessage())),
        actor -> twice(actor, 1).orElse((Buyer own, HoldfastException error) -> {
          if (error instanceof TooLarge) {
            own.done();
          } else {
            own.failed(error);
          }
        }),
        actor -> actor.request(Buyer.class, "2", other -> other.twice(1).onSuccess(actor::note)),
        actor -> actor.request(Buyer.class, "2", other -> other.twice(1).map(number -> -number)).then(Buyer::got),
        actor -> actor.request(Buyer.class, "2", Buyer::notes)
            .then((Buyer own, List<String> texts) -> own.got(texts.size())));
    assertThat(slips).allSatisfy(slip -> assertThat(run(slip).cause()).isInstanceOf(BadArguments.class));
    assertThat(kit.sent()).isEmpty();
    assertThat(run(actor -> twice(actor, 1).then((Buyer own) -> own.gotText("x".repeat(40_000)))).cause())
        .isInstanceOf(TooLarge.class).hasMessageContaining("keep them in the state");
  }

  @Test
  void aPlanCannotBeChangedAfterItsOperation() {
    List<PlannedRequest<Integer>> kept = new ArrayList<>();
    run(actor -> kept.add(twice(actor, 1)));
    assertThatThrownBy(() -> kept.get(0).then(Buyer::got)).hasMessageContaining("no operation of 'buyer/1' runs");
  }

  @Test
  void aResultThatIsTooLargeGoesToOrElse() {
    isOpen.set(true);
    run(actor -> askGate(actor, "x".repeat(1_000_000)).then(Buyer::gotText).orElse(Buyer::failed));
    run(actor -> askGate(actor, "x".repeat(999_000)).then(Buyer::gotText).orElse(Buyer::failed));
    assertThat(notes()).hasSize(2).endsWith("999000").first().asString().startsWith("TooLarge: gate.pass has run");
  }

  @Test
  void anActorWhoseResultIsTooLargeChangesNothing() {
    steps.add(actor -> actor.note("x".repeat(1_010_000)));
    kit.actor(Buyer.class, "2").run();
    run(actor -> actor.request(Buyer.class, "2", Buyer::takeNotes).then(Buyer::gotTexts).orElse(Buyer::failed));
    assertThat(notes()).singleElement().asString().startsWith("TooLarge: buyer/2.take_notes had no effect");
    assertThat(kit.actor(Buyer.class, "2").notes().result()).hasSize(1);
  }

  @Test
  void aRequestOutlivesARestartButItsOutcomeNotADeletion() {
    run(actor -> askGate(actor, "abc").then(Buyer::gotText));
    kit.restart();
    openGate();
    assertThat(notes()).containsExactly("3");

    isOpen.set(false);
    run(actor -> askGate(actor, "abc").then(Buyer::gotText));
    run(actor -> {
      twice(actor, 1).then(Buyer::got);
      actor.delete();
    });
    kit.restart();
    openGate();
    assertThat(kit.isDeleted()).isTrue();
    assertThat(kit.use().waiting()).isZero();
    assertThat(kit.actor(Buyer.class, "2").notes().result()).containsExactly("twice 1");
  }

  @Test
  void aRequestThatAnOperatorDiscardsGoesToOrElse() {
    run(actor -> askGate(actor, "abc").then(Buyer::gotText).orElse(Buyer::failed));
    kit.discard(kit.failed().get(0));
    openGate();
    assertThat(notes()).singleElement().asString().startsWith("Unknown: an operator has discarded gate.pass");
  }

  @Test
  void failedRequestsCountAsFailedAndNotForTheOutbox() {
    String large = "x".repeat(30_000);
    Future<Void> latest;
    do {
      latest = run(actor -> twice(actor, -1).then((Buyer own) -> own.gotText(large)));
    } while (latest.succeeded());
    assertThat(latest.cause()).isInstanceOf(TooLarge.class).hasMessageContaining("retry or discard");
    kit.restart().failed().forEach(kit::discard);
    assertThat(kit.use().actors()).isZero();
  }

  @Test
  void aMissingObjectGoesToOrElseAtOnce() {
    run(actor -> actor.request(ObjectCall.of("nobody", "get"), Integer.class).then(Buyer::got).orElse(Buyer::failed));
    assertThat(notes()).singleElement().asString().startsWith("NoSuchObject");
  }

  @Test
  void onlyActorsCanCallAnInternalOperation() {
    assertThat(kit.actor().got(1).cause()).isInstanceOf(Denied.class);
    run(actor -> {
      actor.send(Buyer.class, "1", own -> own.got(2));
      actor.remind("r", Duration.ofSeconds(1), Buyer::done);
    });
    kit.advance(Duration.ofSeconds(1));
    assertThat(notes()).containsExactly("2", "done");
    assertThat(Recorder.model(Buyer.class).operations()).extracting(OperationModel::name)
        .containsExactly("notes", "run", "take_notes", "twice");
  }

  public static class Plain {
    @Internal
    public void open() {
    }
  }

  static class MarkedInClass extends BuyerActor {
    MarkedInClass() {
      super(null);
    }

    @Internal
    @Override
    public Future<Void> run() {
      return done();
    }
  }

  @Test
  void aMarkThatWouldProtectNothingIsRefused() {
    assertThatThrownBy(() -> ObjectType.ofPlainClass("plain", Plain.class, Set.of()))
        .hasMessageContaining("only an operation of an actor");
    assertThatThrownBy(Actors.of(MarkedInClass.class)::types).hasMessageContaining("mark it in");
  }

  @SharedType("older")
  interface Older {
    Future<String> cancelTask(String name);
  }

  /** As somebody may have written it before the base class had these names. */
  static class OlderActor extends Actor<BuyerActor.State> implements Older {
    @Override
    protected BuyerActor.State initial() {
      return new BuyerActor.State(List.of());
    }

    private <T, R> String request(Class<T> type, String key, Function<? super T, Future<R>> call) {
      return "own request";
    }

    static <T> String task(Class<T> type, Consumer<? super T> call) {
      return "own task";
    }

    @Override
    public Future<String> cancelTask(String name) {
      return Future.succeededFuture(request(Buyer.class, name, Buyer::run) + ", " + task(Buyer.class, Buyer::run));
    }
  }

  @Test
  void aClassKeepsItsOwnMethodsOfTheSameNames() {
    assertThat(ActorKit.<Older>of(OlderActor.class, "1").actor().cancelTask("x").result())
        .isEqualTo("own request, own task");
  }
}
