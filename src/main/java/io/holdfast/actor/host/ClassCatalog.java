package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.model.TypeModel;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorDescription.OperationDescription;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Describes the classes that run the actors of the cluster. A class of this host or of a worker comes before one of
 * another host. The remembered schemas would not do: they lack the docs, and outlast their classes. Thread-safe.
 */
final class ClassCatalog {
  private static final long LONGEST_WAIT_MS = 2_000;
  private static final int MOST_TYPES = 1_000;

  /** Asks for these types, or for all if there are none, but not for those that the asking host has. */
  @Message.Topic("classes.describe")
  private record DescribeClasses(List<String> types, List<String> known) implements Message<List<ActorDescription>> {
  }

  private final ActorClasses classes;
  private final OfferedActors offered;
  private final Directory directory;
  private final Scheduler clock;

  ClassCatalog(ActorClasses classes, OfferedActors offered, Directory directory, Scheduler clock) {
    this.classes = classes;
    this.offered = offered;
    this.directory = directory;
    this.clock = clock;
    directory.answer(DescribeClasses.class, (from, asked) -> Future.succeededFuture(here(asked.types, asked.known)));
  }

  /** Describes these types, or all if there are none, sorted by type. A host that answers too late adds nothing. */
  Future<List<ActorDescription>> describe(List<String> types) {
    if (types.size() > MOST_TYPES) {
      throw new BadArguments("'types' has " + types.size() + " names; ask for at most " + MOST_TYPES + " at a time");
    }
    List<ActorDescription> own = here(types, List.of());
    List<String> known = own.stream().map(ActorDescription::type).toList();
    if (!types.isEmpty() && known.containsAll(types)) {
      return Future.succeededFuture(own);
    }
    return clock.ask(() -> {
      List<Future<List<ActorDescription>>> others = directory.otherHosts().stream()
          .map(host -> directory.ask(host, new DescribeClasses(types, known))).toList();
      return clock.atMost(LONGEST_WAIT_MS, Future.join(others)).compose(over -> {
        Map<String, ActorDescription> all = new TreeMap<>();
        own.forEach(each -> all.put(each.type(), each));
        others.stream().filter(Future::succeeded)
            .forEach(answer -> answer.result().forEach(each -> all.putIfAbsent(each.type(), each)));
        if (all.keySet().containsAll(types)) {
          return Future.succeededFuture(List.copyOf(all.values()));
        }
        // All hosts may have just started. A call would wait for its class, and run with arguments read without types.
        return offered.readOnce().map(read -> {
          here(types, known).forEach(each -> all.put(each.type(), each));
          return List.copyOf(all.values());
        });
      });
    });
  }

  private List<ActorDescription> here(List<String> types, List<String> without) {
    return classes.models().stream().map(TypeModel::name)
        .filter(type -> (types.isEmpty() || types.contains(type)) && !without.contains(type)).map(classes::find)
        .filter(Objects::nonNull).map(this::descriptionOf).toList();
  }

  private ActorDescription descriptionOf(ActorClass code) {
    TypeModel model = code.type().model();
    ActorDescription whole = new ActorDescription(model.name(), model.doc(), model.operations().stream()
        .map(each -> new OperationDescription(each.name(), each.doc(), each.reads())).toList(),
        code.schema().filter(its -> !its.isOutline())
            .<Value>map(its -> classes.schemas().withEntries(model.name(), its).toValue())
            .or(code::methodSchema).orElse(Value.none()));
    return whole.only(every -> true, !code.isPerKey()); // Its schema also has the internal operations, and the tasks.
  }
}
