package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;

/** An object of each built-in type, named as its type, and with a state that a new one lacks. */
final class TypeSamples {
  static final String WORKER = "the secret of one worker";
  private static final int HOUR_MS = 3_600_000;

  private TypeSamples() {
  }

  static void create(MemoryScene scene, int machine, SimulatedClient client, String type) {
    scene.create(machine, type, type, switch (type) {
      case "array" -> new Object[] {"typecode", "i"};
      case "barrier" -> new Object[] {"parties", 2};
      case "latch" -> new Object[] {"count", 3};
      case "limiter" -> new Object[] {"limit", 5, "per_ms", HOUR_MS};
      default -> new Object[0];
    });
    List<Object> call = switch (type) {
      case "array", "list" -> List.of("append", 7);
      case "barrier" -> List.of("abort");
      case "bounded_semaphore", "condition", "limiter", "lock", "rlock", "semaphore" -> List.of("acquire");
      case "counter", "set" -> List.of("add", 7);
      case "dict", "namespace" -> List.of("set", "key", 7);
      case "event" -> List.of("set");
      case "joinable_queue", "queue" -> List.of("put", 7);
      case "latch" -> List.of("count_down");
      case "pool" -> List.of("attach", WORKER, "one", List.of("twice"), Map.of(), false);
      case "rwlock" -> List.of("acquire_read");
      case "schedule" -> List.of("after", "job", HOUR_MS, Map.of("object", "counter", "op", "add", "args", List.of(1)));
      case "topic" -> List.of("publish", 7);
      case "value" -> List.of("set", 7);
      default -> throw new IllegalArgumentException("add a sample of the type " + type);
    };
    scene.call(client, type, (String) call.get(0), call.subList(1, call.size()).toArray());
  }

  /** Its incarnation, and the facts that give its state, without the dates that a move adds. */
  static Value stateOf(MemoryScene scene, SimulatedClient client, String name) {
    DictValue gap = (DictValue) ((DictValue) scene.call(client, name, "facts", 0, 1_000, 0)).get("gap");
    List<Value> facts = ((ListValue) gap.get("state")).items().stream()
        .filter(fact -> !fact.toString().contains("dated")).toList();
    assertThat(facts).as(name).isNotEmpty();
    return Value.list(((DictValue) scene.call(client, name, "describe")).get("incarnation"), Value.list(facts));
  }
}
