package io.holdfast.cli.serve;

import io.holdfast.access.NamePattern;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.HostOperations.Listed;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Removes objects that an earlier run of a host has left: {@code serve --fresh NAME}. */
final class FreshStart {
  private static final int PAGE = 1000;

  private final SharedObjects objects;
  private final List<String> removed = new ArrayList<>();

  FreshStart(SharedObjects objects) {
    this.objects = objects;
  }

  /** Removes the objects of these names. Returns the names of those that were there. */
  Future<List<String>> remove(List<NamePattern> patterns) {
    Future<Void> done = Future.succeededFuture();
    for (NamePattern pattern : patterns) {
      String text = pattern.text();
      done = done.compose(before -> text.endsWith("*") ? removeAll(text.substring(0, text.length() - 1), "")
          : remove(text));
    }
    return done.map(removed);
  }

  private Future<Void> removeAll(String prefix, String after) {
    return objects.host().list(prefix, "", after, PAGE).compose(page -> {
      Future<Void> done = Future.succeededFuture();
      for (Listed object : page.objects()) {
        done = done.compose(before -> remove(object.name()));
      }
      return done.compose(before -> page.next().isEmpty() ? Future.succeededFuture()
          : removeAll(prefix, page.next().get()));
    });
  }

  private Future<Void> remove(String name) {
    return objects.drop(name).onSuccess(dropped -> removed.add(name)).recover(e ->
        e instanceof NoSuchObject || e instanceof ObjectGone ? Future.succeededFuture() : Future.failedFuture(e));
  }
}
