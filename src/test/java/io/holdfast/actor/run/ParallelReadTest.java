package io.holdfast.actor.run;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.SlowDisk;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParallelReadTest {
  @ParameterizedTest
  @CsvSource({"10, 64, 64", "100000, 10, 14"})
  void fourThreadsReadTheFirstActorsInOrderUpToALimit(int stateBytes, int least, int most, @TempDir Path directory) {
    Phaser together = new Phaser(4);
    Executor readers = task -> new Thread(() -> {
      together.arriveAndAwaitAdvance();
      task.run();
    }).start();
    ActorFile file = new ReplayedActors(new ActorDisk(new SlowDisk().in(directory).space(), 0, 1, readers,
        Runnable::run, never -> { }, Runtime.getRuntime().maxMemory())).file;
    List<String> names = IntStream.range(0, 64).mapToObj(n -> "a/" + n).toList();
    names.forEach(name -> file.put(new IdleActor(new Captured(StoredActor.made(name, 1 + names.indexOf(name)), 1,
        List.of(), List.of(), List.of(), new Object[] {new byte[stateBytes]}, null), Summary.NOTHING)));
    file.flush();

    List<String> read = await(ParallelRead.of(file, names)).stream().map(each -> each.result().get(0).name()).toList();
    assertThat(read).hasSizeBetween(least, most).isEqualTo(names.subList(0, read.size()));
    await(file.close());
  }
}
