package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A client that makes one call at a time, as an entrance passes it to its host. With a lease, it resumes its session at
 * another host and repeats its call there. Without one, the session ends with the connection, as that of a program
 * with Python's standard library does.
 */
final class SimulatedClient {
  static final long WITHOUT_SESSION = -1;
  private static final int USUAL_DELAY_US = 300;
  private static final int RETRY_MS = 200;

  Consumer<FailedCall> onFailure = call -> { };
  private final World world;
  private final SimulatedCluster cluster;
  private final String name;
  private final long leaseMs;
  private Connection connection; // null before the first
  private String session; // null while it has none
  private byte[] secret;
  private long number;
  private Pending pending; // null while it makes no call

  private record Pending(String object, String operation, Value[] arguments, IdempotencyKey key,
      Promise<Value> answer, Set<String> sentIn) {
  }

  /**
   * An error that a host has answered with.
   *
   * @param isRepeatable whether the call had a request id or an idempotency key
   */
  record FailedCall(SimulatedHost at, String operation, boolean isRepeatable, long afterMs, Throwable error) {
  }

  /** @param leaseMs or {@link #WITHOUT_SESSION} */
  SimulatedClient(SimulatedCluster cluster, String name, long leaseMs) {
    this.cluster = cluster;
    this.name = name;
    this.leaseMs = leaseMs;
    world = cluster.world;
  }

  String session() {
    return session;
  }

  /** The host that it uses; null if it has never connected. */
  SimulatedHost host() {
    return connection == null ? null : connection.at;
  }

  boolean hasLease() {
    return leaseMs > 0;
  }

  boolean isConnected() {
    return connection.isOpen;
  }

  boolean isWaiting() {
    return pending != null;
  }

  /** Leaves its connection without a word, and goes on at that host. Completes when it is connected there. */
  Future<Void> connect(SimulatedHost at) {
    if (connection != null) {
      connection.close();
    }
    if (leaseMs <= 0) {
      session = null;
    }
    world.note(name + " connects to " + at);
    connection = new Connection(at);
    return connection.open();
  }

