package io.holdfast.server;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.objects.StandingObjects;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectType;
import io.holdfast.server.settings.Declaration;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that a host makes by itself: those of the settings {@code declare} and {@code deploy}, and its pool. */
final class DeclaredObjects {
  /** Not its name, which a declaration may have, too. */
  private static final String POOL_ENTRY = "the pool " + SharedPool.WORKERS;

  private final Host host;
  private final Listeners listeners;
  private volatile Map<Declaration, Optional<ObjectType>> declared;

  DeclaredObjects(Host host, Listeners listeners, ServeInput input) {
    this.host = host;
    this.listeners = listeners;
    declared = input.declared();
  }

  Future<Void> makeAll() {
    return makeObjects(declared);
  }

  /** Makes what the settings declare after a reload. */
  Future<Void> update(ServeInput input) {
    Set<String> before = namesIn(declared);
    Map<Declaration, Optional<ObjectType>> all = new LinkedHashMap<>(declared);
    all.values().removeIf(Optional::isEmpty); // only the deployed classes stay until a restart
    input.declared().forEach((declaration, deployed) -> {
      if (deployed.isEmpty()) {
        all.putIfAbsent(declaration, deployed);
      }
    });
    return makeObjects(all).onSuccess(made -> declared = all).onComplete(done -> {
      Set<String> names = namesIn(declared);
      Stream.concat(before.stream(), namesIn(all).stream()).filter(name -> !names.contains(name))
          .forEach(host.standing()::forget);
    });
  }

  private static Set<String> namesIn(Map<Declaration, Optional<ObjectType>> objects) {
    return objects.keySet().stream().filter(Declaration::isOneObject).map(Declaration::name)
        .collect(Collectors.toSet());
  }

  /** Makes them one after another, so that an error names the first that fails. */
  private Future<Void> makeObjects(Map<Declaration, Optional<ObjectType>> objects) {
    Future<Void> made = Future.succeededFuture();
    for (Map.Entry<Declaration, Optional<ObjectType>> one : objects.entrySet()) {
      made = made.compose(before -> make(one.getKey(), one.getValue()));
    }
    return made;
  }

  /**
   * Workers attach to it. Where the name belongs to another object there are none. Most of its calls come from Python
   * and go to Python, so it lives where those connections do.
   */
  Future<Void> keepPool() {
    return host.standing().keep(POOL_ENTRY, this::makePool, true, why -> false);
  }

  private Future<Void> makePool() {
    Future<HostOperations.Created> made = listeners.pythonLoop()
        .map(loop -> host.createOn(loop, "pool", SharedPool.WORKERS, DictValue.of()))
        .orElseGet(() -> host.create("pool", SharedPool.WORKERS, DictValue.of()));
    return made.<Void>mapEmpty().recover(failure ->
        failure instanceof HoldfastException.WrongType ? Future.succeededFuture() : Future.failedFuture(failure));
  }

  private Future<Void> make(Declaration declaration, Optional<ObjectType> deployed) {
    try {
      deployed.ifPresent(host::register);
    } catch (IllegalArgumentException e) {
      throw declaration.refused(e.getMessage() + "; rename the class");
    }
    String type = deployed.map(ObjectType::name).orElse(declaration.kind());
    if (!declaration.isOneObject()) {
      return Future.succeededFuture();
    }
    Supplier<Future<?>> create = () -> host.tryCreate(type, declaration.name(), declaration.options())
        .onSuccess(made -> tellChangedOptions(declaration));
    int partition = host.layout().partitionOf(declaration.name());
    boolean runs = partition == 0
        || host.clusterStatus().flatMap(ClusterStatus::partitioning).orElseThrow().partitions().get(partition).runs();
    // In a rolling deployment of a new class, the leader may be the last to get it.
    return host.standing().keep(declaration.name(), create, runs, why -> StandingObjects.mayPass(why)
        && (partition > 0 || type.equals(((HoldfastException) why).about())))
        .recover(failure -> Future.failedFuture(failure instanceof HoldfastException.Failed thrown
            ? declaration.refused("its constructor failed: " + thrown.type() + ": " + thrown.getMessage())
            : failure instanceof HoldfastException refused ? declaration.refused(refused.getMessage()).mayPassIf(
                refused instanceof HoldfastException.Unavailable || refused instanceof HoldfastException.Unknown)
            : failure));
  }

  /** What was changed in place stays. Whoever reads the declaration would not expect that. */
  private void tellChangedOptions(Declaration declaration) {
    if (declaration.options().entries().isEmpty()) {
      return;
    }
    PromisedCall describe = new PromisedCall(CallTarget.of(declaration.name()), CommonNames.DESCRIPTION,
        Arguments.none(), Caller.anonymous());
    host.router().call(describe);
    describe.answer().map(described -> (DictValue) ((DictValue) described).get("options")).onSuccess(present ->
        declaration.options().entries().forEach((option, declared) -> {
          if (!declared.equals(present.entries().getOrDefault(option, declared))) {
            LogLevels.logger("Server").warn("'{}' keeps its changed option {}: {}, not {} as declared. "
                + "Update the declaration", declaration.name(), option, present.entries().get(option), declared);
          }
        }));
  }
}
