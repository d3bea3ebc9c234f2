package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.StateReader;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.UnchangedPaths;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides what the reader of one call sees of values that another version has stored: what the class makes of them, an
 * error, or with a warning the values as they are stored.
 *
 * <p>A program may rightly read the unchanged fields of a later version that has no downgrade. Then the upgrade tells
 * which fields have another meaning: those that it changes. A program that has not named its version is refused only
 * if a second upgrade changes the field again, as with a new unit, because the first may merely reset it.
 */
@ApiStatus.Internal
public final class ReaderVersions {
  final String type;
  /** Null if the call names no version. */
  final StateReader reader;
  /** Null without a class. */
  final ClassSchema running;
  /** Null unless the class has only this schema, and so converts no states. */
  final ClassSchema ofPlainClass;
  final List<ClassSchema> known;
  /** Whether the states are the fields of a plain class that this host does not have. */
  final boolean lacksPlainClass;
  final Warnings warnings;
  private final BatchConverter converter;

  /** One value on its way to the reader. */
  final class Sight {
    private final ValueBatch batch;
    private final VersionedValue stored;
    private Value converted; // null if the class has not given it
    private String why;
    private boolean hasCode;
    /** If it needs a downgrade: the value with the reader's names, then after one upgrade, and after two. */
    private final List<Value> trials = new ArrayList<>(0);

    private Sight(ValueBatch batch, VersionedValue stored) {
      this.batch = batch;
      this.stored = stored;
    }

    /** Null if the reader gets it as it is stored, or gets an error. */
    Value converted() {
      return converted;
    }

    /** The stored value, with the reader's names if it has a later version. */
    Value unconverted() {
      return trials.isEmpty() ? stored.value() : trials.get(0);
    }

    /** Throws unless the reader may take this part of the {@link #unconverted} value. */
    void requireReadable(Function<Value, Object> part) {
      if (reader != null && reader.fields().isEmpty() || !mayMeanTheSame(part)) {
        throw refusal("");
      }
      warnings.add("A reader of version " + batch.version() + " has got values of version " + stored.version()
          + " as they are stored, because no class could convert them. To avoid that, " + cure() + ".");
    }

    private boolean mayMeanTheSame(Function<Value, Object> part) {
      int compared = isInferred() ? 2 : 1;
      if (trials.size() > compared) {
        return Objects.equals(part.apply(trials.get(compared - 1)), part.apply(trials.get(compared)));
      }
      return running == null || isInferred() && !trials.isEmpty() && !lacksFields();
    }

    private boolean lacksFields() {
      return unconverted() instanceof DictValue dict
          && !dict.entries().keySet().containsAll(reader.fields().orElseThrow());
    }

    /** The error for a value that was not converted. The advice follows the usual one. */
    HoldfastException refusal(String advice) {
      String text = batch.entries().map(name -> "an entry in '" + name + "'").orElse("the state") + " of '"
          + ActorNames.of(type, stored.key()) + "' has version " + stored.version() + ", and cannot be read as version "
          + batch.version() + " (" + why + "); " + cure() + advice;
      return hasCode && !UnchangedPaths.isBroken(why) ? new BadArguments(text)
          : HoldfastException.about(type, false, new Unavailable(text));
    }

    private String cure() {
      return !hasCode ? "start a host or a worker whose class has version " + batch.leastVersionOfClass()
          : UnchangedPaths.isBroken(why) ? "deploy a class whose conversions keep its unchanged fields"
          : stored.version() > batch.version() ? "deploy a class that can downgrade it, or a reader of its version"
          : "deploy a class that can upgrade it, or run 'holdfast migrate " + type + "/'";
    }
  }

  public ReaderVersions(String type, StateReader reader, ActorClasses classes, BatchConverter converter) {
    this.type = type;
    this.reader = reader;
    this.converter = converter;
    ActorClass code = classes.find(type);
    running = code == null ? null : code.schema().orElse(null);
    ofPlainClass = code == null || running != null ? null : code.stateSchema().orElse(null);
    known = classes.schemas().of(type);
    lacksPlainClass = code == null && !known.isEmpty() && known.get(known.size() - 1).isOfFields();
    warnings = code == null ? new Warnings() : code.warnings();
  }

  /** The version that the reader wants; 0 if it takes any. */
  public long version() {
    long ofClass = running == null ? 0 : running.version();
    return reader == null ? ofClass : reader.versionBeside(ofClass);
  }

  boolean isInferred() {
    return reader != null && reader.inferred().orElse(false);
  }

  /** Whether the reader itself converts a value of this version. */
  boolean isLeftToReader(long stored) {
    return reader != null && reader.upgrades().orElse(false) && stored < version();
  }

