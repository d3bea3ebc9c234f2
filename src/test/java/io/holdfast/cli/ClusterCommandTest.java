package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host without a cluster refuses everything, but only after it has looked at the permissions. */
class ClusterCommandTest {
  @TempDir
  Path directory;

  @Closing
  private AnasHost host;

  @BeforeEach
  void serve() throws Exception {
    host = new AnasHost(directory, new Permission(List.of(new NamePattern("")), List.of(),
        List.of("reads", "cluster_add")));
  }

  private String refused(String command, String... arguments) throws Exception {
    Ended ended = host.runAsAna("cluster " + command, arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(1);
    return ended.onlyError();
  }

  @Test
  void aHostWithoutAClusterSaysHowToMakeOne() throws Exception {
    assertThat(refused("status")).contains("this host has no cluster").contains("--cluster HOST:PORT");
    assertThat(refused("add", "10.0.0.1:7880")).contains("this host has no cluster");
  }

  @Test
  void whoMayReadTheStatusMayNotThereforeChangeTheCluster() throws Exception {
    assertThat(refused("remove", "10.0.0.1:7880")).contains("may not call 'cluster_remove' on the host");
    assertThat(refused("move")).contains("may not call 'cluster_move' on the host");
  }
}
