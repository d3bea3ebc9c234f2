package io.holdfast.bench.pekko;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.fusesource.leveldbjni.JniDBFactory;

/**
 * Persistent actors of Pekko that count, with its LevelDB journal. The benchmark loads this class by name and knows it
 * only by the interfaces of the JDK, so that it compiles without Pekko.
 */
public final class PekkoTallies implements ObjIntConsumer<Runnable>, AutoCloseable {
  private static final int STARTED_AT_ONCE = 50; // as many as Pekko recovers at a time

  private final ActorSystem system;
  private final ActorRef[] actors;

  private record Add(long amount, Runnable done) {
  }

  private record Read(Runnable done) {
  }

  private record Store(Supplier<byte[]> change, Runnable done) {
  }

  private static final class Tally extends AbstractPersistentActor {
    private long total;

    @Override
    public String persistenceId() {
      return getSelf().path().name();
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().match(Long.class, amount -> total += amount).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder().match(Read.class, read -> read.done().run())
          .match(Add.class, add -> persist(add.amount(), amount -> {
            total += amount;
            add.done().run();
          })).match(Store.class, this::store).build();
    }

    private void store(Store store) {
      byte[] state = store.change().get();
      if (state == null) {
        store.done().run();
      } else {
        persist(state, stored -> store.done().run());
      }
    }
  }

  /** Returns when all actors have recovered. */
  public PekkoTallies(Path directory, int count, boolean fsync) throws InterruptedException {
    system = ActorSystem.create("bench", ConfigFactory.parseMap(Map.of(
        "pekko.loglevel", "OFF", // it logs to the standard output, which has the results
        "pekko.stdout-loglevel", "OFF",
        "pekko.persistence.snapshot-store.plugin", "pekko.persistence.no-snapshot-store",
        "pekko.persistence.journal.plugin", "pekko.persistence.journal.leveldb",
        "pekko.persistence.journal.leveldb.dir", directory.toString(),
        "pekko.persistence.journal.leveldb.native", hasNativeLevelDb(),
        "pekko.persistence.journal.leveldb.fsync", fsync)).withFallback(ConfigFactory.load()));
    actors = new ActorRef[count];
    Semaphore starting = new Semaphore(STARTED_AT_ONCE);
    for (int i = 0; i < count; i++) {
      await(starting, 1);
      actors[i] = system.actorOf(Props.create(Tally.class, Tally::new), "tally-" + i);
      actors[i].tell(new Read(starting::release), ActorRef.noSender());
    }
    await(starting, STARTED_AT_ONCE);
  }

  private static void await(Semaphore starting, int permits) throws InterruptedException {
    if (!starting.tryAcquire(permits, 1, TimeUnit.MINUTES)) {
      throw new IllegalStateException("Pekko's actors did not start within a minute; set pekko.loglevel to see why");
    }
  }

  private static boolean hasNativeLevelDb() {
    try {
      JniDBFactory.pushMemoryPool(1);
      JniDBFactory.popMemoryPool();
      return true;
    } catch (LinkageError e) {
      System.err.println("LevelDB has no native library for this machine, so Pekko uses its slower port to Java");
      return false;
    }
  }

  /** Adds 1 to that actor, and runs {@code done} when the journal has the event. */
  @Override
  public void accept(Runnable done, int actor) {
    actors[actor].tell(new Add(1, done), ActorRef.noSender());
  }

  /** Runs the change in that actor, and {@code done} when the journal has the state that it returns; null for none. */
  public void store(int actor, Supplier<byte[]> change, Runnable done) {
    actors[actor].tell(new Store(change, done), ActorRef.noSender());
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
