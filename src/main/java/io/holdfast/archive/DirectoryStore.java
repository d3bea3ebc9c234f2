package io.holdfast.archive;

import io.holdfast.system.DurableFiles;
import io.holdfast.system.FileModes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An archive in a directory. Only its owner can read the files. */
@ApiStatus.Internal
public final class DirectoryStore implements Store {
  private final Path directory;
  private volatile boolean hadRounds;

  /** @param directory is never made here: if its disk is unmounted, backups must not fill the disk below it */
  public DirectoryStore(Path directory) {
    this.directory = directory;
  }

  @Override
  public String location() {
    return directory.toString();
  }

  private Path folderOf(String name) throws IOException {
    boolean hasRounds = Files.isDirectory(directory.resolve(RoundName.FOLDER));
    if (!Files.isDirectory(directory) || hadRounds && !hasRounds) { // an empty mount point may be left
      throw new IOException("the " + (hadRounds ? "archive in " + directory + " is gone"
          : "directory " + directory + " does not exist") + "; check its name, and that its disk is mounted");
    }
    hadRounds |= hasRounds;
    return directory.resolve(name.substring(0, name.indexOf('/')));
  }

  @Override
  public List<Item> list(String prefix, String after) throws IOException {
    Path folder = folderOf(prefix);
    if (Files.notExists(folder)) {
      return List.of();
    }
    List<Item> items = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (String name : files.map(file -> folder.getFileName() + "/" + file.getFileName())
          .filter(name -> name.startsWith(prefix) && name.compareTo(after) > 0).sorted().toList()) {
        try {
          items.add(new Item(name, Files.size(directory.resolve(name))));
        } catch (NoSuchFileException deletedMeanwhile) {
          // it has expired
        }
      }
    }
    return items;
  }

  @Override
  public byte[] get(String name) throws IOException {
    folderOf(name); // a missing directory is no missing file
    try (InputStream in = Files.newInputStream(directory.resolve(name))) {
      return in.readNBytes(MOST_BYTES);
    }
  }

  @Override
  public void put(String name, byte[] bytes) throws IOException {
    Path folder = DurableFiles.createPrivateDirectory(folderOf(name));
    // Otherwise one backup by root would make the archive unreadable for the service that writes it.
    DurableFiles.replacePrivate(directory.resolve(name),
        draft -> FileModes.giveToOwnerOf(folder, Files.write(draft, bytes)));
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }

  @Override
  public void close() {
    // nothing stays open
  }
}
