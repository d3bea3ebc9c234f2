package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes of every kind may have the methods {@code cancel} and {@code describe}. */
class OwnNamesTest extends WithHost {
  @SharedType("booking")
  public interface TableBooking {
    Future<Long> cancel(long seats);

    Future<String> describe();

    Future<Void> cancelAt(String other);
  }

  public static class TableBookingActor extends Actor<TableBookingActor.State> implements TableBooking {
    public record State(long cancelled) {}

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Long> cancel(long seats) {
      setState(new State(state().cancelled() + seats));
      return Future.succeededFuture(state().cancelled());
    }

    @Override
    public Future<String> describe() {
      return Future.succeededFuture(state().cancelled() + " cancelled");
    }

    @Override
    public Future<Void> cancelAt(String other) {
      send(TableBooking.class, other, TableBooking::cancel, 3L);
      return Future.succeededFuture();
    }
  }

  public static class PlainBooking {
    private long cancelled;

    public long cancel(long seats) {
      cancelled += seats;
      return cancelled;
    }

    public String describe() {
      return cancelled + " cancelled";
    }
  }

  interface BookingView {
    Future<Long> cancel(long seats);

    Future<String> describe();
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(TableBookingActor.class)));
    await(Workers.attach(objects).offer("offered", PlainBooking.class));
    host().register(ObjectType.ofPlainClass("plain", PlainBooking.class, Set.of()));
  }

  private String make(String type, String key) {
    return type.equals("booking") ? "booking/" + key
        : await(objects.host().create(type, Optional.of(type + "-" + key), DictValue.of())).name();
  }

  @ParameterizedTest
  @ValueSource(strings = {"booking", "plain", "offered"})
  void callersGetTheMethodsAndTheHostStillDescribesTheObject(String type) {
    String name = make(type, "called");
    BookingView view = objects.existing(BookingView.class, name);
    assertThat(await(view.cancel(1))).isEqualTo(1);
    assertThat(await(objects.existing(TableBooking.class, name).cancel(1))).isEqualTo(2);
    assertThat(await(objects.call(name, "cancel", Arguments.named(DictValue.of("seats", 1))))).isEqualTo(Value.of(3));
    assertThat(await(view.describe())).isEqualTo("3 cancelled").isEqualTo(call(name, "describe"));
    assertThat(detail(name, "type")).isEqualTo(type);
    assertThat(await(objects.existing(ObjectOperations.class, name).describe()).get("type")).isEqualTo(Value.of(type));
  }

  private Future<Value> inSession(String name, long id, String operation, Arguments arguments) {
    PromisedCall call = new PromisedCall(CallTarget.of(name), operation, arguments,
        new Caller(objects.session(), "", 1_000 + id, 0));
    host().router().call(call);
    return call.answer();
  }

  @ParameterizedTest
  @ValueSource(strings = {"booking", "plain", "offered"})
  void aClientThatCancelsACallNeverRunsTheMethod(String type) {
    String name = make(type, "old");
    await(objects.existing(BookingView.class, name).cancel(1));
    Arguments news = Arguments.positional(Value.of((Long) detail(name, "facts") + 1));
    Future<Value> first = inSession(name, 1, "facts", news);
    Future<Value> second = inSession(name, 2, "facts", news);
    Arguments byName = Arguments.named(DictValue.of("call", 1_002));
    assertThat(await(inSession(name, 3, "cancel", Arguments.positional(Value.of(1_001))))).isEqualTo(Value.of(true));
    assertThat(await(inSession(name, 4, "cancel", byName))).isEqualTo(Value.of(true));
    Stream.of(first, second).forEach(each -> assertThatThrownBy(each::await).isInstanceOf(Cancelled.class));

    assertThat(await(inSession(name, 5, "cancel", byName))).isEqualTo(Value.of(false));
    assertThatThrownBy(() -> call(name, "cancel", 7)).hasMessageContaining(type + ".cancel did not run");
    assertThat(call(name, "describe")).isEqualTo("1 cancelled");
  }

  @ParameterizedTest
  @ValueSource(strings = {"booking", "plain", "offered"})
  void aRepeatedCallOfTheMethodRunsOnce(String type) {
    String name = make(type, "repeated");
    Arguments two = Arguments.positional(Value.of(2)).forOverload(Arguments.BEST_FIT);
    assertThat(await(inSession(name, 1, "cancel", two))).isEqualTo(await(inSession(name, 1, "cancel", two)));
    assertThat(call(name, "describe")).isEqualTo("2 cancelled");
  }

  @Test
  void messagesSchedulesKeysAndTheKitReachTheMethod() {
    TableBooking booking = objects.actor(TableBooking.class, "busy");
    assertThat(await(objects.idempotent(booking, "once").cancel(10))).isEqualTo(10);
    assertThat(await(objects.idempotent(booking, "once").cancel(10))).isEqualTo(10);
    await(objects.actor(TableBooking.class, "sender").cancelAt("busy"));
    await(objects.schedule("later").after("cancel", Duration.ZERO, ObjectCall.of("booking/busy", "cancel", 100)));
    await(objects.until(booking, TableBookingActor.State.class, state -> state.cancelled() == 113));

    TableBooking inKit = ActorKit.of(Actors.of(TableBookingActor.class), TableBooking.class, "1").actor();
    assertThat(inKit.cancel(4).result()).isEqualTo(4);
    assertThat(inKit.describe().result()).isEqualTo("4 cancelled");
  }
}
