package io.holdfast.cluster;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** {@link EntriesIT} fills it beyond the heap. */
@StateVersion(1)
public class RoomActor extends Actor<RoomActor.State> implements Room {
  public record State(long next) {}

  private final Entries<Long, Post> posts = entries("posts", Long.class, Post.class);

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Long> post(Post post) {
    long number = state().next();
    posts.put(number, post);
    setState(new State(number + 1));
    return Future.succeededFuture(number);
  }

  @Override
  public Future<List<Post>> before(long number, int count) {
    return posts.before(number).descending(count).map(found -> found.stream().map(Map.Entry::getValue).toList());
  }

  @Override
  public Future<Void> close() {
    delete();
    return Future.succeededFuture();
  }
}
