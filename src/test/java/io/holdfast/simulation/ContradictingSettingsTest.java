package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host does not start with a setting that its cluster's log contradicts. */
class ContradictingSettingsTest {
  @ParameterizedTest
  @CsvSource({"1, holdfast cluster partitions 3", "2, that number never changes"})
  void anotherNumberOfPartitionsFailsTheStart(int partitions, String nextStep) {
    SimulatedCluster.run(Seeds.of(partitions), partitions, cluster -> {
      SimulatedHost host = cluster.start(cluster.hosts().size(), SimulatedHost.Deployment.USUAL, 3);
      String outcome = cluster.world.await("its start", host.ready().map("started").otherwise(Throwable::getMessage));
      assertThat(outcome).contains("started with 3 partitions", nextStep);
    });
  }
}