  /** Completes on any thread, and does not fail. */
  Future<List<Sight>> look(ValueBatch batch) {
    List<Sight> all = batch.values().stream().map(each -> new Sight(batch, each)).toList();
    if (all.isEmpty() || running != null && running.version() >= batch.leastVersionOfClass()
        && batch.entries().filter(running::readsAsStored).isPresent()
        && batch.version() == batch.leastVersionOfClass()) { // entries without an upgrade need no code
      all.forEach(each -> each.converted = each.stored.value());
      return Future.succeededFuture(all);
    }
    return converter.convert(batch).transform(done -> {
      List<Sight> later = new ArrayList<>();
      for (int i = 0; i < all.size(); i++) {
        Sight each = all.get(i);
        each.hasCode = done.succeeded();
        each.converted = done.succeeded() ? done.result().get(i).value().orElse(null) : null;
        each.why = done.succeeded() ? done.result().get(i).error().orElse("") : done.cause().getMessage();
        if (each.hasCode && each.converted == null && each.stored.version() > batch.version()) {
          each.trials.add(withReadersNames(each.stored.value(), batch));
          later.add(each);
        }
      }
      return tryUpgrade(later, batch, 1).compose(once -> tryUpgrade(later, batch, 2)).otherwiseEmpty().map(all);
    });
  }

  private Value withReadersNames(Value stored, ValueBatch batch) {
    Function<ClassSchema, Type> place = each -> batch.entries().isEmpty() ? each.state()
        : each.entries().get(batch.entries().get());
    return known.stream().filter(each -> each.version() == batch.version()).map(place).filter(Objects::nonNull)
        .reduce((earlier, later) -> later)
        .map(own -> new ReadPolicy(ReadFor.SEARCH, ReadPolicy.among(known, place)).read(stored, own)).orElse(stored);
  }

  /** Upgrades values of later versions as if they had the reader's. */
  private Future<?> tryUpgrade(List<Sight> sights, ValueBatch asked, int round) {
    List<Sight> left = sights.stream().filter(each -> each.trials.size() == round).toList();
    return left.isEmpty() ? Future.succeededFuture() : converter.convert(new ValueBatch(type, asked.entries(),
        Math.max(asked.leastVersionOfClass(), running == null ? 0 : running.version()), left.stream()
            .map(each -> new VersionedValue(each.stored.key(), asked.version(), each.trials.get(round - 1))).toList()))
        .map(upgraded -> {
          for (int i = 0; i < left.size(); i++) {
            upgraded.get(i).value().map(value -> withReadersNames(value, asked)).ifPresent(left.get(i).trials::add);
          }
          return null;
        });
  }

  /**
   * Converts {@code StoredState}s, or the {@code StoredEntry}s of the actor with this key, as {@code read_as} says.
   *
   * @param entries their name; empty for states
   * @param follows whether the reader asks again after {@code Unavailable}
   */
  public Future<List<Value>> show(List<Value> items, Optional<String> entries, String key, boolean follows) {
    String part = entries.isEmpty() ? "state" : "value";
    List<Integer> positions = new ArrayList<>();
    List<VersionedValue> values = new ArrayList<>();
    long version = version();
    for (int i = 0; i < items.size() && version > 0; i++) {
      DictValue item = (DictValue) items.get(i);
      long stored = ((IntValue) item.get("version")).value();
      if (stored != 0 && stored != version && !isLeftToReader(stored)) {
        positions.add(i);
        values.add(new VersionedValue(entries.isEmpty() ? ValueParts.text(item.get("key")) : key, stored,
            item.get(part)));
      }
    }
    return look(new ValueBatch(type, entries, version, values)).map(sights -> {
      List<Value> shown = new ArrayList<>(items);
      for (int i = 0; i < sights.size(); i++) {
        shown.set(positions.get(i), shown((DictValue) items.get(positions.get(i)), part, sights.get(i), follows));
      }
      return shown;
    });
  }

  private Value shown(DictValue item, String part, Sight sight, boolean follows) {
    Map<Value, Value> shown = new LinkedHashMap<>(item.entries());
    reader.fields().ifPresent(typed -> shown.put(Value.of("wanted"), Value.of(sight.batch.version())));
    if (sight.converted != null && reader.fields().isPresent()) {
      shown.put(Value.of("converted"), sight.converted);
    } else if (sight.converted != null) {
      shown.put(Value.of("version"), Value.of(sight.batch.version()));
      shown.put(Value.of(part), sight.converted);
    } else {
      try {
        sight.requireReadable(value -> value instanceof DictValue dict && !reader.fields().get().isEmpty()
            ? reader.fields().get().stream().map(dict.entries()::get).toList() : value);
      } catch (HoldfastException refusal) {
        if (reader.fields().isEmpty() || follows && !sight.hasCode) {
          throw refusal;
        }
        shown.put(Value.of("error"), Value.of(refusal.getMessage()));
      }
    }
    return new DictValue(shown);
  }
}
