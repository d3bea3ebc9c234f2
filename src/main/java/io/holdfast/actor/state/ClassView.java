package io.holdfast.actor.state;

import io.holdfast.actor.state.StatePath.StatePart;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Scalar;
import io.holdfast.value.DictValue;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Gives a search the parts of stored states as their class would see them. Serves one page, on one thread. */
@ApiStatus.Internal
public final class ClassView {
  /** Without a class, all is compared as it is stored. */
  public static final ClassView NONE = new ClassView("", null, List.of());

  final ClassSchema schema; // null without a class
  final long version; // 0 if any will do
  final boolean isOfPlainClass; // which converts no states
  private final String type;
  private final ReadPolicy reader;
  private StateSet last;
  private DictValue lastRead;

  /** Takes the schemas that the type has had. */
  public ClassView(String type, ClassSchema schema, List<ClassSchema> known) {
    this(type, schema, schema == null ? 0 : schema.version(), schema, known);
  }

  /** The view of any version. Its schema may be null. */
  ClassView(ReaderVersions call, ClassSchema schema, long version) {
    this(call.type, schema, version, call.running, call.known);
  }

  private ClassView(String type, ClassSchema schema, long version, ClassSchema running, List<ClassSchema> known) {
    this.version = version;
    isOfPlainClass = running != null && running.isOutline();
    this.type = type;
    this.schema = schema;
    reader = new ReadPolicy(ReadFor.SEARCH, ReadPolicy.among(known, ClassSchema::state));
  }

  /** Returns as much of a plain class's fields as the path needs, and any other state as it is. */
  StateSet plain(StatePath path, StateSet stored) {
    if (!isOfPlainClass || !schema.isOfFields()) {
      return stored;
    }
    try {
      return new StateSet(stored.version(), path.plainIn(stored.state(), schema.state()));
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments("the search cannot tell what '" + path + "' is, because " + unfit.getMessage()
          + "; keep what you search for in a field of its own");
    }
  }

  /** Returns the parts that the path leads to. Throws {@link BadArguments} if only the class itself could tell. */
  List<StatePart> parts(StatePath path, StateSet stored) {
    if (stored.version() != version) {
      throw cannotTell(path, "some states have version " + stored.version() + ", and their class has version "
          + version);
    }
    List<StatePart> found = path.allIn(stored.state(), schema.state());
    if (found.size() == 1 && isFinal(found.get(0))) {
      return found;
    } else if (stored != last) {
      lastRead = (DictValue) reader.read(stored.state(), schema.state());
      last = stored;
    }
    List<StatePart> read = path.allIn(lastRead, schema.state());
    for (StatePart part : read) {
      if (part.missing() != null) {
        throw cannotTell(path, "some states lack " + part.missing().name() + ", and no fixed default applies to them");
      }
    }
    return read;
  }

  /** The fields of the running class that have the values of this path; null unless an index could serve them. */
  List<Field> columnIn(ClassSchema running, StatePath path) {
    List<Field> column = running == null ? null : path.columnIn(running.state());
    if (column == null || schema == running) {
      return column;
    }
    List<Field> own = path.columnIn(schema.state());
    boolean isSame = own != null && (version < running.version() && running.unchanged().isSame(column, version, own)
        || version > running.version() && schema.unchanged().isSame(own, running.version(), column));
    return isSame ? column : null;
  }

  /** Whether no former name or default could change the part. */
  private static boolean isFinal(StatePart part) {
    return part.value() != null && (part.type().core() instanceof Scalar
        || part.type().core() instanceof Constants constants && constants.has(part.value()));
  }

  private BadArguments cannotTell(StatePath path, String why) {
    return new BadArguments("the search cannot tell what '" + path + "' is: " + why + ". Run 'holdfast migrate " + type
        + "/', or write ? behind the name to compare what is stored");
  }
}
