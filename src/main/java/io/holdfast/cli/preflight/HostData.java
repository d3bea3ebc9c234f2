package io.holdfast.cli.preflight;

import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.preflight.StoredData;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.HostOperations;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredCall;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** What a running host has stored, as far as the client may read it. */
@ApiStatus.Internal
public final class HostData implements StoredData {
  private final HostOperations host;
  private volatile boolean hasAllCalls = true;

  public HostData(HostOperations host) {
    this.host = host;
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
    return !hasAllCalls ? failedCalls(types, after) : host.storedCalls(types, after, PAGE)
        .recover(why -> why instanceof NoSuchOperation ? failedCalls(types, "") : Future.failedFuture(why));
  }

  private Future<StoredCallPage> failedCalls(List<String> types, String after) {
    return host.failedMessages("", after, PAGE).map(page -> {
      hasAllCalls = false;
      return new StoredCallPage(page.messages().stream().filter(one -> !one.call().op().equals(Refusal.NOTICE)
          && types.contains(StoredCall.readerOf(one.call().object()))).map(HostData::asCall).toList(), page.next());
    });
  }

  private static StoredCall asCall(FailedMessage one) {
    String kind = one.reminder().isPresent() ? "reminder" : one.call().object().contains("/") ? "message" : "task";
    return new StoredCall(one.actor(), one.id(), kind, !one.waits(), one.call(), Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  @Override
  public boolean hasAllCalls() {
    return hasAllCalls;
  }
}
