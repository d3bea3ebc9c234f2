package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.model.Names;
import io.holdfast.model.TypeModel;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the leader of partition 0 changes the {@link PartitionLayout}, and how other nodes ask it to. No object ever
 * moves to another partition: a tag or a type of actors that is in use stays in partition 0. Runs on the core's thread.
 */
final class Division {
  /** Each copy has a dozen threads. */
  static final int MOST_COPIES_OF_A_HOST = 128;
  /** Each node has the whole layout. */
  static final int MOST_KEPT_TAGS = 10_000;
  static final int MOST_ACTOR_TYPES = 10_000;
  private static final Logger logger = LoggerFactory.getLogger(Division.class);
  /** Twice the time after which an idle actor is unloaded, and less than a call waits for its partition. */
  private static final long LONGEST_UNLOADING_MS = 10_000;

  private final PartitionCore first;
  private final Layouts layouts;
  private final Peers peers;
  private final LocalParts local;
  private final Scheduler clock;
  private final Set<String> proposed = new HashSet<>(); // types of actors that this node has asked about
  private final Set<String> refused = new HashSet<>();
  private final Map<String, Long> loadedSinceMs = new HashMap<>(); // at the leader: by the prefixes of undecided types
  private int wanted; // partitions of a new cluster; 1 when that is settled
  private String refusal; // null unless the cluster will not get them
  private boolean isAsking;
  private Future<Void> lastChange = Future.succeededFuture();

  /** A new cluster should have so many. Gives the layout, as does the next. */
  @Message.Topic("layout.begin")
  private record Begin(int partitions) implements Message<Value> {
  }

  /** The sender has the class of these actors. */
  @Message.Topic("layout.actors")
  private record Actors(String type) implements Message<Value> {
  }

  Division(PartitionCore first, PartitionCore.Node node, int wanted) {
    this.first = first;
    this.wanted = wanted;
    layouts = node.layouts();
    peers = node.peers();
    local = node.local();
    clock = node.clock();
    first.forwarder.answerAsLeader(Begin.class, (from, said) -> change(() -> layouts.current().isDivided() || !isNew()
        ? layouts.current() : divided(said.partitions)).map(done -> layouts.current().toValue()));
    first.forwarder.answerAsLeader(Actors.class, (from, said) -> change(() -> withActors(said.type))
        .map(done -> layouts.current().toValue()));
  }

  // ---------------------------------------------------------------- any node

  /** Whether a new cluster has the partitions that this node was started with. */
  boolean hasBegun() {
    return wanted == 1;
  }

  /** Why this node cannot start. */
  Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Asks the leader for what this node needs. It asks again at the next look if that is not ready. */
  void look() {
    if (first.leadership.leader() == null) {
      return;
    } else if (wanted > 1 && !isAsking && refusal == null) {
      isAsking = true;
      ask(new Begin(wanted)).onComplete(this::begun);
    }
    if (layouts.current().isDivided()) {
      local.extension().classes().models().stream().map(TypeModel::name).filter(type ->
          !layouts.current().actorTypes().containsKey(type) && !refused.contains(type) && proposed.add(type))
          .forEach(type -> ask(new Actors(type)).onComplete(done -> proposed.remove(type)).onFailure(e -> {
            if (e instanceof TooLarge && refused.add(type)) {
              logger.error("the actors of the type {} cannot run: {}", type, e.getMessage());
            }
          }));
    }
  }

  private Future<Void> ask(Message<Value> wish) {
    return first.forwarder.ask(wish).transform(answer -> clock.ask(() -> {
      if (answer.succeeded()) {
        layouts.adopt(PartitionLayout.of(answer.result()));
      }
      return answer.succeeded() ? Future.succeededFuture() : Future.failedFuture(answer.cause());
    }));
  }

  private void begun(AsyncResult<Void> answer) {
    isAsking = false;
    int count = layouts.current().count();
    if (count == wanted && answer.succeeded()) {
      wanted = 1;
    } else if (answer.succeeded() || answer.cause() instanceof BadArguments || answer.cause() instanceof TooLarge) {
      refusal = "this host was started with " + wanted + " partitions, but its cluster has " + count + ": "
          + (answer.failed() ? answer.cause().getMessage()
              : count > 1 ? "that number never changes; correct the setting"
              : "it had objects already; start without the setting, and run 'holdfast cluster partitions " + wanted
                  + "'");
    }
  }

  // ---------------------------------------------------------------- the leader

  /** Stores the next version, unless the step gives the current one. Changes follow one another. */
  Future<Void> change(Supplier<PartitionLayout> step) {
    lastChange = lastChange.transform(before -> clock.ask(() -> store(step)).transform(stored -> clock.ask(() -> {
      layouts.decide(name -> false);
      return stored.succeeded() ? Future.<Void>succeededFuture() : Future.failedFuture(stored.cause());
    })));
    return lastChange;
  }

  private Future<Void> store(Supplier<PartitionLayout> step) {
    Term term = first.leadership.serving();
    if (term == null || !first.succession.knowsAllNames()) {
      throw new Unavailable("partition 0 has a new leader; try again in a moment");
    }
    Journal ofTerm = first.copy.log() == null ? null : first.copy.log().current();
    PartitionLayout next = step.get();
    if (next == layouts.current()) {
      return Future.succeededFuture();
    } else if (term.isOver()) { // then the objects that the step has looked for may be gone from this host
      throw new Unavailable("partition 0 has a new leader; try again in a moment");
    }
    return local.partitions().first().keep(next, ofTerm).compose(durable -> clock.ask(() -> {
      layouts.adopt(next);
      layouts.publish();
      return Future.succeededFuture();
    }));
  }

