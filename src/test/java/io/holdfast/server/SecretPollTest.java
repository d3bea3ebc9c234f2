package io.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who draws the secret of a cluster, and whose secret the others take. */
class SecretPollTest {
  private static final String ONE = "1".repeat(64);
  private static final String TWO = "2".repeat(64);
  private static final byte[] KEY = {'k'};

  private static Standing empty(String node) {
    return new Standing(node, true, "", false, null, null);
  }

  private static SecretPoll poll(Standing own, Standing... others) {
    return new SecretPoll(own, List.of(others), 0, 0, true);
  }

  /** The nodes that would draw, if all see each other. */
  private static List<String> drawing(int expected, Standing... all) {
    return Stream.of(all).filter(own -> poll(own, Stream.of(all).filter(other -> other != own)
        .toArray(Standing[]::new)).letsDraw(expected)).map(Standing::node).toList();
  }

  @Test
  void oneVoterDrawsWhenAllAreThere() {
    assertThat(drawing(3, empty("b"), empty("a"))).isEmpty();
    assertThat(drawing(3, empty("b"), empty("a"), new Standing("c", false, "", false, null, null))).isEmpty();
    assertThat(drawing(3, empty("b"), empty("a"), empty("c"))).containsExactly("a");
    assertThat(drawing(1, empty("b"), empty("a"))).containsExactly("a");
  }

  @Test
  void storedObjectsAndKeysDecideWhoDraws() {
    Standing withKey = new Standing("b", true, "", true, null, null);
    assertThat(drawing(2, empty("a"), withKey)).containsExactly("b");
    assertThat(drawing(3, empty("a"), withKey, empty("c").inCluster("x"))).containsExactly("c");
  }

  @Test
  void nobodyDrawsBesideHostsThatMayHaveASecret() {
    assertThat(new SecretPoll(empty("a"), List.of(), 1, 0, false).letsDraw(1)).isFalse();
    assertThat(new SecretPoll(empty("a"), List.of(), 0, 1, false).letsDraw(1)).isFalse();
    assertThat(poll(empty("a"), empty("b").with(ONE, KEY)).letsDraw(1)).isFalse();
  }

  @Test
  void secretOfALogOutranksOneThatWasOnlyDrawn() {
    Standing drawn = empty("b").with(ONE, KEY);
    Standing begun = empty("c").inCluster("x").with(TWO, KEY);
    assertThat(poll(empty("a"), drawn, begun).offer(Optional.of(ONE))).contains(begun);
    assertThat(poll(drawn, begun).isOutvoted()).isTrue();
    assertThat(poll(empty("b").with(TWO, KEY), begun).isOutvoted()).isFalse();
    assertThat(poll(drawn.inCluster("y"), begun).isOutvoted()).isFalse();
  }

  @Test
  void hostDoesNotGuessBetweenTwoClusters() {
    Standing first = empty("b").inCluster("x").with(ONE, KEY);
    Standing second = empty("c").inCluster("y").with(TWO, KEY);
    SecretPoll poll = poll(empty("a"), first, second);
    assertThat(poll.offer(Optional.empty())).isEmpty();
    assertThat(poll.obstacle("secretFile")).get().asString().contains("two clusters");
    assertThat(poll.offer(Optional.of(TWO))).contains(second);
    assertThat(poll(empty("a").inCluster("y"), first, second).offer(Optional.empty())).contains(second);
    assertThat(poll(empty("a").inCluster("z"), first).offer(Optional.empty())).isEmpty();
  }

  @Test
  void malformedAnswersAreRefusedAndNoTextShowsTheSecret() {
    Standing good = empty("a").with(ONE, KEY);
    assertThat(Standing.of("a", good.toJson())).usingRecursiveComparison().isEqualTo(good);
    assertThat(poll(good).toString()).doesNotContain(ONE);
    for (JsonObject bad : List.of(new JsonObject(), good.toJson().put("secret", ONE + "1"),
        good.toJson().put("key", new byte[0]), good.toJson().put("key", new byte[10_000]))) {
      assertThatThrownBy(() -> Standing.of("a", bad)).isInstanceOf(RuntimeException.class);
    }
  }
}
