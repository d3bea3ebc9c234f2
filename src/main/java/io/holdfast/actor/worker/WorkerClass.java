package io.holdfast.actor.worker;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.ClassVersion;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateMending;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.AnyActor;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorEffects.NewEntries;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.ActorVerdict;
import io.holdfast.types.pool.HostedClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A class of actors whose code is in workers. */
@ApiStatus.Internal
public final class WorkerClass implements ActorClass {
  private static final long LONGEST_CHECK_MS = 30_000;
  /** A worker answers this method with its version, but declines unless that is above the version of the turn. */
  private static final String VERSION = "$version";
  /** Takes a {@link ValueBatch}, and gives a list of {@link ConvertedValue}s. */
  private static final String CONVERT = "$convert";

  private final ObjectType type;
  private final ActorRules rules;
  private final Optional<ClassSchema> schema;
  private final Warnings warnings = new Warnings();
  private final ReadAhead readAhead = new ReadAhead();
  final Map<String, RateRule> rates = new HashMap<>(); // by function

  /** Reads a {@link HostedClass} that workers offer, and throws if it breaks a rule. */
  public WorkerClass(Value typeName, Value offer) {
    String name = JavaValues.toJava(typeName, String.class);
    HostedClass described = JavaValues.toJava(offer, HostedClass.class);
    rules = ActorRules.in(offer).orElse(ActorRules.UNKNOWN);
    schema = rules.parseSchema();
    rules.taskRates().orElse(Map.of()).forEach((function, rate) -> rates.put(function, RateRule.of(rate,
        schema.map(its -> its.tasks().getOrDefault(function, its.call(function))).orElse(CallSchema.UNTYPED)
            .parameters())));
    described.requireFitForActors(name);
    List<String> internal = rules.internal().orElse(List.of());
    HostedClass.requireFitAsInternal(name, internal);
    List<OperationModel> operations = described.methods().entrySet().stream().map(each ->
        OperationModel.passedOn(name, each.getKey(), each.getValue().doc(), each.getValue().reads())).toList();
    type = FactObject.STORED.withModel(new TypeModel(name, described.doc(), AnyActor.class, operations,
        Stream.concat(internal.stream().map(method -> OperationModel.passedOnInternally(name, method)),
            Stream.of(OperationModel.passedOn(name, Refusal.NOTICE, "", false))).toArray(OperationModel[]::new)));
  }

  @Override
  public ObjectType type() {
    return type;
  }

  @Override
  public ActorRules rules() {
    return rules;
  }

  @Override
  public Optional<ClassSchema> schema() {
    return schema;
  }

