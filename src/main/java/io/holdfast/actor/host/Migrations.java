package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.state.ActorMigration;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which version each type of actors stores. A class serves until it is rolled back, so a migration to an
 * earlier version first has it store that version. This ends with a migration forwards, or when other code has
 * replaced the last later class. The leader of partition 0 decides, on the core's thread.
 *
 * <p>Corrected code must not lose detail through its downgrade. So a class or worker that starts during a rollback has
 * to be <i>admitted</i> before it stores anything. The rollback continues if the code has the fingerprint of code that
 * has begun it, or if an admitted later class still runs. Otherwise it ends.
 */
final class Migrations {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.host.objects.Migrations");
  private static final long LONGEST_QUESTION_MS = 10_000;

  /** Is answered with the version that the type stores. {@code to} is 0 for that of the latest class. */
  @Message.Topic("migration.begin")
  private record BeginMigration(String type, long to) implements Message<Long> {
  }

  /** Is answered with the record of the type, once the rollback is known to go on, or has ended. */
  @Message.Topic("migration.admit")
  private record AdmitCode(String type, Long fingerprint) implements Message<TypeSchemas> {
  }

  private record ClassAdmission(ActorClass code, Future<?> decided) {
  }

  /** Is answered with null if no such class of the type runs. Without {@code onlyAdmitted}, it admits the class. */
  @Message.Topic("migration.class")
  private record AskForClass(String type, Boolean onlyAdmitted) implements Message<ClassVersion> {
  }

  private final ActorClasses classes;
  private final SchemaRegistry schemas;
  private final Directory directory;
  private final Scheduler clock;
  private final Consumer<Call> router;
  private final Set<String> beingChecked = new HashSet<>();
  private final Map<String, Long> begun = new HashMap<>(); // how many migrations of each type
  private final Map<String, ClassAdmission> admissions = new ConcurrentHashMap<>(); // of this host's classes, by type

  Migrations(ActorClasses classes, SchemaRegistry schemas, Directory directory, Scheduler clock,
      Consumer<Call> router) {
    this.classes = classes;
    this.schemas = schemas;
    this.directory = directory;
    this.clock = clock;
    this.router = router;
    directory.answerAsLeader(BeginMigration.class, partition -> (from, said) -> decide(said.type, said.to));
    directory.answer(AskForClass.class, (from, said) -> classHere(said.type, Boolean.TRUE.equals(said.onlyAdmitted)));
    directory.answerAsLeader(AdmitCode.class, partition -> (from, said) -> hasBegun(said.type, said.fingerprint)
        ? Future.succeededFuture(schemas.committed(said.type)) : endUnlessLaterClassRuns(said.type));
    classes.admitWith(schemas::whenCurrent, this::admit);
  }

  /** Gives the version that the type stores from now on, when all hosts know it. Callable from any thread. */
  Future<Long> begin(String type, Optional<Long> to) {
    if (to.orElse(1L) < 1) {
      throw new BadArguments("versions start at 1; leave 'to' out for the version of the class");
    }
    return directory.askLeader(0, new BeginMigration(type, to.orElse(0L)));
  }

  /** A host that this one takes for gone may still lead a partition, and would not hear of the decision. */
  private Future<Long> decide(String type, long to) {
    Future<?> led = directory.partitions() == 1 ? Future.succeededFuture() : directory.whenAllLed();
    return clock.here(led).compose(all -> runningClasses(type, false)).compose(running -> {
      if (running.isEmpty()) {
        throw classes.find(type) == null ? new NoSuchObject("there is nothing to migrate: " + classes.missing(type))
            : new Unavailable("no worker has the class of " + type + "; start one, and try again");
      } else if (schemas.refusal() != null) {
        throw new Unavailable("the migration has not begun: " + schemas.refusal());
      }
      long stored = ActorMigration.versionToStore(type, to, running);
      List<Long> downgraders = stored == 0 ? List.of() : running.stream()
          .filter(one -> one.version() > stored).map(ClassVersion::fingerprint)
          .filter(its -> its != null && its >= 0).distinct().toList();
      begun.merge(type, 1L, Long::sum);
      return schemas.change(type, before -> storing(before, stored, downgraders))
          .map(to > 0 ? to : running.stream().mapToLong(ClassVersion::version).max().orElseThrow());
    });
  }

  private static TypeSchemas storing(TypeSchemas before, long version, List<Long> downgraders) {
    return new TypeSchemas(before.name(), before.revision() + 1, before.schemas(), version, downgraders);
  }

  /** Whether the code with this fingerprint has begun the present rollback. */
  private boolean hasBegun(String type, Long fingerprint) {
    return fingerprint != null && schemas.committed(type).downgraders().contains(fingerprint);
  }

