package io.holdfast.access;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.host.ClassService;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.HostOperations;
import io.holdfast.host.routing.HostService;
import io.holdfast.kit.Closing;
import io.holdfast.kit.GeneratedFile;
import io.holdfast.kit.HostPerClass;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Calls each operation of the host with many grants. A changed line of the table changes what users may do. */
class HostPermissionsTest extends HostPerClass {
  private static final TypeModel HOST = TypeModel.of(HostOperations.class);
  private static final List<String> NAMES = List.of("", "order/1", "order/*", "other/*");
  private static final List<String> WORDS = List.of("*", "reads", "own-operations", "facts", "backup", "erase",
      "cluster_status", "mend_state", "revert_actor", "begin_migration");
  /** By the name of a required parameter, or by OPERATION.PARAMETER. */
  private static final DictValue SAMPLES = (DictValue) ValueJson.fromText("""
      {"actor": "order/1", "actors": ["order/"], "free_keys.actors": "order/", "name": "order/1", "type": "order",
       "create.name": "order/1", "types": ["order"], "prefix": "order/", "client": "x", "id": "x", "host": "x",
       "operation": "x", "archive": "x", "key": 1, "number": 1, "version": 1, "count": 2, "from": 0, "time_ms": 0,
       "every_ms": 0, "paused": false, "state": null, "where": [], "reader": {"versions": [1]}, "states": [],
       "arguments": [], "calls": [{"object": "order/1", "op": "pay", "args": []}],
       "convert_states.states": [{"actor": "order/1", "key": "1", "number": 1, "version": 1, "state": {}}],
       "undos": {"order/1": {"number": 1, "deletes": false, "fields": [], "entries": [], "reminders": [], "keys": {},
         "outcomes": [{"object": "order/1", "op": "facts", "args": []}]}},
       "undo": {"number": 1, "deletes": false, "fields": [], "entries": [], "reminders": [], "keys": {},
         "outcomes": [{"object": "order/1", "op": "facts", "args": []}]}}""");

  @Closing
  private final LogLines refusals = new LogLines(Principal.class.getName()).quiet();
  private final DenialLog denials = new DenialLog();
  private final StringBuilder table = new StringBuilder("OPERATION: the refusal for a user without permissions\n"
      + "  'NAMES': each grant on these names that is not refused\n\n");

  @Test
  void eachOperationNeedsThePermissionsThatItAlwaysHas() throws IOException {
    for (OperationModel operation : HOST.operations()) {
      addRow(operation.name(), operation.name(), sample(operation));
    }
    for (String read : List.of("actor_state", "actor_entries", "actor_states", "search_states", "total_states")) {
      addRow("read_as " + read, "read_as",
          Value.list(SAMPLES.get("reader"), Value.of(read), sample(HOST.operation(read))));
    }
    GeneratedFile.check(Path.of("src/test/resources/host-permissions.txt"), table.toString(), getClass());
  }

  @Test
  void anOperationWithoutADeclaredPermissionKeepsAHostFromStarting() {
    record Unmarked() {
      Future<List<String>> reload() {
        return Future.succeededFuture(List.of());
      }
    }
    assertThatThrownBy(() -> new HostService(new Unmarked())).hasMessageContainingAll("reload", "@Needs");
    assertThatThrownBy(() -> new HostService(new ClassService(null), new ClassService(null)))
        .hasMessageContaining("only once");
  }

  private static Value sample(OperationModel operation) {
    Map<Value, Value> given = new LinkedHashMap<>();
    operation.parameters().forEach(each -> given.compute(Value.of(each.name()), (name, none) ->
        SAMPLES.entries().getOrDefault(Value.of(operation.name() + "." + each.name()),
            each.absent() == null ? SAMPLES.entries().get(name) : null)));
    operation.check(Arguments.of(new DictValue(given))); // or the call would fail before any decision
    return new DictValue(given);
  }

  private void addRow(String title, String operation, Value arguments) {
    Optional<String> ofNobody = refusal(operation, arguments, "unused", "unused");
    table.append(title + ": " + ofNobody.orElse("none") + "\n");
    for (String names : ofNobody.isEmpty() ? List.<String>of() : NAMES) {
      boolean watchingSuffices = refusal(operation, arguments, names, "facts").isEmpty();
      List<String> grants = Stream.concat(WORDS.stream(), Stream.of(operation)).distinct()
          .flatMap(word -> (watchingSuffices ? Stream.of(word) : Stream.of(word, word + "+facts"))
              .filter(grant -> refusal(operation, arguments, names, grant).isEmpty()).limit(1)).toList();
      table.append(grants.isEmpty() ? "" : "  '" + names + "': " + String.join(", ", grants) + "\n");
    }
  }

  private Optional<String> refusal(String operation, Value arguments, String names, String grant) {
    UserEntry user = UserEntry.of("ann", new UserKey("k".repeat(UserKey.LEAST)), Optional.empty()).withPermissions(
        List.of(new Permission(List.of(new NamePattern(names)), List.of(), List.of(grant.split("\\+")))));
    PromisedCall call = new PromisedCall(CallTarget.of(""), operation, Arguments.of(arguments), Caller.anonymous());
    host().router().call(call, new Principal(new User(user), null, denials, "test", () -> { }));
    await(call.answer().otherwiseEmpty(), operation);
    return Optional.ofNullable(call.answer().cause()).filter(Denied.class::isInstance)
        .map(denied -> denied.getMessage().split(";")[0]);
  }
}
