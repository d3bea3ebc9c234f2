package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Buyer.Bank;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ObjectCall;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries each effect in each kind of function that runs on a recording proxy. */
class RecordedFunctionsTest {
  private static final ObjectCall PUT = ObjectCall.of("jobs", "put", 1);
  private static final Duration DAY = Duration.ofDays(1);

  static class Lenient extends BuyerActor {
    final Entries<Long, String> lines = entries("lines", Long.class, String.class);
    transient PlannedTask earlier;

    Lenient(Queue<Consumer<BuyerActor>> steps) {
      super(steps);
    }
  }

  @Strict
  static class Marked extends Lenient {
    Marked(Queue<Consumer<BuyerActor>> steps) {
      super(steps);
    }
  }

  /** Gives the actor a function that runs the effect before it calls its proxy. */
  interface Place extends BiConsumer<Lenient, Runnable> {
  }

  private static final List<Named<Consumer<Lenient>>> EFFECTS = List.of(
      Named.of("setState", actor -> actor.setState(new BuyerActor.State(new ArrayList<>()))),
      Named.of("a change in place", actor -> actor.note("again")),
      Named.of("delete", Lenient::delete),
      Named.of("send", actor -> actor.send(PUT)),
      Named.of("a typed send", actor -> actor.send(Buyer.class, "2", Buyer::done)),
      Named.of("request", actor -> actor.textOf(PUT)),
      Named.of("a typed request", actor -> actor.request(Buyer.class, "2", Buyer::notes)),
      Named.of("task", actor -> actor.task(Bank.class, Bank::ring)),
      Named.of("attempts", actor -> actor.earlier.attempts(2)),
      Named.of("cancelTask", actor -> actor.cancelTask("a")),
      Named.of("ask", actor -> actor.ask(PUT)),
      Named.of("a typed ask", actor -> actor.ask(Buyer.class, "2", Buyer::notes)),
      Named.of("remind", actor -> actor.remind("a", DAY, Buyer::done)),
      Named.of("remindEvery", actor -> actor.remindEvery("a", DAY, Buyer::done)),
      Named.of("cancelReminder", actor -> actor.cancelReminder("a")),
      Named.of("put", actor -> actor.lines.put(1L, "a")),
      Named.of("remove", actor -> actor.lines.remove(1L)),
      Named.of("clear", actor -> actor.lines.clear()));

  private static final List<Named<Place>> REPEATED = List.of(
      Named.of("then of a task", (actor, effect) -> actor.task(Bank.class, Bank::count, "a")
          .then((Buyer own, Integer count) -> after(effect, own).got(count))),
      Named.of("orElse of a task", (actor, effect) -> actor.task(Bank.class, Bank::ring)
          .orElse((Buyer own, HoldfastException error) -> after(effect, own).failed(error))),
      Named.of("then of a request", (actor, effect) -> actor.textOf(PUT)
          .then((Buyer own, String text) -> after(effect, own).gotText(text))),
      Named.of("orElse of a request", (actor, effect) -> actor.textOf(PUT)
          .orElse((Buyer own, HoldfastException error) -> after(effect, own).failed(error))));

  private static final List<Named<Place>> ONCE = List.of(
      Named.of("send", (actor, effect) -> actor.send(Buyer.class, "2", other -> after(effect, other).done())),
      Named.of("request", (actor, effect) -> actor.request(Buyer.class, "2", other -> after(effect, other).notes())),
      Named.of("task", (actor, effect) -> actor.task(Bank.class, bank -> after(effect, bank).ring())),
      Named.of("remind", (actor, effect) -> actor.remind("b", DAY, (Buyer own) -> after(effect, own).done())),
      Named.of("remindEvery", (actor, effect) -> actor.remindEvery("b", DAY, (Buyer own) -> after(effect, own).done())),
      Named.of("then", (actor, effect) -> actor.earlier.then((Buyer own) -> after(effect, own).done())),
      Named.of("orElse", (actor, effect) -> actor.earlier.orElse((Buyer own) -> after(effect, own).done())),
      Named.of("then with a record", (actor, effect) -> actor.task(Bank.class, Bank::charge, "a")
          .then((Buyer own, Buyer.Receipt receipt) -> after(effect, own).charged(receipt))));

  private final Queue<Consumer<BuyerActor>> steps = new ArrayDeque<>();
  private final ActorKit<Buyer> lenient = ActorKit.of(Actors.of(Lenient.class, () -> new Lenient(steps)), Buyer.class,
      "1");
  private final ActorKit<Buyer> strict = ActorKit.of(Actors.of(Marked.class, () -> new Marked(steps)), Buyer.class,
      "1");

  private static <T> T after(Runnable effect, T proxy) {
    effect.run();
    return proxy;
  }

  private static Stream<Arguments> withEffects(List<Named<Place>> places) {
    return places.stream().flatMap(place -> EFFECTS.stream().map(effect -> Arguments.of(place, effect)));
  }

  static Stream<Arguments> repeated() {
    return withEffects(REPEATED);
  }

  static Stream<Arguments> once() {
    return withEffects(ONCE);
  }

  /** Catches whatever is thrown, both in the function and around it. */
  private Future<Void> run(ActorKit<Buyer> kit, Place place, Consumer<Lenient> effect) {
    steps.add(buyer -> {
      Lenient actor = (Lenient) buyer;
      actor.earlier = actor.task(Bank.class, Bank::ring);
      Future.future(caught -> place.accept(actor, () -> Future.future(alsoCaught -> effect.accept(actor))));
      actor.note("ran");
    });
    return kit.actor().run();
  }

  private void assertRefused(ActorKit<Buyer> kit, Place place, Consumer<Lenient> effect) {
    assertThat(run(kit, place, effect).cause()).isInstanceOf(BadArguments.class).hasMessageContaining("not a callback");
    assertThat(kit.isDeleted()).isTrue();
    assertThat(kit.sent()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("repeated")
  void anEffectInAFunctionThatRunsForEachStandInFailsTheCall(Place place, Consumer<Lenient> effect) {
    assertRefused(lenient, place, effect);
  }

  @ParameterizedTest
  @MethodSource("once")
  void anEffectInAFunctionThatRunsOnceFailsOnlyTheCallOfAStrictClass(Place place, Consumer<Lenient> effect) {
    assertRefused(strict, place, effect);
    assertThat(run(lenient, place, effect).succeeded()).isTrue();
    assertThat(lenient.warnings()).filteredOn(warning -> warning.contains("not a callback")).singleElement().asString()
        .contains("@Strict");
  }

  @Test
  void eachFunctionMayRead() {
    Stream.concat(REPEATED.stream(), ONCE.stream()).forEach(place -> assertThat(run(lenient, place.getPayload(),
        actor -> List.of(actor.state(), actor.key(), actor.now(), actor.reminder("a"))).succeeded()).isTrue());
    assertThat(lenient.warnings()).noneMatch(warning -> warning.contains("has an effect"));
  }

  @Test
  void aStrictClassTakesNoLambdaAndDoesNotRunIt() {
    List<Object> ran = new ArrayList<>();
    Stream.concat(REPEATED.stream(), ONCE.stream())
        .forEach(place -> assertRefused(strict, place.getPayload(), ran::add));
    assertThat(ran).isEmpty();
  }
}
