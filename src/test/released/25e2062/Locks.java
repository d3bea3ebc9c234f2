import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCondition;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedRwLock;
import io.holdfast.types.SharedSemaphore;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;

/** Uses everything that waits, with the Java client of this version: Locks HOST:PORT KEYFILE. */
public class Locks {
  public static void main(String[] args) throws Exception {
    String[] at = args[0].split(":");
    BridgeAddress address = BridgeAddress.of(at[0], Integer.parseInt(at[1]),
        Files.readString(Path.of(args[1])).strip().getBytes());
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects ann = SharedObjects.over(vertx, BridgePath.connect(vertx, address).await());
      SharedObjects bob = SharedObjects.over(vertx, BridgePath.connect(vertx, address).await());
      locks(ann.lock("old_lock"), bob.lock("old_lock"));
      conditions(ann.condition("old_condition"), bob.condition("old_condition"));
      DictValue two = DictValue.of("value", 2);
      semaphores(ann.semaphore("old_semaphore", two), bob.semaphore("old_semaphore", two));
      rwLocks(ann.rwlock("old_rwlock"), bob.rwlock("old_rwlock"));
      signals(ann, bob);
    } finally {
      vertx.close().await();
    }
  }

  private static void locks(SharedLock anns, SharedLock bobs) {
    expect(true, anns.acquire());
    expect(false, bobs.acquire(Wait.none()));
    Future<Boolean> next = bobs.acquire(Wait.forever(), 60_000);
    anns.release().await();
    expect(true, next);
    bobs.renew().await();
    bobs.release().await();
    anns.lease().await();
    expect(true, bobs.locked());
    anns.release().await();
  }

  private static void conditions(SharedCondition anns, SharedCondition bobs) {
    expect(true, anns.acquire());
    for (boolean all : new boolean[] {false, true}) {
      Future<Boolean> woken = anns.wait(Wait.forever());
      expect(true, bobs.acquire());
      (all ? bobs.notifyAll("") : bobs.notify(1)).await();
      bobs.release().await();
      expect(true, woken);
    }
    anns.release().await();
  }

  private static void semaphores(SharedSemaphore anns, SharedSemaphore bobs) {
    expect(true, anns.acquire());
    expect(false, bobs.acquire(2, Wait.none()));
    expect(true, bobs.acquire(1, Wait.none(), 60_000));
    expect(0L, anns.available());
    anns.release().await();
    bobs.release().await();
    expect(2L, anns.available());
  }

  private static void rwLocks(SharedRwLock anns, SharedRwLock bobs) {
    expect(true, anns.acquireRead());
    expect(false, bobs.acquireWrite(Wait.none()));
    anns.releaseRead().await();
    expect(true, bobs.acquireWrite(Wait.forever(), 60_000));
    expect(false, anns.acquireRead(Wait.none(), 60_000));
    bobs.releaseWrite().await();
  }

  private static void signals(SharedObjects ann, SharedObjects bob) {
    expect(false, ann.event("old_event").wait(Wait.none()));
    Future<Boolean> set = ann.event("old_event").wait(Wait.forever());
    bob.event("old_event").set().await();
    expect(true, set);
    Future<Boolean> open = ann.latch("old_latch", 1).wait(Wait.forever());
    expect(0L, bob.latch("old_latch", 1).countDown());
    expect(true, open);
    Future<Integer> first = ann.barrier("old_barrier", 2).wait(Wait.forever());
    expect(1 - bob.barrier("old_barrier", 2).wait(Wait.forever()).await(), first);
  }

  private static <T> void expect(T expected, Future<T> call) {
    T result = call.await();
    if (!expected.equals(result)) {
      throw new AssertionError("expected " + expected + ", not " + result);
    }
  }
}
