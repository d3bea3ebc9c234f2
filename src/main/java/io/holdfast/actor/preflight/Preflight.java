package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.NewCode.Declared;
import io.holdfast.actor.preflight.NewCode.Sample;
import io.holdfast.actor.preflight.Review.Caution;
import io.holdfast.actor.preflight.StoredData.SchedulePage;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredCall;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.overview.StoredEntry;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.Type;
import io.holdfast.types.ScheduledJob;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** One run: it gives all that a host has stored for some types to their new code, a page at a time. Blocks. */
@ApiStatus.Internal
public final class Preflight {
  /** Most actors have few entries, so one read at a time would mostly wait for the network. */
  private static final int READS_OF_ENTRIES = 16;

  /** @param review makes the verdict of what the code has said */
  private record Check(Sample sample, Function<Trial, Review> review) {
  }

  /** The operation or task that a call names. */
  private record Callee(String type, String name, boolean isTask) {
    static Callee of(ObjectCall call) {
      return new Callee(StoredCall.readerOf(call.object()), StoredCall.calledIn(call.object(), call.op()),
          !call.object().contains("/"));
    }

    Type resultIn(ClassSchema schema) {
      return schema == null || schema.call(name) == null ? Type.ANYTHING
          : (isTask ? schema.tasks() : schema.operations()).getOrDefault(name, schema.call(name)).result();
    }
  }

  private final StoredData host;
  private final NewCode code;
  private final Optional<Severity> ofPrograms;
  private final LongConsumer progress;
  private final List<String> names;
  private final Findings report;
  private final Map<String, Declared> actors = new LinkedHashMap<>();
  private final Map<String, Declared> tasks = new HashMap<>();
  private final Map<Declared, SchemaChanges> changes = new IdentityHashMap<>();
  private final Map<String, ActorSchemas> schemas = new HashMap<>();
  private final Map<Declared, Reviewer> reviewers = new IdentityHashMap<>();
  private final Map<String, String> changedAmounts = new HashMap<>(); // by type: the first such field
  private long checked;

  /**
   * Prepares a run that adds to this report.
   *
   * @param ofPrograms the severity of what running callers and consumers would meet; empty to leave that out
   * @param progress gets the number of values so far, after each page
   */
  public Preflight(StoredData host, NewCode code, Optional<Severity> ofPrograms, Findings report,
      LongConsumer progress) {
    this.host = host;
    this.code = code;
    this.ofPrograms = ofPrograms;
    this.report = report;
    this.progress = progress;
    names = code.declared().stream().map(Declared::name).distinct().toList();
    names.forEach(report::expect);
    code.declared().stream().filter(Declared::hasActors).forEach(type -> actors.put(type.name(), type));
    code.declared().stream().filter(type -> !type.isJava() || !type.hasActors())
        .forEach(type -> tasks.put(type.name(), type));
    code.declared().stream().filter(Declared::hasKeys)
        .forEach(type -> reviewers.put(type, new Reviewer(Optional.empty(), List.of())));
  }

  /** @throws HoldfastException if the host denies a read, or stays unavailable */
  public void run() {
    try {
      if (!names.isEmpty()) {
        checkAll();
      }
    } catch (Denied denied) { // the states of keys need fewer rights, so they are still checked
      if (actors.isEmpty() || !actors.values().stream().allMatch(Declared::hasKeys)) {
        throw denied;
      }
      report.add("", "waiting call", Severity.UNCHECKED, denied.getMessage());
    }
  }

  private void checkAll() {
    for (Declared type : code.declared()) {
      if (type.hasKeys()) {
        compareMethods(type);
      } else {
        compare(type);
      }
    }
    actors.values().stream().filter(type -> !type.hasKeys()).forEach(this::checkStates);
    HostPages.begin(after -> host.calls(names, after.orElse("")), StoredCallPage::next,
        page -> checkCalls(page.calls())).run();
    if (!changedAmounts.isEmpty()) {
      checkSchedules();
    }
  }

