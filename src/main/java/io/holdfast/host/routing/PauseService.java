package io.holdfast.host.routing;

import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.host.HostedActors;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.journal.format.Pauses;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Pause;
import io.holdfast.schema.ClassSchema;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/** The operation {@code set_paused}. It refuses a pause that would not hold, such as that of a mistyped name. */
@ApiStatus.Internal
public record PauseService(HostedActors actors, HostOverview overview) {
  private static final int MOST_LISTED = 100;

  @Needs(Right.HOST)
  Future<List<Pause>> setPaused(HostCall asked, String name, boolean paused) {
    if (paused && overview.hasHostWithoutPauses()) {
      throw new Unavailable(PauseRegistry.OLDER_HOSTS);
    }
    return requireKnown(name).compose(known -> actors.pauses().change(name, paused)).map(done -> overview.pauses());
  }

  private Future<Void> requireKnown(String name) {
    return knownNames().contains(name) ? Future.succeededFuture() : actors.schemas().refresh().map(fetched -> {
      Set<String> known = knownNames();
      if (!known.contains(name)) {
        throw new BadArguments("no type of actors and no task is called '" + HoldfastException.shortened(name)
            + "'; use one of these names: " + String.join(", ", known.stream().limit(MOST_LISTED).toList())
            + (known.size() > MOST_LISTED ? ", and " + (known.size() - MOST_LISTED) + " more" : ""));
      }
      return null;
    });
  }

  /** The cluster remembers schemas, so a name is also known while its code is not deployed. */
  private Set<String> knownNames() {
    Set<String> names = new TreeSet<>(Set.of(Pauses.ALL));
    actors.pauses().current().names().forEach(each -> names.add(each.name()));
    actors.classes().models().forEach(model -> names.add(model.name() + "/"));
    names.addAll(actors.classes().namesOfTasks());
    for (ActorUse type : actors.use()) {
      names.add(type.type() + "/");
      type.tasks().forEach(tasks -> names.add(tasks.name()));
    }
    KnownSchemas schemas = actors.classes().schemas();
    for (String owner : schemas.names()) {
      for (ClassSchema version : schemas.of(owner)) {
        boolean isInterfaceOfTasks = version.operations().isEmpty() && !version.tasks().isEmpty();
        names.add(isInterfaceOfTasks ? owner : owner + "/");
        version.tasks().keySet().forEach(task -> names.add(owner + "." + task));
      }
    }
    return names;
  }
}
