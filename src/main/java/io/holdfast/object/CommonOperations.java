package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.CommonFact.ExpiryCleared;
import io.holdfast.journal.format.CommonFact.OptionsChanged;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Wait;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.session.ObjectSession;
import io.holdfast.object.session.ObjectSessions;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs the operations that objects of every type have. Made for one call. */
record CommonOperations(LiveObject live, Turn turn, ObjectState state, ObjectSessions sessions, Expiry expiry)
    implements ServedOperations {
  private static final int MOST_LISTED = 1000;

  @Override
  public Future<DictValue> describe() {
    return Future.succeededFuture(description());
  }

  @Override
  public Future<Who> who(int most) {
    if (most < 1 || most > MOST_LISTED) {
      throw new BadArguments("'most' must be 1 to " + MOST_LISTED + ", not " + most);
    }
    Who held = live.object instanceof UserObject<?> user ? user.whoAwaits(most) : null;
    held = held == null && turn.participant().isMember() ? turn.participant().who(most) : held;
    return Future.succeededFuture(held != null ? held : live.used(turn.parked(), most).who(most, live.host.sessions()));
  }

  @Override
  public Future<Void> drop() {
    throw new IllegalStateException("dropping an object ends the turns that answers leave with");
  }

  @Override
  public Future<Boolean> cancel(long number) {
    String session = turn.caller().session();
    if (session == null) {
      throw new BadArguments("cancel needs a session: it ends a call of the same session");
    }
    ObjectSession known = sessions.find(session);
    Waiter<?> waiter = known == null ? null : known.parked(number);
    if (waiter != null) {
      turn.parked().cancel(waiter);
    } else {
      CommonNames.requireMeantNoMethod(live.type.model(), turn.current().arguments());
    }
    return Future.succeededFuture(waiter != null);
  }

  @Override
  public Future<Boolean> putBack(long number) {
    List<BooleanSupplier> carried = turn.current().removals();
    return Future.succeededFuture(carried != null ? ObjectSession.putBack(carried)
        : sessions.putBack(turn.caller().session(), number));
  }

  @Override
  public Future<Void> expireAfter(long ttlMs, boolean idle) {
    expiry.commit(Expiry.checked(ttlMs, idle));
    return Future.succeededFuture();
  }

  @Override
  public Future<Boolean> neverExpire() {
    boolean wasSet = expiry.isSet();
    if (wasSet) {
      expiry.commit(new ExpiryCleared());
    }
    return Future.succeededFuture(wasSet);
  }

  @Override
  public Future<DictValue> changeOptions(DictValue options) {
    OptionsChanged change = new OptionsChanged(live.options.with(options));
    if (!change.options().equals(live.options.now())) {
      live.requireReadable(change);
      live.object.prepareOptionsOf(live.type.create(change.options())); // whose constructor checks them
      turn.commitCommon(change);
    }
    return Future.succeededFuture(change.options());
  }

  @Override
  public Future<List<Value>> batch(List<BatchCall> calls) {
    return Future.succeededFuture(new CallBatch(live, turn).run(calls));
  }

  @Override
  public Future<DictValue> facts(long from, int most, Wait wait, Optional<Boolean> byKey) {
    return turn.feed(next -> new Feed(live, turn, state, next)).facts(from, most, wait, byKey.orElse(false));
  }

  private DictValue description() {
    Map<Value, Value> details = new LinkedHashMap<>();
    details.put(Value.of("name"), Value.of(live.name));
    details.put(Value.of("type"), Value.of(live.type.name()));
    details.put(Value.of("incarnation"), Value.of(live.incarnation));
    details.put(Value.of("options"), live.options.now());
    details.put(Value.of("operations"), new ListValue(live.type.model().operations().stream()
        .map(OperationModel::name).sorted().map(Value::of).toList()));
    Map<String, String> leftOut = live.type.model().methods().leftOut();
    if (!leftOut.isEmpty()) {
      details.put(Value.of("left_out"), JavaValues.toValue(leftOut));
    }
    List<Value> overloads = live.type.model().operations().stream().flatMap(each -> each.overloads().stream())
        .map(OperationModel::signature).<Value>map(Value::of).toList();
    if (!overloads.isEmpty()) {
      details.put(Value.of("overloads"), new ListValue(overloads));
    }
    details.put(Value.of("durability"), Value.of(live.host.journal().durable() ? "journal" : "memory"));
    details.put(Value.of("facts"), Value.of(turn.shownNumber()));
    details.put(Value.of("waiting"), Value.of(turn.parked().present() - turn.watching()
        + turn.turns().countOverlapping()));
    details.put(Value.of("watching"), Value.of(turn.watching()));
    if (expiry.isSet()) {
      details.put(Value.of("expires_in_ms"), Value.of(expiry.leftMs()));
    }
    state.describe((detail, value) -> details.put(Value.of(detail), value));
    return new DictValue(details);
  }
}
