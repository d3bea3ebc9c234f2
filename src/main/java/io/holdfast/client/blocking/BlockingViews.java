package io.holdfast.client.blocking;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.client.BlockingClient;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.types.QueueOptions;
import io.holdfast.value.RefValue;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Shared objects behind the interfaces of {@code java.util.concurrent}. {@code SharedObjects.blocking()} returns this.
 *
 * <pre>{@code
 * BlockingQueue<Job> jobs = objects.blocking().queue("jobs", Job.class);
 * Job job = jobs.poll(500, TimeUnit.MILLISECONDS);
 * }</pre>
 *
 * <p><b>Threads.</b> All threads may share a view. Its methods block, so they throw {@link IllegalStateException} on an
 * event loop. Making a view does not block.
 *
 * <p><b>Giving up.</b> A wait that times out or is interrupted has no effect: an item that was on its way returns to
 * its place, and a lock is released. If the interrupt comes too late for that, the method returns normally and the
 * thread stays interrupted.
 *
 * <p><b>Errors</b> that the JDK's interfaces do not foresee are a {@link io.holdfast.error.HoldfastException} with the
 * caller's stack.
 */
public final class BlockingViews {
  private final BlockingClient client;
  private final Map<List<?>, TypeModel> models = new ConcurrentHashMap<>();
  private final Map<TypeModel, OwnExceptions> exceptions = new ConcurrentHashMap<>();
  private final ThreadHolds lockHolds = new ThreadHolds();
  private final ThreadHolds readHolds = new ThreadHolds();
  private final ThreadHolds writeHolds = new ThreadHolds();

  /** Programs call {@code SharedObjects.blocking()}. */
  @ApiStatus.Internal
  public BlockingViews(BlockingClient client) {
    this.client = client;
  }

  /** The {@code rlock} of this name, as a fair, reentrant lock. All views of the name in this client are one lock. */
  public FencedLock lock(String name) {
    return new MutexView(client, name, lockHolds);
  }

  /** The {@code rwlock} of this name, as a fair, reentrant read-write lock. */
  public FencedReadWriteLock readWriteLock(String name) {
    return new ReadWriteView(client, name, readHolds, writeHolds);
  }

  /**
   * The {@code queue} of this name. It takes no null. Items leave at its head only, so {@code remove(Object)} and its
   * relatives throw {@link UnsupportedOperationException}. An iterator shows a copy of the first 10,000 items, fewer if
   * they are large; going on from there fails with {@code TooLarge}.
   */
  public <E> BlockingQueue<E> queue(String name, Class<E> itemType) {
    return queue(name, itemType, new QueueOptions());
  }

  /** As {@link #queue(String, Class)}, with options such as the capacity. */
  public <E> BlockingQueue<E> queue(String name, Class<E> itemType, QueueOptions options) {
    return new QueueView<>(client, name, boxed(itemType), options);
  }

  /**
   * The {@code dict} of this name. It takes no null, and its keys are equal as in Python. Each operation on one key is
   * atomic. The function of {@code compute} and its relatives runs in the calling thread, and again if somebody has
   * changed the entry meanwhile. Iterators read page by page, in no promised order, and are weakly consistent.
   */
  public <K, V> ConcurrentMap<K, V> map(String name, Class<K> keyType, Class<V> valueType) {
    return new MapView<>(client.objects(), client.received(), name, boxed(keyType), boxed(valueType));
  }

  /**
   * An object of a plain class, through an interface that the class implements: {@code List<String> names =
   * objects.blocking().existing(List.class, "names", String.class)}. Arguments and results are copies. The JDK's common
   * exceptions, those that a method declares or {@code objects.throwing} names, and their subclasses are thrown as
   * themselves, and others as {@code Failed}. A method that cannot be shared throws {@code NoSuchOperation} with the
   * reason.
   *
   * @param valueTypes for the type variables of the interface, in their order
   */
  @SuppressWarnings("unchecked") // T is the interface, with its type arguments
  public <T> T existing(Class<? super T> view, String name, Type... valueTypes) {
    TypeModel model = model(view, false, valueTypes);
    return (T) proxy(model, name, client.operationsOf(model, name), false);
  }

  /**
   * As {@link #existing}, for code that was written for RMI. A method that declares {@code RemoteException} throws one
   * in place of Holdfast's errors: {@code NoSuchObjectException} if the object is gone, and {@code ConnectException} if
   * it is unreachable and the call has not run. The proxy also takes and returns the interfaces that only the
   * deployment declares remote, and throws unchecked exceptions as themselves even if no method declares them.
   */
  @SuppressWarnings("unchecked") // as above
  public <T> T remote(Class<? super T> view, String name, Type... valueTypes) {
    TypeModel model = model(view, true, valueTypes);
    return (T) proxy(model, name, client.operationsOf(model, name), true);
  }

  /**
   * As {@link #remote}, for a reference that has come in a value.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Object received(RefValue object, JavaType type, Type... valueTypes) {
    TypeModel model = model(type.getRawClass(), true, valueTypes);
    return proxy(model, object.name(), client.operationsOf(model, object, type), true);
  }

  /**
   * As {@link #existing}, for a framework that generates a subclass of the object's own class.
   *
   * @param thrown the exceptions that keep their class
   * @hidden
   */
  @ApiStatus.Internal
  public InvocationHandler callsOf(Class<?> type, String name, NamedExceptions thrown) {
    TypeModel model = TypeModel.ofSubclassProxy(type, client.received());
    return new InterfaceView(model, name, client.operationsOf(model, name), false,
        new OwnExceptions(type, true, thrown));
  }

  private Object proxy(TypeModel model, String name, BlockingClient.Operations operations, boolean isRemote) {
    OwnExceptions thrown = exceptions.computeIfAbsent(model,
        first -> new OwnExceptions(model.declaration(), isRemote, client.namedExceptions()));
    return new InterfaceView(model, name, operations, isRemote, thrown).proxyOf(model.declaration());
  }

  private TypeModel model(Class<?> view, boolean isRemote, Type... valueTypes) {
    return models.computeIfAbsent(List.of(view, isRemote, List.of(valueTypes)), key -> TypeModel.ofBlockingProxy(view,
        client.received(), isRemote ? RemoteTypes::canBeRemote : RemoteTypes::isRemote, valueTypes));
  }

  @SuppressWarnings("unchecked") // int.class is a Class<Integer>
  private static <T> Class<T> boxed(Class<T> type) {
    return (Class<T>) MethodType.methodType(type).wrap().returnType();
  }
}
