package io.holdfast.simulation;

import io.holdfast.actor.Actor;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;

/** An actor for tests of pauses. It notes which of its reminder and its two tasks have run. */
@SharedType("sleeper")
public interface Sleeper {
  /** Forgets what has run, and starts all three. The tasks begin with {@code wash}. */
  Future<Void> begin();

  /** The sorted initials of what has run: cook, reminder and wash. */
  @Operation(reads = true)
  Future<String> done();

  @Internal
  Future<Void> note(String initial);

  /** Tasks. */
  interface Chores {
    Future<String> wash();

    Future<String> cook();
  }

  /** Both succeed at once. */
  final class QuickChores implements Chores {
    @Override
    public Future<String> wash() {
      return Future.succeededFuture("w");
    }

    @Override
    public Future<String> cook() {
      return Future.succeededFuture("c");
    }
  }

  /** The code of the actor. */
  final class SleeperActor extends Actor<SleeperActor.Initials> implements Sleeper {
    record Initials(String all) {
    }

    @Override
    protected Initials initial() {
      return new Initials("");
    }

    @Override
    public Future<Void> begin() {
      setState(initial());
      remind("alarm", Duration.ofMillis(1), Sleeper::note, "r");
      task(Chores.class, Chores::wash).then(Sleeper::note);
      task(Chores.class, Chores::cook).then(Sleeper::note);
      return Future.succeededFuture();
    }

    @Override
    public Future<String> done() {
      int[] sorted = state().all.chars().sorted().toArray();
      return Future.succeededFuture(new String(sorted, 0, sorted.length));
    }

    @Override
    public Future<Void> note(String initial) {
      setState(new Initials(state().all + initial));
      return Future.succeededFuture();
    }
  }
}
