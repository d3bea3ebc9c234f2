package io.holdfast.journal.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.journal.BadJournal;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jetbrains.annotations.ApiStatus;

/**
 * The file {@code journal.json}. It contains what is fixed when a journal is created: the format of the directory and
 * the id of the host that owns it.
 *
 * @param node the host's id
 * @param begun whether a start has ever succeeded; from then on, there must be a log
 * @param cluster the id of the cluster that the log belongs to; empty if the host has always been alone
 * @param voter the name of this host in the Raft group of that cluster
 */
@ApiStatus.Internal
public record JournalFile(String node, boolean begun, String cluster, String voter) {
  public static final String NAME = "journal.json";
  private static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** @throws BadJournal if the file exists but cannot be used */
  public static JournalFile openOrMake(Path directory) throws IOException {
    if (Files.exists(directory.resolve(NAME))) {
      return read(directory);
    }
    if (Files.exists(directory.resolve("raft"))) {
      throw new BadJournal("the journal in " + directory + " has logs but no " + NAME
          + ", which describes their format; restore that file from a backup");
    }
    JournalFile made = alone(newId(), false);
    made.write(directory);
    return made;
  }

  /** An id for a host or a cluster that no other one has. */
  public static String newId() {
    return new BigInteger(64, new SecureRandom()).toString(32);
  }

  /** The file of a host without a cluster. */
  public static JournalFile alone(String node, boolean begun) {
    return new JournalFile(node, begun, "", "");
  }

  /** Records that the log belongs to a cluster, in which this host has that name. */
  public JournalFile inCluster(Path directory, String id, String name) throws IOException {
    JournalFile joined = new JournalFile(node, begun, id, name);
    if (!joined.equals(this)) {
      joined.write(directory);
    }
    return joined;
  }

  /** Records that there is a log, so that a missing one is noticed from now on. */
  public JournalFile begin(Path directory) throws IOException {
    if (begun) {
      return this;
    }
    JournalFile begins = new JournalFile(node, true, cluster, voter);
    begins.write(directory);
    return begins;
  }

  public void write(Path directory) throws IOException {
    ObjectNode json = JSON.createObjectNode().put("format", FORMAT).put("node", node).put("begun", begun);
    if (!cluster.isEmpty()) {
      json.put("cluster", cluster).put("voter", voter);
    }
    writeWhole(directory.resolve(NAME), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json));
  }

  /** What the file says. @throws BadJournal if it cannot be read, or if a later version wrote it */
  public static JsonNode json(Path directory) throws IOException {
    Path path = directory.resolve(NAME);
    if (!Files.exists(path)) {
      throw new BadJournal("there is no journal in " + directory + "; pass the data directory of a host");
    }
    JsonNode json;
    try {
      json = JSON.readTree(path.toFile());
    } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
      throw new BadJournal(path + " is not valid JSON (" + e.getOriginalMessage() + "); restore it from a backup", e);
    }
    if (json.path("format").asInt() != FORMAT) {
      throw new BadJournal("the journal in " + directory + " has format " + json.path("format")
          + "; this version reads format " + FORMAT + ". Use the version that wrote it");
    }
    return json;
  }

  /** @throws BadJournal if there is no usable file */
  public static JournalFile read(Path directory) throws IOException {
    JsonNode json = json(directory);
    if (logs(json) > 1) {
      throw new BadJournal("an earlier version divided the journal in " + directory + " into "
          + logs(json) + " logs; start a host with this data directory once, which unites them");
    }
    if (json.path("node").asText().isEmpty()) {
      throw new BadJournal(directory.resolve(NAME) + " must name a host, and does not; restore it from a backup");
    }
    return new JournalFile(json.path("node").asText(), json.path("begun").asBoolean(true),
        json.path("cluster").asText(), json.path("voter").asText());
  }

  /** Replaces the file atomically. */
  public static void writeWhole(Path path, byte[] bytes) throws IOException {
    DurableFiles.replace(path, draft -> Files.write(draft, bytes));
  }

  /** The number of logs that the file {@code journal.json} names. */
  public static int logs(JsonNode file) {
    return file.path("shards").asInt(1);
  }
}
