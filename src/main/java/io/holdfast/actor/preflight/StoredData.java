package io.holdfast.actor.preflight;

import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.types.ScheduledJob;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** What a host or a test kit has stored. Each method reads one page, and takes the cursor of the page before. */
@ApiStatus.Internal
public interface StoredData {
  int PAGE = 1_000;

  record SchedulePage(List<String> names, Optional<String> next) {
  }

  Future<ActorSchemas> schemas(String type);

  /** Fails with {@code NoSuchObject} if the type is unknown. */
  Future<StatePage> states(String type, String after);

  Future<EntryPage> entries(String actor, String name, Optional<Value> after);

  /** The calls that the code of these types will read. */
  Future<StoredCallPage> calls(List<String> types, String after);

  /** A kit has no schedules. */
  default Future<SchedulePage> schedules(String after) {
    return Future.succeededFuture(new SchedulePage(List.of(), Optional.empty()));
  }

  /** The cursor is the name of a job. Only the last page is empty. */
  default Future<List<ScheduledJob>> jobs(String schedule, String after) {
    return Future.succeededFuture(List.of());
  }
}
