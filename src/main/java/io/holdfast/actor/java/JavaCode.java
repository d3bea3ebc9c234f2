package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.actor.scope.KeptComponents;
import io.holdfast.actor.scope.OperationScope;
import io.holdfast.actor.scope.UnfitCalls;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.RequestResults;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs the operations of one loaded actor in this JVM. Between them, it keeps the instance and the state's record. */
final class JavaCode implements ActorCode, ActorScope {
  private final JavaActorClass type;
  private final StateModel form;
  private final ActorSite home;
  private final ActorDeployment.OnLoop deployment; // null in a test kit
  private final Instances instances = new Instances();
  private Written loaded; // as the latest operation has left it; null before the first, and after a failure
  private volatile OperationScope open; // null unless the user's code runs; that may go on in another thread

  JavaCode(JavaActorClass type, ActorSite home, ActorDeployment.OnLoop deployment) {
    this.type = type;
    this.home = home;
    this.deployment = deployment;
    form = type.state;
  }

  @Override
  public CodeTurn prepare(Activation activation) {
    assert open == null : home.clock().defect("two operations of '" + home.name() + "' overlap");
    OperationModel operation = activation.operation();
    Actor<?> actor = instance(operation == null ? Refusal.HANDLER : operation.name());
    StateSet stored = activation.effects().state();
    Written last = loaded;
    loaded = null;
    Written state = last == null ? null : form.forNext(last, stored != null && stored.version() == form.version());
    OperationScope scope = new OperationScope(home, activation, form,
        state == null ? load(actor, stored, activation.effects().sorted()) : state);
    instances.fields().remember(actor);
    open = scope;
    return new JavaTurn(actor, activation);
  }

  private Actor<?> instance(String operation) {
    Actor<?> actor = instances.next(type, this, operation);
    type.noteEntries(home.classes().schemas());
    return actor;
  }

  private Written load(Actor<?> actor, StateSet stored, SortedParts sorted) {
    if (stored == null) {
      Object initial = ActorAccess.initial(actor);
      return form.writeFirst(() -> initial);
    }
    try {
      Written state = read(actor, stored, sorted);
      requireDeclared(actor);
      return state;
    } catch (HoldfastException unfit) {
      home.stateIsUnfit(unfit.getMessage());
      throw new Unavailable("'" + home.name() + "' cannot be used at this host: " + unfit.getMessage());
    }
  }

  private Written read(Actor<?> actor, StateSet stored, SortedParts sorted) {
    return type.read(actor, stored, sorted, home.knownSchemas());
  }

  /** Under a new name the entries would seem to be gone. Those that a later version has added outlast a rollback. */
  private void requireDeclared(Actor<?> actor) {
    for (EntriesCounted stored : home.data().entries().values()) {
      if (stored.version() == form.version() && !ActorAccess.entriesOf(actor).containsKey(stored.name())
          && home.knownSchemas().stream()
              .noneMatch(later -> later.version() > form.version() && later.entries().containsKey(stored.name()))) {
        throw new Unavailable(type + " does not declare the entries '" + stored.name() + "', of which "
            + stored.size() + " are stored; declare them under that name, or raise @StateVersion to do without them");
      }
    }
  }

  @Override
  public Future<StoredValues> convert(StoredValues given, long version, long deadlineMs) {
    Actor<?> actor = instance(StateCalls.MEND);
    Future<?> admitted = actor instanceof Downgrade<?> ? home.classes().admitted(type) : Future.succeededFuture();
    if (!admitted.succeeded()) {
      return Future.future(known -> admitted.onComplete(over -> home.resume(known::complete)))
          .compose(known -> admitted).compose(known -> convert(given, version, deadlineMs));
    }
    Supplier<Future<StoredValues>> conversion = () -> convert(actor, Downgrader.of(actor, type, home), given, version);
    return version == 0 ? ReadPolicy.strictly(conversion) : conversion.get(); // an edit, or else a migration
  }

  @Override
  public Future<List<Trial>> tryMigration(StoredValues given, long version, long deadlineMs) {
    Actor<?> actor = instance(StateCalls.MEND);
    if (version != form.version() && Downgrader.to(version, actor, type, home) == null) {
      throw new Unavailable(type + " cannot store version " + version + "; deploy the same class on every host");
    }
    Trials trials = new Trials(type, actor, home.knownSchemas(), version);
    List<Trial> all = new ArrayList<>(List.of(trials.ofState(given.state(), given.sorted())));
    given.entries().forEach((name, own) ->
        own.forEach(entry -> all.add(trials.ofEntry(name, entry.version(), entry.value()))));
    return Future.succeededFuture(all);
  }

