package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Positions;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the parts of a writer's schema whose values a reader with another schema would decline or misread. It follows
 * the rule of {@link ReadPolicy}, for values that do not exist yet.
 */
@ApiStatus.Internal
public final class SchemaComparison {
  private static final int MOST_DIFFERENCES = 10;

  /** How a part differs. */
  public enum DifferenceKind {
    /** The reader needs a field that the writer lacks. */
    MISSING_FIELD,
    /** The reader would lose a field. */
    UNKNOWN_FIELD,
    /** The reader lacks a constant, or a member of a union. */
    UNKNOWN_CHOICE,
    OTHER_TYPE,
    /** A component of a record has another position, and the record is in a set or is the key of a map. */
    MOVED_IN_KEY,
    /** A field of a named tuple has another position, and the tuple is stored as a list. */
    MOVED_IN_TUPLE
  }

  /** The path is empty for the whole value. The detail names the choice, or the writer's and the reader's type. */
  public record Difference(DifferenceKind kind, String path, List<String> detail) {
    Difference in(String part) {
      return new Difference(kind, path.isEmpty() ? part : part + "." + path, detail);
    }
  }

  private record Compared(Type writer, Type reader, boolean isKey) {
  }

  private final boolean isClient;
  private final boolean knowsWritersMarks;
  private final Map<Compared, List<Difference>> done = new HashMap<>();

  private SchemaComparison(boolean isClient, boolean knowsWritersMarks) {
    this.knowsWritersMarks = knowsWritersMarks;
    this.isClient = isClient;
  }

  /** For a class of actors, which stores what it reads, and learns the writer's former names from its host. */
  public static List<Difference> forClass(Type writer, Type reader) {
    return new SchemaComparison(false, true).compare(writer, reader, false);
  }

  /** For a caller or a consumer, which ignores unknown fields. Only a host has the writer's former names. */
  public static List<Difference> forClient(Type writer, Type reader, boolean asksHost) {
    return new SchemaComparison(true, asksHost).compare(writer, reader, false);
  }

  /** Returns the names of the writer's fields that have another position at the reader. */
  public static List<Value> moved(Fields writer, Fields reader) {
    SchemaComparison names = new SchemaComparison(false, true);
    return IntStream.range(0, writer.components().size()).filter(at -> {
      Field read = names.counterpart(writer.components().get(at), reader);
      return read != null && reader.components().indexOf(read) != at;
    }).<Value>mapToObj(at -> writer.components().get(at).name()).toList();
  }

  private List<Difference> compare(Type writer, Type reader, boolean isKey) {
    if (writer == null || reader == null || isAnything(writer.core()) || isAnything(reader.core())) {
      return List.of();
    }
    Compared pair = new Compared(writer.core(), reader.core(), isKey);
    if (done.putIfAbsent(pair, List.of()) == null) { // a recursive type meets itself, and adds nothing there
      done.put(pair, find(pair.writer, pair.reader, isKey).stream().distinct().limit(MOST_DIFFERENCES).toList());
    }
    return done.get(pair);
  }

  private static boolean isAnything(Type type) {
    return type == Type.ANYTHING || type == Fields.UNKNOWN || type instanceof Union union && union.isUnchecked()
        || type instanceof Scalar scalar && scalar.storedType().isEmpty();
  }

  private List<Difference> find(Type writer, Type reader, boolean isKey) {
    if (writer instanceof Union union) {
      return union.members().stream().flatMap(member -> compare(member, reader, isKey).stream()).toList();
    } else if (writer.fields().tag() != null && (reader.fields().tag() != null || reader instanceof Union)) {
      return inMember(writer.fields(), reader, isKey);
    } else if (reader instanceof Union union) {
      return union.members().stream().map(member -> compare(writer, member, isKey))
          .min(Comparator.comparingInt(List::size)).orElse(List.of());
    } else if (writer instanceof Constants written && reader instanceof Constants read) {
      return written.byName.entrySet().stream().filter(each -> !hasConstant(written, read, each.getValue()))
          .map(each -> new Difference(DifferenceKind.UNKNOWN_CHOICE, "", List.of(each.getKey()))).toList();
    } else if (!takesType(writer, reader)) {
      return Stream.concat(movedInTuple(writer, reader),
          Stream.of(new Difference(DifferenceKind.OTHER_TYPE, "", List.of(shown(writer), shown(reader))))).toList();
    }
    return reader instanceof Fields fields ? inRecord(writer.fields(), fields, isKey) : inItems(writer, reader, isKey);
  }

  private List<Difference> inMember(Fields writer, Type reader, boolean isKey) {
    Value tag = writer.tagValue();
    return reader.alternatives().stream().map(Type::fields)
        .filter(each -> each.tag() != null && hasConstant(writer.tag().type(), (Constants) each.tag().type(), tag))
        .findFirst().map(member -> inRecord(writer, member, isKey))
        .orElseGet(() -> List.of(new Difference(DifferenceKind.UNKNOWN_CHOICE, "", List.of(tag.toString()))));
  }

