package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.SharedType;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.ObjectType;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RequestsTest {
  private final Queue<Consumer<BuyerActor>> steps = new ArrayDeque<>();
  private final ActorKit<Buyer> kit = ActorKit.of(Actors.of(BuyerActor.class, () -> new BuyerActor(steps)), Buyer.class,
      "1");

  private Future<Void> run(Consumer<BuyerActor> step) {
    steps.add(step);
    return kit.actor().run();
  }

  private List<String> notes() {
    return kit.actor().notes().result();
  }

  private static PlannedRequest<Integer> twice(BuyerActor actor, int number) {
    return actor.request(Buyer.class, "2", Buyer::twice, number);
  }

  private PlannedRequest<String> askGate(BuyerActor actor, String result) {
    kit.stub("gate", call -> result);
    return actor.request(ObjectCall.of("gate", "pass"), String.class);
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
      twice(actor, 1).then(Buyer::gotFor, "one");
      twice(actor, 2).then(Buyer::done);
      twice(actor, -1).orElse(Buyer::got, 7);
    });
    assertThat(notes()).containsExactly("one 2", "done", "7");
  }

  @Test
  void aFunctionThatWouldNotPassTheResultOnFailsTheSendingCall() {
    List<Consumer<BuyerActor>> slips = List.of(
        actor -> twice(actor, 1).then((Buyer own, Integer number) -> own.got(number + 1)),
        actor -> twice(actor, 1).then(Script::run, "x"),
        actor -> twice(actor, 1).then(Buyer::got).then(Buyer::done));
    assertThat(slips).allSatisfy(slip -> assertThat(run(slip).cause()).isInstanceOf(BadArguments.class));
    assertThat(kit.sent()).isEmpty();
    assertThat(run(actor -> twice(actor, 1).then(Buyer::gotText, "x".repeat(40_000))).cause())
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
    run(actor -> askGate(actor, "x".repeat(1_000_000)).then(Buyer::gotText).orElse(Buyer::failed));
    run(actor -> askGate(actor, "x".repeat(999_000)).then(Buyer::gotText).orElse(Buyer::failed));
    assertThat(notes()).hasSize(2).endsWith("999000").first().asString().startsWith("TooLarge: gate.pass has run");
  }

  @Test
  void failedRequestsCountAsFailedAndNotForTheOutbox() {
    String large = "x".repeat(30_000);
    Future<Void> latest;
    do {
      latest = run(actor -> twice(actor, -1).then(Buyer::gotText, large));
    } while (latest.succeeded());
    assertThat(latest.cause()).isInstanceOf(TooLarge.class).hasMessageContaining("retry or discard");
    kit.restart().failed().forEach(kit::discard);
    assertThat(kit.use().actors()).isZero();
  }

  @Test
  void onlyActorsCanCallAnInternalOperation() {
    assertThat(kit.actor().got(1).cause()).isInstanceOf(Denied.class);
    run(actor -> {
      actor.send(Buyer.class, "1", Buyer::got, 2);
      actor.remind("r", Duration.ofSeconds(1), Buyer::done);
    });
    kit.advance(Duration.ofSeconds(1));
    assertThat(notes()).containsExactly("2", "done");
    assertThat(TypedProxies.model(Buyer.class).operations()).extracting(OperationModel::name)
        .containsExactly("notes", "run", "twice");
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
