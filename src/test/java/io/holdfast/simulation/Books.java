package io.holdfast.simulation;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.FactSheet;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.simulation.Book.Stored;
import io.holdfast.value.StringValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The oracle of all workloads: each {@link Book} that each customer has had, as the log commits them. Every change must
 * be one booking, a closing, a migration that changes no meaning, or an edit that an operator has asked for.
 */
final class Books {
  /** An edit, which accepts the books before and after it. */
  private record Asked(String id, BiPredicate<Book, Book> fits) {
  }

  private final World world;
  private final Promises promises;
  private final Map<Long, FactSheet> sheets = new TreeMap<>(); // by incarnation
  private final Map<String, List<Book>> histories = new HashMap<>();
  private final Set<String> others = new HashSet<>(); // the actors that have facts here, but no books
  private final List<Asked> edits = new ArrayList<>();
  private final List<Consumer<BookChange>> watchers = new ArrayList<>();
  private final Map<String, Long> nextWorkMs = new HashMap<>(); // by customer; a run asks after each event

  Books(World world, Promises promises) {
    this.world = world;
    this.promises = promises;
    Customer.NAMES.forEach(name -> histories.put(name,
        new ArrayList<>(List.of(new Book(name, 0, null, new TreeMap<>())))));
    promises.watch(this::committed);
  }

  void watch(Consumer<BookChange> watcher) {
    watchers.add(watcher);
  }

  /** For the audit of actors that are no customers. */
  void keepFactsOf(List<String> actors) {
    others.addAll(actors);
  }

  List<Book> history(String actor) {
    return histories.get(actor);
  }

  Book of(String actor) {
    return history(actor).get(history(actor).size() - 1);
  }

  List<Book> all() {
    return Customer.NAMES.stream().map(this::of).toList();
  }

  /** This book and the customer's later books. A read that began at this book may show any of them. */
  Stream<Book> since(Book first) {
    return history(first.actor()).stream().skip(first.index());
  }

  /** Allows an operator's edit. Returns false if an equal edit is allowed already, so that ids would be ambiguous. */
  boolean allow(String id, Book seen, Book wanted) {
    // All absent states have the number 0, so a host cannot tell them apart (docs/states.md).
    return edits.stream().noneMatch(edit -> edit.fits.test(seen, wanted)) && edits.add(new Asked(id, (before, after) ->
        seen.actor().equals(before.actor()) && (seen == before || !seen.exists() && !before.exists())
            && wanted.meansTheSameAs(after)));
  }

  /** Allows an edit that turns this note of the state into the id, whatever else the customer has by then. */
  void allowNote(String id, String actor, String seen) {
    edits.add(new Asked(id, (before, after) -> before.actor().equals(actor) && before.hasNote(seen)
        && after.meansTheSameAs(before.withState(before.state().withNote(id)))));
  }

  /** When the next message, task, reminder or expiry of any customer is due, on the wall clock. */
  long nextWorkMs() {
    return nextWorkMs.isEmpty() ? ActorData.NEVER : Collections.min(nextWorkMs.values());
  }

  /** Returns true if the customer has no message, request, task or reminder that has yet to end. */
  boolean isAtRest(String actor) {
    return factsOf(actor, ActorFact.class)
        .noneMatch(fact -> fact instanceof ActorFact.MessageSent || fact instanceof ActorFact.ReminderSet);
  }

  /** The customer's facts of this kind that are still in force. */
  <T> Stream<T> factsOf(String actor, Class<T> kind) {
    return sheets.values().stream().filter(sheet -> sheet.actor.equals(actor)).flatMap(sheet -> sheet.all(kind));
  }

  Map<Long, FactSheet> sheetsIn(int partition) {
    Map<Long, FactSheet> own = new TreeMap<>(sheets);
    own.values().removeIf(sheet -> promises.layout().partitionOf(sheet.actor) != partition);
    return own;
  }

