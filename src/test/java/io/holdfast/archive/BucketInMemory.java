package io.holdfast.archive;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;

/** One client's view of some files. A test can fail each request, or do something else in between. */
record BucketInMemory(ConcurrentNavigableMap<String, byte[]> files, WatchedStore.Step step) implements Store {
  @Override
  public String location() {
    return "s3://memory";
  }

  @Override
  public List<Item> list(String prefix, String after) throws IOException {
    step.at("list " + prefix);
    return files.tailMap(after, false).entrySet().stream().filter(file -> file.getKey().startsWith(prefix))
        .map(file -> new Item(file.getKey(), file.getValue().length)).toList();
  }

  @Override
  public byte[] get(String name) throws IOException {
    step.at("get " + name);
    return Optional.ofNullable(files.get(name)).orElseThrow(() -> new NoSuchFileException(name));
  }

  @Override
  public void put(String name, byte[] bytes) throws IOException {
    step.at("put " + name);
    files.put(name, bytes);
    step.at("stored " + name);
  }

  @Override
  public void delete(String name) throws IOException {
    step.at("delete " + name);
    files.remove(name);
  }

  @Override
  public void close() {
    // nothing stays open
  }
}
