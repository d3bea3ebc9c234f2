package io.holdfast.actor.state;

import io.holdfast.actor.state.StatePath.StatePart;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.SortKey;
import io.holdfast.schema.Type;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** A part of each state that a search sorts by or adds up. It belongs to the state that has matched last. */
@ApiStatus.Internal
public final class StateColumn {
  final StateCondition reader;

  StateColumn(StateCondition reader) {
    this.reader = reader;
  }

  /** Throws {@link BadArguments} if the class declares something else. */
  public void requireSortable() {
    if (!mayBe(SortKey::isSortable)) {
      throw new BadArguments("cannot sort by '" + reader.path + "': it is not one value with an order; choose a "
          + "number, a text, a time, a flag or an enum that is in no list");
    }
  }

  /** Throws {@link BadArguments} if the class declares something else. */
  public void requireNumber() {
    if (!mayBe(type -> isNumber(type.kind()))) {
      throw noNumber("it is not one number");
    }
  }

  private boolean mayBe(Predicate<Type> isFit) {
    return reader.isAsStored || !reader.path.entersList(reader.view.schema.state())
        && declared().alternatives().stream().anyMatch(isFit.or(Type.ANYTHING::equals));
  }

  private Type declared() {
    return reader.isAsStored ? Type.ANYTHING : reader.path.findIn(reader.view.schema.state());
  }

  private static boolean isNumber(ScalarKind kind) {
    return kind == ScalarKind.WHOLE || kind == ScalarKind.REAL || kind == ScalarKind.DECIMAL;
  }

  private BadArguments noNumber(String why) {
    return new BadArguments("cannot add up '" + reader.path + "': " + why + "; choose a part that the class declares "
        + "as a number, and that is in no list");
  }

  /** The kind of a sum without any number. */
  public ScalarKind kindOfZero() {
    return isNumber(declared().kind()) ? declared().kind() : ScalarKind.WHOLE;
  }

  /** Gives its numbers, each a {@code BigDecimal}, or a {@code Double} that is not finite. */
  public void addTo(BiConsumer<Number, ScalarKind> sum) {
    for (StatePart stored : reader.latest) {
      StatePart part = stored.unwrapped();
      if (typeOf(part) instanceof Type.Single type && type.read(part.value()) instanceof Number number) {
        sum.accept(number, type.kind());
      } else if (part.value() != null && part.value() != Value.none()) {
        throw noNumber("a state has a value of the type " + part.value().typeName() + " there");
      }
    }
  }

  /** Its {@link SortKey}, ascending. */
  public String key() {
    StatePart part = reader.latest.size() == 1 ? reader.latest.get(0).unwrapped() : null;
    if (reader.view.isOfPlainClass && !reader.mayBeUnknown && part != null && part.value() instanceof StringValue
        && !(part.member() instanceof Type.Single)) {
      throw new BadArguments("cannot sort by '" + reader.path + "': it is stored as text, but may be a decimal or a "
          + "time. Declare its field as a String, a BigDecimal or an Instant, or write ? behind the name to sort text");
    }
    return SortKey.of(part != null && typeOf(part) instanceof Type.Single type ? type.key(type.read(part.value()))
        : null);
  }

  /** The declared type if the value fits it, and else what the value is. */
  private static Type typeOf(StatePart part) {
    return part.value() != null && part.member() instanceof Type.Single declared && declared.read(part.value()) != null
        ? declared : ScalarKind.typeOf(part.value());
  }
}
