package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The directory of a host without a cluster, which owns every name. */
final class LoneDirectory implements Directory {
  private final String nodeId;
  private final BooleanSupplier hasEntrances;

  /** @param hasEntrances whether other processes can reach this host; if not, all its callers are in its own JVM */
  LoneDirectory(String nodeId, BooleanSupplier hasEntrances) {
    this.nodeId = nodeId;
    this.hasEntrances = hasEntrances;
  }

  @Override
  public String nodeId() {
    return nodeId;
  }

  @Override
  public boolean decides() {
    return true;
  }

  @Override
  public boolean takes(Call call) {
    return true;
  }

  @Override
  public Future<String> claim(String name, Runnable reserve) {
    reserve.run();
    return Future.succeededFuture(nodeId);
  }

  @Override
  public Future<Void> release(String name) {
    return Future.succeededFuture();
  }

  @Override
  public Optional<String> placeOf(String name) {
    return Optional.empty();
  }

  @Override
  public void call(Call call) {
    String name = call.target().name();
    call.fail(Router.notFound(call, hasEntrances.getAsBoolean() || Names.isAnonymous(name) ? noSuchObject(name)
        : new NoSuchObject("no object is called '" + HoldfastException.shortened(name) + "' in this JVM, which is not "
            + "connected to any other. Create it first, or connect to the JVM that has it: "
            + "SharedObjects.connect(vertx, \"host:7870\", key)")));
  }

  @Override
  public void callOwner(Call call) {
    throw new IllegalStateException("a host without a cluster runs " + call + " itself");
  }

  @Override
  public void forward(String node, Call call) {
    call.fail(new Unavailable(call + " did not run: this host is in no cluster, so it cannot reach node " + node));
  }

  @Override
  public List<String> otherHosts() {
    return List.of();
  }

  @Override
  public Future<Map<String, Set<String>>> neededElsewhere() {
    return Future.succeededFuture(Map.of());
  }

  @Override
  public void whenOwning(Runnable task) {
    task.run();
  }

  @Override
  public Future<Void> ready() {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> handOver() {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  static NoSuchObject noSuchObject(String name) {
    return new NoSuchObject(Names.isAnonymous(name) ? "the object '" + HoldfastException.shortened(name)
        + "' no longer exists. It had no name, so it lived in the memory of a host that was restarted since, or it was "
        + "dropped. Make a new one; objects with a name can outlive their host"
        : "no object is called '" + HoldfastException.shortened(name) + "'; create it first, or list the objects with "
            + "'holdfast ls'");
  }
}
