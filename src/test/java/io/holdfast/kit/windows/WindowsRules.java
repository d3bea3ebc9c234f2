package io.holdfast.kit.windows;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * A default file system for a JVM on Unix that refuses what Windows refuses: POSIX attributes, opening a directory,
 * reading a file that another channel has locked, replacing an open file or a directory, and renaming a directory with
 * open files. It sees only this process, and nothing that is opened through {@code java.io}.
 */
public final class WindowsRules extends FileSystemProvider {
  /**
   * The options of such a JVM. Vert.x and Netty go by the system's name. It is in lower case, so that Java does not
   * look for its classes for Windows. This class must come before all jars on the class path, which are read with it.
   */
  public static final String OPTIONS =
      "-Dos.name=windows -Djava.nio.file.spi.DefaultFileSystemProvider=io.holdfast.kit.windows.WindowsRules";
  /** With this property, there are no hard links, as on exFAT. */
  public static final String WITHOUT_LINKS = "holdfast.test.withoutLinks";

  private final FileSystemProvider real;
  private final WrappedFileSystem system;
  private final Map<FileChannel, Path> channels = new HashMap<>(); // guarded by this

  /** The JVM calls this with its own provider. */
  public WindowsRules(FileSystemProvider real) {
    this.real = real;
    system = new WrappedFileSystem(this, real.getFileSystem(URI.create("file:///")));
  }

  private static Path plain(Path path) {
    return WrappedFileSystem.unwrap(path).toAbsolutePath().normalize();
  }

  private static void refusePosix(boolean isAsked) {
    if (isAsked) {
      throw new UnsupportedOperationException("Windows has no POSIX attributes");
    }
  }

  private static void deny(boolean isAsked, Path path, String action) throws IOException {
    if (isAsked) {
      throw new AccessDeniedException(path.toString(), null, "Windows cannot " + action);
    }
  }

  private boolean hasOpenFiles(Path path) {
    channels.keySet().removeIf(channel -> !channel.isOpen());
    return channels.values().stream().anyMatch(file -> file.startsWith(plain(path)));
  }

  private boolean isLocked(Path path) throws IOException {
    try (FileChannel probe = FileChannel.open(plain(path))) {
      return probe.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (OverlappingFileLockException byThisProcess) {
      return true;
    }
  }

  @Override
  public synchronized FileChannel newFileChannel(Path path, Set<? extends OpenOption> options,
      FileAttribute<?>... attributes) throws IOException {
    refusePosix(attributes.length > 0);
    deny(Files.isDirectory(path), path, "open a directory");
    deny(hasOpenFiles(path) && !options.contains(StandardOpenOption.WRITE) && isLocked(path), path,
        "read a locked file");
    FileChannel channel = real.newFileChannel(plain(path), options);
    channels.put(channel, plain(path));
    return channel;
  }

  @Override
  public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options,
      FileAttribute<?>... attributes) throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public synchronized void move(Path from, Path to, CopyOption... options) throws IOException {
    deny(Files.isDirectory(from) && hasOpenFiles(from), from, "rename a directory with open files");
    if (List.of(options).contains(StandardCopyOption.ATOMIC_MOVE)) { // otherwise Java deletes the target first
      deny(Files.isDirectory(to), to, "replace a directory");
      deny(hasOpenFiles(to), to, "replace an open file");
    }
    real.move(plain(from), plain(to), options);
    channels.replaceAll((channel, file) -> file.equals(plain(from)) ? plain(to) : file);
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    real.delete(plain(path));
    channels.values().removeIf(plain(path)::equals);
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    deny(Boolean.getBoolean(WITHOUT_LINKS), link, "make hard links on this disk");
    real.createLink(plain(link), plain(existing));
  }

  @Override
  public Path readSymbolicLink(Path link) throws IOException {
    return system.wrap(real.readSymbolicLink(plain(link)));
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
    refusePosix(attributes.length > 0);
    real.createDirectory(plain(path));
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
    return type == PosixFileAttributeView.class ? null : real.getFileAttributeView(plain(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
      throws IOException {
    refusePosix(type == PosixFileAttributes.class);
    return real.readAttributes(plain(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
    refusePosix(names.matches("(posix|unix):.*"));
    return real.readAttributes(plain(path), names, options);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
    refusePosix(name.matches("(posix|unix):.*"));
    real.setAttribute(plain(path), name, value, options);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
      throws IOException {
    DirectoryStream<Path> files = real.newDirectoryStream(WrappedFileSystem.unwrap(path),
        file -> filter.accept(system.wrap(file)));
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return StreamSupport.stream(files.spliterator(), false).map(system::wrap).iterator();
      }

      @Override
      public void close() throws IOException {
        files.close();
      }
    };
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) throws IOException {
    real.copy(plain(from), plain(to), options);
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return real.isSameFile(plain(one), plain(other));
  }

  @Override
  public boolean isHidden(Path path) throws IOException {
    return real.isHidden(plain(path));
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return real.getFileStore(plain(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    real.checkAccess(plain(path), modes);
  }

  @Override
  public String getScheme() {
    return real.getScheme();
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> settings) throws IOException {
    return real.newFileSystem(uri, settings);
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return system;
  }

  @Override
  public Path getPath(URI uri) {
    return system.wrap(real.getPath(uri));
  }
}
