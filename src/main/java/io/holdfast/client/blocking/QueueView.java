package io.holdfast.client.blocking;

import io.holdfast.client.BlockingClient;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.AbstractQueue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** A {@code queue} as a {@link BlockingQueue}. */
final class QueueView<E> extends AbstractQueue<E> implements BlockingQueue<E> {
  private static final int MOST_AT_ONCE = 10_000; // the host's limit

  /** Which came first: an item for a thread that waits, or the thread's giving up. */
  private enum Race { OPEN, RECEIVED, GIVEN_UP }

  private final BlockingClient client;
  private final String name;
  private final SharedQueue<E> queue;
  private final QueueDrain<E> drain;

  QueueView(BlockingClient client, String name, Class<E> itemType, QueueOptions options) {
    this.client = client;
    this.name = name;
    queue = client.objects().queue(name, itemType, options);
    drain = new QueueDrain<>(client.objects(), name, client.objects().queue(name, Value.class, options), itemType);
  }

  // ---------------------------------------------------------------- put

  @Override
  public boolean offer(E item) {
    requireItem(item);
    Answer.requireBlockingThread();
    return wasAdded(Answer.to(() -> queue.putNowait(item)));
  }

  @Override
  public boolean offer(E item, long timeout, TimeUnit unit) throws InterruptedException {
    return put(item, Answer.waitOf(timeout, unit));
  }

  @Override
  public void put(E item) throws InterruptedException {
    put(item, Wait.forever());
  }

  /** An item cannot be called back, so only the host can say whether a wait that is given up has added it. */
  private boolean put(E item, Wait wait) throws InterruptedException {
    requireItem(item);
    Answer.requireUninterrupted();
    Promise<Void> cancel = Promise.promise();
    Answer<Void> answer = new Answer<>(client.objects().cancelledBy(queue, cancel.future()).put(item, wait));
    try {
      if (!answer.arrivesAfter(wait)) {
        cancel.complete();
        return !(answer.failure() instanceof Cancelled) && wasAdded(answer);
      }
    } catch (InterruptedException e) {
      cancel.complete();
      if (answer.failure() instanceof Cancelled || answer.failure() instanceof Full) {
        throw e;
      }
      Thread.currentThread().interrupt();
    }
    return wasAdded(answer);
  }

  private static boolean wasAdded(Answer<Void> answer) {
    if (answer.failure() instanceof Full) {
      return false;
    }
    answer.result();
    return true;
  }

  private static void requireItem(Object item) {
    Objects.requireNonNull(item, "a BlockingQueue takes no null; to put Python's None, use objects.queue(…)");
  }

  // ---------------------------------------------------------------- take

  @Override
  public E poll() {
    return orNull(queue::getNowait);
  }

  @Override
  public E poll(long timeout, TimeUnit unit) throws InterruptedException {
    return get(Answer.waitOf(timeout, unit));
  }

  @Override
  public E take() throws InterruptedException {
    return get(Wait.forever());
  }

  /** If the thread gives up first, the client refuses the item, and the queue keeps it. If not, the thread takes it. */
  private E get(Wait wait) throws InterruptedException {
    Answer.requireUninterrupted();
    AtomicReference<Race> race = new AtomicReference<>(Race.OPEN);
    Promise<Void> cancel = Promise.promise();
    SharedQueue<E> taker = client.receivingIf(client.objects().cancelledBy(queue, cancel.future()),
        () -> race.compareAndExchange(Race.OPEN, Race.RECEIVED) != Race.GIVEN_UP);
    Answer<E> answer = new Answer<>(taker.get(wait));
    try {
      if (!answer.arrivesAfter(wait) && (givesUp(race, cancel) || answer.failure() instanceof Cancelled)) {
        return null;
      }
    } catch (InterruptedException e) {
      if (givesUp(race, cancel) || answer.failure() instanceof Cancelled) {
        answer.linger();
        throw e;
      }
      Thread.currentThread().interrupt();
    }
    return answer.failure() instanceof Empty ? null : answer.result();
  }

