package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.holdfast.actor.Savings.FirstSavings;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorTurn.VersionsOfTurn;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A rollback of a class that runs in workers, at a host that was cut off when the rollback began. */
class WorkerRollbackTest {
  private final SalesTable sales = new SalesTable(null, FirstSavings.class);

  /** Plays a worker that has version 2, and stores the version that its turn asks for. */
  private static Value pay(Value arguments) {
    ActorTurn turn = JavaValues.toJava(((ListValue) arguments).items().getFirst(), ActorTurn.class);
    long version = turn.versions().map(VersionsOfTurn::stored).filter(stored -> stored > 0).orElse(2L);
    return DictValue.of("result", 1, "messages", List.of(), "effects", JavaValues.toValue(new ActorEffects(false,
        version, Optional.of(DictValue.of("version", version)), List.of(), List.of(), List.of())));
  }

  @Test
  void whatAWorkerHasMadeBeforeItsHostKnewOfTheRollbackIsNotStored() {
    sales.classes.offered((DictValue) ValueJson.fromText("""
        {"sale": {"doc": "", "methods": {"pay": {"doc": "", "reads": false}}, "rules": {"handles_refusals": false,
          "schema": {"version": 2, "state": {"type": "object", "properties": {"version": {"type": "integer"}}}}}}}"""),
        1, WorkerClass::new, (type, why) -> fail(why));
    sales.host.stub(SharedPool.WORKERS, call -> pay(call.args()));
    sales.done(sales.call("1", "pay", Arguments.none()));
    assertThat(sales.read("1").state()).contains(DictValue.of("version", 2));

    Promise<Void> caughtUp = Promise.promise();
    sales.classes.admitWith(caughtUp::future, code -> Future.succeededFuture());
    sales.host.stub(SharedPool.WORKERS, call -> {
      sales.classes.storeVersion("sale", 1); // the news arrives while the worker runs
      caughtUp.tryComplete();
      return pay(call.args());
    });
    sales.done(sales.call("1", "pay", Arguments.none()));
    assertThat(sales.read("1").state()).contains(DictValue.of("version", 1));
  }
}
