package io.holdfast.simulation;

import io.holdfast.actor.Actor;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Future;

/** An actor that brings an id to the {@link Ledger} by messages, perhaps through other couriers. */
@SharedType("courier")
public interface Courier {
  /** @param hops the number of couriers after this one */
  Future<Boolean> bring(String ledger, String id, int hops);

  /** Changes nothing unless it has brought an even number of ids so far. */
  Future<Boolean> bringIfEven(String ledger, String id);

  /** Counts what it has brought. */
  final class CourierActor extends Actor<CourierActor.Brought> implements Courier {
    record Brought(int ids) {
    }

    @Override
    protected Brought initial() {
      return new Brought(0);
    }

    @Override
    public Future<Boolean> bring(String ledger, String id, int hops) {
      setState(new Brought(state().ids() + 1));
      if (hops == 0) {
        send(new ObjectCall(ledger, "add", Value.list(Value.of(id))));
      } else {
        send(Courier.class, String.valueOf(hops - 1), Courier::bring, ledger, id, hops - 1);
      }
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Boolean> bringIfEven(String ledger, String id) {
      return state().ids() % 2 == 0 ? bring(ledger, id, 0) : Future.succeededFuture(false);
    }
  }
}
