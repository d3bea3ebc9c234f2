package io.holdfast.server.settings;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.journal.JournalOptions;
import io.holdfast.object.ObjectLimits;
import io.holdfast.python.PythonOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** Limits that were settings in version 0.1. They still apply, because a program may need the value in its file. */
@ApiStatus.Internal
public final class FormerLimits {
  private static final SettingKind COUNT = SettingKind.whole(1, 10_000_000, "");
  private static final SettingKind BYTES = SettingKind.whole(1, 1 << 30, "bytes");
  private static final SettingKind LARGE = SettingKind.whole(1, 1L << 40, "");
  private static final SettingKind HANDSHAKE = SettingKind.whole(1, 3_600_000, "ms");
  private static final SettingKind STALL = SettingKind.whole(1, 86_400_000, "ms");

  /** @param of the options that have the limit */
  private record Limit<T>(SettingKind kind, Class<T> of, ObjLongConsumer<T> setter) {
    void apply(Object options, long value) {
      if (of.isInstance(options)) {
        setter.accept(of.cast(options), value);
      }
    }
  }

  private static final Map<String, Limit<?>> ALL = Map.ofEntries(
      entry("journal.snapshotRecords", new Limit<>(LARGE, JournalOptions.class, JournalOptions::setSnapshotRecords)),
      entry("journal.waitingBytes", new Limit<>(LARGE, JournalOptions.class, JournalOptions::setWaitingBytes)),
      entry("journal.reserveBytes", new Limit<>(SettingKind.whole(0, 1L << 40, "bytes"), JournalOptions.class,
          JournalOptions::setReserveBytes)),
      entry("limits.answersPerSession", new Limit<>(COUNT, ObjectLimits.class,
          (limits, most) -> limits.setAnswersPerSession((int) most))),
      entry("limits.historyFacts", new Limit<>(COUNT, ObjectLimits.class,
          (limits, most) -> limits.setHistory((int) most, limits.getHistoryBytes(), limits.getStateBytes()))),
      entry("limits.historyBytes", new Limit<>(BYTES, ObjectLimits.class,
          (limits, most) -> limits.setHistory(limits.getHistoryFacts(), (int) most, limits.getStateBytes()))),
      entry("limits.stateBytes", new Limit<>(BYTES, ObjectLimits.class,
          (limits, most) -> limits.setHistory(limits.getHistoryFacts(), limits.getHistoryBytes(), (int) most))),
      entry("limits.bridge.strangers", new Limit<>(COUNT, BridgeOptions.class,
          (bridge, most) -> bridge.setStrangers((int) most))),
      entry("limits.bridge.handshakeMs", new Limit<>(HANDSHAKE, BridgeOptions.class, BridgeOptions::setHandshakeMs)),
      entry("limits.bridge.owedBytes", new Limit<>(BYTES, BridgeOptions.class,
          (bridge, most) -> bridge.setOwedBytes((int) most))),
      entry("limits.bridge.stallMs", new Limit<>(STALL, BridgeOptions.class, BridgeOptions::setStallMs)),
      entry("limits.bridge.registrations", new Limit<>(COUNT, BridgeOptions.class,
          (bridge, most) -> bridge.setRegistrations((int) most))),
      entry("limits.bridge.unanswered", new Limit<>(COUNT, BridgeOptions.class,
          (bridge, most) -> bridge.setUnanswered((int) most))),
      entry("limits.python.strangers", new Limit<>(COUNT, PythonOptions.class,
          (python, most) -> python.setStrangers((int) most))),
      entry("limits.python.handshakeMs", new Limit<>(HANDSHAKE, PythonOptions.class, PythonOptions::setHandshakeMs)),
      entry("limits.python.stallMs", new Limit<>(STALL, PythonOptions.class, PythonOptions::setStallMs)));

  private final Map<String, Long> given = new LinkedHashMap<>();

  static boolean isOne(String key) {
    return ALL.containsKey(key);
  }

  /** @throws UsageException for a value that version 0.1 refused, too */
  void put(String key, JsonNode value, String source) {
    given.put(key, (Long) ALL.get(key).kind().read(value, source));
  }

  /** Those that were given, in the order of their file. */
  List<String> keys() {
    return List.copyOf(given.keySet());
  }

  /** Sets those of the given limits that these options have. */
  public <T> T applyTo(T options) {
    given.forEach((key, value) -> ALL.get(key).apply(options, value));
    return options;
  }
}
