package io.holdfast.spring;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The hosts of an application that only calls: at their bridges, or on the event bus of its clustered Vert.x. */
final class OtherHosts implements HostAccess {
  /** Kubernetes gives a probe one second by default. */
  private static final Duration LONGEST_PROBE = Duration.ofMillis(800);

  private final SharedObjects objects;
  private CompletableFuture<Optional<String>> probe; // guarded by this

  OtherHosts(Vertx vertx, HoldfastProperties properties) {
    Optional<BridgeAddress> bridge = properties.bridge();
    if (bridge.isEmpty() && !vertx.isClustered()) {
      throw new StartFailure("holdfast.calls-only is set, but the application's Vertx is not clustered, so it reaches "
          + "no host; cluster it, or set holdfast.client.addresses", null);
    }
    objects = StartFailure.await(bridge.isEmpty() ? SharedObjects.connect(vertx)
        : SharedObjects.connect(vertx, bridge.get(), properties.get(HoldfastProperty.CLIENT_WAIT)),
        "cannot connect to Holdfast");
  }

  @Override
  public SharedObjects objects() {
    return objects;
  }

  @Override
  public Optional<String> notReady() {
    return probe().copy().completeOnTimeout(Optional.of("no host answers"), LONGEST_PROBE.toMillis(),
        TimeUnit.MILLISECONDS).join();
  }

  /** One at a time, because calls wait without a limit until a cluster has its first host. */
  private synchronized CompletableFuture<Optional<String>> probe() {
    if (probe == null || probe.isDone()) {
      probe = objects.within(objects.host(), LONGEST_PROBE).status()
          .transform(answer -> Future.succeededFuture(answer.succeeded() ? problemIn(answer.result())
              : answer.cause() instanceof Denied ? Optional.<String>empty() // this user may not read the status
              : Optional.of("no host answers: " + answer.cause().getMessage())))
          .toCompletionStage().toCompletableFuture();
    }
    return probe;
  }

  private static Optional<String> problemIn(DictValue status) {
    return Value.of(false).equals(status.get("reaches_owner")) ? Optional.of("the cluster has no leader")
        : Optional.empty();
  }

  @Override
  public void destroy() {
    StopStep.await(objects::close);
  }
}
