package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.journal.format.Pauses;
import io.holdfast.overview.Pause;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/** The operation {@code set_paused}. It refuses a pause that would not hold, such as that of a mistyped name. */
@ApiStatus.Internal
public record PauseService(PauseRegistry pauses, OnDemandObjects extension, HostOverview overview) {
  private static final int MOST_LISTED = 100;

  @Needs(Right.HOST)
  Future<List<Pause>> setPaused(HostCall asked, String name, boolean paused) {
    return requireKnown(name).compose(known -> pauses.change(name, paused)).map(done -> overview.pauses());
  }

  private Future<Void> requireKnown(String name) {
    Set<String> known = new TreeSet<>(Set.of(Pauses.ALL));
    pauses.current().names().forEach(each -> known.add(each.name()));
    return known.contains(name) ? Future.succeededFuture() : extension.pausable(name).map(ofExtension -> {
      known.addAll(ofExtension);
      if (!known.contains(name)) {
        throw new BadArguments("no type of actors and no task is called '" + HoldfastException.shortened(name)
            + "'; use one of these names: " + String.join(", ", known.stream().limit(MOST_LISTED).toList())
            + (known.size() > MOST_LISTED ? ", and " + (known.size() - MOST_LISTED) + " more" : ""));
      }
      return null;
    });
  }
}
