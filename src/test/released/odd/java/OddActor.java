package odd;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;

/** All odd actors extend this class, so that one annotation here makes them all strict. */
@io.holdfast.actor.Strict
public abstract class OddActor<S extends Record> extends Actor<S> {
  static Future<Object> answer(Object result) {
    return Future.succeededFuture(result);
  }
}
