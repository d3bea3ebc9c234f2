package io.holdfast.types.queue;

import io.holdfast.types.queue.QueueFact.Grouped;
import io.holdfast.types.state.UndoLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The groups of a queue's items, which are known by their arrival. One item of each group has the turn: it waits to be
 * taken, is leased, or is delayed for another try. The others that are due stand in line, the oldest first.
 */
final class QueueGroups {
  private static final Comparator<Grouped> IN_LINE = Comparator.comparing(Grouped::group)
      .thenComparingLong(Grouped::arrival);

  private final UndoLog undos;
  private final Map<Long, Grouped> members = new HashMap<>(0);
  private final Map<String, Long> turns = new HashMap<>(0); // who has it, by group
  private final NavigableSet<Grouped> lines = new TreeSet<>(IN_LINE); // of all groups

  QueueGroups(UndoLog undos) {
    this.undos = undos;
  }

  /** The group of an item; null if it has none. */
  String of(long arrival) {
    Grouped member = member(arrival);
    return member == null ? null : member.group();
  }

  /** The item that has the turn in the group of this one; {@link QueueState#NOBODY} if there is none. */
  long frontOf(long arrival) {
    return turns.getOrDefault(of(arrival), QueueState.NOBODY);
  }

  private Grouped member(long arrival) {
    return members.isEmpty() ? null : members.get(arrival);
  }

  // ---------------------------------------------------------------- change

  void join(Grouped member) {
    undos.put(members, member.arrival(), member);
  }

  /** Returns true if the item has no group, or gets or has the turn. Otherwise it stands in line. */
  boolean takeTurn(long arrival) {
    Grouped member = member(arrival);
    if (member == null) {
      return true;
    } else if (turns.getOrDefault(member.group(), arrival) == arrival) {
      undos.put(turns, member.group(), arrival);
      return true;
    }
    undos.add(lines, member);
    return false;
  }

  /** The item that has the turn gives it up, and stands in line. */
  void stepBack(long arrival) {
    undos.remove(turns, of(arrival));
    undos.add(lines, member(arrival));
  }

  /** The item is gone. Returns the one that gets its turn; {@link QueueState#NOBODY} if there is none. */
  long leave(long arrival) {
    Grouped member = members.isEmpty() ? null : undos.remove(members, arrival);
    if (member == null) {
      return QueueState.NOBODY;
    }
    undos.remove(lines, member);
    if (turns.getOrDefault(member.group(), QueueState.NOBODY) != arrival) {
      return QueueState.NOBODY;
    }
    Grouped next = lines.ceiling(new Grouped(0, member.group()));
    if (next == null || !next.group().equals(member.group())) {
      undos.remove(turns, member.group());
      return QueueState.NOBODY;
    }
    undos.remove(lines, next);
    undos.put(turns, next.group(), next.arrival());
    return next.arrival();
  }

  /** All items were dropped but these, which have the turn. */
  void dropAllBut(Stream<Long> arrivals) {
    if (!members.isEmpty()) {
      var kept = arrivals.map(members::get).filter(member -> member != null).toList();
      lines.stream().toList().forEach(member -> undos.remove(lines, member));
      undos.clear(members);
      undos.clear(turns);
      for (Grouped member : kept) {
        join(member);
        takeTurn(member.arrival());
      }
    }
  }

  /** Who has the turn follows from where the items are. */
  Stream<Grouped> snapshot() {
    return members.values().stream().sorted(Comparator.comparingLong(Grouped::arrival));
  }
}
