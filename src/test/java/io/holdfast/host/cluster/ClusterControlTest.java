package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.system.ClassPathFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operations of a cluster say and refuse. ClusterCommandIT runs them. */
class ClusterControlTest {
  private static final ClusterHost OWNER = host("aaa1", 1, true, true, true);
  private static final ClusterHost VOTER = host("aab2", 2, true, true, false);
  private static final ClusterHost AWAY = host("abc3", 3, false, true, false);
  private static final ClusterHost WITHOUT_VOTE = host("bcd4", 4, true, false, false);

  private static ClusterHost host(String id, int number, boolean present, boolean voter, boolean owner) {
    return new ClusterHost(id, present ? "node" + number : "", "10.0.0." + number + ":7880", present, voter, owner,
        Optional.empty(), "1.0");
  }

  @Test
  void aHostIsFoundByItsAddressOrTheBeginningOfItsId() {
    List<ClusterHost> hosts = List.of(OWNER, VOTER, AWAY);
    assertThat(ClusterControl.find(hosts, "aab2")).isEqualTo(VOTER);
    assertThat(ClusterControl.find(hosts, "ab")).isEqualTo(AWAY);
    assertThat(ClusterControl.find(hosts, "10.0.0.3:7880")).isEqualTo(AWAY);
    assertThat(ClusterControl.find(hosts, "node2")).isEqualTo(VOTER);
    assertThatThrownBy(() -> ClusterControl.find(hosts, "aa")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("several hosts").hasMessageContaining("aaa1, aab2");
    assertThatThrownBy(() -> ClusterControl.find(hosts, "zz")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("no host 'zz'").hasMessageContaining("aaa1, aab2, abc3");
    assertThatThrownBy(() -> ClusterControl.find(hosts, "")).isInstanceOf(BadArguments.class);
  }

  private static void assertKept(List<ClusterHost> hosts, ClusterHost host, String why) {
    assertThatThrownBy(() -> ClusterControl.requireRemovable(hosts, host)).isInstanceOf(BadArguments.class)
        .hasMessageContaining(why);
  }

  @Test
  void aVoteIsTakenAwayOnlyIfAMajorityStays() {
    assertThatCode(() -> ClusterControl.requireRemovable(List.of(OWNER, VOTER, AWAY), AWAY)).doesNotThrowAnyException();
    assertThatCode(() -> ClusterControl.requireRemovable(List.of(OWNER, VOTER), VOTER)).doesNotThrowAnyException();
    assertKept(List.of(OWNER, VOTER, AWAY), VOTER, "First remove or start the hosts that are away: host abc3");
    assertKept(List.of(OWNER, VOTER), OWNER, "cluster move");
    assertKept(List.of(OWNER, WITHOUT_VOTE), OWNER, "the last host that votes");
    assertKept(List.of(OWNER, WITHOUT_VOTE), WITHOUT_VOTE, "does not vote");
  }

  private static String summary(List<ClusterHost> hosts, boolean available, int spare) {
    return ClusterControl.summary(hosts, available, spare, Map.of());
  }

  @Test
  void theSummaryDoesNotBlameTheDiskForALinkageError() {
    String problem = ClassPathFault.describe(new IllegalStateException(new NoSuchFieldError("size"))).orElseThrow();
    assertThat(ClusterControl.summary(List.of(OWNER, VOTER, host("abc3", 3, true, true, false)), true, 0,
        Map.of("abc3", problem))).contains("NoSuchFieldError: size", "check the class path").doesNotContain("space");
  }

  @Test
  void theSummaryNamesAHostWhoseDiskIsFull() {
    List<ClusterHost> hosts = List.of(OWNER, VOTER, host("abc3", 3, true, true, false));
    assertThat(ClusterControl.summary(hosts, true, 0, Map.of("abc3", "its disk is full")))
        .contains("does not survive the loss of another host").contains("host abc3 (10.0.0.3:7880) keeps no copy now, "
            + "because its disk is full").contains("free some space");
    assertThat(ClusterControl.summary(hosts, true, 1, Map.of("abc3", "its disk is full")))
        .contains("survives the loss of any one host: host abc3");
  }

  @Test
  void theSummarySaysWhatMayBeLostAndWhatToDo() {
    ClusterHost third = host("abc3", 3, true, true, false);
    assertThat(summary(List.of(OWNER, VOTER, third), true, 1)).contains("survives the loss of any one");
    assertThat(summary(List.of(OWNER, VOTER, AWAY), true, 0)).contains("does not survive")
        .contains("2 of 3 hosts that vote are there").contains("Start the missing host");
    assertThat(summary(List.of(OWNER, VOTER), true, 0)).contains("takes three").contains("--join");
    assertThat(summary(List.of(OWNER, WITHOUT_VOTE), true, 0)).contains("holdfast cluster add");
    assertThat(summary(List.of(AWAY, host("x", 5, false, true, false), VOTER), false, 0))
        .contains("No majority: 1 of 3").contains("2 are needed").endsWith(Survival.RESCUE);
    assertThat(summary(List.of(VOTER, third), false, 0)).contains("There is no leader now");
    assertThat(summary(List.of(WITHOUT_VOTE), false, 0)).contains("has not begun");
  }
}
