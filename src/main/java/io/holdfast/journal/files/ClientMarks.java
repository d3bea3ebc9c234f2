package io.holdfast.journal.files;

import io.holdfast.system.DurableFiles;
import io.holdfast.system.Hashes;
import io.holdfast.system.RandomBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lets clients show how far the log of a single host has once reached. No file of an old copy of the data directory
 * can tell that. A mark names a run of the host and a committed entry. It is signed with a key that never leaves the
 * directory, so no client can make one up. Thread-safe.
 */
@ApiStatus.Internal
public final class ClientMarks {
  private static final String KEY = "mark-key";
  private static final String PROOF = "set-back";
  private static final Pattern MARK = Pattern.compile("([0-9a-f]{16})-([0-9]{1,18})-[0-9a-f]{32}");

  private final LogFiles files;
  private final byte[] key;
  private final String run = HexFormat.of().formatHex(RandomBytes.of(8));
  private final long lastAtStart;

  /** Blocks. @param lastAtStart the last entry of the log, before this run writes any */
  public ClientMarks(LogFiles files, long lastAtStart) throws IOException {
    this.files = files;
    this.lastAtStart = lastAtStart;
    Path file = files.directory().resolve(KEY);
    if (!Files.exists(file) || Files.size(file) == 0) {
      DurableFiles.replacePrivate(file, draft -> Files.write(draft, RandomBytes.of(32)));
    }
    key = Files.readAllBytes(file);
  }

  public String of(long committed) {
    return signed(run + "-" + committed);
  }

  private String signed(String claim) {
    byte[] signature = Hashes.hmac(Hashes.HMAC_SHA256, key).doFinal(claim.getBytes(StandardCharsets.US_ASCII));
    return claim + "-" + HexFormat.of().formatHex(signature, 0, 16);
  }

  /** Whether an earlier run has committed an entry that the log lacked at this start. Any other text proves nothing. */
  public boolean provesLoss(String mark) {
    Matcher parts = MARK.matcher(mark);
    return parts.matches() && !parts.group(1).equals(run) && Long.parseLong(parts.group(2)) > lastAtStart
        && MessageDigest.isEqual(mark.getBytes(StandardCharsets.US_ASCII),
            signed(parts.group(1) + "-" + parts.group(2)).getBytes(StandardCharsets.US_ASCII));
  }

  /** Keeps the host from starting again, because the client with the proof may not come back. Blocks. */
  public void noteLoss() throws IOException {
    DurableFiles.replace(files.directory().resolve(PROOF), draft -> Files.write(draft, new byte[0]));
  }

  static Optional<String> notedLoss(LogFiles files) {
    return Optional.of(files.directory()).filter(log -> Files.exists(log.resolve(PROOF)))
        .map(log -> "the log in " + log + " was set back: a client has shown entries that it lacks, so this is an old "
            + "copy of the data directory");
  }

  /** The operator has accepted a loss, so the marks that clients have must not count any more. */
  static void revoke(LogFiles files) throws IOException {
    Files.deleteIfExists(files.directory().resolve(KEY));
    Files.deleteIfExists(files.directory().resolve(PROOF));
  }
}
