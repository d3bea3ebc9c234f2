package io.holdfast.object;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Tests an object of a type that you have declared, without Vert.x and without a host. Calls have run when they return,
 * unless they wait. Time passes only by {@link #advance}. For actors there is {@code ActorKit}.
 *
 * <pre>{@code
 * TypeKit<SharedGate> kit = TypeKit.of(GateObject.class, "count", 1);
 * Future<Boolean> waiting = kit.object().await(Wait.forever());
 * kit.object().countDown();
 * assertTrue(waiting.result());
 * assertTrue(kit.restart().object().await(Wait.none()).result());
 * }</pre>
 *
 * @param <T> the interface of the type
 */
public final class TypeKit<T> {
  private static final String NAME = "kit";
  private static final String CLIENT = "test";

  private final ObjectType type;
  private final DictValue options;
  private final ManualLoop loop = new ManualLoop();
  private final Surroundings host = new Surroundings();
  private final List<byte[]> facts = new ArrayList<>();
  private final Map<String, Integer> endedSessions = new HashMap<>(); // how many, by client
  private ObjectRuntime runtime;

  private TypeKit(ObjectType type, DictValue options) {
    this.type = type;
    this.options = type.completeOptions(options);
    runtime = replay(List.of());
    loop.run(runtime::begin);
  }

  /**
   * A kit with a new object of this class.
   *
   * @param implementation extends {@link SharedObject}
   * @param options name, value, name, value …
   * @throws IllegalArgumentException as {@link ObjectType#of}
   */
  @SuppressWarnings("unchecked") // checked here
  public static <T> TypeKit<T> of(Class<? extends T> implementation, Object... options) {
    if (!SharedObject.class.isAssignableFrom(implementation)) {
      throw new IllegalArgumentException(implementation.getName() + " does not extend SharedObject; give the class of "
          + "the type. For an actor, use ActorKit");
    }
    return new TypeKit<>(ObjectType.of((Class<? extends SharedObject<?>>) implementation), DictValue.of(options));
  }

  /** A proxy for the object. Arguments and results are converted as on a host. */
  public T object() {
    return object(CLIENT);
  }

  /** A proxy of the client with this name. Each client has a session, and so is a holder of its own. */
  @SuppressWarnings("unchecked") // the class implements that interface
  public T object(String client) {
    return (T) TypedProxies.of(type.model(), (operation, arguments) -> {
      PromisedCall call = new PromisedCall(CallTarget.of(NAME), operation.name(), arguments,
          new Caller(sessionOf(client), "", Call.NOT_REPEATED, 0));
      loop.run(() -> runtime.call(call));
      return call.answer();
    });
  }

  private String sessionOf(String client) {
    return client + "/" + endedSessions.getOrDefault(client, 0);
  }

  /** Ends the session of a client, as if it had died. Its next call has a new one. */
  public TypeKit<T> endSession(String client) {
    runtime.sessionEnded(sessionOf(client), 0);
    endedSessions.merge(client, 1, Integer::sum);
    return this;
  }

  /** Lets time pass. Timers, waits and leases end on the way. */
  public TypeKit<T> advance(Duration time) {
    loop.advance(time);
    return this;
  }

  /** The facts that the object has committed, the earliest first, as the journal would give them back. */
  public List<Object> facts() {
    return facts.stream().map(type.facts()::decode).toList();
  }

  /**
   * Checks that a replay of the facts gives the object as it is, and that a replay of its snapshot does.
   *
   * @throws AssertionError if not: then state was changed outside {@code apply}, or {@code snapshot} leaves some out
   */
  public TypeKit<T> verify() {
    List<byte[]> snapshot = snapshotOf(runtime);
    requireSame("facts", replay(facts));
    requireSame("snapshot", replay(snapshot));
    return this;
  }

  private void requireSame(String what, ObjectRuntime replayed) {
    if (!shown(replayed).equals(shown(runtime))) {
      throw new AssertionError("the replay of its " + what + " gives " + shown(replayed) + ", but the object is "
          + shown(runtime) + "; change state only in apply(), and let snapshot() give all of it");
    }
  }

  private String shown(ObjectRuntime object) {
    return snapshotOf(object).stream().map(fact -> new String(fact, StandardCharsets.UTF_8)).toList().toString();
  }

  private List<byte[]> snapshotOf(ObjectRuntime object) {
    return object.capture().encodeAll();
  }

  /**
   * Does what a restart of the host does, after a {@link #verify}: waiting calls fail with {@code Unavailable}, and the
   * object is made again from its snapshot. Proxies go on to work.
   */
  public TypeKit<T> restart() {
    verify();
    Replica.Captured state = runtime.capture();
    ObjectRuntime next = replay(snapshotOf(runtime));
    next.replay(new StoredRecord.Kept(state.made(), state.factNumber(), state.sessions(), state.latest(),
        state.answers()));
    loop.run(() -> {
      runtime.end(new Unavailable("the kit was restarted; call again"));
      runtime = next;
      next.begin();
    });
    return this;
  }

  private ObjectRuntime replay(List<byte[]> kept) {
    ObjectRuntime made = new ObjectRuntime(NAME, 1, type, options, type.create(options), host);
    made.replay(kept);
    return made;
  }

  /** A host with one object, and a journal that keeps its facts at once. */
  private final class Surroundings implements ObjectEnvironment, Journal {
    private final ObjectLimits limits = new ObjectLimits();
    private long numbers = 1;

    @Override
    public Clock clock() {
      return loop;
    }

    @Override
    public Journal journal() {
      return this;
    }

    @Override
    public ReplyContext replyContext() {
      return loop.replies();
    }

    @Override
    public SessionLedger sessions() {
      return SessionLedger.NONE;
    }

    @Override
    public ObjectLimits limits() {
      return limits;
    }

    @Override
    public void run(Runnable task) {
      loop.run(task);
    }

    @Override
    public <R> Future<R> runOnWorker(Callable<R> code) {
      throw new IllegalStateException("the operations of a declared type do not block");
    }

    @Override
    public long newToken() {
      return newNumber();
    }

    @Override
    public Optional<Scratch> scratch() {
      return Optional.empty();
    }

    @Override
    public boolean shortOfMemory() {
      return false;
    }

    @Override
    public Future<Void> drop() {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> append(JournalRecord record, ReplyContext context) {
      if (record instanceof TurnRecord turn) {
        turn.facts().forEach(fact -> facts.add(turn.codec().encode(fact)));
      }
      return Future.succeededFuture();
    }

    @Override
    public long newNumber() {
      return ++numbers;
    }

    @Override
    public boolean durable() {
      return true;
    }

    @Override
    public Future<Void> start(Replica replica) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }
}
