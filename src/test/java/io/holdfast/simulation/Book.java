package io.holdfast.simulation;

import io.holdfast.model.JavaValues;
import io.holdfast.overview.StoredState;
import io.holdfast.simulation.Customer.Sum;
import io.holdfast.value.Value;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the log has of one customer, after one of its changes.
 *
 * @param index how many changes the customer has had
 * @param state null if the customer has none
 */
record Book(String actor, int index, Stored state, SortedMap<String, Stored> lines) {
  /** A state or an entry, as a class of this version has stored it. */
  record Stored(long version, Sum sum) {
    static Stored of(long version, Value value) {
      return new Stored(version, JavaValues.toJava(value, Sum.class));
    }

    /** Returns what the value means, whatever its version is. */
    Sum inCents() {
      return version == 1 ? sum.inCents() : sum;
    }

    long euros() {
      return inCents().inEuros().amount();
    }

    Stored in(long other) {
      return new Stored(other, other == 1 ? inCents().inEuros() : inCents());
    }

    Stored withNote(String note) {
      return new Stored(version, new Sum(sum.amount(), sum.bookings(), note));
    }

    Value value() {
      return JavaValues.toValue(sum);
    }
  }

  boolean exists() {
    return state != null;
  }

  boolean hasNote(String note) {
    return exists() && state.sum.note().equals(note);
  }

  Book deleted() {
    return new Book(actor, index, null, new TreeMap<>());
  }

  Book withState(Stored next) {
    return new Book(actor, index, next, lines);
  }

  Book withLine(String id, Stored line) {
    SortedMap<String, Stored> next = new TreeMap<>(lines);
    next.put(id, line);
    return new Book(actor, index, state, next);
  }

  Book withBooking(String id) {
    Sum line = new Sum(Customer.amountOf(id), 1, "").inCents();
    Sum total = exists() ? state.inCents() : new Sum(0, 0, "");
    return withLine(id, new Stored(2, line))
        .withState(new Stored(2, new Sum(total.amount() + line.amount(), total.bookings() + 1, total.note())));
  }

  /** The state, and then the entries. */
  Stream<Stored> values() {
    return Stream.concat(Stream.ofNullable(state), lines.values().stream());
  }

  boolean hasOnlyVersion(long version) {
    return values().allMatch(value -> value.version == version);
  }

  /** Returns true if the two books differ at most in the versions of their values. */
  boolean meansTheSameAs(Book other) {
    return lines.keySet().equals(other.lines.keySet())
        && values().map(Stored::inCents).toList().equals(other.values().map(Stored::inCents).toList());
  }

  boolean isShownBy(StoredState read) {
    return Objects.equals(state, read.state().map(value -> Stored.of(read.version(), value)).orElse(null))
        && read.entries().map(sizes -> sizes.get(Customer.LINES)).orElse(0L) == lines.size();
  }

  Customer.Statement statement() {
    return new Customer.Statement(exists() ? state.euros() : 0,
        lines.keySet().stream().collect(Collectors.toMap(id -> id, id -> lines.get(id).euros())));
  }
}
