package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.IndexSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * What hosts have to know of a class of actors in workers, besides its methods. It travels beside the components of a
 * {@link HostedClass}, which is part of a fact and so cannot get more.
 *
 * @param handlesRefusals whether it has a {@code refused} of its own
 * @param timeLimitMs how long a worker may run a method; empty for no limit
 * @param internal the methods that only actors can call. The {@link HostedClass} lacks them, so no host exposes them
 * @param tasks the functions that its actors can run as tasks, and how many of each may run at once
 * @param changesTo the queue that gets each change of a state; empty for none
 * @param state says that its workers check mended states. A schema says that, too
 * @param taskTerms by function
 * @param schema the document of a {@link ClassSchema}; empty if it is too large
 * @param fingerprint a hash of its code, which stays the same through a restart; empty if it is not known
 * @param taskRates by function
 */
@ApiStatus.Internal
public record ActorRules(boolean handlesRefusals, Optional<Long> timeLimitMs,
    @AbsentIfEmpty Optional<List<String>> internal, @AbsentIfEmpty Optional<Map<String, Integer>> tasks,
    @AbsentIfEmpty Optional<String> changesTo, @AbsentIfEmpty Optional<CheckedState> state,
    @AbsentIfEmpty Optional<Map<String, OfferedTerms>> taskTerms, @AbsentIfEmpty Optional<Value> schema,
    @AbsentIfEmpty Optional<Long> fingerprint, @AbsentIfEmpty Optional<Map<String, OfferedRate>> taskRates) {
  /** The highest limit for the tasks of one name. */
  public static final int MOST_AT_ONCE = 2_000;
  /** Of a worker that tells none. */
  public static final ActorRules UNKNOWN = new ActorRules(true, Optional.empty(), Optional.empty(), Optional.empty(),
      Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  static final String KEY = "rules";

  /** @param version of the class */
  public record CheckedState(long version) {
    /** Any state fits it, and may lack any component. */
    ClassSchema toSchema() {
      return ClassSchema.parse(DictValue.of("version", version, "state", DictValue.of("x-omitted", true)));
    }
  }

  /** @throws BadArguments if a limit is out of its range, or a task or a queue cannot have its name */
  public ActorRules {
    changesTo.ifPresent(Names::requireValid);
    schema = schema.filter(document -> !ClassSchema.isTooLarge(document));
    schema.ifPresent(ClassSchema::parse);
    if (timeLimitMs.orElse(1L) < 1) {
      throw new BadArguments("a time limit is 1 ms or more, not " + timeLimitMs.get());
    }
    tasks.orElse(Map.of()).forEach((name, atOnce) -> {
      if (!name.matches("[\\p{L}\\p{Nd}_]{1,200}") || atOnce == null || atOnce < 1 || atOnce > MOST_AT_ONCE) {
        throw new BadArguments("the task '" + HoldfastException.shortened(name) + "' needs a name of up to 200 "
            + "letters, digits and underscores, and a limit of 1 to " + MOST_AT_ONCE + " at once; correct it");
      }
    });
  }

  /** Parses the schema, or makes one that has only the version. Empty unless its workers check mended states. */
  public Optional<ClassSchema> parseSchema() {
    return schema.map(ClassSchema::parse).or(() -> state.map(CheckedState::toSchema));
  }

  /** Throws {@link BadArguments} if an index of a new offer does not fit the class */
  void requireFitIndexes() {
    try {
      parseSchema().ifPresent(IndexSchema::allOf);
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments(unfit.getMessage());
    }
  }

  /**
   * Returns the next description of this class, with these rates for the tasks of which it tells none. So a worker
   * cannot lift a rate by knowing no rates, or by lacking the function.
   */
  public Value keepRatesIn(Value described) {
    if (taskRates.isEmpty() || !(described instanceof DictValue offer && offer.get(KEY) instanceof DictValue rules)) {
      return described;
    }
    ActorRules next = in(offer).orElseThrow();
    Map<String, OfferedRate> rates = new TreeMap<>(taskRates.get());
    rates.keySet().retainAll(next.tasks.orElse(Map.of()).keySet());
    next.taskRates.ifPresent(rates::putAll);
    return with(offer, KEY, with(rules, "task_rates", JavaValues.toValue(rates)));
  }

  private static DictValue with(DictValue dict, String key, Value value) {
    Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
    entries.put(Value.of(key), value);
    return new DictValue(entries);
  }

  /** What hosts call the tasks of a function. Each type has its own, so they need no permission besides its offer. */
  public static String nameOfTasks(String type, String function) {
    return type + "." + function;
  }

  /** @throws BadArguments if the description of the class has rules that are malformed */
  public static Optional<ActorRules> in(Value described) {
    try {
      return described instanceof DictValue offer && offer.get(KEY) instanceof DictValue rules
          ? Optional.of(JavaValues.toJava(rules, ActorRules.class)) : Optional.empty();
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments("'rules' has handles_refusals, time_limit_ms, internal, tasks, changes_to, state and "
          + "schema: " + unfit.getMessage());
    }
  }
}
