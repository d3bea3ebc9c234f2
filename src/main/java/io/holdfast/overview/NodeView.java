package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one host knows: about itself, the objects in use that live there, and the clients that are connected to it.
 *
 * @param calls per second
 * @param failures per second
 * @param lately what happened there, the latest first
 * @param problems a sentence for each type whose objects it cannot run for want of the right class
 * @param largest the objects that may not grow because they fill its heap, and problems of its disk and settings
 * @param actorWaits which operations wait for its actors
 * @param backups what it has heard of each archive
 * @param lostNodes those that it has seen leave with objects or a vote
 */
@ApiStatus.Internal
public record NodeView(Overview.Node node, double calls, double failures, List<InUse> objects, List<Client> clients,
    List<Overview.Event> lately, List<QuotaUse> quotas, List<ActorUse> actors, List<String> problems,
    List<Loss> losses, List<Overview.Stuck> largest, List<ActorWait> actorWaits, List<BackupStatus> backups,
    @AbsentIfEmpty Optional<List<LostNode>> lostNodes) {

  /** Of a host without quotas and actors. */
  public NodeView(Overview.Node node, double calls, double failures, List<InUse> objects, List<Client> clients,
      List<Overview.Event> lately) {
    this(node, calls, failures, objects, clients, lately, List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(), List.of(), Optional.empty());
  }

  /**
   * The same with the most telling objects only, so that it fits a message between hosts.
   *
   * @param most about how many objects, holds and waiting calls there are at most in all
   */
  public NodeView shortened(int most) {
    List<InUse> telling = new ArrayList<>();
    int left = most;
    for (InUse object : objects.stream().sorted(InUse.MOST_TELLING).limit(most).toList()) {
      if (left <= 0) {
        break;
      }
      Who who = object.who().first(left);
      telling.add(new InUse(object.name(), object.type(), who, object.use(), object.stillMs(), object.trace()));
      left -= 1 + who.holders().size() + who.waiting().size();
    }
    return new NodeView(node, calls, failures, telling, clients, lately, quotas, actors, problems, losses, largest,
        actorWaits.stream().limit(most).toList(), backups, lostNodes);
  }
}
