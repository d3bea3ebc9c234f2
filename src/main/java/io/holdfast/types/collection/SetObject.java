package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.object.Mergeable;
import io.holdfast.object.SharedObject;
import io.holdfast.types.SharedSet;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.DictValue;
import io.holdfast.value.Hashing;
import io.holdfast.value.Iteration;
import io.holdfast.value.Ordering;
import io.holdfast.value.Repr;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A set. Its operations return copies, because the reply is written later and perhaps on another thread. */
@ApiStatus.Internal
public final class SetObject extends Nestable<SetObject.SetFact> implements SharedSet<Value>, Mergeable {
  /** The most members. */
  static final int MAX_MEMBERS = 10_000_000;

  sealed interface SetFact permits Added, AddedAll, Removed, RemovedAll, LastRemoved, Cleared {
  }

  record Added(Value member) implements SetFact {
  }

  record AddedAll(List<Value> members) implements SetFact {
  }

  record Removed(Value member) implements SetFact {
  }

  /** All of them were there. */
  record RemovedAll(List<Value> members) implements SetFact {
  }

  record LastRemoved() implements SetFact {
  }

  record Cleared() implements SetFact {
  }

  private final OrderedEntries entries = OrderedEntries.ofKeys(undos);

  /** A set that stands inside another object. */
  static SetObject inside(SetValue set) {
    SetObject object = new SetObject();
    object.entries.makeRoom(set.members().size());
    set.members().forEach(member -> object.entries.put(member, null));
    object.nest();
    return object;
  }

  @Override
  SetValue value() {
    return new SetValue(set(), false);
  }

  // ---------------------------------------------------------------- one member

  @Override
  public Future<Void> add(Value member) {
    addIfAbsent(member);
    return DONE;
  }

