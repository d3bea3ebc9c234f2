package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** The directory of a host without a cluster, which has every name, and sends its messages to itself. */
@ApiStatus.Internal
public final class LoneDirectory implements Directory {
  private final String nodeId;
  private final BooleanSupplier hasEntrances;
  private final Scheduler clock;
  private final Map<Class<?>, Function<Object, Future<?>>> handlers = new ConcurrentHashMap<>();

  /** @param hasEntrances whether other processes can reach this host; if not, all its callers are in its own JVM */
  public LoneDirectory(String nodeId, BooleanSupplier hasEntrances, Scheduler clock) {
    this.nodeId = nodeId;
    this.hasEntrances = hasEntrances;
    this.clock = clock;
  }

  @Override
  public String nodeId() {
    return nodeId;
  }

  @Override
  public boolean isAlone() {
    return true;
  }

  @Override
  public boolean leads(int partition) {
    return true;
  }

  @Override
  public boolean isMember(String node) {
    return node.equals(nodeId);
  }

  @Override
  public boolean isSilent(String node) {
    return false;
  }

  @Override
  @SuppressWarnings("unchecked") // answer() takes only a handler with the A of its message
  public <A> Future<A> ask(String node, Message<A> message) {
    return clock.ask(() -> clock.here((Future<A>) handlers.get(message.getClass()).apply(message)));
  }

  @Override
  public <A> Future<A> askLeader(int partition, Message<A> message) {
    return ask(nodeId, message);
  }

  /** No message is lost here. */
  @Override
  public <T> Future<T> insist(Supplier<Future<T>> attempt, Predicate<Throwable> again) {
    return attempt.get();
  }

  @Override
  public <M extends Message<A>, A> void answer(Class<M> kind, Message.Handler<M, A> handler) {
    handlers.put(kind, message -> handler.answer(nodeId, kind.cast(message)));
  }

  @Override
  public <M extends Message<A>, A> void answerAsLeader(Class<M> kind, IntFunction<Message.Handler<M, A>> byPartition) {
    answer(kind, byPartition.apply(0));
  }

  @Override
  public void call(Call call) {
    String name = call.target().name();
    call.fail(Missing.of(call.target(), hasEntrances.getAsBoolean() || Names.isAnonymous(name)
        ? Missing.noSuchObject(name)
        : Missing.noSuchObject(name).reworded("no object is called '" + HoldfastException.shortened(name)
            + "' in this JVM, which is not connected to any other. Create it first, or connect to the JVM that has "
            + "it: SharedObjects.connect(vertx, \"host:7870\", key)")));
  }
}
