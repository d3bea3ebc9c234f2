package io.holdfast.host.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuestRightsTest {
  private static final Pattern TOPIC = Pattern.compile("@(?:Message\\.)?Topic\\(\"(.+?)\"\\)");

  /** If a new message makes this fail, decide whether a node without the secret needs it for a call. */
  @Test
  void eachMessageIsEitherAllowedOrKnownToBeForHostsOnly() throws IOException {
    Set<String> topics = new HashSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        TOPIC.matcher(Files.readString(file)).results().forEach(found -> topics.add(found.group(1)));
      }
    }

    assertThat(topics).containsAll(GuestRights.TOPICS);
    assertThat(topics).filteredOn(topic -> !GuestRights.allow(topic + "@1")).containsExactlyInAnyOrder(
        "found.prepare", "found.accept", "node.vote", "node.leave", "node.next", "owner", "partition.move",
        "backup.hold", "backup.release", "backup.read", "backup.keep", "backup.end", "erase.mark", "erase.first-mark",
        "name.lose", "name.age", "name.yield", "name.moved", "name.own", "move.part", "move.sessions", "move.commit",
        "session.check", "session.displaced", "session.presence", "session.ended", "session.inherit",
        "session.settle-here", "session.hint", "session.last", "messages.floor", "messages.ask-floor",
        "tasks.pace", "tasks.throttled", "schemas.stored");
  }
}
