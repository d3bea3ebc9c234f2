package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.cluster.Role;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partitions with real logs: they share a port, and their files come and go with their votes. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/cluster")
class PartitionsTest {
  private static final int PARTITIONS = 4;
  private static final Duration MOVES = Duration.ofSeconds(55);
  private static final List<String> NAMES = IntStream.range(0, 20).mapToObj(tag -> "{" + tag + "}count").toList();

  private static Value call(Host at, String object, String operation, Value... arguments) {
    PromisedCall call = new PromisedCall(CallTarget.of(object), operation, Arguments.positional(arguments),
        Caller.anonymous());
    at.router().call(call);
    return await(call.answer(), operation);
  }

  private static void awaitLead(Host host) {
    until("the lead of a partition", MOVES, () -> IntStream.range(0, PARTITIONS)
        .anyMatch(partition -> host.role(partition).orElse(null) instanceof Role.Leader));
  }

  @Test
  void copiesMoveToAHostThatJoinsAndAreDeletedWhenItIsRemoved() throws IOException {
    Vertx alone = Vertx.vertx();
    try (LocalCluster cluster = new LocalCluster()) {
      Host first = cluster.host(new HostOptions().setPartitions(PARTITIONS));
      NAMES.forEach(name -> {
        await(first.create("counter", name, DictValue.of()), name);
        call(first, name, "add", Value.of(1));
      });
      Host second = cluster.voter(new HostOptions());
      awaitLead(second);
      NAMES.forEach(name -> assertThat(call(second, name, "add", Value.of(1))).isEqualTo(Value.of(2)));

      call(second, "", "cluster_remove", Value.of(first.nodeId()));
      assertThat(PartitionFiles.stored(cluster.directoryOf(0))).isEmpty();
      await(first.stop(), "the end of the first");
      await(second.stop(), "the end of the second");
      Path data = cluster.directoryOf(1);
      assertThatThrownBy(() -> await(Host.start(alone, new HostOptions()
          .setJournal(DiskJournal.open(new JournalOptions(data), DiskJournal.Surroundings.of(data, Runnable::run,
              progress -> { })))), "a host")).hasMessageContaining("a cluster with partitions");

      Host again = cluster.latestVoterAgain();
      NAMES.forEach(name -> assertThat(call(again, name, "get")).isEqualTo(Value.of(2)));
    } finally {
      await(alone.close(), "the end of Vert.x");
    }
  }
}
