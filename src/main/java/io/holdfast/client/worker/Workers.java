package io.holdfast.client.worker;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.FunctionModel;
import io.holdfast.types.pool.SharedPool;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * Offers functions and classes of this program to all clients of a host, in any language.
 *
 * <pre>{@code
 * Workers workers = Workers.attach(objects);
 * workers.offer("square", (Integer n) -> n * n);
 * workers.offer("Employee", Employee.class);
 * }</pre>
 *
 * <p>Clients call the function by its name, and make objects of the class. Arguments and results are converted as those
 * of plain classes: see {@code docs/java-values.md}.
 *
 * <p><b>Threads.</b> The code runs on threads of its own and may block. If it returns a {@code Future}, its thread
 * waits for the result.
 * <ul>
 *   <li>A function runs at most {@code parallel} times at the same time; further calls wait in the host, where other
 *       workers can take them.
 *   <li>Each object has a thread. The constructor and all methods run on it, one at a time, in the order in which the
 *       host received the calls. If there are more than 256 objects of a class, some share a thread.
 * </ul>
 *
 * <p><b>Cancelled calls.</b> When nobody waits for the result of a function any more, its thread is interrupted.
 * Methods of objects are not interrupted.
 *
 * <p><b>Lost connections.</b> The host counts this worker as lost when the connection breaks. Its objects are gone
 * then, and functions that were running may run again elsewhere. The worker attaches again by itself as soon as it can.
 *
 * <p>Thread-safe. The worker has a session of its own: closing the client does not end it, {@link #close} does.
 */
public final class Workers {
  /** The session ends with its connection, so that callers learn at once that a worker is lost. */
  private static final long LEASE_MS = 0;

  /** Code without parameters. */
  @FunctionalInterface
  public interface Function0<R> extends Serializable {
    R run() throws Exception;
  }

  /** Code with one parameter. */
  @FunctionalInterface
  public interface Function1<A, R> extends Serializable {
    R run(A first) throws Exception;
  }

  /** Code with two parameters. */
  @FunctionalInterface
  public interface Function2<A, B, R> extends Serializable {
    R run(A first, B second) throws Exception;
  }

  /** Code with three parameters. */
  @FunctionalInterface
  public interface Function3<A, B, C, R> extends Serializable {
    R run(A first, B second, C third) throws Exception;
  }

  private final Future<SharedObjects> client;
  private final String pool;
  private final int parallel;
  /** Where the worker takes calls and hands in answers. A thread of its own keeps the calls in order. */
  private final ScheduledExecutorService desk = CodeThreads.desk();

  // guarded by this
  private final List<Attachment> attachments = new ArrayList<>();
  private Future<Void> closed; // null until somebody closes it

  private Workers(Future<SharedObjects> client, String pool, int parallel) {
    this.client = client;
    this.pool = pool;
    this.parallel = parallel;
  }

  /** Begins to offer code at the host of this client. Each function runs once for each processor at the same time. */
  public static Workers attach(SharedObjects objects) {
    return attach(objects, Runtime.getRuntime().availableProcessors());
  }

  /** As above. @param parallel how often one function may run at the same time, 1 to 256 */
  public static Workers attach(SharedObjects objects, int parallel) {
    return attach(objects, SharedPool.WORKERS, parallel);
  }

  /** Joins the pool with this name, which is created on first use. Callers reach it with {@code objects.pool(name)}. */
  public static Workers attach(SharedObjects objects, String pool) {
    return attach(objects, pool, Runtime.getRuntime().availableProcessors());
  }

  /**
   * As above.
   *
   * @param parallel how often one function may run at the same time, 1 to 256
   */
  public static Workers attach(SharedObjects objects, String pool, int parallel) {
    Objects.requireNonNull(pool, "'pool' is null; for the host's own pool, leave it out");
    if (parallel < 1 || parallel > CodeThreads.MOST) {
      throw new IllegalArgumentException("'parallel' is 1 to " + CodeThreads.MOST + ", not " + parallel);
    }
    return new Workers(objects.openAnother(LEASE_MS), pool, parallel);
  }

  // ---------------------------------------------------------------- offers

  /**
   * Offers a function. A lambda must declare the types of its parameters: {@code (Integer n) -> n * n}.
   *
   * @param name for callers
   * @return completes when clients can call it; fails with {@code BadArguments} if a parameter or the result can never
   *     be a value
   */
  public <R> Future<Void> offer(String name, Function0<R> function) {
    return offer(name, Function0.class, function, arguments -> function.run());
  }

  /** Offers a function, as {@link #offer(String, Function0)} does. */
  @SuppressWarnings("unchecked") // the arguments were converted to the types of the function
  public <A, R> Future<Void> offer(String name, Function1<A, R> function) {
    return offer(name, Function1.class, function, arguments -> function.run((A) arguments[0]));
  }

  /** Offers a function, as {@link #offer(String, Function0)} does. */
  @SuppressWarnings("unchecked") // as above
  public <A, B, R> Future<Void> offer(String name, Function2<A, B, R> function) {
    return offer(name, Function2.class, function, arguments -> function.run((A) arguments[0], (B) arguments[1]));
  }

  /** Offers a function, as {@link #offer(String, Function0)} does. For more parameters, take a record. */
  @SuppressWarnings("unchecked") // as above
  public <A, B, C, R> Future<Void> offer(String name, Function3<A, B, C, R> function) {
    return offer(name, Function3.class, function,
        arguments -> function.run((A) arguments[0], (B) arguments[1], (C) arguments[2]));
  }

  private Future<Void> offer(String name, Class<? extends Serializable> declaration, Serializable function,
      OfferedFunction.Body body) {
    return offer(name, () -> new OfferedFunction(name, FunctionModel.of(name, declaration, function), body, parallel));
  }

  /**
   * Offers a class: clients make objects of it, which live here. Its public methods become operations, as with {@code
   * Host.deployPlain}, and those that cannot work are left out. The arguments choose among overloads and among public
   * constructors. An object that is {@code AutoCloseable} is closed when no client needs it any more.
   *
   * @param name for callers
   * @return completes when clients can make objects; fails with {@code BadArguments} if the class cannot be offered
   */
  public Future<Void> offer(String name, Class<?> type) {
    return offer(name, () -> new OfferedClass(name, type));
  }

  /**
   * As {@link #offer(String, Class)}, but offers only some methods.
   *
   * @param exposed their Java names
   */
  public Future<Void> offer(String name, Class<?> type, String... exposed) {
    return offer(name, () -> new OfferedClass(name, type, exposed.clone()));
  }

  private Future<Void> offer(String name, Supplier<Offer> reader) {
    Offer offer;
    try {
      offer = reader.get();
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(new BadArguments(e.getMessage()));
    }
    Promise<Void> offered = Promise.promise();
    client.onFailure(offered::fail).onSuccess(objects -> {
      Attachment attachment = new Attachment(objects, pool, name + "@java-" + ProcessHandle.current().pid(), offer,
          desk);
      synchronized (this) {
        if (closed != null) {
          offered.fail(new Unavailable("these workers are closed; attach others"));
          return;
        }
        attachments.add(attachment);
      }
      attachment.attach().onComplete(offered);
    });
    return offered.future();
  }

  // ---------------------------------------------------------------- the end

  /**
   * Takes no more calls, and finishes those that run. Then it leaves the host, and its objects are gone.
   *
   * @return completes when the last answer was sent; this can take as long as the slowest call
   */
  public synchronized Future<Void> close() {
    if (closed == null) {
      closed = Future.join(attachments.stream().map(Attachment::finish).toList())
          .transform(finished -> client).compose(SharedObjects::close, neverConnected -> Future.succeededFuture())
          .onComplete(left -> desk.shutdown());
    }
    return closed;
  }
}
