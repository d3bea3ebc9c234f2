package io.holdfast.server.settings;

import io.holdfast.journal.BadJournal;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.Keys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The key that a host and its clients share. It comes from the file given by an option, else from the variable
 * {@value #VARIABLE}, else from the file {@code authkey} in the data directory.
 *
 * @param origin the file or variable, for messages
 * @param made whether this start generated the key
 * @param asGiven with the white space that a variable or a file has around it
 */
@ApiStatus.Internal
public record AuthKey(byte[] bytes, String origin, boolean made, byte[] asGiven) {
  public static final String VARIABLE = "HOLDFAST_AUTHKEY";
  /** Its name in the data directory. */
  public static final String FILE = "authkey";
  private static final int MADE_BYTES = 32;

  AuthKey(byte[] bytes, String origin, boolean made) {
    this(bytes, origin, made, bytes);
  }

  /** The key of a host. Generates one in the data directory if there is none. */
  public static AuthKey ofHost(Terminal terminal, String file, String fileSource, Path data) {
    return ofHost(terminal, file, fileSource, data, AuthKey::random);
  }

  /** The same with another way to generate it. */
  public static AuthKey ofHost(Terminal terminal, String file, String fileSource, Path data, Supplier<String> newKey) {
    AuthKey given = given(terminal, file, fileSource);
    if (given != null) {
      return given;
    }
    Path made = data.resolve(FILE);
    try {
      String key = newKey.get();
      DurableFiles.createPrivate(made, (key + "\n").getBytes(StandardCharsets.US_ASCII));
      return new AuthKey(key.getBytes(StandardCharsets.US_ASCII), made.toString(), true);
    } catch (FileAlreadyExistsException e) {
      return ofFile(made, "--data");
    } catch (IOException e) {
      throw new UsageException("--data: cannot write the key file '" + made + "' (" + reason(e)
          + "); give a directory that this user can write, or --authkey-file FILE")
          .mayPassIf(!BadJournal.isWrongPlace(e));
    }
  }

  /** A new key or secret. */
  public static String random() {
    return HexFormat.of().formatHex(RandomBytes.of(MADE_BYTES));
  }

  /**
   * The key of a client. Without an option or variable it is the one that a host generated in its data directory.
   *
   * @param data the data directory of that host
   * @param user the user whose key is needed, which only an option or variable can give; null for the shared key
   */
  public static AuthKey ofClient(Terminal terminal, String file, String data, String user) {
    AuthKey given = given(terminal, file, "--authkey-file");
    if (given != null) {
      return given;
    }
    if (user != null) {
      throw new UsageException("--user: no key for " + UsageException.shown(user) + "; give this user's key file with "
          + "--authkey-file FILE, or set " + VARIABLE);
    }
    Path made = terminal.resolve(data).resolve(FILE);
    if (!Files.exists(made)) {
      throw new UsageException("no key: give the host's key file with --authkey-file FILE, or set " + VARIABLE
          + " (there is no '" + made + "' either, where a host in this directory would keep it)");
    }
    return ofFile(made, "--authkey-file");
  }

  /** The same for the host in this directory. */
  public static AuthKey ofClient(Terminal terminal, String file, String user) {
    return ofClient(terminal, file, "data", user);
  }

  private static AuthKey given(Terminal terminal, String file, String fileSource) {
    if (file != null) {
      Path path = terminal.resolve(file);
      return ofFile(path, fileSource);
    }
    String variable = terminal.environment().get(VARIABLE);
    if (variable == null) {
      return null;
    }
    byte[] asGiven = variable.getBytes(StandardCharsets.UTF_8);
    byte[] key = Keys.of(asGiven);
    if (key.length == 0 || key.length > Keys.MAX_BYTES) {
      throw new UsageException(VARIABLE + ": the key has " + key.length + " bytes; use 1 to " + Keys.MAX_BYTES
          + " bytes, or unset the variable");
    }
    return new AuthKey(key, VARIABLE, false, asGiven);
  }

  /** Checks the key that a host would have, without generating one. */
  public static void check(Terminal terminal, String file, String fileSource, Path data) {
    Path made = data.resolve(FILE);
    if (given(terminal, file, fileSource) == null && Files.exists(made)) {
      read(made, "--data");
    }
  }

  /** The key in a file, by the rule of {@link Keys}. */
  public static byte[] read(Path file, String source) {
    return ofFile(file, source).bytes();
  }

  static AuthKey ofFile(Path file, String source) {
    try {
      byte[] asGiven = Keys.withoutLineEnd(Keys.content(file));
      return new AuthKey(Keys.of(asGiven), file.toString(), false, asGiven);
    } catch (UncheckedIOException e) {
      throw new UsageException(source + ": cannot read the key file '" + file + "': " + reason(e.getCause())
          + "; give the file that holds the key");
    } catch (IllegalArgumentException unusable) {
      throw new UsageException(source + ": " + unusable.getMessage());
    }
  }

  /** Why a file could not be read or written, in few words. */
  public static String reason(IOException e) {
    return e instanceof NoSuchFileException ? "no such file"
        : e instanceof java.nio.file.AccessDeniedException ? "permission denied"
        : e instanceof FileAlreadyExistsException ? "it is not a directory"
        : e instanceof FileSystemException system && system.getReason() != null ? system.getReason()
        : e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }

  @Override
  public String toString() {
    return "key from " + origin;
  }
}
