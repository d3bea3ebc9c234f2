package io.holdfast.actor.run;

import io.holdfast.host.objects.WindDown.Activity;
import io.holdfast.model.Call;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The pauses of a {@code WindDown} for the actors of one shard. A hand-over and an undeployment may overlap, so a call
 * must pass the pauses of both. Runs on the loop of its shard.
 */
final class PausedActors {
  private record TypePause(Predicate<String> types, Predicate<Call> passes) {
  }

  private final ActorShard shard;
  private final Collection<LoadedActor> loaded;
  private final Map<Object, TypePause> byHolder = new LinkedHashMap<>();

  /** @param loaded a view of the shard's actors */
  PausedActors(ActorShard shard, Collection<LoadedActor> loaded) {
    this.shard = shard;
    this.loaded = loaded;
  }

  /** Returns the actors of those types that run a call. Idle ones learn of the pause with their next call. */
  List<Activity> pause(Object holder, Predicate<String> types, Predicate<Call> passes) {
    byHolder.put(holder, new TypePause(types, passes));
    List<LoadedActor> busy = loaded.stream().filter(LoadedActor::isBusy).toList();
    busy.forEach(this::apply);
    return busy.stream().filter(actor -> types.test(actor.cell.counts.type) && !waitsForWorker(actor))
        .map(actor -> Activity.of(actor.runtime)).filter(Activity::runsCall).toList();
  }

  /** Its code has not begun, and perhaps no worker will come. */
  private static boolean waitsForWorker(LoadedActor actor) {
    RunningOperation awaited = actor.object().awaited();
    return awaited != null && !awaited.hangs();
  }

  /** The calls that were held back for a class that has left begin again, so that they get the next one. */
  void resume(Object holder) {
    if (byHolder.remove(holder) == null) {
      return;
    }
    for (LoadedActor actor : List.copyOf(loaded)) {
      List<Call> held = actor.actorClass() == actor.classes().find(actor.cell.counts.type) ? List.of()
          : actor.runtime.takeQueuedCalls();
      apply(actor);
      held.forEach(shard::call);
    }
  }

  void beforeCall(LoadedActor actor) {
    if (!byHolder.isEmpty() && actor.runtime.queuedTurns() == 0) { // else the next poll looks at all its calls
      apply(actor);
    }
  }

  private void apply(LoadedActor actor) {
    actor.runtime.pause(byHolder.values().stream().filter(each -> each.types.test(actor.cell.counts.type))
        .map(TypePause::passes).reduce(Predicate::and).orElse(null));
  }
}
