package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.value.DictValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gives a value that another version of a class may have written the reader's names and defaults. */
final class Resolver extends Walk {
  /** The innermost first. */
  final List<Misfit> misfits = new ArrayList<>();
  /** Those in values whose form Jackson decides. */
  final List<Misfit> unchecked = new ArrayList<>();
  /** Null unless a call has null for a primitive of a bean, which Jackson would read as 0 or false. */
  Place nullPrimitive;
  /** Null unless two keys of a map have become the same. */
  Place repeatedKey;

  private final ReadFor purpose;
  private final Supplier<List<Type>> versions;
  private final BinaryOperator<Value> copied;

  Resolver(ReadFor purpose, Supplier<List<Type>> versions, BinaryOperator<Value> copied) {
    this.purpose = purpose;
    this.versions = versions;
    this.copied = copied;
  }

  private OtherVersions others(Place at) {
    return at == null ? new OtherVersions(versions.get()) : others(at.outer()).in(at.container(), at.key());
  }

  @Override
  protected Value visit(Value value, Type declared, Place at) {
    if (declared.isLeaf() || value == Value.none()) {
      return value;
    }
    if (!(declared.core() instanceof Union union)) {
      return super.visit(value, declared, at);
    } else if (!union.isUnchecked()) {
      Type member = union.choose(value);
      return super.visit(value, member instanceof Union ? byFormerTag(value, union, member, at) : member, at);
    }
    Resolver inner = new Resolver(purpose, List::of, copied);
    Value read = inner.visit(value, union.choose(value), at);
    unchecked.addAll(inner.misfits);
    unchecked.addAll(inner.unchecked);
    nullPrimitive = nullPrimitive != null ? nullPrimitive : inner.nullPrimitive;
    return inner.repeatedKey == null ? read : value;
  }

  /** A later version may have renamed one of the reader's members. */
  private Type byFormerTag(Value value, Union union, Type otherwise, Place at) {
    return union.members().stream().filter(each -> each instanceof Fields its && its.tagIn(value) != null
        && others(at).in(value, its.tag().name()).formerConstants(its.tagIn(value)).anyMatch(its.tagValue()::equals))
        .findFirst().orElse(otherwise);
  }

  @Override
  protected Value single(Value value, Type type, Place at) {
    if (!(type instanceof Constants constants) || constants.has(value)) {
      return value;
    }
    return constants.hasOrHad(value) ? constants.byFormer.get(value)
        : others(at).formerConstants(value).filter(constants::has).findFirst().orElse(value);
  }

  @Override
  protected Value items(Value container, Type type, Place at) {
    return type.isLeaf() || type instanceof Items items && items.item().isLeaf() ? container
        : copied.apply(container, super.items(container, type, at));
  }

  @Override
  protected Value map(Value map, Type type, Place at) {
    return type.isLeaf() || type instanceof Mapping its && its.keys().isLeaf() && its.values().isLeaf() ? map
        : copied.apply(map, super.map(map, type, at));
  }

  @Override
  protected void repeated(Place at) {
    repeatedKey = at;
  }

  @Override
  protected Value recordAsKey(TupleValue key, Fields fields, Place at) {
    int count = fields.componentsIn(key).items().size();
    DictValue given = fields.owner().isBean() ? null
        : fields.recordOf(key, count == fields.components().size() ? null : others(at).of(key).namesOf(count));
    DictValue read = given == null ? null : record(given, fields, at);
    return read == given || !read.entries().keySet().containsAll(fields.names()) ? key : fields.keyOf(read);
  }

  @Override
  protected DictValue record(DictValue stored, Fields fields, Place at) {
    if (purpose == ReadFor.CALL && fields.owner().isBean()) {
      stored.entries().forEach((name, value) -> {
        Field field = value == Value.none() ? fields.findGiven(name) : null;
        if (field != null && field.omitted() != null) {
          nullPrimitive = new Place(at, stored, fields, name);
        }
      });
    }
    if (!fields.areExactlyIn(stored)) {
      Map<Value, Value> read = new LinkedHashMap<>();
      misfits.add(match(stored, fields, at, read));
      return new DictValue(read);
    }
    Map<Value, Value> changed = null;
    for (Field field : fields.all()) {
      if (!field.type().isLeaf()) {
        Value read = field(stored, field.name(), field, fields, at);
        if (read != stored.entries().get(field.name())) {
          changed = changed != null ? changed : new LinkedHashMap<>(stored.entries());
          changed.put(field.name(), read);
        }
      }
    }
    return changed == null ? stored : new DictValue(changed);
  }

  Value field(DictValue stored, Value storedName, Field field, Fields fields, Place at) {
    return visit(stored.entries().get(storedName), field.type(), new Place(at, stored, fields, storedName));
  }

  /** Matches the fields of a value with those of a record that has others, and puts the result into {@code read}. */
  Misfit match(DictValue stored, Fields fields, Place at, Map<Value, Value> read) {
    OtherVersions others = others(at).of(stored);
    List<Value> unknown = new ArrayList<>();
    List<Value> unused = new ArrayList<>();
    List<Value> empty = new ArrayList<>(); // of the names that no version has
    // One annotated name would make the conversion take the whole record for the annotated form.
    Function<Field, Value> nameOf = fields.components().stream().anyMatch(each -> stored.entries()
        .containsKey(each.plainName()) && fields.get(each.plainName()) == null) ? Field::plainName : Field::name;
    stored.entries().forEach((name, value) -> {
      Field own = fields.get(name);
      Field field = own != null ? own : fields.components().stream()
          .filter(each -> !each.isIn(stored.entries()) && !each.isIn(read))
          .filter(each -> each.formerly().contains(name) || others.formerNames(name).anyMatch(each.name()::equals)
              || purpose.takesSpellings() && fields.spelled(name) == each)
          .findFirst().orElse(null);
      if (field != null) {
        read.put(own != null ? name : nameOf.apply(field), field(stored, name, field, fields, at));
      } else if (fields.readsUndeclared(name) || purpose == ReadFor.KEPT_ANSWER && fields.computes(name)) {
        read.put(name, fields.find(name) == null ? value : field(stored, name, fields.find(name), fields, at));
      } else {
        read.put(name, value);
        if (!others.isDefault(name, value)) {
          (purpose.isStored() || !fields.owner().takesUnknown() || others.have(name) ? unknown : unused).add(name);
        } else if (!others.have(name) && !fields.owner().takesUnknown()) {
          empty.add(name);
        }
      }
    });
    List<Field> absent = fields.components().stream().filter(each -> !each.isIn(read)).toList();
    if (purpose == ReadFor.CALL && !absent.isEmpty()) { // then it is a typo, and not the field of a newer caller
      unknown.addAll(empty);
    }
    List<Field> missing = absent.stream().filter(each -> !each.mayBeOmitted()).collect(Collectors.toList());
    Field successor = (purpose.isStored() ? absent : missing).stream()
        .filter(each -> unknown.stream().anyMatch(name -> !others.haveBoth(name, each.name())))
        .max(Comparator.comparing(Field::isRequired)).orElse(null);
    missing.stream().filter(each -> each.absent() != null && switch (purpose) {
      case RENAMING -> false;
      case SEARCH -> successor == null;
      case KEPT_ANSWER -> successor == null && !others.allHave(each);
      default -> true;
    }).forEach(each -> read.put(nameOf.apply(each), each.absent()));
    return new Misfit(at, fields, others, unknown, unused, missing, successor);
  }
}
