package io.holdfast.types.pool;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a worker takes. The first five are calls, and the worker answers each with a {@link TaskAnswer}. The other two
 * are news without an answer.
 *
 * @param <V> the class of arguments
 */
public sealed interface WorkerTask<V> permits WorkerTask.CallFunction, WorkerTask.RunCode, WorkerTask.MakeObject,
    WorkerTask.CallMethod, WorkerTask.CallActor, WorkerTask.ForgetObject, WorkerTask.CancelTask {

  /**
   * Run a function that the worker offers.
   *
   * @param id of the call, unique among all calls of the host: the same each time it runs
   * @param attempt 1 for the first time, 2 if another worker was lost with it …
   * @param timeout how many milliseconds are left before the caller gives up; null for no limit
   */
  record CallFunction<V>(long id, String function, List<V> args, Map<String, V> named, int attempt,
      Optional<Long> timeout) implements WorkerTask<V> {
  }

  /** Run this function. The components are those of {@link CallFunction}. */
  record RunCode<V>(long id, V code, List<V> args, Map<String, V> named, int attempt, Optional<Long> timeout)
      implements WorkerTask<V> {
  }

  /** Make an object of a class that the worker offers. */
  record MakeObject<V>(long id, String typeid, List<V> args, Map<String, V> named, Optional<Long> timeout)
      implements WorkerTask<V> {
  }

  /** Call a method. @param object the worker's own id of the object */
  record CallMethod<V>(long id, String object, String method, List<V> args, Map<String, V> named,
      Optional<Long> timeout) implements WorkerTask<V> {
  }

  /** Run a method or a task of an actor. Only workers that have called {@code offer_actor} get this. */
  record CallActor<V>(long id, ActorTurn turn, List<V> args, Map<String, V> named) implements WorkerTask<V> {
  }

  /** One of those who had got this object no longer needs it. */
  record ForgetObject<V>(String object) implements WorkerTask<V> {
  }

  /** Nobody waits for the answer of this call any more. @param id of a call that the worker has taken */
  record CancelTask<V>(long id) implements WorkerTask<V> {
  }
}
