package io.holdfast.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A directory whose writes and deletions a test can count, interrupt and interleave with others. */
final class WatchedStore implements Store {
  /** Runs before and after each write or deletion. What it throws ends the writer at that point, as a kill would. */
  interface Step {
    void at(String what) throws IOException;
  }

  final AtomicLong written = new AtomicLong();
  volatile Step step = what -> { };
  private final Store real;

  WatchedStore(Path directory) {
    real = new DirectoryStore(directory);
  }

  @Override
  public String location() {
    return real.location();
  }

  @Override
  public List<Item> list(String prefix, String after) throws IOException {
    return real.list(prefix, after);
  }

  @Override
  public byte[] get(String name) throws IOException {
    return real.get(name);
  }

  @Override
  public void put(String name, byte[] bytes) throws IOException {
    step.at("before put " + name);
    real.put(name, bytes);
    written.addAndGet(bytes.length);
    step.at("after put " + name);
  }

  @Override
  public void delete(String name) throws IOException {
    step.at("before delete " + name);
    real.delete(name);
  }

  @Override
  public void close() {
    // nothing stays open
  }
}
