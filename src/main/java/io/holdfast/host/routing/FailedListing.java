package io.holdfast.host.routing;

import io.holdfast.actor.ActorRepair;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Question;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.MessagePage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Merges what the leaders of all partitions list of failed and waiting messages. Thread-safe. */
final class FailedListing {
  private static final String LIST = "actors.failed";

  record Query(String prefix, String after, int limit) {
  }

  /** @param partitions those whose actors the page covers */
  record Part(MessagePage page, List<Integer> partitions) {
  }

  private final HostedActors actors;
  private final Directory directory;

  FailedListing(HostedActors actors, Directory directory) {
    this.actors = actors;
    this.directory = directory;
    directory.answer(LIST, (from, said) -> here(JavaValues.toJava(said.get(0), Query.class)).map(JavaValues::toValue));
  }

  /** A page without a partition would look complete, so it fails then. */
  Future<MessagePage> everywhere(Query query) {
    return here(query).compose(own -> {
      List<Future<Part>> parts = new ArrayList<>(List.of(Future.succeededFuture(own)));
      if (own.partitions.size() < directory.layout().count()) {
        directory.otherHosts().forEach(node -> parts.add(of(node, query)));
      }
      return Future.join(parts).transform(done -> Future.succeededFuture(
          parts.stream().filter(Future::succeeded).map(Future::result).toList()));
    }).map(parts -> {
      Set<Integer> listed = parts.stream().flatMap(part -> part.partitions.stream()).collect(Collectors.toSet());
      if (listed.size() < directory.layout().count()) {
        throw new Unavailable("the failed messages cannot be listed: a leader is missing, or has version 0.3; "
            + "'holdfast cluster status' says which");
      }
      return MessagePage.merge(parts.stream().map(Part::page).toList(), query.limit);
    });
  }

  private Future<Part> of(String node, Query query) {
    Question question = new Question(LIST, JavaValues.toValue(query));
    directory.forward(node, question);
    return question.answer().map(said -> JavaValues.toJava(said, Part.class));
  }

  private Future<Part> here(Query query) {
    Map<Integer, Future<MessagePage>> pages = new TreeMap<>();
    IntStream.range(0, directory.layout().count()).filter(directory::leads).forEach(partition ->
        actors.tableOf(partition).ifPresent(table ->
            pages.put(partition, new ActorRepair(table).list(query.prefix, query.after, query.limit))));
    return Future.all(List.copyOf(pages.values()))
        .map(all -> new Part(MessagePage.merge(all.list(), query.limit), List.copyOf(pages.keySet())));
  }
}
