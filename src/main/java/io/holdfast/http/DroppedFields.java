package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.schema.Fields;
import io.holdfast.system.LogText;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once each field that results lose because their declared type lacks it. A class may hide fields like that on
 * purpose, so these are not among its warnings, which {@code top} shows for ever. Thread-safe.
 */
final class DroppedFields {
  static final int MOST_PER_TYPE = 50;
  /** Any other key of a dict is probably data, such as an address or a token. */
  private static final Pattern NAME = Pattern.compile("[\\p{L}_]{1,40}(\\d{1,3}[\\p{L}_]{0,20})?");
  private static final Logger log = LoggerFactory.getLogger(DroppedFields.class);

  private record DroppedField(String owner, Value name) {
  }

  private final Map<String, Set<DroppedField>> byActorType = new ConcurrentHashMap<>();

  /** The type and the operation must be those of a deployed class. */
  void add(String actorType, String operation, Fields declared, Value key) {
    Set<DroppedField> known = byActorType.computeIfAbsent(actorType, first -> ConcurrentHashMap.newKeySet());
    String owner = declared.owner().name();
    if (known.size() >= MOST_PER_TYPE || known.contains(new DroppedField(owner, key))) {
      return;
    }
    String name = key instanceof StringValue text && NAME.matcher(text.value()).matches() ? text.value() : "(a key)";
    if (known.add(new DroppedField(owner, Value.of(name)))) {
      log.warn("Over HTTP, the result of {}.{} loses the field '{}', which {} does not declare. If callers need it, "
          + "declare it", actorType, printable(operation), name, printable(owner));
    }
  }

  /** A worker's text must not begin a line. */
  private static String printable(String name) {
    return LogText.oneLine(HoldfastException.shortened(name));
  }
}
