package io.holdfast.object.reference;

import io.holdfast.model.Arguments;
import io.holdfast.model.reference.ReferenceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when ended listeners are removed from an instance. On the object's context, except for {@link #sweep}. */
final class EndedListeners {
  /** The search is a call, so that it has the turn and the thread of the methods, and its result is stored. */
  static final String OPERATION = ReferenceNames.SWEEP;
  private static final Logger log = LoggerFactory.getLogger(EndedListeners.class);
  private static final long LEAST_PAUSE_MS = 50;
  private static final long RETRY_MS = 2_000;
  /** Keeps the searches of a large instance to a few percent of its time. */
  private static final int VISITS_PER_MS = 100;
  /** In one turn. A declared method may search a long list for each listener, and other calls wait meanwhile. */
  private static final int MOST_REMOVALS = 200;
  /** A field for one listener keeps an ended one without harm. */
  private static final int WORTH_A_WARNING = 100;

  private final ReferenceOwner owner;
  private final DeclaredSweep declared;
  private final Queue<RemoteListener> waiting = new ConcurrentLinkedQueue<>(); // for their first sweep
  private List<RemoteListener> unswept = new ArrayList<>();
  private boolean isPlanned;
  private boolean isStopped;
  private volatile boolean hasWarned;
  private volatile boolean wasComplete;
  private volatile int visits;
  private volatile int remaining;

  EndedListeners(ReferenceOwner owner) {
    this.owner = owner;
    declared = new DeclaredSweep(owner);
  }

  void add(RemoteListener ended) {
    waiting.add(ended);
    unswept.add(ended);
    plan(LEAST_PAUSE_MS);
  }

  private void plan(long pauseMs) {
    if (!isPlanned && !isStopped && !unswept.isEmpty()) {
      isPlanned = true;
      owner.host().clock().after(pauseMs + visits / VISITS_PER_MS, this::callSweep);
    }
  }

  private void callSweep() {
    List<RemoteListener> these = unswept;
    unswept = new ArrayList<>();
    owner.services().call(owner.reference(), OPERATION, Arguments.none()).onComplete(done -> owner.host().run(() -> {
      isPlanned = false;
      these.forEach(done.succeeded() && wasComplete ? each -> each.isSwept = true : unswept::add);
      plan(done.succeeded() ? LEAST_PAUSE_MS : RETRY_MS);
    }));
  }

  void sweep(Object instance, Children children, ListenerUsage code) {
    boolean isDeclared = owner.listenerRemoval().isDeclared();
    for (int i = 0; !waiting.isEmpty() && (!isDeclared || i < MOST_REMOVALS); i++) {
      RemoteListener listener = waiting.remove();
      listener.isForgotten = true;
      if (isDeclared) {
        declared.remove(listener, instance);
      }
    }
    if (isDeclared) {
      wasComplete = waiting.isEmpty();
      remaining = declared.remaining();
      return;
    }
    ListenerSweep sweep = new ListenerSweep(Stream.concat(Stream.of(instance), children.instances().stream()).toList(),
        code);
    wasComplete = sweep.isComplete();
    visits = sweep.visits();
    remaining = sweep.remaining().values().stream().mapToInt(Integer::intValue).sum();
    if (wasComplete && remaining >= WORTH_A_WARNING && !hasWarned) {
      hasWarned = true;
      log.warn("'{}' keeps listeners whose clients have gone: {}. Name the method that removes one with "
          + "SharedVerticle.listenerRemoval", owner.reference().name(), sweep.remaining());
    }
  }

  /** How many the latest search had to leave. */
  int remaining() {
    return remaining;
  }

  /** The instance that has them has ended. */
  void forget() {
    waiting.clear();
  }

  void stop() {
    isStopped = true;
  }
}