  // ---------------------------------------------------------------- schemas

  private void compare(Declared type) {
    try {
      type.schema().map(ClassSchema::parse).ifPresent(IndexSchema::allOf);
    } catch (IllegalArgumentException unfit) {
      report.add(type.name(), "indexes", Severity.STUCK, "hosts would refuse the class: " + unfit.getMessage());
    }
    ActorSchemas known = schemas.computeIfAbsent(type.name(), name -> HostPages.begin(() -> host.schemas(name)).get());
    List<Value> all = new ArrayList<>(known.remembered());
    known.running().filter(each -> !ClassSchema.parse(each).operations().isEmpty() || !type.hasActors()) // or outline
        .ifPresent(all::add);
    // While no worker runs, its callers most likely have the latest class. Tasks may share their name with a type.
    List<ClassSchema> own = all.stream().map(ClassSchema::parse)
        .filter(each -> each.operations().isEmpty() != type.hasActors()).toList();
    Optional<ClassSchema> old = own.stream().reduce((earlier, later) -> later);
    reviewers.put(type, new Reviewer(type.schema().map(ClassSchema::parse), own));
    if (old.isPresent() && type.schema().isPresent()) {
      changes.put(type, new SchemaChanges(type, old.get(), ClassSchema.parse(type.schema().get())));
      ofPrograms.ifPresent(severity -> changes.get(type).addOfPrograms(report, severity));
      changes.get(type).addOfStored(report);
    } else if (ofPrograms.isPresent()) {
      report.add(type.name(), "schema", Severity.UNCHECKED, "what running programs would meet. There are no two "
          + "schemas to compare: the name is new, its workers have sent none, or a schema is too large");
    }
    if (type.hasActors()) {
      known.storedVersion().filter(stored -> stored < type.version()).ifPresent(stored ->
          report.add(type.name(), "schema", Severity.LOSS, "a rollback to version " + stored + " is under way. Beside "
              + "the code that runs now, this class would lose whatever version " + stored + " cannot hold"
              + fieldsBeyond(stored, type, all) + "; end the rollback first, with 'holdfast migrate " + type.name()
              + "/'"));
    }
    type.schema().ifPresent(all::add);
    code.remember(type.name(), all);
  }

  /** Only a host that has the class of some keys describes their methods. */
  private void compareMethods(Declared type) {
    HostPages.begin(() -> host.schemas(type.name())).get().remembered().stream().map(ClassSchema::parse)
        .filter(each -> !each.operations().isEmpty()).reduce((earlier, later) -> later).ifPresent(old ->
            changes.put(type, new SchemaChanges(type, old, ClassSchema.parse(type.schema().orElseThrow()))));
  }

  /** Names the components of the state that the earlier version lacks, if its schema is known. */
  private static String fieldsBeyond(long version, Declared type, List<Value> known) {
    List<String> fields = known.stream().map(ClassSchema::parse).filter(each -> each.version() == version)
        .map(ClassSchema::state).filter(Type::isRecord).reduce((earlier, later) -> later).stream()
        .flatMap(old -> type.schema().map(ClassSchema::parse).map(ClassSchema::state).filter(Type::isRecord).stream()
            .flatMap(state -> state.fields().names().stream()).filter(name -> old.fields().find(name) == null))
        .map(Value::toString).toList();
    return fields.isEmpty() ? "" : " (its state has no " + String.join(", ", fields) + ")";
  }

  // ---------------------------------------------------------------- states and entries

  private void checkStates(Declared type) {
    try {
      HostPages.begin(after -> host.states(type.name(), after.orElse("")), StatePage::next,
          page -> checkStates(type, page.states())).run();
    } catch (NoSuchObject unknown) {
      report.add(type.name(), "state", Severity.NOTE, "the host does not have this type. If you have renamed it, "
          + "restore the name, or the stored actors will not be found");
    }
  }