  @Override
  public Future<Boolean> addIfAbsent(Value member) {
    if (has(Hashing.requireHashable(member))) {
      return Future.succeededFuture(false);
    }
    requireRoom(1);
    decide(new Added(OrderedEntries.storable(member)));
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Void> discard(Value member) {
    removeIfPresent(member);
    return DONE;
  }

  @Override
  public Future<Boolean> removeIfPresent(Value member) {
    if (!has(sought(member))) {
      return Future.succeededFuture(false);
    }
    decide(new Removed(member));
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Void> remove(Value member) {
    if (!has(sought(member))) {
      throw DictObject.keyError(member);
    }
    decide(new Removed(member));
    return DONE;
  }

  @Override
  public Future<Value> pop() {
    int last = entries.last();
    if (last < 0) {
      throw DictObject.keyError(Value.of("pop from an empty set"));
    }
    Value member = entries.key(last);
    decide(new LastRemoved());
    return Future.succeededFuture(member);
  }

  @Override
  public Future<Void> clear() {
    if (entries.size() > 0) {
      decide(new Cleared());
    }
    return DONE;
  }

  @Override
  public Future<Boolean> contains(Value member) {
    return Future.succeededFuture(has(sought(member)));
  }

  /** CPython looks for a set as for the frozenset of its members; nothing else that is unhashable may be asked for. */
  private static Value sought(Value member) {
    return member instanceof SetValue ? member : Hashing.requireHashable(member);
  }

  private boolean has(Value member) {
    boolean has = entries.find(member) >= 0;
    if (!has) {
      requireAbsent(entries, member);
    }
    return has;
  }

  // ---------------------------------------------------------------- all of them

  @Override
  public Future<Integer> length() {
    return Future.succeededFuture(entries.size());
  }

  @Override
  public Future<SetValue> copy() {
    return Future.succeededFuture(value());
  }

  @Override
  public Future<List<Value>> members() {
    return Future.succeededFuture(entries.keys());
  }

  @Override
  public Future<List<Value>> range(int offset, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(
        entries.from(entries.at(offset)).mapToObj(entries::key).takeWhile(room::admits).toList());
  }

  @Override
  public Future<TupleValue> rangeBefore(Optional<Integer> offset, int most) {
    return Future.succeededFuture(Bulk.before(offset, most, entries.size(),
        last -> entries.backFrom(last).mapToObj(entries::key)));
  }

  @Override
  public Future<String> repr() {
    return Future.succeededFuture(Repr.of(value()));
  }

  private Set<Value> set() {
    Set<Value> all = new LinkedHashSet<>(entries.size() * 4 / 3 + 1);
    entries.forEach((member, none) -> all.add(member));
    return all;
  }

  // ---------------------------------------------------------------- with others

  @Override
  public Future<Void> update(List<Value> others) {
    Set<Value> added = new LinkedHashSet<>();
    for (Value other : others) {
      for (Value member : hashable(other)) {
        if (!has(member)) {
          added.add(OrderedEntries.storable(member));
        }
      }
    }
    requireComparable(entries, added);
    become(List.of(), added);
    return DONE;
  }

  @Override
  public Future<Void> intersectionUpdate(List<Value> others) {
    retain(intersectionWith(others));
    return DONE;
  }

  @Override
  public Future<Void> differenceUpdate(List<Value> others) {
    retain(differenceFrom(others));
    return DONE;
  }

  @Override
  public Future<Void> symmetricDifferenceUpdate(Value other) {
    List<Value> removed = new ArrayList<>();
    Set<Value> added = new LinkedHashSet<>();
    for (Value member : distinct(other)) {
      if (has(member)) {
        removed.add(member);
      } else {
        added.add(OrderedEntries.storable(member));
      }
    }
    become(removed, added);
    return DONE;
  }

  /** Removes what is not in a part of this set. */
  private void retain(Set<Value> kept) {
    List<Value> removed = new ArrayList<>();
    boolean findable = true;
    for (Value member : entries.keys()) {
      if (!kept.contains(member)) {
        removed.add(member);
        findable = findable && !OrderedEntries.hasNan(member);
      }
    }
    if (findable) {
      become(removed, Set.of());
    } else { // a fact cannot name a nan
      clear();
      become(List.of(), kept);
    }
  }

  private void become(List<Value> removed, Set<Value> added) {
    requireRoom((long) added.size() - removed.size());
    SetFact addition = new AddedAll(List.copyOf(added));
    if (!removed.isEmpty()) {
      admit(addition); // or a refusal would leave half of the change
      decide(new RemovedAll(removed));
    }
    if (!added.isEmpty()) {
      decide(addition);
    }
  }

  @Override
  public Future<SetValue> union(List<Value> others) {
    Set<Value> union = set();
    others.forEach(other -> union.addAll(distinct(other)));
    return result(union);
  }

  @Override
  public Future<SetValue> intersection(List<Value> others) {
    return result(intersectionWith(others));
  }

  @Override
  public Future<SetValue> difference(List<Value> others) {
    return result(differenceFrom(others));
  }

  @Override
  public Future<SetValue> symmetricDifference(Value other) {
    return result(combined("^", set(), distinct(other)));
  }

  private Set<Value> intersectionWith(List<Value> others) {
    Set<Value> common = set();
    others.forEach(other -> common.retainAll(other instanceof SetValue ? distinct(other) : found(common, other)));
    return common;
  }

  /** What of the members is in the other. CPython looks at no more of it when it has found them all. */
  private Set<Value> found(Set<Value> members, Value other) {
    Set<Value> found = new LinkedHashSet<>();
    for (Value member : Iteration.of(other)) {
      has(Hashing.requireHashable(member)); // which refuses a lookalike
      if (members.contains(member) && found.add(member) && found.size() == members.size()) {
        break;
      }
    }
    return found;
  }

  private Set<Value> differenceFrom(List<Value> others) {
    Set<Value> left = set();
    others.forEach(other -> distinct(other).forEach(left::remove));
    return left;
  }

  @Override
  public Future<Boolean> isdisjoint(Value other) {
    for (Value member : Iteration.of(other)) { // CPython looks at one after another, and at none behind the answer
      if (has(Hashing.requireHashable(member))) {
        return Future.succeededFuture(false);
      }
    }
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Boolean> issubset(Value other) {
    Set<Value> own = set();
    return Future.succeededFuture(other instanceof SetValue ? distinct(other).containsAll(own)
        : found(own, other).size() == own.size());
  }

  @Override
  public Future<Boolean> issuperset(Value other) {
    for (Value member : Iteration.of(other)) { // as isdisjoint
      if (!has(Hashing.requireHashable(member))) {
        return Future.succeededFuture(false);
      }
    }
    return Future.succeededFuture(true);
  }

  @Override
  public Future<SetValue> combine(String operator, Value other) {
    return result(combined(operator, set(), operand(operator, "", other, true).members()));
  }

  @Override
  public Future<SetValue> combineOver(String operator, Value other) {
    SetValue left = operand(operator, "", other, false);
    Set<Value> all = combined(operator, new LinkedHashSet<>(left.members()), set());
    return Future.succeededFuture(new SetValue(all, left.frozen()));
  }

  /** Changes the left set to the result, and returns it. */
  private static Set<Value> combined(String operator, Set<Value> left, Set<Value> right) {
    switch (operator) {
      case "|" -> left.addAll(right);
      case "&" -> left.retainAll(right);
      case "-" -> right.forEach(left::remove);
      default -> right.stream().filter(member -> !left.remove(member)).toList().forEach(left::add);
    }
    return left;
  }

  @Override
  public Future<Void> combineInPlace(String operator, Value other) {
    SetValue right = operand(operator, "=", other, true);
    return switch (operator) {
      case "|" -> update(List.of(right));
      case "&" -> intersectionUpdate(List.of(right));
      case "-" -> differenceUpdate(List.of(right));
      default -> symmetricDifferenceUpdate(right);
    };
  }

  private SetValue operand(String operator, String suffix, Value other, boolean right) {
    if (!List.of("|", "&", "-", "^").contains(operator)) {
      throw new BadArguments("'operator' is one of | & - ^");
    }
    if (other instanceof SetValue set) {
      requireComparable(entries, set.members());
      return set;
    }
    String kind = other.typeName();
    throw new Failed("TypeError", "unsupported operand type(s) for " + operator + suffix + ": '"
        + (right ? "set' and '" + kind : kind + "' and 'set") + "'");
  }

  @Override
  public Future<Boolean> compare(String operator, Value other) {
    if (other instanceof SetValue set) {
      requireComparable(entries, set.members());
    }
    return Future.succeededFuture(Ordering.test(value(), operator, other));
  }

  private static Future<SetValue> result(Set<Value> members) {
    if (members.size() > MAX_MEMBERS) {
      throw tooMany(members.size());
    }
    return Future.succeededFuture(new SetValue(members, false));
  }

  private static List<Value> hashable(Value other) {
    List<Value> members = Iteration.of(other);
    if (!(other instanceof SetValue || other instanceof DictValue)) {
      members.forEach(Hashing::requireHashable);
    }
    return members;
  }

  private Set<Value> distinct(Value other) {
    Set<Value> members = other instanceof SetValue set ? set.members() : new LinkedHashSet<>(hashable(other));
    requireComparable(entries, members);
    return members;
  }

  private void requireRoom(long more) {
    if (entries.size() + more > MAX_MEMBERS) {
      throw tooMany(entries.size() + more);
    }
  }

  static TooLarge tooMany(long members) {
    return new TooLarge("a set has at most " + MAX_MEMBERS + " members, results included; this would have " + members
        + ". Split it over several sets");
  }

  // ---------------------------------------------------------------- facts

  @Override
  void addedBy(SetFact fact, Consumer<Value> each) {
    if (fact instanceof Added added) {
      each.accept(added.member());
    } else if (fact instanceof AddedAll added) {
      added.members().forEach(each);
    }
  }

  @Override
  protected void change(SetFact fact) {
    if (fact instanceof Added added) {
      entries.put(added.member, null);
    } else if (fact instanceof AddedAll added) {
      added.members.forEach(member -> entries.put(member, null));
    } else if (fact instanceof Removed removed) {
      entries.remove(entries.find(removed.member));
    } else if (fact instanceof RemovedAll removed) {
      removed.members.forEach(member -> entries.remove(entries.find(member)));
    } else if (fact instanceof LastRemoved) {
      entries.remove(entries.last());
    } else {
      entries.clear();
    }
  }

  @Override
  protected SetFact removal(SetFact fact) {
    return fact instanceof LastRemoved ? new Added(entries.key(entries.last())) : null;
  }

  @Override
  protected boolean takeBack(SetFact removal) {
    if (entries.find(((Added) removal).member()) < 0) { // else somebody has added it again
      commit(removal);
    }
    return true;
  }

  @Override
  protected Stream<SetFact> snapshot() {
    return entries.from(entries.after(-1, 0)).mapToObj(entries::key).map(Added::new);
  }

  @Override
  public Stream<Runnable> unionWith(SharedObject<?> younger) {
    return ((SetObject) younger).snapshot().map(Added.class::cast).map(added -> () -> {
      if (!has(added.member())) {
        commit(added);
      }
    });
  }

  @Override
  protected long itemCount() {
    return entries.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("length", Value.of(entries.size()));
  }
}