  private void committed(StoredRecord record) {
    FactSheet sheet = sheets.get(record.incarnation());
    String actor = sheet == null ? null : sheet.actor;
    if (record instanceof JournalRecord.Made made
        && (histories.containsKey(made.object()) || others.contains(made.object()))) {
      world.require(factsOf(made.object(), Object.class).findAny().isEmpty(),
          () -> made.object() + " is made again, though it has data");
      sheets.put(made.incarnation(), new FactSheet(made.object()));
    } else if (actor != null && record instanceof JournalRecord.Dropped) {
      world.require(sheet.parts.isEmpty(), () -> actor + " is dropped, though it has " + sheet.parts.keySet());
      sheets.remove(record.incarnation());
    } else if (others.contains(actor) && record instanceof StoredRecord.Turn turn) {
      turn.facts().forEach(fact -> sheet.apply(FactObject.STORED.facts().decode(fact)));
    } else if (actor != null && record instanceof StoredRecord.Turn turn) {
      Book before = of(actor);
      Book after = before;
      boolean isOnlyBookkeeping = true;
      for (byte[] bytes : turn.facts()) {
        Object fact = FactObject.STORED.facts().decode(bytes);
        after = apply(after, fact);
        sheet.apply(fact);
        world.require(!(fact instanceof ActorFact.MessageFailed failed) || failed.op().equals("accept"),
            () -> actor + " keeps " + fact);
        isOnlyBookkeeping &= fact instanceof ActorFact.AnswersStored || fact instanceof ActorFact.StateNumbered
            || fact instanceof ActorFact.EntriesMixed || fact instanceof ActorFact.ReminderSet;
      }
      nextWorkMs.put(actor, sheet.nextWorkMs());
      if (turn.stamp() != null && !isOnlyBookkeeping) {
        changed(turn.stamp(), before, new Book(actor, before.index() + 1, after.state(), after.lines()));
      } else {
        world.require(after == before, () -> actor + " has a change that its history would not show");
      }
    }
  }

  private static Book apply(Book book, Object fact) {
    if (fact instanceof ActorFact.StateSet set) {
      return book.withState(Stored.of(set.version(), set.state()));
    } else if (fact instanceof ActorFact.EntriesCounted counted && counted.space() == 0) {
      return book.deleted().withState(book.state());
    } else if (fact instanceof ActorFact.EntriesWritten written) {
      SortedMap<String, Stored> lines = new TreeMap<>(book.lines());
      written.removed().forEach(key -> lines.remove(((StringValue) key).value()));
      written.put().forEach(entry -> lines.put(((StringValue) entry.get(0)).value(),
          Stored.of(written.version(), entry.get(1))));
      return new Book(book.actor(), book.index(), book.state(), lines);
    }
    return fact instanceof ActorFact.Deleted ? book.deleted() : book;
  }

  private void changed(TurnStamp stamp, Book before, Book after) {
    history(after.actor()).add(after);
    Optional<String> id = explain(stamp.operation(), before, after);
    world.note("the log has " + after.actor() + "." + stamp.operation() + " " + id.orElse("") + ": " + after.state());
    world.require(id.isPresent(), () -> stamp.operation() + " has changed the books wrongly\nfrom " + before + "\nto "
        + after);
    id.filter(own -> !own.isEmpty()).ifPresent(promises::ran);
    id.map(own -> new BookChange(stamp.operation(), own, stamp.timeMs(), before, after))
        .ifPresent(change -> watchers.forEach(watcher -> watcher.accept(change)));
  }

  /** Returns the id of a right change, and nothing for a wrong change. */
  private Optional<String> explain(String operation, Book before, Book after) {
    return switch (operation) {
      case "close" -> Optional.of("").filter(none -> after.meansTheSameAs(before.deleted()));
      case StateCalls.MIGRATE -> Optional.of("").filter(none -> after.meansTheSameAs(before));
      case StateCalls.MEND, StateCalls.MEND_ENTRY, StateCalls.REVERT ->
          edits.stream().filter(edit -> edit.fits.test(before, after)).map(Asked::id).findFirst();
      default -> after.lines().keySet().stream() // also an id that is booked again, which Promises then reports
          .filter(id -> after.lines().get(id) != before.lines().get(id))
          .filter(id -> after.meansTheSameAs(before.withBooking(id))).findFirst();
    };
  }
}