  private void checkStates(Declared type, List<StoredState> states) {
    read(states.stream().map(state -> new Sample(state.actor(), "state", "", state.version(),
        state.state().orElseThrow())).map(state -> new Check(state,
            trial -> reviewers.get(type).ofState(state.actor(), state.version(), state.value(), trial))).toList());
    checkEntries(type, states);
  }

  /** Checks the entries of these keys. Their instances have got these handles, and have taken their states. */
  void checkEntries(String type, List<StoredState> keys, Map<String, Object> handles) {
    code.useHandles(handles);
    checkEntries(actors.get(type), keys.stream().filter(each -> handles.containsKey(each.actor())).toList());
  }

  private void checkEntries(Declared type, List<StoredState> states) {
    Deque<Runnable> begun = new ArrayDeque<>();
    for (StoredState state : states) {
      for (String name : state.entries().orElse(Map.of()).keySet()) {
        begun.add(HostPages.begin(after -> host.entries(state.actor(), name, after), EntryPage::next,
            page -> checkEntries(type, state.actor(), name, page.entries())));
        if (begun.size() == READS_OF_ENTRIES) {
          begun.remove().run();
        }
      }
    }
    begun.forEach(Runnable::run);
  }

  private void checkEntries(Declared type, String actor, String name, List<StoredEntry> entries) {
    Boolean hasTextKeys = code.textKeys(type, actor).get(name);
    List<Check> checks = new ArrayList<>();
    for (StoredEntry entry : entries) {
      Function<Trial, Review> review = trial -> reviewers.get(type).ofEntry(actor, name, entry, trial);
      if (hasTextKeys != null && hasTextKeys == entry.key() instanceof StringValue) {
        checks.add(new Check(new Sample(actor, "entry", name, entry.version(), entry.value()), review));
      } else {
        report.add(type.name(), review.apply(Trial.of(List.of(hasTextKeys == null && type.hasKeys()
            ? Objection.toUndeclaredByKey(name)
            : hasTextKeys == null ? Objection.toUndeclared(name, entry.version() < type.version())
            : new Objection(Severity.STUCK, "the keys of the entries '" + name + "' are stored as "
                + (hasTextKeys ? "numbers" : "text") + "; keep the type of the keys")))));
      }
    }
    read(checks);
  }

  // ---------------------------------------------------------------- calls

  /** Null if the new code has nothing of that name. */
  private Declared declaring(Callee callee) {
    return (callee.isTask ? tasks : actors).get(callee.type);
  }

  private void checkCalls(List<StoredCall> calls) {
    List<Check> checks = new ArrayList<>();
    for (StoredCall call : calls) {
      Callee callee = Callee.of(call.call());
      String place = (call.failed() ? "failed " : "") + call.kind();
      String example = call.actor() + " id " + call.id();
      checkAmounts(callee.isTask ? ActorNames.type(call.actor()) : callee.type, place, example, call.call(),
          call.names());
      Declared type = declaring(callee);
      if (type != null) {
        String reader = callee.isTask ? "task" : isMessageToKey(call, type) ? "message" : "operation";
        checks.add(new Check(new Sample(callee.type, reader, callee.name, 0,
            call.call().args(), call.names(), call.slot(), call.actor()), trial -> trial.objections().isEmpty()
                ? new Review(place, "", example, 0, type.version(), objectionsOfSchemas(call, callee),
                    reviewers.get(type).ofCall(callee.name, call.call().args(), call.names()))
                : new Review(place, "", example, 0, 0, trial.objections(), List.of())));
      } else if (callee.isTask) {
        report.add(callee.type, place, Severity.UNCHECKED, "no code for them was given; add it with --tasks. If you "
            + "have renamed their interface, they will be stuck", example);
      }
    }
    read(checks);
  }

  /** A key takes the arguments of a message by their positions, whatever names they were stored with. */
  private static boolean isMessageToKey(StoredCall call, Declared target) {
    return target.hasKeys() && call.kind().equals("message");
  }

