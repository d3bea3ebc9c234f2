package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.Listed;
import io.holdfast.host.HostOperations.Page;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.ServedTable;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists the objects of this host, and merges the lists of all hosts. Thread-safe. */
final class Listing {
  /** Names looked at for one page: a filter that nothing passes must not hold the event loop. */
  private static final int LONGEST_SCAN = 10_000;
  /** Some actors have nothing and are not listed. */
  private static final int SPARE_ACTORS = 64;
  /** How long a listing waits for a partition that has no leader. */
  private static final long LONGEST_WAIT_MS = 10_000;
  private static final long RETRY_MS = 100;
  private static final Page EMPTY = new Page(List.of(), Optional.empty());

  record Query(String prefix, String type, String after, int limit) {
  }

  /** @param partitions those whose durable objects the page has */
  record Part(Page page, List<Integer> partitions) {
  }

  private final LocalObjects objects;
  private final OnDemandObjects extension;
  private final Directory directory;
  private final Scheduler clock;

  /** Has a {@link Query}, and gives a {@link Part}. */
  @Message.Topic("objects.list")
  private record ListObjects(Value query) implements Message<Value> {
  }

  Listing(LocalObjects objects, OnDemandObjects extension, Directory directory, Scheduler clock) {
    this.objects = objects;
    this.extension = extension;
    this.directory = directory;
    this.clock = clock;
    directory.answer(ListObjects.class, (from, said) -> durablyHere(JavaValues.toJava(said.query, Query.class))
        .map(JavaValues::toValue));
  }

  /** @param ask has another host list its objects, as all versions can */
  Future<Page> everywhere(Query query, long deadlineMs, Function<String, Future<Page>> ask) {
    if (directory.layout().isDivided()) {
      return ofAllPartitions(query, Math.min(deadlineMs, clock.nowMs() + LONGEST_WAIT_MS));
    }
    List<Future<Page>> pages = new ArrayList<>(List.of(durablyHere(query).map(Part::page)));
    directory.otherHosts().forEach(node -> pages.add(unlessGone(node, ask.apply(node), EMPTY)));
    return Future.all(pages).map(all -> merge(all.list(), query.limit));
  }

  /** A node that has left has taken its objects with it. */
  private <T> Future<T> unlessGone(String node, Future<T> answer, T nothing) {
    return answer.recover(e -> directory.otherHosts().contains(node)
        ? Future.failedFuture(HoldfastException.ofCallNotMade(e)) : Future.succeededFuture(nothing));
  }

  /** A page without the objects of a partition would look complete, so it asks again until each has a leader. */
  private Future<Page> ofAllPartitions(Query query, long untilMs) {
    List<Future<Part>> parts = new ArrayList<>(List.of(durablyHere(query)));
    for (String node : directory.otherHosts()) {
      parts.add(unlessGone(node, directory.ask(node, new ListObjects(JavaValues.toValue(query)))
          .map(said -> JavaValues.toJava(said, Part.class)), new Part(EMPTY, List.of())));
    }
    return Future.all(parts).compose(all -> {
      PartitionLayout layout = directory.layout();
      Set<Integer> listed = parts.stream().flatMap(part -> part.result().partitions.stream())
          .collect(Collectors.toSet());
      OptionalInt missing = IntStream.range(0, layout.count())
          .filter(partition -> !listed.contains(partition) && layout.mayHave(partition, query.prefix)).findFirst();
      if (missing.isEmpty()) {
        return Future.succeededFuture(merge(parts.stream().map(part -> part.result().page).toList(), query.limit));
      } else if (clock.nowMs() + RETRY_MS > untilMs) {
        throw new Unavailable("the objects cannot be listed: partition " + missing.getAsInt() + " has no leader; "
            + "'holdfast cluster status' says why");
      }
      return clock.pause(RETRY_MS).compose(passed -> ofAllPartitions(query, untilMs));
    });
  }

  private Future<Part> durablyHere(Query query) {
    return here(query).compose(here -> objects.whenGone().map(here));
  }

  Future<Part> here(Query query) {
    Map<Integer, ServedTable> led = new TreeMap<>(); // a table lasts for one term
    boolean isDivided = directory.layout().isDivided();
    IntStream.range(0, directory.layout().count()).forEach(partition -> extension.tableOf(partition)
        .filter(table -> !isDivided || directory.leads(partition)).ifPresent(table -> led.put(partition, table)));
    String from = query.after.compareTo(query.prefix) > 0 ? query.after : query.prefix;
    boolean inclusive = !from.equals(query.after);
    List<Future<Page>> pages = new ArrayList<>();
    pages.add(Future.succeededFuture(page(objects.all().tailMap(from, inclusive).entrySet().iterator(), object ->
        Names.isAnonymous(object.name) || isDivided && object.lasts && !led.containsKey(object.partition) ? null
            : object.shown(), query, LONGEST_SCAN)));
    String ofType = query.type.isEmpty() ? "" : query.type + "/"; // no other actors need be read
    boolean skips = ofType.compareTo(from) > 0;
    int most = query.limit + SPARE_ACTORS;
    if (ofType.startsWith(query.prefix) || query.prefix.startsWith(ofType)) {
      Query ofActors = new Query(ofType.length() > query.prefix.length() ? ofType : query.prefix, query.type,
          query.after, query.limit);
      led.values().forEach(table -> pages.add(table.from(skips ? ofType : from, skips || inclusive, most)
          .map(names -> page(names, actor -> actor, ofActors, most))));
    }
    return Future.all(pages).map(all -> new Part(merge(all.list(), query.limit), led.keySet().stream()
        .filter(partition -> directory.leads(partition)
            && extension.tableOf(partition).orElse(null) == led.get(partition)).toList()));
  }

  /** @param shown gives null for what is not listed */
  private <T> Page page(Iterator<Map.Entry<String, T>> names, Function<T, JournalRecord.Made> shown, Query query,
      int longestScan) {
    List<Listed> listed = new ArrayList<>();
    String last = query.after;
    int left = longestScan;
    while (names.hasNext()) {
      Map.Entry<String, T> one = names.next();
      String name = one.getKey();
      if (!name.startsWith(query.prefix)) {
        break;
      }
      if (listed.size() == query.limit || left-- == 0) {
        return new Page(listed, Optional.of(last));
      }
      last = name;
      JournalRecord.Made object = shown.apply(one.getValue());
      if (object != null && (query.type.isEmpty() || object.type().equals(query.type))) {
        listed.add(new Listed(name, object.type(), object.incarnation(), directory.nodeId()));
      }
    }
    return new Page(listed, Optional.empty());
  }

  /** The names up to where the shortest of the pages got. */
  private static Page merge(List<Page> pages, int limit) {
    Optional<String> bound = pages.stream().flatMap(page -> page.next().stream()).min(Comparator.naturalOrder());
    Map<String, Listed> byName = new TreeMap<>(); // two hosts list a partition that moves between their answers
    pages.stream().flatMap(page -> page.objects().stream())
        .filter(listed -> bound.isEmpty() || listed.name().compareTo(bound.get()) <= 0)
        .forEach(listed -> byName.put(listed.name(), listed));
    List<Listed> all = List.copyOf(byName.values());
    return all.size() > limit ? new Page(all.subList(0, limit), Optional.of(all.get(limit - 1).name()))
        : new Page(all, bound);
  }
}
