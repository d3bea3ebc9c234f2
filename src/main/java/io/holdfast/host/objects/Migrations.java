package io.holdfast.host.objects;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.state.ActorMigration;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides which version each type of actors stores. A class serves until it is rolled back, so a migration to an
 * earlier version first has it store that version. This ends with a migration forwards, or when only classes of that
 * version or earlier ones run, so that the next deployment stores its own version. The leader of partition 0 decides,
 * on the core's thread.
 */
@ApiStatus.Internal
public final class Migrations {
  private static final long LONGEST_QUESTION_MS = 10_000;

  /** Is answered with the version that the type stores. {@code to} is 0 for that of the latest class. */
  @Message.Topic("migration.begin")
  private record BeginMigration(String type, long to) implements Message<Long> {
  }

  /** Is answered with null if no class of the type runs. */
  @Message.Topic("migration.class")
  private record AskForClass(String type) implements Message<ClassVersion> {
  }

  private final ActorClasses classes;
  private final SchemaRegistry schemas;
  private final Directory directory;
  private final Scheduler clock;
  private final Consumer<Call> router;
  private final Set<String> beingChecked = new HashSet<>();

  Migrations(ActorClasses classes, SchemaRegistry schemas, Directory directory, Scheduler clock,
      Consumer<Call> router) {
    this.classes = classes;
    this.schemas = schemas;
    this.directory = directory;
    this.clock = clock;
    this.router = router;
    directory.answerAsLeader(BeginMigration.class, partition -> (from, said) -> decide(said.type, said.to));
    directory.answer(AskForClass.class, (from, said) -> classHere(said.type));
  }

  /** Gives the version that the type stores from now on, when all hosts know it. Callable from any thread. */
  public Future<Long> begin(String type, Optional<Long> to) {
    if (to.orElse(1L) < 1) {
      throw new BadArguments("versions start at 1; leave 'to' out for the version of the class");
    }
    return directory.askLeader(0, new BeginMigration(type, to.orElse(0L))).recover(why -> Future.failedFuture(
        why instanceof NoSuchOperation ? new Unavailable("the leader is too old to migrate; upgrade all hosts") : why));
  }

  private Future<Long> decide(String type, long to) {
    return runningClasses(type).compose(running -> {
      if (running.isEmpty()) {
        throw classes.find(type) == null ? new NoSuchObject("there is nothing to migrate: " + classes.missing(type))
            : new Unavailable("no worker has the class of " + type + "; start one, and try again");
      } else if (schemas.refusal() != null) {
        throw new Unavailable("the migration has not begun: " + schemas.refusal());
      }
      long stored = ActorMigration.versionToStore(type, to, running);
      return schemas.change(type, before -> storing(before, stored))
          .map(to > 0 ? to : running.stream().mapToLong(ClassVersion::version).max().orElseThrow());
    });
  }

  private static TypeSchemas storing(TypeSchemas before, long version) {
    return new TypeSchemas(before.name(), before.revision() + 1, before.schemas(), version);
  }

  /** Call this every second. */
  public void look() {
    for (TypeSchemas type : schemas.all()) {
      if (type.storedVersion() > 0 && directory.decides() && beingChecked.add(type.name())) {
        runningClasses(type.name()).onComplete(running -> {
          beingChecked.remove(type.name());
          // Without any class, the later one may only be restarting.
          if (running.succeeded() && !running.result().isEmpty() && directory.decides() && schemas.refusal() == null
              && running.result().stream().allMatch(one -> one.version() <= type.storedVersion())) {
            schemas.change(type.name(), now -> now.revision() == type.revision() ? storing(now, 0) : now);
          }
        });
      }
    }
  }

  private Future<List<ClassVersion>> runningClasses(String type) {
    List<Future<ClassVersion>> answers = new ArrayList<>(List.of(classHere(type)));
    directory.otherHosts().forEach(host -> answers.add(directory.ask(host, new AskForClass(type))));
    return clock.here(Future.all(answers))
        .map(all -> answers.stream().map(Future::result).filter(Objects::nonNull).toList());
  }

  private Future<ClassVersion> classHere(String type) {
    ActorClass code = classes.find(type);
    return code == null ? Future.succeededFuture() : code.latestVersion(router, clock.nowMs() + LONGEST_QUESTION_MS);
  }
}
