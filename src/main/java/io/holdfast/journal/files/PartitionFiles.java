package io.holdfast.journal.files;

import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** The copies of other partitions within the journal of a host. Each is a journal of its own: {@code partitions/7}. */
@ApiStatus.Internal
public final class PartitionFiles {
  private static final String DIRECTORY = "partitions";
  private static final String DELETED = ".deleted";
  private static final String NUMBER = "[1-9]\\d{0,3}";

  private PartitionFiles() {
  }

  public static Path of(Path journal, int partition) {
    return partition == 0 ? journal : journal.resolve(DIRECTORY).resolve(String.valueOf(partition));
  }

  /** The partition whose copy is in this directory. */
  static int numberOf(Path copy) {
    String name = String.valueOf(copy.getFileName());
    return name.matches(NUMBER) && copy.getParent() != null && copy.getParent().endsWith(DIRECTORY)
        ? Integer.parseInt(name) : 0;
  }

  /** What the paths of its files begin with, relative to the journal. */
  public static String prefix(int partition) {
    return partition == 0 ? "" : DIRECTORY + "/" + partition + "/";
  }

  /** Those of which there are files, in order. Partition 0 is not among them. */
  public static Set<Integer> stored(Path journal) throws IOException {
    return list(journal).stream().map(copy -> copy.getFileName().toString())
        .filter(name -> name.matches(NUMBER)).map(Integer::valueOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Path> list(Path journal) throws IOException {
    return LogFiles.list(journal.resolve(DIRECTORY));
  }

  /** Forces the names of a new copy's directories to the disk. */
  public static void sync(Path journal) throws IOException {
    LogFiles.sync(journal.resolve(DIRECTORY));
    LogFiles.sync(journal);
  }

  /** Renames the copy first: half of it would look like a damaged log. */
  public static void delete(Path journal, int partition) throws IOException {
    Path copy = of(journal, partition);
    finishDeleting(journal);
    DurableFiles.rename(copy, copy.resolveSibling(partition + DELETED));
    finishDeleting(journal);
  }

  /** Removes what an interrupted {@link #delete} has left. */
  public static void finishDeleting(Path journal) throws IOException {
    for (Path copy : list(journal)) {
      if (copy.getFileName().toString().endsWith(DELETED)) {
        LogFiles.deleteAll(copy);
      }
    }
  }
}