  /** @param type whose unit the call has: its target, or the sender of a task */
  private void checkAmounts(String type, String place, String example, ObjectCall call, Optional<List<String>> names) {
    Callee callee = Callee.of(call);
    Reviewer reviewer = reviewers.get(actors.get(type));
    if (changedAmounts.containsKey(type) && (callee.isTask || !reviewer.isNew(callee.name))
        && reviewer.passesAmounts(callee.name, call.args(), names)) {
      report.add(type, place, new Caution(callee.name, actors.get(type).version(), "the upgrade changes numbers in '"
          + changedAmounts.get(type) + "', but not those that wait for '" + callee.name + "'; keep their unit, and add "
          + "an operation or task for the new unit"), example);
    }
  }

  private void checkSchedules() {
    unlessRefused("schedules", HostPages.begin(after -> host.schedules(after.orElse("")), SchedulePage::next,
        page -> page.names().forEach(this::checkSchedule)));
  }

  private void checkSchedule(String name) {
    unlessRefused("the schedule '" + name + "'", HostPages.<List<ScheduledJob>, String>begin(
        after -> host.jobs(name, after.orElse("")),
        jobs -> jobs.stream().map(ScheduledJob::name).reduce((earlier, later) -> later),
        jobs -> jobs.stream().filter(job -> job.nextMs().isPresent() || job.paused()).forEach(job ->
            checkAmounts(ActorNames.type(job.call().object()), "scheduled call", name + " job " + job.name(),
                job.call(), Optional.empty()))));
  }

  /** A preflight needs no permission for schedules, so they must not make it fail. */
  private void unlessRefused(String what, Runnable check) {
    try {
      check.run();
    } catch (HoldfastException refusal) {
      report.add("", "scheduled call", Severity.UNCHECKED, "the calls of " + what + ": " + refusal.getMessage());
    }
  }

  private List<Objection> objectionsOfSchemas(StoredCall call, Callee callee) {
    SchemaChanges own = changes.get(declaring(callee));
    if (own == null) {
      return List.of();
    }
    int positional = Reviewer.positional(call.call().args()).size();
    List<Objection> all = new ArrayList<>(own.ofCall(callee.name, callee.isTask,
        call.names().isPresent() && !isMessageToKey(call, own.type()) ? 0 : positional));
    if (call.slot().isPresent() && call.resultOf().isPresent()) {
      int position = call.slot().get() instanceof IntValue at ? (int) at.value() : positional;
      Value parameter = call.names().filter(known -> position < known.size())
          .map(known -> Value.of(known.get(position))).orElse(Value.of(position));
      Callee source = Callee.of(call.resultOf().get());
      SchemaChanges its = changes.get(declaring(source));
      all.addAll(its == null ? own.ofOutcome(callee.name, parameter)
          : own.ofOutcome(callee.name, parameter, source.resultIn(its.running()), source.resultIn(its.next())));
    }
    return all;
  }

  /** A class would ask for newer code, which is no help to somebody who is about to roll back. */
  private Optional<List<Objection>> ofRollback(Sample sample) {
    return Optional.ofNullable(actors.get(sample.type()))
        .filter(type -> sample.version() > type.version() && !type.hasKeys())
        .map(type -> List.of(new Objection(Severity.STUCK, "they have version " + sample.version() + "; run 'holdfast "
            + "migrate " + type.name() + "/ --to " + type.version() + "' while the newer class still runs")));
  }

  private void read(List<Check> checks) {
    Iterator<Trial> trials = code.read(checks.stream().map(Check::sample).toList()).iterator();
    for (Check check : checks) {
      Trial trial = ofRollback(check.sample).map(Trial::of).orElse(trials.next());
      report.add(check.sample.type(), check.review.apply(trial));
      if (trial.upgraded()) {
        changedAmounts.computeIfAbsent(check.sample.type(), type -> reviewers.get(actors.get(type))
            .changedAmount(check.sample.name(), check.sample.version(), check.sample.value(), trial).orElse(null));
      }
    }
    checked += checks.size();
    progress.accept(checked);
  }
}