  /** Completes when code that has just started may store values of the type. Callable from any thread. */
  Future<?> admit(String type, Long fingerprint) {
    return clock.ask(() -> directory.askLeader(0, new AdmitCode(type, fingerprint))).transform(answer -> {
      if (answer.failed()) {
        return Future.failedFuture(new Unavailable("the call had no effect, because this host cannot learn whether the "
            + "rollback of " + type + " goes on (" + answer.cause().getMessage() + "); try again in a moment"));
      }
      schemas.adopt(answer.result());
      return Future.succeededFuture();
    });
  }

  /** The pool admits workers, one by one. Two threads may ask at once, which does no harm. */
  private Future<?> admit(ActorClass code) {
    if (isAdmitted(code)) {
      return Future.succeededFuture();
    }
    ClassAdmission known = admissions.get(code.name());
    if (known == null || known.code != code || known.decided.failed()) {
      known = admissions.merge(code.name(), new ClassAdmission(code, admit(code.name(), code.fingerprint())),
          (other, own) -> other.code == code && !other.decided.failed() ? other : own);
    }
    return known.decided;
  }

  private boolean isAdmitted(ActorClass code) {
    ClassAdmission known = admissions.get(code.name());
    return code instanceof WorkerClass || known != null && known.code == code && known.decided.succeeded();
  }

  /** A class that does not answer counts as stopped: to end a rollback early loses nothing. */
  private Future<TypeSchemas> endUnlessLaterClassRuns(String type) {
    long stored = classes.storedVersion(type);
    Long migration = begun.get(type);
    Future<?> goesOn = stored == 0 ? Future.succeededFuture() : Future.any(askHosts(type, true).stream()
        .map(answer -> answer.expecting(one -> one != null && one.version() > stored)).toList());
    return clock.here(goesOn).<Void>mapEmpty().recover(none -> end(type, migration))
        .map(decided -> schemas.committed(type));
  }

  /** Ends the rollback, unless another migration has begun since that one. */
  private Future<Void> end(String type, Long migration) {
    if (!Objects.equals(migration, begun.get(type)) || classes.storedVersion(type) == 0) {
      return Future.succeededFuture();
    } else if (schemas.refusal() != null) {
      return Future.failedFuture(new Unavailable(schemas.refusal()));
    }
    log.info("other code has replaced the code that downgraded {} to version {}, so each class stores its own version "
        + "again. If the rollback is not finished, repeat 'holdfast migrate --to'", type, classes.storedVersion(type));
    return schemas.change(type, now -> storing(now, 0, List.of())).<Void>mapEmpty() // a silent host learns it later
        .recover(why -> classes.storedVersion(type) == 0 ? Future.succeededFuture() : Future.failedFuture(why));
  }

  /** Call this every second. */
  void look() {
    admissions.values().removeIf(known -> classes.find(known.code.name()) != known.code);
    for (TypeSchemas type : schemas.all()) {
      if (type.storedVersion() > 0) {
        Optional.ofNullable(classes.find(type.name())).ifPresent(this::admit);
        if (directory.decides() && beingChecked.add(type.name())) {
          endIfStopped(type.name(), type.storedVersion()).onComplete(done -> beingChecked.remove(type.name()));
        }
      }
    }
  }

  private Future<Void> endIfStopped(String type, long stored) {
    Long migration = begun.get(type);
    return clock.here(runningClasses(type, true).compose(running -> {
      // While no class runs, its workers may only be cut off. Whichever code comes first decides.
      boolean hasStopped = !running.isEmpty() && running.stream().allMatch(one -> one.version() <= stored);
      return hasStopped && directory.decides() ? end(type, migration) : Future.succeededFuture();
    }));
  }

  private Future<List<ClassVersion>> runningClasses(String type, boolean onlyAdmitted) {
    List<Future<ClassVersion>> answers = askHosts(type, onlyAdmitted);
    return clock.here(Future.all(answers))
        .map(all -> answers.stream().map(Future::result).filter(Objects::nonNull).toList());
  }

  private List<Future<ClassVersion>> askHosts(String type, boolean onlyAdmitted) {
    List<Future<ClassVersion>> answers = new ArrayList<>(List.of(classHere(type, onlyAdmitted)));
    directory.otherHosts().forEach(host -> answers.add(directory.ask(host, new AskForClass(type, onlyAdmitted))));
    return answers;
  }

  private Future<ClassVersion> classHere(String type, boolean onlyAdmitted) {
    ActorClass code = classes.find(type);
    if (code != null && !onlyAdmitted) {
      admissions.put(type, new ClassAdmission(code, Future.succeededFuture()));
    }
    return code == null || !isAdmitted(code) && !hasBegun(type, code.fingerprint()) ? Future.succeededFuture()
        : code.latestVersion(router, clock.nowMs() + LONGEST_QUESTION_MS);
  }
}
