package io.holdfast.types.pool;

import io.holdfast.journal.format.SinceProtocol;
import java.util.List;
import java.util.Map;

/** What happens in a pool. A call that made one gets the same answer when it is repeated. */
sealed interface PoolFact {

  /** A worker is there. @param digest of its id, which is a secret */
  record WorkerAttached(long worker, String name, String digest, String session, List<String> functions,
      Map<String, HostedClass> classes, boolean code) implements PoolFact {
  }

  /** A worker runs the actors of this type. */
  @SinceProtocol(3)
  record ActorOffered(long worker, String name, HostedClass described) implements PoolFact {
  }

  /** What a worker has for that type besides its public methods. See {@link ActorRules}. */
  @SinceProtocol(4)
  record InternalsOffered(long worker, String name, List<String> internal, Map<String, Integer> tasks)
      implements PoolFact {
  }

  /** A worker takes no more calls. */
  record WorkerLeaving(long worker) implements PoolFact {
  }

  /** A worker is gone. */
  record WorkerLost(long worker) implements PoolFact {
  }

  /** A worker has taken these calls. */
  record TasksTaken(long worker, List<Long> tasks) implements PoolFact {
  }

  /** One of those who had got this object no longer needs it. */
  record ObjectForgotten(String object) implements PoolFact {
  }

  /** The caller of a call that a worker had taken has its answer, or no longer waits for it. */
  record TaskOver(long task) implements PoolFact {
  }
}