  /** As above, at a host that is ready, as soon as there is one. */
  void connectAnywhere() {
    SimulatedHost next = cluster.anyReadyHost();
    if (next != null) {
      connect(next);
    } else if (connection != null) {
      world.after(RETRY_MS, connection::reconnectIfCurrent);
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Ends without a goodbye. */
  void vanish() {
    connection.close();
    connection = null;
  }

  /** Cancels the call that it has made. */
  void cancel() {
    Connection now = connection;
    now.at.entrance.execute(() -> now.latest.cancel());
  }

  /** Fails with {@code Unknown} if the call may have run and cannot be repeated. */
  Future<Value> call(String object, String operation, Value... arguments) {
    return call(null, object, operation, arguments);
  }

  /** The same with an idempotency key, which may be null. */
  Future<Value> call(IdempotencyKey key, String object, String operation, Value... arguments) {
    Pending made = new Pending(object, operation, arguments, key, Promise.promise(), new HashSet<>());
    number++;
    pending = made;
    world.note(name + " calls " + object + "." + operation + List.of(arguments));
    if (connection.isOpen) {
      connection.send();
    }
    return made.answer.future();
  }

  /** Calls one of the host's own operations, with Java values. */
  <T> Future<T> command(Class<T> result, String operation, Object... arguments) {
    return call("", operation, values(arguments)).map(value -> JavaValues.toJava(value, result));
  }

  /** Reads all pages of a search. */
  Future<List<StoredState>> search(String prefix, List<String> where, int limit) {
    return search(0, prefix, where, limit);
  }

  /** The same in this version of the class; 0 for none. */
  Future<List<StoredState>> search(long version, String prefix, List<String> where, int limit) {
    return pages(after -> version == 0 ? command(StatePage.class, "actor_states", prefix, where, after, limit)
        : command(StatePage.class, "read_as", StateReader.of(version), "actor_states",
            List.of(prefix, where, after, limit)), "", new ArrayList<>());
  }

  private static Future<List<StoredState>> pages(Function<String, Future<StatePage>> ask, String after,
      List<StoredState> found) {
    return ask.apply(after).compose(page -> {
      found.addAll(page.states());
      return page.next().map(next -> pages(ask, next, found)).orElse(Future.succeededFuture(found));
    });
  }

  static Value[] values(Object... arguments) {
    return Stream.of(arguments).map(JavaValues::toValue).toArray(Value[]::new);
  }

  private void answer(AsyncResult<Value> outcome) {
    Pending answered = pending;
    pending = null;
    world.note(name + " gets " + (outcome.succeeded() ? outcome.result() : outcome.cause()));
    answered.answer.handle(outcome);
  }

  private final class Connection implements Session.Attachment {
    private final SimulatedHost at;
    private boolean isOpen; // as the client sees it
    private boolean isClosed; // this and the rest: as the host sees it
    private Session attached;
    private Call latest;

    Connection(SimulatedHost at) {
      this.at = at;
    }

    /** Has the client learn something, unless it has left this connection by then. */
    private void tell(Runnable news) {
      world.afterUs(world.delayUs(USUAL_DELAY_US), () -> {
        if (connection == this) {
          news.run();
        }
      });
    }

    Future<Void> open() {
      String resumed = session;
      byte[] proof = secret;
      boolean hadEnded = cluster.promises.hasEnded(resumed);
      Promise<Void> opened = Promise.promise();
      at.ask(host -> attach(host.sessions(), resumed, proof)).onComplete(done -> tell(() -> {
        if (done.failed()) {
          world.note(name + " is refused: " + done.cause());
          session = done.cause() instanceof Denied ? null : session;
          world.after(RETRY_MS, this::reconnectIfCurrent);
          opened.fail(done.cause());
          return;
        }
        world.require(!hadEnded, () -> name + " has resumed a session that had ended");
        session = attached == null ? null : attached.id();
        secret = attached == null ? null : attached.secret();
        isOpen = true;
        if (pending != null) {
          send();
        }
        opened.complete();
      }));
      return opened.future();
    }

    private Future<Void> attach(Connections sessions, String resumed, byte[] proof) {
      if (leaseMs == WITHOUT_SESSION) {
        return Future.succeededFuture();
      }
      return (resumed == null ? Future.succeededFuture(sessions.open(leaseMs, this))
          : sessions.resume(resumed, proof, this)).compose(own -> {
            attached = own;
            if (isClosed) {
              at.entrance.execute(() -> sessions.detach(own, this));
            }
            return own.kept().compose(kept -> own.quiet());
          });
    }

    private void reconnectIfCurrent() {
      tell(SimulatedClient.this::connectAnywhere);
    }

    void send() {
      Pending sent = pending;
      boolean isRepeat = !sent.sentIn.isEmpty();
      if (isRepeat && (leaseMs <= 0 || !sent.sentIn.contains(session))) {
        answer(Future.failedFuture(new Unknown("the client has lost its session")));
        return;
      }
      sent.sentIn.add(String.valueOf(session));
      CallData data = new CallData(CallTarget.of(sent.object), sent.operation, Arguments.positional(sent.arguments),
          session == null ? Caller.anonymous() : new Caller(session, name, number, number), Call.NO_DEADLINE, null,
          null);
      PromisedCall call = new PromisedCall(sent.key == null ? data : data.withIdempotencyKey(sent.key)) {
        @Override
        public boolean confirms() {
          return true;
        }
      };
      long sentMs = world.nowMs();
      boolean isRepeatable = session != null || sent.key != null;
      call.answer().onFailure(error -> {
        if (!isClosed && !cluster.promises.hasEnded(call.caller().session())) {
          onFailure.accept(new FailedCall(at, sent.operation, isRepeatable, world.nowMs() - sentMs, error));
        }
      });
      call.answer().onComplete(outcome -> tell(() -> answer(isRepeat && saysNothingOfEarlier(outcome.cause())
          ? Future.failedFuture(new Unknown(outcome.cause().toString())) : outcome)));
      at.entrance.execute(() -> {
        if (!isClosed) {
          latest = call;
          if (attached != null) {
            attached.advanceFloor(call.caller().floor());
          }
          at.host().router().call(call);
        }
      });
    }

    /** The host notices that late, if at all: the client may have given up on a host that hangs. */
    void close() {
      world.after(world.random.nextInt(world.random.nextBoolean() ? 2 : 3_000), () -> at.entrance.execute(this::stop));
    }

    private void stop() {
      if (!isClosed) {
        isClosed = true;
        // The bridge lets a call go on that can be repeated. Most voters get the harder case: it is cancelled.
        if (latest != null && !((cluster.network.isPlain || cluster.letsCallsGoOn) && latest.caller().repeatable())) {
          latest.callerLeft();
        }
        if (attached != null) {
          at.host().sessions().detach(attached, this);
        }
      }
    }

    @Override
    public Future<Void> displaced() {
      reconnectIfCurrent();
      return at.entrance.scheduler().ask(() -> {
        stop();
        return Future.succeededFuture();
      });
    }
  }

  private static boolean saysNothingOfEarlier(Throwable refusal) {
    return refusal instanceof Unavailable || refusal instanceof Denied || refusal instanceof Cancelled;
  }
}
