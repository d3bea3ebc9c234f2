package io.holdfast.access;

import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;

/** A user's key: text that never shows in a log. */
@ApiStatus.Internal
public final class UserKey {
  /** The fewest and the most characters. None is longer than a block of SHA-256: all take equal time to prove. */
  public static final int LEAST = 16;
  public static final int MOST = 64;

  private final String text;

  /** @throws BadUsersFile saying what is allowed */
  public UserKey(String text) {
    if (text.length() < LEAST || text.length() > MOST || !text.chars().allMatch(c -> c > ' ' && c < 127)) {
      throw new BadUsersFile("a key must have " + LEAST + " to " + MOST + " printable ASCII characters without "
          + "blanks; 'holdfast users add' makes one");
    }
    this.text = text;
  }

  /** The bytes to prove with. */
  public byte[] bytes() {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** For the file of users and key files only. */
  public String reveal() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof UserKey key && text.equals(key.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return "a key of " + text.length() + " characters";
  }
}
