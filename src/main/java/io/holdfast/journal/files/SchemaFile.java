package io.holdfast.journal.files;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.Protocol;
import io.holdfast.model.StateModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The file {@code schema.json}. It records the types whose facts the journal may contain: the components of each fact
 * and their form. A host refuses to start if its classes cannot read these facts.
 *
 * <p>New types, facts, components that may be null and constants of enums may be added. Everything else must stay as it
 * is. The same applies to the state of a plain class, unless the class has a new state version.
 */
@ApiStatus.Internal
public final class SchemaFile {
  private static final ObjectMapper JSON = new ObjectMapper();
  public static final String NAME = "schema.json";
  private static final String ENUM = "enum ";
  private static final String OR_NULL = " or null";

  private SchemaFile() {
  }

  /**
   * Checks the types against the file, and adds the new ones.
   *
   * @throws BadJournal naming the type, the fact and what to do
   */
  public static void check(Path directory, Map<String, FactCodec> types) throws IOException {
    Map<String, Map<String, Map<String, String>>> written = of(directory);
    requireReadable(directory, types);
    Map<String, Map<String, Map<String, String>>> now = new TreeMap<>(written);
    types.forEach((type, codec) -> now.put(type, codec.recordedSchema()));
    if (!now.equals(written)) {
      write(directory, now);
    }
  }

  /** @throws BadJournal if the types cannot read the stored facts */
  public static void requireReadable(Path directory, Map<String, FactCodec> types) throws IOException {
    of(directory).forEach((type, written) -> {
      FactCodec codec = types.get(type);
      if (codec != null) {
        Map<String, Map<String, String>> facts = codec.schema();
        written.forEach((fact, components) -> {
          if (fact.equals(FactCodec.STATE)) {
            compareState(directory.resolve(NAME), type, codec.state(), components, facts.get(fact));
          } else if (facts.containsKey(fact) || !isOfLaterVersion(components)) {
            compareFact(directory.resolve(NAME), type, fact, components, facts.get(fact));
          }
        });
      }
    });
  }

  /** An upgrade that was given up leaves such facts here. If one was written, the log itself says so. */
  private static boolean isOfLaterVersion(Map<String, String> components) {
    return Integer.parseInt(components.getOrDefault(FactCodec.SINCE, "0")) > Protocol.OWN.latest();
  }

  public static void write(Path directory, Map<String, Map<String, Map<String, String>>> types) throws IOException {
    JournalFile.writeWhole(directory.resolve(NAME), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(types));
  }

  /** Reads the recorded types; none if there is no such file. */
  public static Map<String, Map<String, Map<String, String>>> of(Path directory) throws IOException {
    Path path = directory.resolve(NAME);
    try {
      return Files.exists(path) ? JSON.readValue(path.toFile(), new TypeReference<TreeMap<String, Map<String,
          Map<String, String>>>>() { }) : new TreeMap<>();
    } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
      throw new BadJournal(path + " cannot be read (" + e.getOriginalMessage() + "); restore it from a backup", e);
    }
  }

  private static void compareFact(Path path, String type, String fact, Map<String, String> before,
      Map<String, String> now) {
    String where = "the type '" + type + "' has changed: its fact '" + fact + "' ";
    String next = ". " + path + " describes what the journal contains. Restore the old declaration, or start the old "
        + "classes; "
        + "to change to the new ones, 'holdfast journal export' with the old and 'import' into an empty host";
    if (now == null) {
      throw BadJournal.ofSettings(where + "is gone" + next);
    }
    compare(where, next, before, now);
  }

  private static void compareState(Path path, String type, StateModel state, Map<String, String> before,
      Map<String, String> now) {
    String where = "the type '" + type + "' has changed: its state ";
    String source = ". " + path + " describes what the journal contains. ";
    if (now == null) {
      throw BadJournal.ofSettings(where + "is gone" + source + "Start the class that wrote it");
    }
    long versionBefore = version(path, type, before);
    if (state.version() < versionBefore) {
      throw BadJournal.ofSettings(where + "has version " + state.version() + ", and " + versionBefore + " was stored"
          + source + "Start the class that wrote it, or a later version");
    } else if (state.version() == versionBefore) {
      compare(where, source + "Restore it, or mark " + state.type().getName() + " @StateVersion("
          + (state.version() + 1) + ") and convert the stored state in its upgrade()", before, now);
    } else if (!state.upgrades()) {
      throw BadJournal.ofSettings(where + "has version " + state.version() + ", and " + versionBefore + " was stored"
          + source + "Convert it in " + state.type().getName() + ".upgrade(long version, Map<String, Object> parts)");
    }
  }

  private static long version(Path path, String type, Map<String, String> state) {
    try {
      return Long.parseLong(state.get(FactCodec.STATE_VERSION));
    } catch (NumberFormatException e) { // also if it is null
      throw new BadJournal(path + " lacks the state version of '" + type + "'; restore it from a backup",
          e);
    }
  }

  private static void compare(String where, String next, Map<String, String> before, Map<String, String> now) {
    before.forEach((component, kind) -> {
      String kindNow = now.get(component);
      if (component.equals(FactCodec.SINCE)) {
        return;
      }
      if (kindNow == null) {
        throw BadJournal.ofSettings(where + "no longer has '" + component + "' (" + kind + ")" + next);
      } else if (!reads(kindNow, kind)) {
        throw BadJournal.ofSettings(where + "declares '" + component + "' as " + kindNow + ", but it was " + kind
            + next);
      }
    });
    now.forEach((component, kind) -> {
      if (!before.containsKey(component) && !component.equals(FactCodec.SINCE) && !kind.endsWith(OR_NULL)) {
        throw BadJournal.ofSettings(where + "has a new component '" + component + "' (" + kind + ") that may not be "
            + "null; make it an Optional" + next);
      }
    });
  }

  private static boolean reads(String now, String before) {
    if (now.equals(before) || now.equals(before + OR_NULL)) {
      return true;
    }
    return now.startsWith(ENUM) && before.startsWith(ENUM) && constants(now).containsAll(constants(before));
  }

  private static Set<String> constants(String kind) {
    return new HashSet<>(Arrays.asList(kind.substring(ENUM.length()).split(",")));
  }
}
