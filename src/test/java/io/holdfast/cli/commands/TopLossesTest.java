package io.holdfast.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.overview.Loss;
import io.holdfast.overview.LostNode;
import io.holdfast.overview.NodeView;
import io.holdfast.overview.Overview.Node;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.overview.OverviewBuilder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@code holdfast top} names the objects of a lost node in one line, for as long as the host remembers them. */
class TopLossesTest {
  private static List<String> linesWithNames(long agoMs) {
    List<String> names = List.of("book", "desk");
    List<Loss> losses = names.stream().map(name -> new Loss(name, "object", Loss.Outcome.DROPPED, LostNode.WHAT, 1,
        agoMs, "The node at a:1 has left the cluster with 2 objects.")).toList();
    NodeView view = new NodeView(new Node("n", "b:1", true, 0, 0, true, ""), 0, 0, List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of(), losses, List.of(), List.of(), List.of(),
        Optional.of(List.of(new LostNode("a:1", agoMs, names, 2, false, LostNode.Vote.NOT_MISSED))));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    TopCommand.print(new PrintStream(out, true, StandardCharsets.UTF_8),
        new OverviewBuilder(List.of(view), new Thresholds(1, 1)).build(0, "n", 12));
    return out.toString(StandardCharsets.UTF_8).lines().filter(line -> names.stream().anyMatch(line::contains))
        .toList();
  }

  @Test
  void atFirstThatLineIsTheFinding() {
    assertThat(linesWithNames(7_000)).singleElement().asString()
        .startsWith("NODE LEFT 7 s ago: Node a:1 has left the cluster. Lost with its memory: book, desk.");
  }

  @Test
  void laterItIsAmongTheLosses() {
    assertThat(linesWithNames(3_600_000)).singleElement().asString().startsWith("Lost ").contains("book, desk", "a:1");
  }
}
