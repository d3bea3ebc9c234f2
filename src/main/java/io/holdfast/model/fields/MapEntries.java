package io.holdfast.model.fields;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;

/** The entries of a map. Its JSON depends on all keys, and a second walk through a large hash table is slow. */
final class MapEntries {
  final int size;
  /** Whether all keys can be those of a JSON object as they are. */
  final boolean haveTextKeys;
  private final Object[] keysAndValues;

  MapEntries(Map<?, ?> map) {
    this(map.entrySet().iterator(), map.size());
  }

  MapEntries(Iterator<?> entries, int expected) {
    Object[] all = new Object[2 * expected];
    int length = 0;
    boolean areTexts = true;
    while (entries.hasNext()) {
      if (length == all.length) {
        all = Arrays.copyOf(all, 2 * length + 2);
      }
      Map.Entry<?, ?> entry = (Map.Entry<?, ?>) entries.next();
      all[length++] = entry.getKey();
      all[length++] = entry.getValue();
    }
    for (int i = 0; areTexts && i < length; i += 2) {
      areTexts = isPlainText(all[i]);
    }
    keysAndValues = all;
    size = length / 2;
    haveTextKeys = areTexts;
  }

  Object key(int place) {
    return keysAndValues[2 * place];
  }

  Object value(int place) {
    return keysAndValues[2 * place + 1];
  }

  private static boolean isPlainText(Object key) {
    if (!(key instanceof String text) || text.startsWith("@") || text.startsWith("$")) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }
}
