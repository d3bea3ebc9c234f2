package io.holdfast.actor.outbox;

import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogIndex.Receiver;
import io.holdfast.journal.format.Pauses;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides which tasks an operator has paused. A pause always covers whole {@link BacklogLine}s, so a paused task never
 * fills the window of one that may run.
 */
@ApiStatus.Internal
public final class PausedTasks {
  static final String REASON = "an operator has paused it; 'holdfast top' shows how to resume it";

  private PausedTasks() {
  }

  /** Whether this task of a type that runs in workers is paused. */
  public static boolean include(String type, String function, Pauses pauses, KnownSchemas schemas) {
    return include(new LineKey(type, Receiver.TASK, type + "." + function, function), pauses, schemas);
  }

  static boolean include(LineKey line, Pauses pauses, KnownSchemas schemas) {
    return !pauses.names().isEmpty() && (pauses.coverType(line.senderType()) || pauses.has(line.destination())
        || namesOf(line, schemas).anyMatch(pauses::has));
  }

  /** INTERFACE.METHOD in Java, and TYPE.FUNCTION in workers. A task that is renamed must stay paused. */
  private static Stream<String> namesOf(LineKey line, KnownSchemas schemas) {
    boolean isOfWorkers = line.destination().startsWith(line.senderType() + ".");
    String owner = isOfWorkers ? line.senderType() : line.destination();
    String task = isOfWorkers ? line.destination().substring(owner.length() + 1) : line.operation();
    Stream<String> aliases = schemas.of(owner).stream().flatMap(version -> version.tasks().entrySet().stream())
        .map(each -> Stream.concat(Stream.of(each.getKey()), each.getValue().formerly().stream()).toList())
        .filter(names -> names.contains(task)).flatMap(List::stream);
    return Stream.concat(Stream.of(task), aliases).map(name -> owner + "." + name);
  }
}
