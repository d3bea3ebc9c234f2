package io.holdfast.actor;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** As {@link Scripted}, with entries. */
class Shelf extends Actor<Shelf.State> implements Script {
  record State(long turns) {
  }

  record Post(String text, List<String> likes) {
  }

  final Entries<Long, String> numbered = entries("numbered", Long.class, String.class);
  final Entries<String, Post> posts = entries("posts", String.class, Post.class);
  final Entries<Integer, Object> any = entries("any", Integer.class, Object.class);
  private final Map<String, Function<Shelf, Future<?>>> steps;

  Shelf(Map<String, Function<Shelf, Future<?>>> steps) {
    this.steps = steps;
  }

  static Post post(String text, String... likes) {
    return new Post(text, new ArrayList<>(List.of(likes)));
  }

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Object> run(String step) {
    return steps.get(step).apply(this).map(result -> result);
  }

  @Override
  public Future<Object> look(String step) {
    return run(step);
  }

  @Override
  public Future<List<Object>> notes() {
    return Future.succeededFuture(List.of(state().turns()));
  }
}
