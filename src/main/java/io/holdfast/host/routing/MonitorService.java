package io.holdfast.host.routing;

import io.holdfast.host.HostOperations.ClientPage;
import io.holdfast.host.HostOperations.EndedSession;
import io.holdfast.host.HostOperations.Stats;
import io.holdfast.host.HostOptions;
import io.holdfast.host.cluster.Peer;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.overview.Overview;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Shows how this host is and who uses it, ends sessions, and reloads the settings. */
@ApiStatus.Internal
public record MonitorService(HostOptions settings, LocalObjects objects, Directory directory, HostOverview overview,
    OnDemandObjects extension, Supplier<Stats> stats) {

  @Needs(Right.HOST_READS)
  Future<DictValue> status(HostCall asked) {
    Map<Value, Value> status = new LinkedHashMap<>(DictValue.of("node", directory.nodeId(), "version",
        Peer.ownVersion(), "objects", objects.size(), "other_hosts", directory.otherHosts()).entries());
    overview.cluster().ifPresent(cluster ->
        status.put(Value.of("reaches_owner"), Value.of(cluster.owner().isPresent())));
    return Future.succeededFuture(new DictValue(status));
  }

  @Needs(Right.HOST_READS)
  Future<Stats> stats(HostCall asked) {
    return Future.succeededFuture(withExtension(stats.get()));
  }

  /** The statistics with actors among the objects. A meter does not count them: most are never loaded. */
  private Stats withExtension(Stats metered) {
    Map<Value, Value> byType = new LinkedHashMap<>(metered.objects().entries());
    extension.use().stream().filter(use -> use.actors() > 0)
        .forEach(use -> byType.put(Value.of(use.type()), Value.of(use.actors())));
    return new Stats(metered.node(), metered.uptimeMs(), new DictValue(byType), metered.sessions(),
        metered.entrances(), metered.operations());
  }

  @Needs(Right.HOST_READS)
  Future<Overview> overview(HostCall asked) {
    return overview.overview();
  }

  @Needs(Right.HOST_READS)
  Future<ClientPage> clients(HostCall asked, String prefix, String after, int limit) {
    HostService.requireLimit(limit);
    return overview.clients(prefix, after, limit);
  }

  @Needs(Right.HOST)
  Future<EndedSession> endSession(HostCall asked, String client) {
    return overview.end(client, overview.describe(asked.call().caller().session()));
  }

  @Needs(Right.HOST)
  Future<List<String>> reload(HostCall asked) {
    return settings.getReload().get();
  }
}
