package io.holdfast.http;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.Hashes;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps sign-ins through a restart. A cookie with a signature would need no file, but would be valid again after a
 * restart although its owner has signed out. The file has only hashes of the cookies. Thread-safe.
 */
final class StoredSignIns {
  private static final Logger log = LoggerFactory.getLogger(HttpEntrance.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  /** The stored expiry may lag behind by this part of the idle time, so that few requests cause a write. */
  private static final int LAG_PART = 100;

  /**
   * One sign-in.
   *
   * @param user empty for the shared key
   * @param seal of the cookie with the key that was proved, so that the sign-in ends with that key
   * @param untilMs by the wall clock
   */
  record SignInEntry(String user, String name, String language, String seal, long untilMs) {
    boolean wasMadeWith(byte[] key, String cookie) {
      return sealOf(key, cookie).equals(seal);
    }
  }

  private final Vertx vertx;
  private final HttpOptions options;
  private final Path file; // null if nothing is stored
  private final LongSupplier wallMs;
  private final Map<String, SignInEntry> byHash = new ConcurrentHashMap<>();
  private final AtomicBoolean hasChanged = new AtomicBoolean();
  private Future<Void> written = Future.succeededFuture(); // guarded by this

  StoredSignIns(Vertx vertx, HttpOptions options, LongSupplier wallMs) {
    this.vertx = vertx;
    this.options = options;
    this.wallMs = wallMs;
    file = options.signInFile;
  }

  Future<Void> read() {
    return file == null ? Future.succeededFuture() : OwnThreads.HOST.run(vertx, () -> {
      try {
        if (Files.exists(file)) {
          byHash.putAll(JSON.readValue(file.toFile(), new TypeReference<Map<String, SignInEntry>>() { }));
        }
      } catch (IOException | RuntimeException e) {
        log.warn("{} cannot be read ({}), so everybody must sign in again", file, e.getClass().getSimpleName());
        byHash.clear();
      }
      return null;
    });
  }

  private static String sealOf(byte[] key, String cookie) {
    return HexFormat.of().formatHex(Hashes.hmac(Hashes.HMAC_SHA256, key)
        .doFinal(("holdfast sign-in 1" + cookie).getBytes(StandardCharsets.UTF_8)));
  }

  Optional<SignInEntry> find(String cookie) {
    return Optional.ofNullable(byHash.get(Hashes.sha256(cookie))).filter(entry -> entry.untilMs > wallMs.getAsLong());
  }

  /** Completes when it is on disk, or cannot be. */
  Future<Void> add(String cookie, byte[] key, String user, String name, String language) {
    if (file == null) {
      return Future.succeededFuture();
    } else if (byHash.size() >= options.signedIn) {
      byHash.entrySet().stream().min(Comparator.comparingLong(each -> each.getValue().untilMs))
          .map(Map.Entry::getKey).ifPresent(byHash::remove);
    }
    byHash.put(Hashes.sha256(cookie),
        new SignInEntry(user, name, language, sealOf(key, cookie), wallMs.getAsLong() + options.signedInMs));
    return write();
  }

  /** The client has been idle for that long. */
  void renew(String cookie, long idleMs) {
    long untilMs = wallMs.getAsLong() + options.signedInMs - idleMs;
    String hash = Hashes.sha256(cookie);
    SignInEntry old = byHash.get(hash);
    if (old != null && untilMs - old.untilMs > options.signedInMs / LAG_PART
        && byHash.replace(hash, old, new SignInEntry(old.user, old.name, old.language, old.seal, untilMs))) {
      write();
    }
  }

  /** Completes when no restart can bring it back. */
  Future<Void> remove(String cookie) {
    return byHash.remove(Hashes.sha256(cookie)) == null ? whenWritten() : write();
  }

  synchronized Future<Void> whenWritten() {
    return written;
  }

  private synchronized Future<Void> write() {
    Context caller = vertx.getOrCreateContext();
    if (!hasChanged.getAndSet(true)) {
      written = written.transform(earlier -> OwnThreads.HOST.run(caller, this::replaceFile));
    }
    return written;
  }

  /** An operator needs the dashboard on a full disk, too. There the file goes, or it would keep who has signed out. */
  private Void replaceFile() {
    hasChanged.set(false);
    byHash.values().removeIf(entry -> entry.untilMs <= wallMs.getAsLong());
    try {
      DurableFiles.replacePrivate(file, draft -> JSON.writeValue(draft.toFile(), byHash));
    } catch (IOException e) {
      log.warn("{} cannot be written ({}), so everybody must sign in again after a restart", file, e.toString());
      deleteFile();
    }
    return null;
  }

  private void deleteFile() {
    try {
      if (Files.deleteIfExists(file)) {
        DurableFiles.sync(file.getParent());
      }
    } catch (IOException e) {
      log.warn("delete {} before the next start, or those who have signed out are signed in again ({})", file,
          e.toString());
    }
  }
}