  private Future<StoredValues> convert(Actor<?> actor, Downgrader down, StoredValues given, long version) {
    long stores = down == null ? form.version() : down.version;
    if (version != 0 && version != stores) {
      throw new Unavailable("'" + home.name() + "' was not migrated: the class at its host stores version " + stores
          + ", not " + version + "; deploy the same class on every host, run one migration at a time, and repeat a "
          + "rollback that a restart has ended");
    }
    StateSet mended = given.state();
    SortedParts sorted = given.sorted();
    try {
      Written written = form.requireStorable(read(actor, mended, sorted));
      KeptComponents whole = KeptComponents.addTo(written, form, mended, sorted, home);
      whole.state().state().entries().forEach((name, part) -> {
        if (part != Value.none() && !written.parts().entries().containsKey(name)
            && (home.data().state() == null || !home.data().state().state().entries().containsKey(name))) {
          throw new Unavailable("It does not have the component " + HoldfastException.shortened(name.toString()));
        }
      });
      Map<String, List<StoredEntry>> entries = given.entriesAs(ActorAccess.entriesOf(actor), stores, form.version(),
          type.warnings(), home.knownSchemas(), down == null ? null : down::entry);
      KeptComponents stored = down == null ? whole : down.state(written, whole);
      return Future.succeededFuture(new StoredValues(stored.state(), stored.sorted(), entries));
    } catch (Unavailable | Failed unfit) {
      return Future.failedFuture(down != null && down.hasDrifted() ? new Failed(DRIFTS, unfit.getMessage())
          : unfit instanceof Failed ? unfit : new Failed("TypeError", unfit.getMessage()));
    }
  }

  @Override
  public void forget() {
    loaded = null;
    instances.forget();
  }

  @Override
  public boolean joinsTransactions() {
    return true;
  }

  @Override
  public boolean keepsTime() {
    return false;
  }

  @Override
  public ContextInternal context() {
    return deployment == null ? home.clock().context() : deployment.context;
  }

  @Override
  public ActorSite home() {
    return home;
  }

  @Override
  public OperationScope operationOf(Object instance) {
    OperationScope now = open;
    if (now == null || !instances.isCurrent(instance)) {
      throw home.late();
    }
    return now;
  }

  private final class JavaTurn implements CodeTurn {
    private final Actor<?> actor;
    private final Activation activation;
    private final OperationModel operation;
    private Written written; // null until the facts are made
    private boolean holdsDeployment;

    JavaTurn(Actor<?> actor, Activation activation) {
      this.actor = actor;
      this.activation = activation;
      operation = activation.operation();
    }

    @Override
    public Future<?> run() throws Throwable {
      Effects effects = activation.effects();
      if (!ActorAccess.entriesOf(actor).isEmpty()) {
        effects.mayUse(new EntryEffects(home, activation.context(), form.version(), operation.reads()));
      }
      Future<?> returned;
      try {
        returned = (Future<?>) (activation.cause() == Activation.Cause.CLIENT ? operation.run(actor, arguments())
            : operation.runForActor(actor, arguments()));
      } catch (Throwable failure) {
        throw UnfitCalls.errorOf(failure, home, activation, this::arguments);
      }
      activation.origin().returned(returned);
      Future<?> result = CallbackOrder.afterCallbacks(Objects.requireNonNull(returned,
          () -> type + "." + operation.method().getName() + " has returned null; return a Future"),
          home::runAfterCallbacks);
      Future<?> settled = effects.entries() == null ? result : result.compose(effects::settle);
      return !(actor instanceof Downgrade<?>) || operation.reads() ? settled
          : settled.compose(value -> home.classes().admitted(type).map(known -> value));
    }

    private Arguments arguments() {
      return operation.versions().arguments(activation.call().arguments(), activation.hasWaited(),
          type.warnings(), home.knownSchemas());
    }

    @Override
    public boolean leavesKeyFree(HoldfastException failure) {
      return NamedRefusals.of(actor.getClass()).isBug(failure);
    }

    @Override
    public Optional<Long> suspectedCode(HoldfastException failure) {
      return type.rules().fingerprint().filter(any -> !NamedRefusals.of(actor.getClass()).isRefusal(failure));
    }

    @Override
    public void awaited() {
      if (deployment != null) {
        holdsDeployment = true;
        deployment.awaits(1);
      }
    }

    @Override
    public List<ActorFact> facts(Object result) {
      List<ActorFact> facts = close();
      instances.fields().checkUnchanged();
      operation.checkResultArrives(result);
      if (RequestResults.isWanted(activation.call())) {
        operation.checkResultIsReadable(result);
      }
      return facts;
    }

    @Override
    public List<ActorFact> handle(Refusal refusal, HoldfastException error, OutcomeExpected expected) {
      ActorAccess.refused(actor, ParameterNames.strip(refusal.call()), error);
      return close();
    }

    private List<ActorFact> close() {
      OperationScope scope = open;
      open = null;
      Downgrader down = Downgrader.of(actor, type, home); // only now, because a migration may have begun meanwhile
      if (down == null) {
        written = scope.storeState(null);
      } else { // nothing is cached, so the next operation sees only what is stored
        Optional.ofNullable(scope.effects.entries()).ifPresent(entries -> entries.downgrade(down.version, down::entry));
        scope.storeState(down::state);
      }
      return scope.effects.facts();
    }

    @Override
    public void end(boolean tookEffect) {
      open = null;
      if (tookEffect) {
        loaded = written;
      } else if (operation != null) { // to pass a refusal on is no reason to lose the caches
        instances.forget();
      }
      if (holdsDeployment) {
        deployment.awaits(-1);
      }
    }
  }
}