  private boolean isNew() {
    return local.extension().size() == 0 && local.objects().all().keySet().stream()
        .allMatch(name -> Names.isAnonymous(name) || name.equals(Names.WORKERS));
  }

  /** The first version. */
  PartitionLayout divided(int count) {
    ReplicatedLog log = first.copy.log();
    if (layouts.current().count() == count) {
      return layouts.current();
    }
    requireDivisible(count, log);
    List<String> hosts = Stream.concat(Stream.of(peers.self()), peers.all().values().stream())
        .filter(host -> host.canVote() && host.problem().isEmpty() && (host.hasLog() || !host.hasVoted()))
        .map(Peer::voter).sorted().toList();
    int copies = Math.max(FirstVoters.ENOUGH, first.voters.ids().size());
    if (hosts.isEmpty() || count * Math.min(copies, hosts.size()) > MOST_COPIES_OF_A_HOST * hosts.size()) {
      throw new BadArguments("with " + count + " partitions, a host would keep more than " + MOST_COPIES_OF_A_HOST
          + " copies; take fewer, or start more hosts first");
    }
    layouts.decide(name -> PartitionLayout.tagOf(name, 0) != null);
    Set<String> tags = namesFrom("{").map(name -> PartitionLayout.tagOf(name, 0)).filter(Objects::nonNull).distinct()
        .limit(MOST_KEPT_TAGS + 1).collect(Collectors.toSet());
    if (tags.size() > MOST_KEPT_TAGS) {
      throw new BadArguments("names with more than " + MOST_KEPT_TAGS + " different {tags} exist, which would all have "
          + "to stay in partition 0; export the objects, and import them with --partitions");
    }
    log.divide(0, new PartitionLayout(1, log.cluster(), count, copies, 0, Map.of(), tags, List.of(), List.of()));
    List<String> removed = peers.all().values().stream().filter(host -> host.hasVoted() && !host.hasLog())
        .map(Peer::voter).sorted().toList();
    return new PartitionLayout(1, log.cluster(), count, copies, log.newNumber(), Map.of(), tags,
        Placement.founders(count, copies, hosts, first.voters.ids()), removed);
  }

  private void requireDivisible(int count, ReplicatedLog log) {
    if (layouts.current().isDivided()) {
      throw new BadArguments("this cluster has " + layouts.current().count() + " partitions, and that never changes; "
          + "export its objects, and import them into a new cluster with --partitions");
    } else if (count < 1 || count > PartitionLayout.MOST_PARTITIONS) {
      throw new BadArguments("a cluster has 1 to " + PartitionLayout.MOST_PARTITIONS + " partitions, not " + count);
    } else if (log == null) {
      throw new BadArguments("this cluster keeps its objects in memory, and has no log to divide");
    }
  }

  /** The names of partition 0 with this beginning, except those of actors. */
  private Stream<String> namesFrom(String prefix) {
    return Stream.concat(local.objects().all().tailMap(prefix).keySet().stream()
        .takeWhile(name -> name.startsWith(prefix)), first.places.names().filter(name -> name.startsWith(prefix)));
  }

  private PartitionLayout withActors(String type) {
    PartitionLayout now = layouts.current();
    if (!now.isDivided() || now.actorTypes().containsKey(type)) {
      return now;
    } else if (now.actorTypes().size() >= MOST_ACTOR_TYPES) {
      throw new TooLarge("the cluster has had " + MOST_ACTOR_TYPES + " types of actors, the limit");
    }
    String prefix = type + "/";
    layouts.decide(name -> name.startsWith(prefix));
    boolean isInUse = namesFrom(prefix).findAny().isPresent() || local.extension().tableOf(0).filter(table ->
        table.hasAnyOf(type)).isPresent() || hasActors(prefix);
    loadedSinceMs.remove(prefix);
    if (isInUse) {
      logger.warn("the actors of the type {} stay in partition 0, which has names that begin with {} already; to "
          + "spread them, export the objects and import them with --partitions", type, prefix);
    }
    return now.withActorType(type, !isInUse);
  }

  /**
   * One that has nothing may still be running a call. It is mostly removed within seconds, as no new calls reach it.
   * Otherwise it keeps an answer or a waiting caller, perhaps for ever, and counts.
   */
  private boolean hasActors(String prefix) {
    boolean areLoaded = false;
    Iterator<Map.Entry<String, Made>> actors = local.extension().tableOf(0)
        .map(table -> table.inHeapFrom(prefix, true)).orElse(Collections.emptyIterator());
    for (Map.Entry<String, Made> actor; actors.hasNext() && (actor = actors.next()).getKey().startsWith(prefix);) {
      if (actor.getValue() != null) {
        return true;
      }
      areLoaded = true;
    }
    if (areLoaded
        && clock.nowMs() - loadedSinceMs.computeIfAbsent(prefix, since -> clock.nowMs()) < LONGEST_UNLOADING_MS) {
      throw new Unavailable("actors of this type were called a moment ago; try again");
    }
    return areLoaded;
  }
}
