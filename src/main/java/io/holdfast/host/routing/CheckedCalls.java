package io.holdfast.host.routing;

import io.holdfast.access.Principal;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Routes a client's calls of one object in the order of their arrival, although some checks of permissions have to ask
 * another host. The checks themselves overlap. Thread-safe.
 */
final class CheckedCalls {
  /** Each connection has its own principal. */
  private record Route(Principal user, String object) {
  }

  private record Checking(Call call, Future<Call> check) {
  }

  /** A line exists until its last call has been routed. It changes only in the map's atomic methods. */
  private final Map<Route, Deque<Checking>> lines = new ConcurrentHashMap<>();
  private final Consumer<Call> router;

  CheckedCalls(Consumer<Call> router) {
    this.router = router;
  }

  /** Routes the call that the check gives, or fails the call with the check's refusal. */
  void forward(Call call, Principal user, Future<Call> check) {
    Route route = new Route(user, call.target().name());
    Checking added = new Checking(call, check);
    if (check.isComplete() && !lines.containsKey(route)) {
      finish(added);
      return;
    }
    Deque<Checking> opened = new ArrayDeque<>();
    Deque<Checking> line = lines.compute(route, (same, present) -> {
      Deque<Checking> its = present == null ? opened : present;
      its.add(added);
      return its;
    });
    if (line == opened) {
      drain(route, added);
    }
  }

  /** Only one thread drains a line at a time. It loops, because a long line would overflow the stack. */
  private void drain(Route route, Checking first) {
    for (Checking next = first; next != null; next = after(route)) {
      if (!next.check.isComplete()) {
        Checking waiting = next;
        next.check.onComplete(checked -> drain(route, waiting));
        return;
      }
      try {
        finish(next);
      } catch (RuntimeException e) { // the calls behind it must not hang
        next.call.fail(Call.errorOf(e));
      }
    }
  }

  /** Removes the first call of the line, and returns the next; null if there is none. */
  private Checking after(Route route) {
    Checking[] next = new Checking[1];
    lines.compute(route, (same, line) -> {
      line.remove();
      next[0] = line.peek();
      return line.isEmpty() ? null : line;
    });
    return next[0];
  }

  private void finish(Checking checked) {
    if (checked.check.succeeded()) {
      router.accept(checked.check.result());
    } else {
      checked.call.fail(Call.errorOf(checked.check.cause()));
    }
  }
}
