package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.MessagePage;
import io.holdfast.value.Value;
import org.junit.jupiter.api.Test;

/** A sender tells a target that is missing from one whose code misses something, whatever the error says. */
@LongTest
class RefusedMessageScriptsTest {
  private static final int PARTITIONS = 4;

  /** A plain class whose error names its own object. */
  public static final class Searching {
    private final String name;

    Searching(String name) {
      this.name = name;
    }

    public void add(String id) {
      throw new NoSuchObject("'" + name + "' finds no object for " + id);
    }
  }

  @Test
  void aMessageWhoseTargetInAnotherPartitionFindsNoObjectFailsAtOnce() {
    script(PARTITIONS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      cluster.world.until("the type is known", 60_000, () -> cluster.promises.layout().spreadsActor("courier/0"));
      String name = cluster.nameIn((cluster.promises.layout().partitionOf("courier/0") + 1) % PARTITIONS, "searching");
      cluster.world.await("a deployment", at.ask(host -> host.deployPlain(name, new Searching(name))));
      cluster.world.await("a message", at.call(Caller.anonymous(), "courier/0", "bring", Value.of(name),
          Value.of("id"), Value.of(0)));
      cluster.world.run(3_000);
      Value listed = cluster.world.await("a listing", cluster.command(at, "failed_messages"));
      assertThat(JavaValues.toJava(listed, MessagePage.class).messages()).singleElement()
          .matches(failed -> !failed.waits() && failed.error().startsWith("NoSuchObject"));
    });
  }
}