  /** Cancels also after losing the race: if the leader changes before the answer is durable, the call waits again. */
  private static boolean givesUp(AtomicReference<Race> race, Promise<Void> cancel) {
    boolean inTime = race.compareAndSet(Race.OPEN, Race.GIVEN_UP);
    cancel.complete();
    return inTime;
  }

  private E orNull(Supplier<Future<E>> call) {
    Answer.requireBlockingThread();
    Answer<E> answer = new Answer<>(call.get());
    return answer.failure() instanceof Empty ? null : answer.result();
  }

  @Override
  public int drainTo(Collection<? super E> target) {
    return drainTo(target, size()); // fast producers must not keep it going
  }

  @Override
  public int drainTo(Collection<? super E> target, int most) {
    Objects.requireNonNull(target, "'target' is null");
    if (target instanceof QueueView<?> other && other.client == client && other.name.equals(name)) {
      throw new IllegalArgumentException("the queue '" + name + "' cannot be drained into itself; pass another");
    }
    boolean takesAll = target.getClass() == ArrayList.class || target.getClass() == LinkedList.class;
    boolean leases = !takesAll;
    int drained = 0;
    while (drained < most) {
      int moved = leases ? drain.moveTo(target, most - drained) : takeInto(target, takesAll ? most - drained : 1);
      if (moved == 0) {
        break;
      }
      leases &= moved != QueueDrain.CANNOT_LEASE;
      drained += Math.max(0, moved);
    }
    return drained;
  }

  private int takeInto(Collection<? super E> target, int most) {
    List<E> items = Answer.of(() -> queue.drain(Math.min(MOST_AT_ONCE, most)));
    items.forEach(target::add);
    return items.size();
  }

  @Override
  public void clear() {
    Answer.of(queue::clear);
  }

  // ---------------------------------------------------------------- look

  @Override
  public E peek() {
    return orNull(queue::peek);
  }

  @Override
  public int size() {
    return Answer.of(queue::size);
  }

  @Override
  public int remainingCapacity() {
    Map<Value, Value> details = Answer.of(() -> queue.size() // makes the queue if it is missing
        .compose(exists -> client.objects().describe(name))).entries();
    int capacity = number(details, "maxsize");
    return capacity <= 0 ? Integer.MAX_VALUE
        : Math.max(0, capacity - number(details, "size") - number(details, "leased") - number(details, "delayed"));
  }

  private static int number(Map<Value, Value> details, String key) {
    return JavaValues.toJava(details.get(Value.of(key)), Integer.class);
  }

  @Override
  public HeadIterator iterator() {
    List<Object> results = Answer.of(() -> client.objects().batch(queue, calls -> {
      calls.peekMany(MOST_AT_ONCE);
      calls.size();
    }));
    @SuppressWarnings("unchecked") // the result of peekMany
    List<E> head = (List<E>) results.get(0);
    return new HeadIterator(head, (Integer) results.get(1));
  }

  @Override
  public Spliterator<E> spliterator() {
    return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.CONCURRENT);
  }

  /** Does not fail on a long queue. */
  @Override
  public String toString() {
    HeadIterator items = iterator();
    String head = items.head.toString();
    return items.head.size() == items.size ? head : head.substring(0, head.length() - 1) + ", …]";
  }

  /** The host shows only the head of a queue. To end there in silence would make {@code contains} lie. */
  private final class HeadIterator implements Iterator<E> {
    private final List<E> head;
    private final Iterator<E> items;
    private final int size;

    HeadIterator(List<E> head, int size) {
      this.head = head;
      this.size = size;
      items = head.iterator();
    }

    @Override
    public boolean hasNext() {
      return items.hasNext() || head.size() < size;
    }

    @Override
    public E next() {
      if (!items.hasNext() && head.size() < size) {
        throw new TooLarge("the queue '" + name + "' has " + size + " items, and an iterator shows only the first "
            + head.size() + "; take them with drainTo").withCallersStack();
      }
      return items.next();
    }

    @Override
    public void remove() {
      throw new UnsupportedOperationException("items leave a shared queue at its head only; use poll, drainTo or "
          + "clear");
    }
  }
}
