package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.preflight.Review;
import io.holdfast.actor.preflight.Reviewer;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.state.StateCalls.Migrate;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesMixed;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * One step of the migration of one actor: the class converts its state and a page of its entries. Each step is a turn,
 * so the actor serves between them. The cursor says where the migration is, and the host keeps nothing for it.
 *
 * <p>If the entries need several steps, a first pass only tries their conversion. So a conversion that throws leaves
 * the whole actor as it was.
 */
@ApiStatus.Internal
public final class ActorMigration {
  /** A class in Java converts a page on the event loop, so pages are small. */
  private static final int PAGE_ENTRIES = 512;
  private static final int PAGE_BYTES = 128 << 10;
  private static final long LONGEST_QUESTION_MS = 10_000;

  /**
   * The next step begins in the entries of this name.
   *
   * @param after the key that it begins behind
   * @param stores false in the first pass
   */
  record EntryCursor(String name, Optional<Value> after, boolean stores) {
  }

  private final ActorSite home;
  private final Call call;
  private final ActorCode code;
  private final Migrate asked;
  private final EntryCursor from;
  private final Map<String, List<StoredEntry>> page = new TreeMap<>();
  private EntryCursor next; // null if the page has the last entry
  private int read;
  private long readBytes;
  private int changed;

  ActorMigration(ActorSite home, Call call, ActorCode code) {
    this.home = home;
    this.call = call;
    this.code = code;
    asked = StateCalls.argument(call, Migrate.class);
    from = asked.after().map(ActorMigration::cursorOf).orElse(new EntryCursor("", Optional.empty(), false));
  }

  private static EntryCursor cursorOf(Value given) {
    try {
      EntryCursor cursor = JavaValues.toJava(given, EntryCursor.class);
      Objects.requireNonNull(cursor.name);
      return cursor;
    } catch (RuntimeException malformed) {
      throw new BadArguments("'after' is not the 'next' of a step; pass that as it is, or begin without it");
    }
  }

  /**
   * Decides what a migration has the type store.
   *
   * @param to the version that was asked for; 0 for that of the latest class
   * @param running the classes of the type, at least one
   * @return {@code to} if later classes have to downgrade to it, else 0
   * @throws BadArguments if the classes cannot store that version
   */
  public static long versionToStore(String type, long to, List<ClassVersion> running) {
    long latest = running.stream().mapToLong(ClassVersion::version).max().orElseThrow();
    if (latest == 0) {
      throw new BadArguments("the workers of " + type + " cannot migrate; let them answer $version and $migrate");
    } else if (to > latest) {
      throw new BadArguments("the class of " + type + " has version " + latest + ", so it cannot store version " + to
          + "; deploy that version first");
    } else if (to > 0 && running.stream().anyMatch(one -> one.version() > to && !one.downgrades())) {
      throw new BadArguments("the class of " + type + " has no downgrade, so it cannot store version " + to + "; "
          + "deploy one that has. In Java, it implements Downgrade. In Python, it has the classmethod downgrade(), and "
          + "downgrade_with() for all entries that have upgrade_with()");
    }
    return to < latest ? to : 0;
  }

  Future<StateEdit> step() {
    ActorData data = home.data();
    if (asked.version() < (isTrial() ? 0 : 1)) {
      throw new BadArguments("'version' is 1 or more; pass what begin_migration has returned");
    } else if (code == null && isTrial()) {
      throw nothingToCheck();
    } else if (code == null) {
      throw new Unavailable("'" + home.name() + "' was not migrated: "
          + home.classes().missing(ActorNames.type(home.name())));
    } else if (data.state() == null) {
      return Future.succeededFuture(isTrial() ? reviewed(List.of()) : edit(List.of(), false));
    }
    return readPage(data.entries().values().stream().filter(one -> one.name().compareTo(from.name) >= 0).iterator())
        .map(all -> new StoredValues(data.state(), data.sorted(), page))
        .compose(given -> isTrial() ? tryOut(given) : convert(given));
  }

  private boolean isTrial() {
    return call.operation().equals(StateCalls.TRY_MIGRATION);
  }

  private Future<StateEdit> convert(StoredValues given) {
    return StateEdit.onLoop(home, code.convert(given, asked.version(), call.deadlineMs())).compose(converted -> {
      if (from.stores || asked.after().isEmpty() && next == null) {
        return store(converted);
      }
      changesOf(converted); // which refuses values that cannot be stored
      changed = 0;
      next = next == null ? new EntryCursor("", Optional.empty(), true) : next;
      return Future.succeededFuture(edit(List.of(), false));
    });
  }

  private Future<StateEdit> tryOut(StoredValues given) {
    long version = asked.version() > 0 ? asked.version() : home.classes().versionOf(home.actorClass().name());
    return StateEdit.onLoop(home, Future.succeededFuture()
        .compose(now -> code.tryMigration(given, version, call.deadlineMs()))
        .recover(why -> why instanceof Unavailable ? unlessNoClassStores(why) : Future.failedFuture(why))).map(all -> {
          Reviewer reviewer = new Reviewer(home.actorClass().schema(), home.knownSchemas());
          List<Review> reviews = new ArrayList<>();
          if (asked.after().isEmpty()) {
            reviews.add(reviewer.ofState(home.name(), given.state().version(), given.state().state(), all.get(0)));
          }
          Iterator<Trial> trials = all.listIterator(1);
          page.forEach((name, own) ->
              own.forEach(entry -> reviews.add(reviewer.ofEntry(home.name(), name, entry, trials.next()))));
          return reviewed(reviews);
        });
  }

