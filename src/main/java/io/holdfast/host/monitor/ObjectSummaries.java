package io.holdfast.host.monitor;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Names;
import io.holdfast.model.RecordShape;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.ObjectSummary;
import io.holdfast.overview.ObjectSummary.HostedAs;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * Asks all hosts what they know of some objects. It calls none of them, so it counts as no use, and also works for an
 * object that hangs. Thread-safe.
 */
@ApiStatus.Internal
public final class ObjectSummaries {
  private static final RecordShape SHAPE = new RecordShape(ObjectSummary.class);
  private static final int MOST_NAMES = 100;
  /** An event loop may be blocked, and a node paused. The others are shown without them. */
  private static final long LONGEST_COUNT_MS = 500;
  private static final long LONGEST_ANSWER_MS = 2_000;

  private final Vertx vertx;
  private final Scheduler clock;
  private final Directory directory;
  private final LocalObjects objects;
  private final OnDemandObjects extension;
  private final ToLongFunction<String> callsOfType;

  /** Gives an {@link ObjectSummary} for each of the names that the receiver runs. */
  @Message.Topic("overview.objects")
  private record Summarize(List<String> names) implements Message<List<Value>> {
  }

  public ObjectSummaries(Vertx vertx, Scheduler clock, Directory directory, LocalObjects objects,
      OnDemandObjects extension, ToLongFunction<String> callsOfType) {
    this.vertx = vertx;
    this.clock = clock;
    this.directory = directory;
    this.objects = objects;
    this.extension = extension;
    this.callsOfType = callsOfType;
    directory.answer(Summarize.class, (from, said) -> here(said.names)
        .map(all -> all.stream().map(SHAPE::toValue).toList()));
  }

  /** In the order of the names. Leaves out those that no host has. */
  public Future<List<ObjectSummary>> of(List<String> names) {
    List<Future<List<ObjectSummary>>> parts = new ArrayList<>(List.of(here(names)));
    directory.otherHosts().forEach(node -> parts.add(directory.ask(node, new Summarize(names))
        .map(all -> all.stream().map(one -> (ObjectSummary) SHAPE.toJava(one)).toList())));
    return clock.atMost(LONGEST_ANSWER_MS, Future.join(parts).otherwiseEmpty()).map(over -> {
      Map<String, ObjectSummary> byName = new HashMap<>();
      parts.stream().filter(Future::succeeded).flatMap(part -> part.result().stream())
          .forEach(one -> byName.merge(one.name(), one, ObjectSummary::plus));
      return names.stream().distinct().map(byName::get).filter(Objects::nonNull).toList();
    });
  }

  private Future<List<ObjectSummary>> here(List<String> names) {
    if (names.size() > MOST_NAMES || names.stream().anyMatch(name -> name.length() > Names.MAX_LENGTH)) {
      throw new BadArguments("give at most " + MOST_NAMES + " names, each of at most " + Names.MAX_LENGTH
          + " characters");
    }
    Future<List<ActorUse>> types = names.stream().anyMatch(ObjectSummaries::isOfType)
        ? OwnThreads.HOST.run(vertx, extension::use) : Future.succeededFuture(List.of());
    return types.compose(known -> Future.all(names.stream().distinct().filter(name -> !name.isEmpty()).map(name -> {
      LocalObject entry = objects.entry(name);
      return entry != null ? ofObject(entry)
          : Future.succeededFuture(isOfType(name) ? ofType(name, known) : ofKey(name));
    }).toList())).map(all -> all.<ObjectSummary>list().stream().filter(Objects::nonNull).toList());
  }

  private static boolean isOfType(String name) {
    return name.equals(ActorNames.type(name) + "/");
  }

  private Future<ObjectSummary> ofObject(LocalObject entry) {
    Made made = entry.shown();
    if (made == null) {
      return Future.succeededFuture();
    }
    ObjectVerticle object = objects.running(entry.name); // none while it waits for its class, or for its first call
    StandingInstance standing = entry.verticle == null ? null : entry.verticle.standing();
    HostedAs kind = standing != null ? standing.isSingleton() ? HostedAs.SINGLETON : HostedAs.DURABLE
        : entry.isStandIn() ? HostedAs.IN_WORKER
        : entry.lasts ? HostedAs.DURABLE : HostedAs.IN_MEMORY;
    Future<Long> items = object == null || object.runtime().isOfPlainClass() ? Future.succeededFuture()
        : object.size().otherwiseEmpty();
    return clock.atMost(LONGEST_COUNT_MS, items).map(counted -> new ObjectSummary(entry.name, made.type(), kind,
        entry.lasts, List.of(directory.nodeId()),
        Optional.ofNullable(standing).map(its -> (long) its.stateBytes()).filter(bytes -> bytes > 0),
        Optional.ofNullable(items.result()), Optional.ofNullable(object).map(its -> its.runtime().ownCalls()),
        entry.lastMove(directory, clock.nowMs())));
  }

  /** Null unless this host runs keys of the type. */
  private ObjectSummary ofType(String name, List<ActorUse> types) {
    String type = ActorNames.type(name);
    return types.stream().filter(use -> use.type().equals(type)).findAny().map(use -> new ObjectSummary(name, type,
        kindOf(type), isStored(), List.of(directory.nodeId()), Optional.empty(), Optional.of(use.actors()),
        Optional.of(callsOfType.applyAsLong(type)), Optional.empty())).orElse(null);
  }

  /** Null unless its calls would run here. */
  private ObjectSummary ofKey(String name) {
    String type = ActorNames.type(name);
    return type == null || extension.tableOf(name) == null ? null : new ObjectSummary(name, type, kindOf(type),
        isStored(), List.of(directory.nodeId()), Optional.empty(), Optional.empty(), Optional.empty(),
        directory.lastTakeover(directory.layout().partitionOf(name)).filter(any -> isStored()));
  }

  private HostedAs kindOf(String type) {
    return extension.classes().isPerKey(type) ? HostedAs.PER_KEY : HostedAs.ACTOR;
  }

  private boolean isStored() {
    return objects.services().journal().durable();
  }
}
