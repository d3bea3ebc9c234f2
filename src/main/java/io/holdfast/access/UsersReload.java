package io.holdfast.access;

import io.holdfast.system.FileModes;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users of a file, which is read again when it changes. If the new file cannot be used, the old users stay, and the
 * log says once what is wrong.
 */
public final class UsersReload {
  private static final Logger log = LoggerFactory.getLogger(Users.class);

  private final Path file;
  private final String shown;
  private final Users users;
  private final UsersFile first;
  private volatile Consumer<UsersFile> watcher = read -> { };
  private volatile Object seen;
  private Vertx vertx; // null until it starts
  private long timer;
  private CompletableFuture<Void> latestLook = CompletableFuture.completedFuture(null); // guarded by this
  private boolean isLookWaiting; // likewise: the latest look has not begun

  /** Reads the file. Blocks. @param shown the file as messages name it @throws BadUsersFile if it cannot be used */
  public UsersReload(Path file, String shown) {
    this.file = file;
    this.shown = shown;
    seen = stamp(file); // before it is read, so that no change is missed
    first = UsersFile.read(file, shown);
    users = new Users(first);
  }

  /** Shows the listener the file as it was read first, and from then on each version that comes into force. */
  @ApiStatus.Internal
  public void watch(Consumer<UsersFile> listener) {
    watcher = listener;
    listener.accept(first);
  }

  public Users users() {
    return users;
  }

  /** Starts to look for changes. @param everyMs the time between two looks */
  public void start(Vertx vertx, long everyMs) {
    this.vertx = vertx;
    timer = vertx.setPeriodic(everyMs, tick -> look());
    users.refreshWith(this::look);
  }

  /** Completes after a look that begins later than this call. However slow the disk is, one runs and one waits. */
  private synchronized CompletionStage<Void> look() {
    if (!isLookWaiting) {
      isLookWaiting = true;
      CompletableFuture<Void> before = latestLook;
      CompletableFuture<Void> next = new CompletableFuture<>();
      latestLook = next;
      before.thenRun(() -> beginLook(next));
    }
    return latestLook;
  }

  private synchronized void beginLook(CompletableFuture<Void> done) {
    isLookWaiting = false;
    OwnThreads.HOST.run(vertx, () -> {
      readIfChanged();
      return null;
    }).onComplete(over -> done.complete(null));
  }

  private void readIfChanged() {
    Object now = stamp(file);
    if (now.equals(seen)) {
      return;
    }
    seen = now;
    try {
      UsersFile read = UsersFile.read(file, shown);
      users.replace(read);
      log.info("{} has changed and is in force: {} users", shown, users.size());
      watcher.accept(read);
    } catch (BadUsersFile bad) {
      log.error("{} has changed and cannot be used; the users are as before. {}", shown, bad.getMessage());
    }
  }

  /** The state of the file. It changes when the file is written, replaced or gets other readers. */
  private static Object stamp(Path file) {
    try {
      Map<String, Object> basic = Files.readAttributes(file, "lastModifiedTime,size,fileKey");
      Map<String, Object> mode = FileModes.readers(file);
      return Map.of("mode", mode, "time", basic.get("lastModifiedTime"), "size", basic.get("size"),
          "key", String.valueOf(basic.get("fileKey")));
    } catch (IOException e) {
      return e.getClass().getName();
    }
  }

  /** Stops checking. */
  public void stop() {
    if (vertx != null) {
      vertx.cancelTimer(timer);
    }
  }
}