  private boolean hasConstant(Type writer, Constants reader, Value constant) {
    return reader.hasOrHad(constant)
        || knowsWritersMarks && new OtherVersions(List.of(writer)).formerConstants(constant).anyMatch(reader::has);
  }

  private static boolean takesType(Type writer, Type reader) {
    if (!(reader instanceof Scalar read)) {
      return shown(writer).equals(shown(reader)) || reader instanceof Mapping && writer instanceof Fields
          || reader instanceof Items && writer instanceof Positions;
    }
    Type its = !(writer instanceof Constants all) ? writer
        : all.values().stream().allMatch(IntValue.class::isInstance) ? ScalarKind.WHOLE.undeclared() : Scalar.TEXT;
    return its instanceof Scalar written && (written.storedType().equals("integer") && read.kind() == ScalarKind.REAL
        || written.storedType().equals(read.storedType()) && (read.format().equals(written.format())
            || read.format().isEmpty() && !written.isForeign() && written.kind() != ScalarKind.BYTES));
  }

  private static String shown(Type type) {
    return type instanceof Constants ? "enum" : type instanceof Fields ? "record" : type instanceof Mapping ? "map"
        : type instanceof Positions tuple ? "tuple of " + tuple.items().size() : type instanceof Items ? "array"
        : type instanceof Scalar its ? its.format().isEmpty() ? its.storedType() : its.format() : "null";
  }

  private List<Difference> inItems(Type writer, Type reader, boolean isKey) {
    List<Difference> found = new ArrayList<>();
    if (writer instanceof Mapping written && reader instanceof Mapping read && written.keys() != Scalar.TEXT
        && read.keys() != Scalar.TEXT) { // those are keys about which a schema says nothing
      found.addAll(compare(written.keys(), read.keys(), true));
    }
    List<Type> parts = writer instanceof Positions tuple ? tuple.items() : writer instanceof Fields fields
        ? fields.components().stream().map(Field::type).toList() : Collections.singletonList(writer.part(Value.of(0)));
    boolean areKeys = isKey || writer instanceof Items items && items.isUnique();
    for (int i = 0; i < parts.size(); i++) {
      found.addAll(compare(parts.get(i), reader.part(Value.of(i)), areKeys));
    }
    return Stream.concat(movedInTuple(writer, reader), found.stream().map(each -> each.in("*"))).toList();
  }

  private static Stream<Difference> movedInTuple(Type writer, Type reader) {
    if (!(writer instanceof Positions written && reader instanceof Positions read)) {
      return Stream.empty();
    }
    return written.names().stream().filter(read.names()::contains)
        .filter(name -> read.names().indexOf(name) != written.names().indexOf(name)).limit(1)
        .map(name -> new Difference(DifferenceKind.MOVED_IN_TUPLE, ValueParts.text(name), List.of()));
  }

  private List<Difference> inRecord(Fields writer, Fields reader, boolean isKey) {
    List<Difference> found = new ArrayList<>();
    BiConsumer<DifferenceKind, Value> add = (kind, name) ->
        found.add(new Difference(kind, ValueParts.text(name), List.of()));
    List<Field> missing = new ArrayList<>(reader.components());
    List<Value> unknown = new ArrayList<>();
    for (Field written : writer.components()) {
      Field read = counterpart(written, reader);
      if (read != null) {
        missing.remove(read);
        compare(written.type(), read.type(), isKey)
            .forEach(each -> found.add(each.in(written.name().value())));
      } else if (reader.part(written.name()) == null) {
        unknown.add(written.name());
      }
    }
    if (!isClient) {
      unknown.forEach(name -> add.accept(DifferenceKind.UNKNOWN_FIELD, name));
    }
    if (Collections.disjoint(writer.names(), reader.owner().otherNames())) {
      // Beside an unknown field, a default would hide a rename.
      missing.stream().filter(each -> each.isRequired() || (isClient ? !unknown.isEmpty() : each.isDemanded()))
          .forEach(each -> add.accept(DifferenceKind.MISSING_FIELD, each.name()));
    }
    if (isKey && writer.components().size() == reader.components().size()) { // else the length tells them apart
      moved(writer, reader).stream().limit(1).forEach(name -> add.accept(DifferenceKind.MOVED_IN_KEY, name));
    }
    return found;
  }

  /** Null if the reader has none. */
  private Field counterpart(Field written, Fields reader) {
    return reader.get(written.name()) != null ? reader.get(written.name()) : reader.components().stream()
        .filter(each -> each.formerly().contains(written.name())
            || knowsWritersMarks && written.formerly().contains(each.name())).findFirst().orElse(null);
  }
}
