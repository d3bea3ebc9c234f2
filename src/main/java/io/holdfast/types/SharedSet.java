package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * A set with the operations of Python's. Any value that Python can hash can be a member, and members are equal as in
 * Python: 1, 1.0 and True are one member, and the set keeps the first. Unlike in Python, members keep the order in
 * which they were added. A call that fails changes nothing. Errors are those of CPython 3.13: {@code Failed} with the
 * type {@code KeyError} or {@code TypeError}. The argument of a {@code KeyError} is the member.
 *
 * <p>{@code others} is a list of lists, tuples, sets, dicts (their keys), texts (their characters) or bytes (their
 * numbers). nan equals nothing, so it is never found again, and each one that is added is a member of its own. A set
 * has at most 10,000,000 members; more fail with {@code TooLarge}.
 *
 * @param <V> the class of the members; {@link Value} for any value
 */
@SharedType(value = "set", python = "set", doc = "A set with every operation of Python's. Members keep the order in "
    + "which they were added. Any hashable value can be a member; 1, 1.0 and true are the same member. At most "
    + "10,000,000 members; more fail with TooLarge.")
public interface SharedSet<V> {

  @Operation(value = "Adds a member. Does nothing if the set has it already.", python = "add", grows = true)
  Future<Void> add(V member);

  @Operation(value = "Adds a member. Returns true if the set did not have it.", grows = true)
  Future<Boolean> addIfAbsent(V member);

  @Operation(value = "Removes the member if the set has it.", python = "discard", shrinks = true)
  Future<Void> discard(V member);

  @Operation(value = "Removes the member if the set has it. Returns true if it did.", shrinks = true)
  Future<Boolean> removeIfPresent(V member);

  @Operation(value = "Removes the member. Fails with KeyError if the set does not have it.", python = "remove",
      shrinks = true)
  Future<Void> remove(V member);

  @Operation(value = "Removes and returns the newest member. Fails with KeyError if the set is empty.", python = "pop",
      shrinks = true)
  Future<V> pop();

  @Operation(value = "Removes all members.", python = "clear", shrinks = true)
  Future<Void> clear();

  @Operation(value = "Returns true if the set has the member. A set is looked up as a frozenset.",
      reads = true, python = "__contains__")
  Future<Boolean> contains(V member);

  @Operation(value = "Returns the number of members.", reads = true, python = "__len__")
  Future<Integer> length();

  @Operation(value = "Returns the members as a set.", reads = true, python = "copy")
  Future<SetValue> copy();

  @Operation(value = "Returns the members as a list, oldest first.", reads = true, python = "__iter__")
  Future<List<V>> members();

  @Operation(value = "Returns members from this offset on, up to most; an empty list after the last. Returns at most "
      + "10,000, and fewer if they are large, so that the answer fits a frame. Removing a member moves later ones up "
      + "by one.", reads = true)
  Future<List<V>> range(@Default("0") int offset, @Default("1000") int most);

  @Operation(value = "Returns a page of up to most members that ends before this offset, or the last page, as a "
      + "tuple of the page's offset and a list. Clients call it by themselves when the whole does not fit a frame.",
      reads = true)
  Future<TupleValue> rangeBefore(@Default("null") Optional<Integer> offset, @Default("1000") int most);

  @Operation(value = "Adds the members of all others.", python = "update", grows = true)
  Future<Void> update(@Default("[]") List<Value> others);

  @Operation(value = "Removes the members that are not in all of the others.", python = "intersection_update")
  Future<Void> intersectionUpdate(@Default("[]") List<Value> others);

  @Operation(value = "Removes the members that are in any of the others.", python = "difference_update")
  Future<Void> differenceUpdate(@Default("[]") List<Value> others);

  @Operation(value = "Removes the members that are also in the other, and adds those that are only there.",
      python = "symmetric_difference_update", grows = true)
  Future<Void> symmetricDifferenceUpdate(Value other);

  @Operation(value = "Returns the members of this set and of all others, as a set. Does not change this set.",
      reads = true, python = "union")
  Future<SetValue> union(@Default("[]") List<Value> others);

  @Operation(value = "Returns the members that are also in all of the others, as a set. Does not change this set.",
      reads = true, python = "intersection")
  Future<SetValue> intersection(@Default("[]") List<Value> others);

  @Operation(value = "Returns the members that are in none of the others, as a set. Does not change this set.",
      reads = true, python = "difference")
  Future<SetValue> difference(@Default("[]") List<Value> others);

  @Operation(value = "Returns the members that are either in this set or in the other, but not in both, as a set. Does "
      + "not change this set.", reads = true, python = "symmetric_difference")
  Future<SetValue> symmetricDifference(Value other);

  @Operation(value = "Returns true if no member is in the other.", reads = true, python = "isdisjoint")
  Future<Boolean> isdisjoint(Value other);

  @Operation(value = "Returns true if all members are in the other.", reads = true, python = "issubset")
  Future<Boolean> issubset(Value other);

  @Operation(value = "Returns true if the set has all members of the other.", reads = true, python = "issuperset")
  Future<Boolean> issuperset(Value other);

  @Operation(value = "Returns this set combined with the other by the operator | & - or ^, as a set. Does not change "
      + "this set. Fails with TypeError if the other is not a set or frozenset.",
      reads = true, python = {"__or__", "__and__", "__sub__", "__xor__"})
  Future<SetValue> combine(String operator, Value other);

  @Operation(value = "Returns the other combined with this set by the operator | & - or ^, as a set or frozenset like "
      + "the other. Does not change this set. Fails with TypeError if the other is not a set or frozenset.",
      reads = true, python = {"__ror__", "__rand__", "__rsub__", "__rxor__"})
  Future<SetValue> combineOver(String operator, Value other);

  @Operation(value = "Combines this set with the other by the operator | & - or ^, and keeps the result. This is "
      + "Python's |= &= -= and ^=. Fails with TypeError if the other is not a set or frozenset.",
      python = {"__ior__", "__iand__", "__isub__", "__ixor__"}, grows = true)
  Future<Void> combineInPlace(String operator, Value other);

  @Operation(value = "Compares this set with another value. The operator is == or !=, or < <= > >= for subsets and "
      + "supersets. Fails with TypeError for < <= > >= if the other is not a set or frozenset.",
      reads = true, python = {"__eq__", "__ne__", "__lt__", "__le__", "__gt__", "__ge__"})
  Future<Boolean> compare(String operator, Value other);

  @Operation(value = "Returns the set as Python writes it, oldest member first, cut after 1,048,576 characters.",
      reads = true, python = {"__repr__", "__str__"})
  Future<String> repr();
}
