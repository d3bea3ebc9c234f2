package io.holdfast.cli.preflight;

import io.holdfast.actor.preflight.ObjectPreflight.StoredObjects;
import io.holdfast.actor.preflight.StoredData;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOperations;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.types.ScheduledJob;
import io.holdfast.types.SharedSchedule;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** What a running host has stored, as far as the client may read it. */
@ApiStatus.Internal
public final class HostData implements StoredData, StoredObjects {
  private final SharedObjects objects;
  private final HostOperations host;

  public HostData(SharedObjects objects) {
    this.objects = objects;
    host = objects.host();
  }

  @Override
  public Future<ActorSchemas> schemas(String type) {
    return host.actorSchemas(type);
  }

  @Override
  public Future<StatePage> states(String type, String after) {
    return host.actorStates(type + "/", List.of(), after, PAGE);
  }

  @Override
  public Future<EntryPage> entries(String actor, String name, Optional<Value> after) {
    return host.actorEntries(actor, name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), after,
        false, PAGE);
  }

  @Override
  public Future<StoredCallPage> calls(List<String> types, String after) {
    return host.storedCalls(types, after, PAGE);
  }

  @Override
  public Future<SchedulePage> schedules(String after) {
    return host.list("", "schedule", after, PAGE)
        .map(page -> new SchedulePage(page.objects().stream().map(HostOperations.Listed::name).toList(), page.next()));
  }

  @Override
  public Future<List<ScheduledJob>> jobs(String schedule, String after) {
    return objects.existing(SharedSchedule.class, schedule).jobs(after, PAGE);
  }

  @Override
  public Future<DictValue> describe(String object) {
    return objects.describe(object);
  }

  @Override
  public Future<DictValue> facts(String object) {
    return objects.call(object, "facts").map(DictValue.class::cast);
  }
}