  @Override
  public boolean writesNotes() {
    return true;
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  @Override
  public ActorCode codeFor(ActorSite actor) {
    return new WorkerCode(actor, readAhead);
  }

  @Override
  public Future<ClassVersion> latestVersion(Consumer<Call> router, long deadlineMs) {
    return above(new ClassVersion(0, false, null), router, deadlineMs);
  }

  /** The pool passes a declined call from worker to worker, so the last answer is that of the latest class. */
  private Future<ClassVersion> above(ClassVersion known, Consumer<Call> router, long deadlineMs) {
    PromisedCall question = WorkerTurn.act(new ActorTurn(name(), VERSION, VERSION, known.version(), DictValue.of(),
        Map.of(), 0), Arguments.positional(), false, deadlineMs, null);
    router.accept(question);
    return question.answer().map(WorkerTurn::outcomeIn).compose(outcome -> {
      if (outcome.lacks().isPresent()) {
        return Future.succeededFuture(WorkerTurn.verdictOfDecline(outcome).declines(ActorVerdict.TYPE) ? null : known);
      }
      ClassVersion later = JavaValues.toJava((Value) outcome.result(), ClassVersion.class);
      return later.version() > known.version() ? above(later, router, deadlineMs) : Future.succeededFuture(known);
    });
  }

  @Override
  public Future<List<ConvertedValue>> convert(ValueBatch batch, ActorClasses classes, Consumer<Call> router,
      Clock clock, boolean waits, long deadlineMs) {
    ActorTurn turn = new ActorTurn(name(), CONVERT, CONVERT, batch.leastVersionOfClass(), DictValue.of(), Map.of(),
        clock.wallMs()).with(WorkerTurn.versionsOf(classes, name()));
    PromisedCall question = WorkerTurn.act(turn, Arguments.positional(JavaValues.toValue(batch)), waits, deadlineMs,
        null);
    router.accept(question);
    return question.answer().map(WorkerTurn::outcomeIn).map(outcome -> {
      if (outcome.lacks().isPresent()) { // a worker that lacks the method declines the actor
        return !WorkerTurn.verdictOfDecline(outcome).declines(ActorVerdict.ACTOR) ? null : Collections.nCopies(
            batch.values().size(), ConvertedValue.failed("the workers lack " + CONVERT + "; read the stored version"));
      }
      List<ConvertedValue> all = List.of(JavaValues.toJava((Value) outcome.result(), ConvertedValue[].class));
      if (all.size() != batch.values().size() || all.stream().anyMatch(each -> each.error().isEmpty()
          && each.value().filter(value -> value instanceof DictValue || batch.entries().isPresent()).isEmpty())) {
        throw new BadArguments("a worker has not returned a state, an entry or an error for each value");
      }
      return all;
    });
  }

  @Override
  public List<TaskCode> tasks() {
    return rules.tasks().orElse(Map.of()).entrySet().stream()
        .<TaskCode>map(task -> new WorkerTasks(name(), task.getKey(), task.getValue())).toList();
  }

  @Override
  public String toString() {
    return "the class of " + name();
  }

  private record WorkerCode(ActorSite home, ReadAhead readAhead) implements ActorCode {
    @Override
    public CodeTurn prepare(Activation activation) {
      return new WorkerTurn(home, activation, readAhead);
    }

    @Override
    public boolean keepsTime() {
      return true;
    }

    @Override
    public ContextInternal context() {
      return home.clock().context();
    }

    @Override
    public Future<StoredValues> convert(StoredValues given, long version, long deadlineMs) {
      boolean onlyState = version == 0 && given.entries().isEmpty(); // which a worker without migrations can check
      return ask(onlyState ? StateCalls.MEND : StateCalls.MIGRATE, given.state(), onlyState ? Arguments.positional()
          : Arguments.positional(Value.of(version), JavaValues.toValue(given.entries())),
          home.classes().storedVersion(home.actorClass().name()), deadlineMs).map(said -> checked(said, given));
    }

    /** A worker may ignore the third argument, and then returns no result. */
    @Override
    public Future<List<Trial>> tryMigration(StoredValues given, long version, long deadlineMs) {
      return ask(StateCalls.MIGRATE, given.state(), Arguments.positional(Value.of(version),
          JavaValues.toValue(given.entries()), Value.of(true)), version, deadlineMs).map(said -> {
            ActorOutcome<?> outcome = WorkerTurn.outcomeIn(said);
            if (outcome.lacks().isPresent()) {
              throw unchecked("it needs " + outcome.lacks().get());
            } else if (outcome.result() instanceof ListValue trials
                && trials.items().size() == 1 + given.entries().values().stream().mapToInt(List::size).sum()) {
              return trials.items().stream().map(each -> JavaValues.toJava(each, Trial.class)).toList();
            }
            throw new BadArguments("a worker of " + home.actorClass().name() + " cannot try a migration; migrate "
                + "without a trial, or let it answer the third argument of " + StateCalls.MIGRATE);
          });
    }

    /** Has a worker run one of the host's own methods. Completes on the actor's loop. */
    private Future<Value> ask(String method, StateSet state, Arguments arguments, long stored, long deadlineMs) {
      long nowMs = home.clock().nowMs();
      long endMs = Math.min(deadlineMs, nowMs + LONGEST_CHECK_MS);
      ActorTurn turn = new ActorTurn(home.actorClass().name(), home.key(), method, state.version(), state.state(),
          Map.of(), home.clock().wallMs());
      PromisedCall check = WorkerTurn.act(turn.with(WorkerTurn.versionsOf(home.classes(), turn.type(), stored)),
          arguments, false, endMs, null);
      Promise<Value> answer = Promise.promise();
      Clock.Timer limit = home.clock().after(Math.max(1, endMs - nowMs), () -> {
        answer.tryFail("it took too long");
        check.cancel();
      });
      check.answer().onComplete(answer::tryComplete, answer::tryFail);
      home.host().deliver(check, false);
      return Future.future(done -> answer.future().onComplete(over -> home.resume(() -> {
        limit.stop();
        answer.future().recover(why -> Future.failedFuture(why instanceof Failed ? why : unchecked(why.getMessage())))
            .onComplete(done);
      })));
    }

    private StoredValues checked(Value answer, StoredValues given) {
      ActorOutcome<?> outcome = WorkerTurn.outcomeIn(answer);
      ActorEffects converted = outcome.effects().filter(effects -> effects.state().isPresent())
          .orElseThrow(() -> unchecked("it needs " + outcome.lacks().orElse("a worker that returns the state")));
      Map<String, List<StoredEntry>> entries = new TreeMap<>();
      for (NewEntries each : converted.entries().orElse(List.of())) {
        List<StoredEntry> put = each.put().stream().filter(pair -> pair.size() == 2 && pair.get(1) != Value.none())
            .map(pair -> new StoredEntry(pair.get(0), converted.version(), pair.get(1))).toList();
        if (!keysOf(put).equals(keysOf(given.entries().get(each.name())))) {
          throw unchecked("it needs a worker that returns a value for each entry");
        }
        entries.put(each.name(), put);
      }
      StateSet state = new StateSet(converted.version(), converted.state().get());
      return new StoredValues(StateMending.requireStorable(home, state), SortedParts.NONE, entries);
    }

    private static List<Value> keysOf(List<StoredEntry> entries) {
      return entries == null ? null : entries.stream().map(StoredEntry::key).toList();
    }

    private Unavailable unchecked(String why) {
      return new Unavailable("'" + home.name() + "' was not changed: no worker has checked the mended state"
          + (home.host().missesPool() ? ", because " + WorkerTurn.NO_POOL
              : " (" + why + "); start one that has the class, and try again"));
    }
  }
}
