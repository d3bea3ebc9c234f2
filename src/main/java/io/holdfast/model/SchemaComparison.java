package io.holdfast.model;

import io.holdfast.model.Schema.Property;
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
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the parts of a writer's schema whose values a reader with another schema would decline or misread. It follows
 * the rule of {@link SchemaReader}, for values that do not exist yet.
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
    MOVED_IN_KEY
  }

  /** The path is empty for the whole value. The detail names the choice, or the writer's and the reader's type. */
  public record Difference(DifferenceKind kind, String path, List<String> detail) {
    Difference in(String part) {
      return new Difference(kind, path.isEmpty() ? part : part + "." + path, detail);
    }
  }

  private record Compared(Schema writer, Schema reader, boolean isKey) {
  }

  private final boolean isClient;
  private final boolean knowsWritersMarks;
  private final Map<Compared, List<Difference>> done = new HashMap<>();

  private SchemaComparison(boolean isClient, boolean knowsWritersMarks) {
    this.knowsWritersMarks = knowsWritersMarks;
    this.isClient = isClient;
  }

  /** For a class of actors, which stores what it reads, and learns the writer's former names from its host. */
  public static List<Difference> forClass(Schema writer, Schema reader) {
    return new SchemaComparison(false, true).compare(writer, reader, false);
  }

  /** For a caller or a consumer, which ignores unknown fields. Only a host has the writer's former names. */
  public static List<Difference> forClient(Schema writer, Schema reader, boolean asksHost) {
    return new SchemaComparison(true, asksHost).compare(writer, reader, false);
  }

  /** Returns the names of the writer's fields that have another position at the reader. */
  public static List<Value> moved(Schema writer, Schema reader) {
    SchemaComparison names = new SchemaComparison(false, true);
    return IntStream.range(0, writer.positional.size()).filter(at -> {
      Property read = names.counterpart(writer.positional.get(at), reader);
      return read != null && reader.positional.indexOf(read) != at;
    }).mapToObj(at -> writer.positional.get(at).name()).toList();
  }

  private List<Difference> compare(Schema writer, Schema reader, boolean isKey) {
    if (writer == null || reader == null || isAnything(writer) || isAnything(reader)) {
      return List.of();
    }
    Compared pair = new Compared(writer, reader, isKey);
    if (done.putIfAbsent(pair, List.of()) == null) { // a recursive type meets itself, and adds nothing there
      done.put(pair, find(writer, reader, isKey).stream().distinct().limit(MOST_DIFFERENCES).toList());
    }
    return done.get(pair);
  }

  private static boolean isAnything(Schema schema) {
    return schema.isLeaf() && schema.type.isEmpty();
  }

  private List<Difference> find(Schema writer, Schema reader, boolean isKey) {
    if (!writer.members.isEmpty()) {
      return writer.members.stream().flatMap(member -> compare(member, reader, isKey).stream()).toList();
    } else if (writer.tag != null && (reader.tag != null || !reader.members.isEmpty())) {
      return inMember(writer, reader, isKey);
    } else if (!reader.members.isEmpty()) {
      return reader.members.stream().map(member -> compare(writer, member, isKey))
          .min(Comparator.comparingInt(List::size)).orElseThrow();
    } else if (!writer.constants.isEmpty() && !reader.constants.isEmpty()) {
      return writer.constants.entrySet().stream().filter(each -> !hasConstant(writer, reader, each.getValue()))
          .map(each -> new Difference(DifferenceKind.UNKNOWN_CHOICE, "", List.of(each.getKey()))).toList();
    } else if (!takesType(writer, reader)) {
      return List.of(new Difference(DifferenceKind.OTHER_TYPE, "", List.of(shown(writer), shown(reader))));
    }
    return writer.isRecord() && reader.isRecord() ? inRecord(writer, reader, isKey) : inItems(writer, reader, isKey);
  }

  private List<Difference> inMember(Schema writer, Schema reader, boolean isKey) {
    Value tag = writer.tag.schema().constant;
    return (reader.members.isEmpty() ? List.of(reader) : reader.members).stream()
        .filter(each -> each.tag != null && isSame(tag, writer.tag, each.tag.schema().constant, each.tag)).findFirst()
        .map(member -> inRecord(writer, member, isKey))
        .orElseGet(() -> List.of(new Difference(DifferenceKind.UNKNOWN_CHOICE, "", List.of(tag.toString()))));
  }

  private boolean hasConstant(Schema writer, Schema reader, Value constant) {
    return reader.storedConstants.contains(constant) || reader.formerConstants.containsKey(constant)
        || knowsWritersMarks
        && new OtherVersions(List.of(writer)).formerConstants(constant).anyMatch(reader.storedConstants::contains);
  }

  private static boolean takesType(Schema writer, Schema reader) {
    String written = typeOf(writer);
    return reader.constants.isEmpty() && (writer.isRecord() || !reader.isRecord())
        && (reader.prefixItems.isEmpty() || reader.prefixItems.size() == writer.prefixItems.size())
        && (written.equals("integer") && reader.type.equals("number") || written.equals(reader.type)
            && (reader.format.equals(writer.format)
                || reader.format.isEmpty() && !writer.isForeign && !writer.format.equals("bytes")));
  }

  private static String typeOf(Schema schema) {
    return schema.constants.isEmpty() ? schema.type
        : schema.storedConstants.stream().allMatch(IntValue.class::isInstance) ? "integer" : "string";
  }

  private static String shown(Schema schema) {
    return !schema.constants.isEmpty() ? "enum" : schema.isRecord() ? "record" : schema.values != null ? "map"
        : !schema.prefixItems.isEmpty() ? "tuple of " + schema.prefixItems.size()
        : schema.format.isEmpty() ? schema.type : schema.format;
  }

  private List<Difference> inItems(Schema writer, Schema reader, boolean isKey) {
    List<Difference> found = new ArrayList<>(compare(writer.items, reader.items, isKey || writer.isSet));
    found.addAll(compare(writer.keys, reader.keys, true));
    found.addAll(compare(writer.values, reader.values, isKey));
    writer.positional.forEach(field -> found.addAll(compare(field.schema(), reader.values, isKey)));
    for (int i = 0; i < writer.prefixItems.size(); i++) {
      found.addAll(compare(writer.prefixItems.get(i), reader.part(Value.of(i)), isKey));
    }
    return found.stream().map(each -> each.in("*")).toList();
  }

  private List<Difference> inRecord(Schema writer, Schema reader, boolean isKey) {
    List<Difference> found = new ArrayList<>();
    BiConsumer<DifferenceKind, Value> add = (kind, name) ->
        found.add(new Difference(kind, SchemaParser.text(name), List.of()));
    List<Property> missing = new ArrayList<>(reader.positional);
    List<Value> unknown = new ArrayList<>();
    for (Property written : writer.positional) {
      Property read = counterpart(written, reader);
      if (read != null) {
        missing.remove(read);
        compare(written.schema(), read.schema(), isKey)
            .forEach(each -> found.add(each.in(SchemaParser.text(written.name()))));
      } else if (reader.part(written.name()) == null) {
        unknown.add(written.name());
      }
    }
    if (!isClient) {
      unknown.forEach(name -> add.accept(DifferenceKind.UNKNOWN_FIELD, name));
    }
    if (Collections.disjoint(writer.properties.keySet(), reader.otherNames)) {
      // Beside an unknown field, a default would hide a rename.
      missing.stream().filter(each -> each.isRequired() || (isClient ? !unknown.isEmpty() : each.isDemanded()))
          .forEach(each -> add.accept(DifferenceKind.MISSING_FIELD, each.name()));
    }
    if (isKey && writer.positional.size() == reader.positional.size()) { // else the length tells the versions apart
      moved(writer, reader).stream().limit(1).forEach(name -> add.accept(DifferenceKind.MOVED_IN_KEY, name));
    }
    return found;
  }

  /** Null if the reader has none. */
  private Property counterpart(Property written, Schema reader) {
    return reader.properties().containsKey(written.name()) ? reader.properties.get(written.name())
        : reader.positional.stream().filter(each -> isSame(written.name(), written, each.name(), each)).findFirst()
            .orElse(null);
  }

  private boolean isSame(Value writtenName, Property written, Value readName, Property read) {
    return writtenName.equals(readName) || read.formerly().contains(writtenName)
        || knowsWritersMarks && written.formerly().contains(readName);
  }
}
