package io.holdfast.archive;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.journal.files.SegmentFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The manifest of one backup: what it has added to the one before. It is written after the files that it names, so a
 * backup exists whole or not at all. docs/journal-format.md describes the JSON.
 *
 * @param parent the file of the round before; null for the first
 * @param cluster the id of the cluster, or of the single host
 * @param history the number of the first round that has copied these logs
 * @param needs the number of the earliest round with a file of this backup
 * @param kept what is left of the archive from this round on
 * @param age null if version 0.5 has written it
 * @param logs one for each partition
 */
record Round(int format, long number, long timeMs, String parent, String cluster, long history, long needs, Kept kept,
    Age age, List<Log> logs) {
  static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper()
      .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
      .setDefaultPropertyInclusion(JsonInclude.Include.NON_DEFAULT)
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  Round {
    logs = List.copyOf(logs);
    if (kept == null || cluster == null || logs.isEmpty()) {
      throw new IllegalArgumentException("it is incomplete");
    }
  }

  /**
   * @param oldest the number of the oldest backup that has not expired
   * @param needs the number of the earliest round with a file of that backup
   * @param forMs the time to keep. It stays until a writer is given another, so that a single backup by hand does not
   *     let months of backups expire
   * @param shorter null unless a shorter time to keep waits
   */
  record Kept(long oldest, long needs, long forMs, Shorter shorter) {
  }

  /** A time to keep that takes effect when the archive has this {@link Age}. */
  record Shorter(long forMs, long atAgeMs) {
  }

  /**
   * How much time has certainly passed, by clocks that never jump. Backups expire by this, and not by their dates.
   *
   * @param since the round with which the count has begun
   * @param host the clocks of the cluster at this round; null if they could not be read
   */
  record Age(long since, long ms, ClusterTime host) {
  }

  /**
   * What the round has added of one partition.
   *
   * @param end the last entry that the archive has
   * @param whole whether the backup needs no earlier file of this partition
   * @param gap whether entries are missing between the round before and this one
   * @param snapshot null if the earlier one stays
   * @param schema null if the earlier one stays
   */
  record Log(Position end, boolean whole, boolean gap, Snapshot snapshot, List<Piece> pieces, Blob schema) {
    Log {
      pieces = pieces == null ? List.of() : List.copyOf(pieces);
    }

    Stream<Blob> blobs() {
      return Stream.of(Stream.ofNullable(snapshot).flatMap(one -> one.parts.stream()),
          pieces.stream().map(Piece::file), Stream.ofNullable(schema)).flatMap(each -> each);
    }
  }

  /** An entry of a log. The term and the checksum of its records tell it from an entry of another log. */
  record Position(long index, long term, int checksum) {
  }

  /** A snapshot file, cut into parts. */
  record Snapshot(long term, long index, List<Blob> parts) {
  }

  /** Some entries, in the format of a segment of the log. */
  record Piece(long first, long last, Blob file) {
    SegmentFile segment() {
      return new SegmentFile(Path.of(file.name()), first, last);
    }
  }

  Stream<Blob> blobs() {
    return logs.stream().flatMap(Log::blobs);
  }

  /** The index of the last entry that the archive has of the partition; -1 if the cluster was divided later. */
  long endOf(int partition) {
    return partition < logs.size() ? logs.get(partition).end().index() : -1;
  }

  byte[] toJson() throws IOException {
    return JSON.writeValueAsBytes(this);
  }

  /** @throws BadArchive if a later version has written it */
  static Round fromJson(byte[] bytes) throws IOException {
    JsonNode json = JSON.readTree(bytes);
    if (json.path("format").asInt() > FORMAT) {
      throw new BadArchive("the archive has format " + json.path("format") + ", and this version reads format "
          + FORMAT + "; use the version that wrote it, or a later one");
    }
    return JSON.treeToValue(json, Round.class);
  }
}
