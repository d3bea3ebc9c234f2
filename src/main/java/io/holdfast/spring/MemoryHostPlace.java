package io.holdfast.spring;

import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.SettingDescription;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory and the ports of a host in memory. Tests give it the properties of production, and Spring keeps several
 * of their contexts running. So it creates no data directory, and leaves a port to the context that had it first.
 */
final class MemoryHostPlace implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MemoryHostPlace.class);
  private static final Set<String> TAKEN = ConcurrentHashMap.newKeySet();

  /** What replaces the given settings. */
  final Map<Setting, Object> settings = new EnumMap<>(Setting.class);
  private final List<String> addresses = new ArrayList<>();
  private Path temporary; // null if the data directory exists

  /** Changes nothing for a host with a journal. */
  MemoryHostPlace(HoldfastProperties properties) {
    if (!Boolean.TRUE.equals(properties.valueOf(Setting.IN_MEMORY))) {
      return;
    }
    String data = properties.valueOf(Setting.DATA) instanceof String given ? given
        : (String) new SettingDescription(Setting.DATA).absent();
    if (!Files.exists(Path.of(data.replaceFirst("^~(?=/|$)",
        Matcher.quoteReplacement(System.getProperty("user.home")))))) {
      try {
        temporary = Files.createTempDirectory("holdfast-in-memory-");
      } catch (IOException e) {
        throw new StartFailure("cannot create a temporary directory: " + e + "; create holdfast.data instead", null);
      }
      settings.put(Setting.DATA, temporary.toString());
    }
    List.of(Setting.BRIDGE, Setting.PYTHON, Setting.HTTP).forEach(each -> take(each, properties.valueOf(each)));
  }

  private void take(Setting listener, Object given) {
    if (!(given instanceof String address) || !address.matches(".*:[1-9]\\d*")) {
      return;
    } else if (TAKEN.add(address)) {
      addresses.add(address);
    } else {
      log.info("another context listens at {}, so {} gets a free port", address, HoldfastProperty.nameOf(listener));
      settings.put(listener, address.replaceFirst("\\d+$", "0"));
    }
  }

  /** After the host has stopped. */
  @Override
  public void close() {
    addresses.forEach(TAKEN::remove);
    try {
      if (temporary != null) {
        WorkDirectory.deleteAll(temporary);
      }
    } catch (IOException e) {
      log.warn("cannot delete {}; delete it yourself", temporary, e);
    }
  }
}