  private StateEdit reviewed(List<Review> reviews) {
    return new StateEdit(List.of(), JavaValues.toValue(new MigrationTrial(
        reviews.stream().map(JavaValues::toValue).toList(), Optional.ofNullable(next).map(JavaValues::toValue))));
  }

  /** The caller repeats what is unavailable, which would not help then. */
  private Future<List<Trial>> unlessNoClassStores(Throwable why) {
    return home.actorClass().latestVersion(question -> home.host().deliver(question, false),
        home.clock().nowMs() + LONGEST_QUESTION_MS).compose(latest -> {
          if (latest == null) {
            throw nothingToCheck();
          }
          versionToStore(home.actorClass().name(), asked.version(), List.of(latest));
          return Future.failedFuture(why);
        });
  }

  private BadArguments nothingToCheck() {
    return new BadArguments("no class of '" + home.name() + "' runs, so nothing can be tried; deploy one");
  }

  private Future<Void> readPage(Iterator<EntriesCounted> names) {
    if (next != null || !names.hasNext()) {
      return Future.succeededFuture();
    }
    EntriesCounted counted = names.next();
    if (read >= PAGE_ENTRIES || readBytes >= PAGE_BYTES) {
      next = new EntryCursor(counted.name(), Optional.empty(), from.stores);
      return Future.succeededFuture();
    }
    KeyRange rest = from.after.filter(key -> counted.name().equals(from.name)).map(EntryBytes::key)
        .map(KeyRange.ALL::after).orElse(KeyRange.ALL);
    return StateEdit.onLoop(home, home.entries().scan(new Space(home.incarnation(), counted.space()),
        new Asked(rest, false, PAGE_ENTRIES - read, PAGE_BYTES - readBytes), List.of())).compose(found -> {
          page.put(counted.name(), found.entries().stream().map(EntryBytes::shown).toList());
          read += found.entries().size();
          readBytes += found.bytes();
          if (found.hasMore()) {
            next = new EntryCursor(counted.name(), Optional.of(EntryBytes.keyOf(found.lastKey())), from.stores);
          }
          return readPage(names);
        });
  }

  /** A downgrade may lose something, so what has the earlier version already does not pass through it. */
  private boolean isDowngraded(long version) {
    return version == asked.version() && version == home.classes().storedVersion(home.actorClass().name());
  }

  private EntryEffects changesOf(StoredValues converted) {
    EntryEffects entries = new EntryEffects(home, null, asked.version(), false);
    converted.entries().forEach((name, all) -> {
      for (int i = 0; i < all.size(); i++) {
        StoredEntry before = page.get(name).get(i);
        if (before.version() != asked.version()
            || !isDowngraded(before.version()) && !StateEdit.isSame(before.value(), all.get(i).value())) {
          entries.write(name, before.key(), all.get(i).value());
          changed++;
        }
      }
    });
    return entries;
  }

  private Future<StateEdit> store(StoredValues converted) {
    List<ActorFact> ofState = isDowngraded(home.data().state().version()) ? List.of()
        : StateEdit.factsOfState(home, converted);
    EntryEffects entries = changesOf(converted);
    return StateEdit.onLoop(home, entries.settle()).map(settled -> {
      List<ActorFact> facts = new ArrayList<>();
      for (ActorPart part : ActorPart.values()) {
        facts.addAll(switch (part) {
          case STATE -> ofState;
          case ENTRIES -> factsOf(entries, converted);
          case REMINDERS, MESSAGES, TASKS, FAILED_MESSAGES, ANSWERS -> List.of(); // they have no version
        });
      }
      return edit(facts, !ofState.isEmpty());
    });
  }

  private List<ActorFact> factsOf(EntryEffects settled, StoredValues converted) {
    List<ActorFact> facts = new ArrayList<>(settled.facts());
    converted.entries().keySet().stream().filter(name -> next == null || !next.name.equals(name))
        .forEach(name -> finish(home.data().entries().get(name), facts));
    return facts;
  }

  /** Adds the facts which say that all entries of this name have the version now. */
  private void finish(EntriesCounted stored, List<ActorFact> facts) {
    String name = stored.name();
    if (stored.version() != asked.version()
        && facts.stream().noneMatch(fact -> fact instanceof EntriesCounted now && now.name().equals(name))) {
      facts.add(new EntriesCounted(name, stored.space(), stored.textKeys(), asked.version(), stored.size(),
          stored.bytes()));
    }
    facts.remove(new EntriesMixed(name, true));
    if (home.data().hasMixedEntries(name)) {
      facts.add(new EntriesMixed(name, false));
    }
  }

  private StateEdit edit(List<ActorFact> facts, boolean stateChanged) {
    return new StateEdit(facts, JavaValues.toValue(new MigrationStep(stateChanged, changed, read,
        Optional.ofNullable(next).map(JavaValues::toValue))));
  }
}
