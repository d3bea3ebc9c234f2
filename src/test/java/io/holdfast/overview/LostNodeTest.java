package io.holdfast.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.overview.LostNode.Vote;
import io.holdfast.overview.Overview.Stuck;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LostNodeTest {
  private static final long HOUR_MS = 3_600_000;

  private static LostNode withObjects(String address, long agoMs, String... names) {
    return new LostNode(address, agoMs, List.of(names), names.length, true, Vote.NOT_MISSED);
  }

  private static LostNode voter(long agoMs, Vote vote) {
    return new LostNode("a:1", agoMs, List.of(), 0, true, vote);
  }

  private static List<String> texts(LostNode... reports) {
    return LostNode.findings(Stream.of(reports)).map(Stuck::text).toList();
  }

  @Test
  void whatSeveralHostsKnowOfANodeIsOneFinding() {
    assertThat(texts(withObjects("a:1", 9, "y"), voter(8, Vote.MISSED), withObjects("b:1", 1, "z"),
        voter(7, Vote.MISSED), withObjects("a:1", 9, "x"))).satisfiesExactly(
            text -> assertThat(text).contains("a:1 has left", "memory: x, y.").containsOnlyOnce("cluster remove a:1"),
            text -> assertThat(text).contains("b:1 has left", "memory: z.").doesNotContain("voter"));
  }

  @Test
  void aFindingLastsWhileTheVoteIsMissedAndOtherwiseTenMinutes() {
    assertThat(texts(withObjects("a:1", HOUR_MS, "x"))).isEmpty();
    assertThat(texts(withObjects("a:1", 2 * HOUR_MS, "earlier"), withObjects("a:1", HOUR_MS + 500, "x"),
        voter(HOUR_MS, Vote.MISSED))).singleElement().asString().contains("memory: x.");
  }

  @Test
  void withoutAQuorumNobodyIsToldToRemoveAVoter() {
    assertThat(texts(voter(0, Vote.MISSED), voter(0, Vote.NEEDED))).singleElement().asString()
        .contains("start it again").doesNotContain("remove");
  }
}
