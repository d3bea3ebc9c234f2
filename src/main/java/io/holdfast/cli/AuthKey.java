package io.holdfast.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The key that a host and its clients share. It comes from the file given by an option, else from the variable
 * {@value #VARIABLE}, else from the file {@code authkey} in the data directory.
 *
 * @param origin the file or variable, for messages
 * @param made whether this start generated the key
 */
record AuthKey(byte[] bytes, String origin, boolean made) {
  static final String VARIABLE = "HOLDFAST_AUTHKEY";
  private static final int MAX_BYTES = 4096;
  private static final int MADE_BYTES = 32;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The key of a host. Generates one in the data directory if there is none. */
  static AuthKey ofHost(Terminal terminal, String file, String fileSource, Path data) {
    AuthKey given = given(terminal, file, fileSource);
    if (given != null) {
      return given;
    }
    Path made = data.resolve("authkey");
    try {
      byte[] random = new byte[MADE_BYTES];
      new SecureRandom().nextBytes(random);
      String key = HexFormat.of().formatHex(random);
      try (var channel = PrivateFiles.create(made)) {
        channel.write(StandardCharsets.US_ASCII.encode(key + "\n"));
      }
      return new AuthKey(key.getBytes(StandardCharsets.US_ASCII), made.toString(), true);
    } catch (FileAlreadyExistsException e) {
      return new AuthKey(read(made, "--data"), made.toString(), false);
    } catch (IOException e) {
      throw new UsageException("--data: cannot write the key file '" + made + "' (" + reason(e)
          + "); give a directory that this user can write, or --authkey-file FILE");
    }
  }

  /**
   * The key of a client. Without an option or variable it is the one that a host generated in its data directory.
   *
   * @param data the data directory of that host
   * @param user the user whose key is needed, which only an option or variable can give; null for the shared key
   */
  static AuthKey ofClient(Terminal terminal, String file, String data, String user) {
    AuthKey given = given(terminal, file, "--authkey-file");
    if (given != null) {
      return given;
    }
    if (user != null) {
      throw new UsageException("--user: no key for " + UsageException.shown(user) + "; give this user's key file with "
          + "--authkey-file FILE, or set " + VARIABLE);
    }
    Path made = terminal.resolve(data).resolve("authkey");
    if (!Files.exists(made)) {
      throw new UsageException("no key: give the host's key file with --authkey-file FILE, or set " + VARIABLE
          + " (there is no '" + made + "' either, where a host in this directory would keep it)");
    }
    return new AuthKey(read(made, "--authkey-file"), made.toString(), false);
  }

  /** The same for the host in this directory. */
  static AuthKey ofClient(Terminal terminal, String file, String user) {
    return ofClient(terminal, file, "data", user);
  }

  private static AuthKey given(Terminal terminal, String file, String fileSource) {
    if (file != null) {
      Path path = terminal.resolve(file);
      return new AuthKey(read(path, fileSource), path.toString(), false);
    }
    String variable = terminal.environment().get(VARIABLE);
    if (variable == null) {
      return null;
    }
    byte[] key = variable.getBytes(StandardCharsets.UTF_8);
    if (key.length == 0 || key.length > MAX_BYTES) {
      throw new UsageException(VARIABLE + ": the key has " + key.length + " bytes; use 1 to " + MAX_BYTES
          + " bytes, or unset the variable");
    }
    return new AuthKey(key, VARIABLE, false);
  }

  /** Checks the key that a host would have, without generating one. */
  static void check(Terminal terminal, String file, String fileSource, Path data) {
    Path made = data.resolve("authkey");
    if (given(terminal, file, fileSource) == null && Files.exists(made)) {
      read(made, "--data");
    }
  }

  /**
   * The content of a file with a key. A byte order mark and white space around the key do not belong to it: editors
   * add them.
   */
  static byte[] read(Path file, String source) {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(MAX_BYTES * 2);
    } catch (IOException e) {
      throw new UsageException(source + ": cannot read the key file '" + file + "': " + reason(e)
          + "; give the file that holds the key");
    }
    byte[] key = trimmed(content);
    String problem = key.length == 0 ? "is empty"
        : key.length > MAX_BYTES ? "has more than " + MAX_BYTES + " bytes"
        : isWide(content) ? "is saved as UTF-16, so clients would read another key; save it as UTF-8"
        : null;
    if (problem != null) {
      throw new UsageException(source + ": the key file '" + file + "' " + problem + "; a key has 1 to " + MAX_BYTES
          + " bytes");
    }
    return key;
  }

  /** Random bytes are a key, too. They may end like white space, so only one newline behind them is removed. */
  private static byte[] trimmed(byte[] content) {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
      String key = (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).strip();
      if (key.chars().noneMatch(Character::isISOControl)) {
        return key.getBytes(StandardCharsets.UTF_8);
      }
    } catch (CharacterCodingException noText) {
      // random bytes
    }
    int length = content.length;
    if (length > 0 && content[length - 1] == '\n') {
      length -= length > 1 && content[length - 2] == '\r' ? 2 : 1;
    }
    return Arrays.copyOf(content, length);
  }

  /** Whether it begins with the byte order mark of UTF-16, and then a character that every language has. */
  private static boolean isWide(byte[] content) {
    return content.length >= 4 && (content[0] == (byte) 0xFF && content[1] == (byte) 0xFE && content[3] == 0
        || content[0] == (byte) 0xFE && content[1] == (byte) 0xFF && content[2] == 0);
  }

  /** Why a file could not be read or written, in few words. */
  static String reason(IOException e) {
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
