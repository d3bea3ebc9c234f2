package io.holdfast.client;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StoredEntry;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/** Reads states or entries in the version that the program's classes mean. Immutable. */
final class TypedReader {
  /** For classes without a version, and for the items of {@code ChangesTo}. */
  static final TypedReader AS_STORED = new TypedReader(null, TypedReads.WITHOUT_CLASS);

  /** Makes the program's object of a value that has this version. */
  interface ValueReader<T> {
    T read(TypedReads reads, long version, Value value);
  }

  /** What {@code read_as} has added to one state or entry. Each part may be null, or 0. */
  record HostsView(TypedReader reader, long wanted, Value converted, String error) {
    static final HostsView NONE = new HostsView(AS_STORED, 0, null, null);

    /** Throws {@link Failed} if the host has refused it, and an {@link IllegalArgumentException} if it is unfit. */
    <T> T read(long version, Value stored, ValueReader<T> maker) {
      if (error != null) {
        throw new Failed("TypeError", error, List.of(stored), "");
      } else if (converted == null) {
        return maker.read(version == reader.version ? reader.own : reader.reads, version, stored);
      }
      return maker.read(wanted == reader.version ? reader.own : reader.reads.in(wanted), wanted, converted);
    }

    /** The data that {@link #read} takes. A program that converts by the version must not convert a second time. */
    StoredEntry shown(StoredEntry stored) {
      return changes(stored.value()) ? new StoredEntry(stored.key(), wanted, converted) : stored;
    }

    /**
     * The same for a state, unless it is unreadable as it is stored. No program can have converted such a state by its
     * version, but released ones find the states that need a migration by it.
     */
    StoredState shown(StoredState stored, ValueReader<?> maker) {
      Value state = stored.state().orElse(null);
      return !changes(state) || !isReadable(stored.version(), state, maker) ? stored
          : new StoredState(stored.actor(), stored.key(), stored.number(), wanted, Optional.of((DictValue) converted),
              stored.entries(), stored.changed());
    }

    private boolean changes(Value stored) {
      return converted != null && !converted.equals(stored);
    }

    private boolean isReadable(long version, Value stored, ValueReader<?> maker) {
      try {
        Warnings.during(() -> maker.read(reader.reads, version, stored)); // a trial must not warn
        return true;
      } catch (IllegalArgumentException needsConversion) {
        return false;
      }
    }
  }

  /** 0 if it takes any. */
  final long version;
  private final ReadersClasses classes;
  private final List<Long> versions;
  private final TypedReads reads;
  private final TypedReads own;

  TypedReader(ReadersClasses classes, TypedReads reads) {
    this.classes = classes;
    this.reads = reads;
    versions = classes == null ? List.of() : classes.versions(reads);
    version = classes == null ? 0 : describe(false).versionBeside(reads.running() == null ? 0
        : reads.running().version());
    own = reads.in(version);
  }

  /** Whether a value of this version has to be read with {@code read_as}. */
  boolean needsHost(long stored) {
    return classes != null && stored != 0 && stored != version;
  }

  boolean isOfFields(long stored) {
    return reads.isOfFields(stored);
  }

  /** Null if it takes what is stored. */
  StateReader describe(boolean withSchema) {
    return classes == null ? null : new StateReader(versions, Optional.of(classes.fields()),
        withSchema ? classes.schema() : Optional.empty(), Optional.empty(), Optional.of(!classes.isMarked()));
  }

  <S> ActorState<S> state(Value item, Class<S> type) {
    return new ActorState<>(JavaValues.toJava(item, StoredState.class), type, viewIn(item));
  }

  HostsView viewIn(Value item) {
    DictValue parts = (DictValue) item;
    return new HostsView(this, parts.get("wanted") instanceof IntValue wanted ? wanted.value() : 0,
        parts.get("converted"), parts.get("error") instanceof StringValue why ? why.value() : null);
  }
}
