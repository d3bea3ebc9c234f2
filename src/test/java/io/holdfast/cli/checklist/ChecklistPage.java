package io.holdfast.cli.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** The code blocks of a page. A test can take them only in their order. */
final class ChecklistPage {
  private final Deque<String> blocks = new ArrayDeque<>();

  /** @param language a pattern for the languages of the blocks to take */
  ChecklistPage(String file, String language) throws IOException {
    Pattern.compile("```(\\w*)\\n(.*?) *```", Pattern.DOTALL).matcher(Files.readString(Path.of(file)))
        .results().filter(block -> block.group(1).matches(language)).forEach(block -> blocks.add(block.group(2)));
  }

  /** The next block, which must contain this text. */
  String block(String part) {
    assertThat(blocks.peek()).as("the next block of the page").contains(part);
    return blocks.remove();
  }

  /** The commands of the next block, without their comments. */
  List<String> commands(String part) {
    return block(part).replace("\\\n", "").lines().map(line -> line.replaceFirst(" # .*", "").strip()).toList();
  }

  /** The same for a caller that takes each command by its position, and would skip a further one. */
  List<String> commands(String part, int count) {
    List<String> commands = commands(part);
    assertThat(commands).hasSize(count);
    return commands;
  }

  void skipTo(String part) {
    while (!blocks.element().contains(part)) {
      blocks.remove();
    }
  }

  void assertAllTaken() {
    assertThat(blocks).as("blocks that the test has not run").isEmpty();
  }
}
