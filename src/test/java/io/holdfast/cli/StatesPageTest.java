package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class StatesPageTest {
  @Test
  void theJavaOfTheGuideCompilesAndIsShort(@TempDir Path classes) throws Exception {
    List<String> blocks = Pattern.compile("```java\n(.*?)\n```", Pattern.DOTALL)
        .matcher(Files.readString(Path.of("docs/states.md"))).results().map(block -> block.group(1))
        .filter(block -> !block.contains("…")).collect(Collectors.toCollection(ArrayList::new));
    String ofAnswers = blocks.remove(blocks.size() - 1);
    assertThat(Files.readString(Path.of("src/test/java/io/holdfast/host/HostedAnswersTest.java")))
        .contains(ofAnswers.indent(4));
    assertThat(blocks).hasSize(7).allMatch(block -> block.lines().count() < 5);
    SourceCode.compile(classes, "orders.Order", Files.readString(Path.of("examples/orders-in-sql/orders/Order.java")));
    SourceCode.compile(classes, "orders.Guide", """
        package orders;
        import static orders.Order.Status.*;
        import io.holdfast.client.*;
        import io.vertx.core.Future;
        import java.time.*;
        class Guide {
          void upsert(Object change) {}
          void run(SharedObjects objects, io.holdfast.overview.StoredState item) {
        """ + String.join("\n", blocks) + "}}");
  }
}
