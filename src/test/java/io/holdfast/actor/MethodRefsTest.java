package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls that are given as method references, and what their arguments, results and errors are when they arrive. */
class MethodRefsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Slip WITH_NULL = new Slip("r1", null, Arrays.asList("a", null));

  record Slip(String id, String note, List<String> tags) {
  }

  /** It can be written, but not read. */
  record OneWay(String text) {
    @JsonCreator
    static OneWay of(String written) {
      throw new IllegalArgumentException("never read");
    }

    @JsonValue
    String written() {
      return text;
    }
  }

  static class Refusing extends DoNotRetry {
    Refusing() {
      super("no");
    }
  }

  static class OverLimit extends Refusing {
  }

  interface Till {
    void open() throws IOException;

    String join(String a, int b, long c, double d, boolean e, char f) throws IOException;

    Slip print(Slip slip);

    Integer count(Integer given);

    boolean isOpen();

    OneWay oneWay();

    void decline();
  }

  interface Noting {
    @Internal(false)
    Future<String> none() throws IOException;

    @Internal(false)
    Future<String> one(String a);
  }

  @SharedType("desk")
  public interface Desk extends Noting {
    Future<Void> run();

    @Internal(false)
    Future<String> two(String a, long b);

    @Internal(false)
    Future<String> three(String a, long b, Integer c);

    @Internal(false)
    Future<String> four(String a, long b, Integer c, String d);

    Future<String> five(String a, long b, Integer c, String d, String e);

    Future<String> six(String a, long b, Integer c, String d, String e, String f);

    @Internal(false)
    Future<String> number(long a, String b);

    @Internal(false)
    Future<Slip> slip(Slip slip);

    @Internal(false)
    Future<Void> oneWay(OneWay value);

    Future<Void> decline();

    @Internal(false)
    Future<String> failed(HoldfastException error, String tag);

    default Future<String> twice() {
      one("first");
      return one("second");
    }
  }

  record Notes(List<String> all) {
  }

  static class DeskActor extends Actor<Notes> implements Desk {
    final transient Queue<Consumer<DeskActor>> steps;
    final transient List<HoldfastException> errors;

    DeskActor(Queue<Consumer<DeskActor>> steps, List<HoldfastException> errors) {
      this.steps = steps;
      this.errors = errors;
    }

    @Override
    protected Notes initial() {
      return new Notes(new ArrayList<>());
    }

    private Future<String> note(Object... parts) {
      state().all().add(Arrays.toString(parts));
      return Future.succeededFuture("r" + parts.length);
    }

    @Override
    public Future<Void> run() {
      steps.remove().accept(this);
      return Future.succeededFuture();
    }

    @Override
    public Future<String> none() {
      return note();
    }

    @Override
    public Future<String> one(String a) {
      return note(a);
    }

    @Override
    public Future<String> two(String a, long b) {
      return note(a, b);
    }

    @Override
    public Future<String> three(String a, long b, Integer c) {
      return note(a, b, c);
    }

    @Override
    public Future<String> four(String a, long b, Integer c, String d) {
      return note(a, b, c, d);
    }

    @Override
    public Future<String> five(String a, long b, Integer c, String d, String e) {
      return note(a, b, c, d, e);
    }

    @Override
    public Future<String> six(String a, long b, Integer c, String d, String e, String f) {
      return note(a, b, c, d, e, f);
    }

    @Override
    public Future<String> number(long a, String b) {
      return note(a, b);
    }

    @Override
    public Future<Slip> slip(Slip slip) {
      return note(slip).map(slip);
    }

    @Override
    public Future<Void> oneWay(OneWay value) {
      return note(value).mapEmpty();
    }

    @Override
    public Future<Void> decline() {
      throw new OverLimit();
    }

    @Override
    public Future<String> failed(HoldfastException error, String tag) {
      errors.add(error);
      return note(tag);
    }
  }

  static class RealTill implements Till {
    @Override
    public void open() throws IOException {
      throw new FileNotFoundException("no drawer");
    }

    @Override
    public String join(String a, int b, long c, double d, boolean e, char f) {
      return a + b + c + d + e + f;
    }

    @Override
    public Slip print(Slip slip) {
      TaskContext.current().report(Desk.class, Desk::slip, slip);
      return slip;
    }

    @Override
    public Integer count(Integer given) {
      return given;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public OneWay oneWay() {
      return new OneWay("a");
    }

    @Override
    public void decline() {
      throw new OverLimit();
    }
  }

  private final Queue<Consumer<DeskActor>> steps = new ArrayDeque<>();
  private final List<HoldfastException> errors = new ArrayList<>();
  private final ActorKit<Desk> kit = ActorKit.of(Actors.of(DeskActor.class, () -> new DeskActor(steps, errors))
      .withTasks(Till.class, new RealTill()), Desk.class, "1");

  private Future<Void> run(Consumer<DeskActor> step) {
    steps.add(step);
    return kit.actor().run();
  }

  private List<String> notesAfter(Consumer<DeskActor> step) {
    assertThat(run(step).cause()).isNull();
    kit.restart().advance(SECOND);
    return kit.state(Notes.class).orElseThrow().all();
  }

  @Test
  void anOperationThatClientsCanCallIsNoContinuationUnlessItsMarkSaysSo() {
    List<Consumer<DeskActor>> slips = List.of(
        desk -> desk.request(Desk.class, "2", Desk::none).then(Desk::run),
        desk -> desk.request(Desk.class, "2", Desk::none).orElse(Desk::run),
        desk -> desk.task(Till.class, Till::isOpen).then(Desk::run),
        desk -> desk.task(Till.class, Till::isOpen).orElse(Desk::run));
    assertThat(slips).allSatisfy(slip -> assertThat(run(slip).cause()).hasMessageContaining("@Internal(false)"));
    assertThat(kit.actor().one("a").cause()).isNull();
  }

  private static Named<Consumer<DeskActor>> way(String name, Consumer<DeskActor> step) {
    return Named.of(name, step);
  }

  static Stream<Named<Consumer<DeskActor>>> everyNumberOfArguments() {
    return Stream.of(way("send", desk -> {
      desk.send(Desk.class, "1", Desk::none);
      desk.send(Desk.class, "1", Noting::one, "a");
      desk.send(Desk.class, "1", Desk::two, "a", 2L);
      desk.send(Desk.class, "1", Desk::three, "a", 2L, null);
      desk.send(Desk.class, "1", Desk::four, "a", 2L, 3, "d");
      desk.send(Desk.class, "1", Desk::five, "a", 2L, 3, "d", "e");
      desk.send(Desk.class, "1", Desk::six, "a", 2L, 3, "d", "e", "f");
    }), way("request", desk -> {
      desk.request(Desk.class, "1", Desk::none);
      desk.request(Desk.class, "1", Desk::one, "a");
      desk.request(Desk.class, "1", Desk::two, "a", 2L);
      desk.request(Desk.class, "1", Desk::three, "a", 2L, null);
      desk.request(Desk.class, "1", Desk::four, "a", 2L, 3, "d");
      desk.request(Desk.class, "1", Desk::five, "a", 2L, 3, "d", "e");
      desk.request(Desk.class, "1", Desk::six, "a", 2L, 3, "d", "e", "f");
    }), way("remind after", desk -> {
      desk.remind("0", SECOND, Desk::none);
      desk.remind("1", SECOND, Desk::one, "a");
      desk.remind("2", SECOND, Desk::two, "a", 2L);
      desk.remind("3", SECOND, Desk::three, "a", 2L, null);
      desk.remind("4", SECOND, Desk::four, "a", 2L, 3, "d");
      desk.remind("5", SECOND, Desk::five, "a", 2L, 3, "d", "e");
      desk.remind("6", SECOND, Desk::six, "a", 2L, 3, "d", "e", "f");
    }), way("remind at", desk -> {
      Instant soon = desk.now().plus(SECOND);
      desk.remind("0", soon, Desk::none);
      desk.remind("1", soon, Desk::one, "a");
      desk.remind("2", soon, Desk::two, "a", 2L);
      desk.remind("3", soon, Desk::three, "a", 2L, null);
      desk.remind("4", soon, Desk::four, "a", 2L, 3, "d");
      desk.remind("5", soon, Desk::five, "a", 2L, 3, "d", "e");
      desk.remind("6", soon, Desk::six, "a", 2L, 3, "d", "e", "f");
    }), way("remindEvery", desk -> {
      desk.remindEvery("0", SECOND, Desk::none);
      desk.remindEvery("1", SECOND, Desk::one, "a");
      desk.remindEvery("2", SECOND, Desk::two, "a", 2L);
      desk.remindEvery("3", SECOND, Desk::three, "a", 2L, null);
      desk.remindEvery("4", SECOND, Desk::four, "a", 2L, 3, "d");
      desk.remindEvery("5", SECOND, Desk::five, "a", 2L, 3, "d", "e");
      desk.remindEvery("6", SECOND, Desk::six, "a", 2L, 3, "d", "e", "f");
    }));
  }

  @ParameterizedTest
  @MethodSource("everyNumberOfArguments")
  void theArgumentsBesideAReferenceArriveInTheirOrder(Consumer<DeskActor> step) {
    assertThat(notesAfter(step)).containsExactlyInAnyOrder("[]", "[a]", "[a, 2]", "[a, 2, null]",
        "[a, 2, 3, d]", "[a, 2, 3, d, e]", "[a, 2, 3, d, e, f]");
    assertThat(kit.warnings()).isEmpty();
  }

  @Test
  void furtherArgumentsOfAContinuationFollowItsOutcome() {
    assertThat(notesAfter(desk -> {
      for (long i = 1; i <= 2; i++) { // the same reference with other arguments
        desk.request(Desk.class, "2", Desk::none).then(Desk::two, i);
      }
      desk.request(Desk.class, "2", Desk::none).then(Desk::four, 2L, null, "d");
      desk.request(Desk.class, "2", Desk::none).then(Desk::three, "without", 2L, 3);
      desk.request(Desk.class, "2", Desk::decline).then(Desk::none).orElse(Desk::one, "declined");
      desk.task(Till.class, Till::join, "a", 1, 2L, 3.5, true, 'f').then(Desk::three, 2L, 3);
      desk.task(Till.class, Till::count, 7).then(Desk::number, "widened");
      desk.task(Till.class, Till::open).attempts(1).orElse(Desk::two, "closed", 2L);
    })).containsExactlyInAnyOrder("[r0, 1]", "[r0, 2]", "[r0, 2, null, d]", "[without, 2, 3]", "[declined]",
        "[a123.5truef, 2, 3]", "[7, widened]", "[closed, 2]");
  }

  static Stream<Named<Consumer<DeskActor>>> unfit() {
    MethodRef.Call1<Desk, String> inner = Desk::one;
    return Stream.of(
        way("as a lambda in", desk -> desk.send(Desk.class, "2", (other, a) -> other.one(a), "a")),
        way("move a branch into the continuation's operation", desk -> desk.task(Till.class, Till::isOpen)
            .then((Desk own, String a) -> own.one(a), "a")),
        way("cannot store code", desk -> desk.send(Desk.class, "2", other -> other.one("a").compose(other::one))),
        way("cannot store code", desk -> desk.request(Desk.class, "2", other -> other.one("a"))),
        way("cannot store code", desk -> desk.task(Till.class, till -> till.decline())),
        way("cannot store code", desk -> desk.remind("a", SECOND, (Desk own) -> own.one("a"))),
        way("cannot store code", desk -> desk.remindEvery("a", SECOND, (Desk own) -> own.one("a"))),
        way("cannot store code", desk -> desk.request(Desk.class, "2", Desk::none)
            .then((Desk own, String text) -> own.one(text))),
        way("cannot store code", desk -> desk.task(Till.class, Till::open).orElse((Desk own) -> own.none())),
        way("MethodRef.Call0", desk -> desk.send(Desk.class, "2", new MethodRef.Call0<Desk>() {
          @Override
          public void call(Desk target) {
            target.run();
          }
        })),
        way("twice is no operation", desk -> desk.send(Desk.class, "2", Desk::twice)),
        way("cannot be read back", desk -> desk.send(Desk.class, "2", Desk::oneWay, new OneWay("a"))),
        way("is no operation", desk -> desk.send(Desk.class, "2", inner::call, "a")),
        way("is no operation", desk -> desk.remind("a", SECOND, DeskActor::one, "a")),
        way("is no operation", desk -> desk.remind("a", SECOND, Buyer::gotText, "a")),
        way("'b' is of type long", desk -> desk.send(Desk.class, "2", Desk::two, "a", null)),
        way("takes a java.lang.String", desk -> desk.task(Till.class, Till::count, 1).then(Desk::two, 2L)),
        way("takes a long", desk -> desk.task(Till.class, Till::isOpen).then(Desk::number, "b")),
        way("cannot be read back", desk -> desk.task(Till.class, Till::isOpen).then(Desk::oneWay, new OneWay("a"))));
  }

  static Stream<Object[]> unfitWithReasons() {
    return unfit().map(way -> new Object[] {way.getName(), way.getPayload()});
  }

  @ParameterizedTest
  @MethodSource("unfitWithReasons")
  void aCallThatCannotBeKeptIsRefused(String reason, Consumer<DeskActor> step) {
    assertThat(run(step).cause()).isInstanceOf(BadArguments.class).hasMessageContaining(reason);
    assertThat(kit.sent()).isEmpty();
  }

  // ---------------------------------------------------------------- null

  static Stream<Object[]> waysOfAValue() {
    return Stream.of(WITH_NULL, null).flatMap(slip -> Stream.of(
        way("a message", desk -> desk.send(Desk.class, "1", Desk::slip, slip)),
        way("a reminder", desk -> desk.remind("a", SECOND, Desk::slip, slip)),
        way("a request", desk -> desk.request(Desk.class, "2", Desk::slip, slip).then(Desk::slip)),
        way("a task and its report", desk -> desk.task(Till.class, Till::print, slip).then(Desk::slip)),
        way("a further argument", desk -> desk.task(Till.class, Till::isOpen).then(Desk::slip, slip)))
        .map(way -> new Object[] {way, slip}));
  }

  @ParameterizedTest
  @MethodSource("waysOfAValue")
  void nullArrivesWhereverAnActorPutsIt(Consumer<DeskActor> step, Slip slip) {
    assertThat(notesAfter(step)).containsOnly("[" + slip + "]");
    assertThat(kit.failed()).isEmpty();
  }

  @Test
  void nullForAPrimitiveFailsItsContinuationAndBlocksNoOther() {
    assertThat(notesAfter(desk -> {
      desk.task(Till.class, Till::count, null).then(Desk::number, "first");
      desk.task(Till.class, Till::count, 2).then(Desk::number, "second");
    })).containsExactly("[2, second]");
    assertThat(kit.failed()).singleElement().asString().contains("'a' takes a whole number");
  }

  @Test
  void aResultThatItsOwnClassCannotReadGoesToOrElse() {
    assertThat(notesAfter(desk -> desk.task(Till.class, Till::oneWay).then(Desk::oneWay)
        .orElse(Desk::failed, "failed"))).containsExactly("[failed]");
    assertThat(errors.get(0)).hasMessageContaining("cannot be read back");
  }

  @Test
  void aMissingComponentIsNotNullAndClientsStillCannotGiveNull() {
    assertThat(notesAfter(desk -> {
      desk.one("sent");
      desk.send(ObjectCall.of("desk/1", "slip", Map.of("id", "r1")));
    })).containsExactly("[sent]");
    assertThat(kit.failed()).singleElement().asString().contains("lacks the component 'note'");
    assertThat(kit.actor().slip(WITH_NULL).cause()).isInstanceOf(BadArguments.class);
  }

  // ---------------------------------------------------------------- errors

  @Test
  void anErrorKnowsTheClassOfItsExceptionAndTheSuperclasses() {
    notesAfter(desk -> {
      desk.task(Till.class, Till::decline).orElse(Desk::failed, "task");
      desk.request(Desk.class, "2", Desk::decline).orElse(Desk::failed, "request");
    });
    notesAfter(desk -> desk.remind("a", SECOND, Desk::failed, errors.get(0), "passed on"));
    assertThat(errors).hasSize(3).allSatisfy(error -> {
      assertThat(error).isInstanceOf(HoldfastException.Failed.class);
      assertThat(List.of(OverLimit.class, Refusing.class, DoNotRetry.class, Exception.class, Throwable.class,
          HoldfastException.Failed.class)).allMatch(error::is);
      assertThat(List.of(IOException.class, RetryAfter.class, HoldfastException.Unknown.class)).noneMatch(error::is);
    });
  }

  @Test
  void aCheckedExceptionIsNoRuntimeException() {
    notesAfter(desk -> desk.task(Till.class, Till::open).attempts(1).orElse(Desk::failed, "task"));
    assertThat(errors.get(0).is(IOException.class)).isTrue();
    assertThat(errors.get(0).is(RuntimeException.class)).isFalse();
  }
}
