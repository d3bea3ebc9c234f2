package io.holdfast.host;

import io.holdfast.access.BadUsersFile;
import io.holdfast.access.NamePattern;
import io.holdfast.object.quota.QuotaAccount;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * How much some objects may have together: those whose names match a pattern, or those that a user has created. An
 * object may count for several quotas. When one is used up, calls that could add to it fail with {@code TooLarge}.
 *
 * <pre>{@code
 * new HostOptions().setQuotas(List.of(Quota.ofNames("shop/*").setObjects(1_000).setBytes(100 << 20)))
 * }</pre>
 */
public final class Quota {
  private final NamePattern names; // null for the quota of a user
  private final String user;
  private long objects = Long.MAX_VALUE;
  private long items = Long.MAX_VALUE;
  private long bytes = Long.MAX_VALUE;

  private Quota(NamePattern names, String user) {
    this.names = names;
    this.user = user;
  }

  /**
   * A quota without limits, which only counts.
   *
   * @param pattern a name, or the beginning of names and then {@code *}; {@code ~*} for all objects without a name
   * @throws IllegalArgumentException if it is no such pattern
   */
  public static Quota ofNames(String pattern) {
    try {
      return new Quota(new NamePattern(Objects.requireNonNull(pattern, "pattern")), null);
    } catch (BadUsersFile bad) {
      throw new IllegalArgumentException(bad.getMessage(), bad);
    }
  }

  /** A quota without limits for the objects that this user has created, whoever fills them. */
  public static Quota ofUser(String user) {
    return new Quota(null, Objects.requireNonNull(user, "user"));
  }

  /** Sets the most objects. */
  public Quota setObjects(long most) {
    objects = checked(most);
    return this;
  }

  /** Sets the most items, entries, messages and planned jobs. */
  public Quota setItems(long most) {
    items = checked(most);
    return this;
  }

  /** Sets the most bytes of data: about the length of each text or byte string, and 8 for each value. */
  public Quota setBytes(long most) {
    bytes = checked(most);
    return this;
  }

  private static long checked(long most) {
    if (most < 0) {
      throw new IllegalArgumentException("a quota is at least 0, not " + most);
    }
    return most;
  }

  /** @param creator null if no user has created the object */
  @ApiStatus.Internal
  public boolean covers(String name, String creator) {
    return names == null ? user.equals(creator) : names.matches(name);
  }

  @ApiStatus.Internal
  public void limit(QuotaAccount account) {
    account.limit(objects, items, bytes);
  }

  /** Whose quota it is, as errors and metrics say it: {@code names shop/*} or {@code user ana}. */
  @Override
  public String toString() {
    return names == null ? "user " + user : "names " + names;
  }
}
