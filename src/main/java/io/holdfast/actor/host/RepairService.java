package io.holdfast.actor.host;

import io.holdfast.actor.run.ActorRepair;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.routing.Needs;
import io.holdfast.host.routing.Right;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.MessagePage;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists, retries and discards the failed and waiting messages of actors. Thread-safe. */
final class RepairService {
  record Query(String prefix, String after, int limit) {
  }

  /** @param partitions those whose actors the page covers */
  record Part(MessagePage page, List<Integer> partitions) {
  }

  /** Has a {@link Query}, and gives a {@link Part}. */
  @Message.Topic("actors.failed")
  private record ListFailed(Value query) implements Message<Value> {
  }

  private final HostedActors actors;
  private final Directory directory;

  RepairService(HostedActors actors, Directory directory) {
    this.actors = actors;
    this.directory = directory;
    directory.answer(ListFailed.class,
        (from, said) -> here(JavaValues.toJava(said.query, Query.class)).map(JavaValues::toValue));
  }

  @Needs(Right.ACTOR)
  Future<Integer> retryMessages(HostCall asked, String actor, String id) {
    return actors.atLeader(asked, actor, table -> new ActorRepair(table).retry(actor, id));
  }

  @Needs(Right.ACTOR)
  Future<Integer> discardMessages(HostCall asked, String actor, String id, boolean waiting) {
    return actors.atLeader(asked, actor, table -> new ActorRepair(table).discard(actor, id, waiting));
  }

  @Needs(Right.OWN_CHECK)
  Future<MessagePage> failedMessages(HostCall asked, String prefix, String after, int limit) {
    HostService.requireLimit(limit);
    return everywhere(new Query(prefix, after, limit)).map(page -> new MessagePage(page.messages().stream()
        .filter(each -> asked.user().may(each.actor(), ActorNames.type(each.actor()), "failed_messages", true))
        .toList(), page.next()));
  }

  /** A page without a partition would look complete, so it fails then. */
  private Future<MessagePage> everywhere(Query query) {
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
        throw new Unavailable("the failed messages cannot be listed: a leader is missing; "
            + "'holdfast cluster status' says which");
      }
      return MessagePage.merge(parts.stream().map(Part::page).toList(), query.limit);
    });
  }

  private Future<Part> of(String node, Query query) {
    return directory.ask(node, new ListFailed(JavaValues.toValue(query)))
        .map(said -> JavaValues.toJava(said, Part.class));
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
