package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.cluster.Membership.Seed;
import io.holdfast.host.objects.StopStage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is a host. Those in capitals have no data directory. The first that is there is this one. */
class FoundersTest {
  private static Founders founders(String listed, String there, int expected) {
    Map<String, Peer> hosts = there.chars().mapToObj(Character::toString).collect(Collectors.toMap(Function.identity(),
        node -> new Peer(true, Character.isUpperCase(node.charAt(0)) ? "" : node, "", 0, "", false, expected,
            node + ":1", "", 0, 0, "", "", false, false, HostClasses.UNKNOWN, Share.NONE, Optional.empty(),
            Map.of(), Peer.HostPhase.SERVING,
            StopStage.NONE, List.of())));
    List<Seed> seeds = listed.chars().mapToObj(Character::toString)
        .map(node -> new Seed(node + ":1", there.contains(node) ? node : "")).toList();
    return new Founders(there.substring(0, 1), hosts, seeds, expected);
  }

  @ParameterizedTest
  @CsvSource({"abc, abc, 3, abc", "abc, ab, 3, ''", "bc, abc, 3, bca", "a, bca, 3, abc", "'', cab, 3, cab",
      "abcde, cde, 3, cde", "abcdef, def, 3, ''", "abcdef, fab, 3, abf", "abcdefghi, abc, 3, abc",
      "abcM, abc, 3, abc", "MNOabc, abcMNO, 3, abc", "abcde, defg, 3, ''", "abc, c, 1, c", "aabc, abc, 3, abc"})
  void theFoundersIncludeMostOfThoseThatDecide(String listed, String there, int expected, String first) {
    Founders founders = founders(listed, there, expected);
    assertThat(founders.areThere() ? String.join("", founders.first()) : "").isEqualTo(first);
  }

  @Test
  void aHostConsentsOnlyToFoundersThatMeetItsOwnList() {
    List<String> same = List.of("a:1", "b:1", "c:1", "d:1", "e:1");
    assertThat(founders("abcde", "abcdef", 3).objection(List.of("a", "b", "f"), same)).isPresent();
    assertThat(founders("abcde", "abcdef", 3).objection(List.of("a", "b", "e"), same)).isEmpty();
    assertThat(founders("cdefab", "cabdef", 3).objection(List.of("a", "b", "c"), same)).as("all are there").isEmpty();
    assertThat(founders("cdefab", "cab", 3).objection(List.of("a", "b", "c"), same)).isPresent();
  }

  @Test
  void hostsThatAreEnoughButNotTheRightOnesSayWhomToStart() {
    assertThat(founders("abcdef", "cde", 3).whoIsMissing().orElseThrow())
        .contains("most of the hosts at a:1, b:1, c:1", "Start those at a:1, b:1, or take them out of --join");
  }
}
