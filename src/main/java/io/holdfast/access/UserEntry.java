package io.holdfast.access;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.jetbrains.annotations.ApiStatus;

/**
 * An entry of the file of users.
 *
 * @param certificate the subject that the user's client certificate must have; any, or no certificate, when absent
 * @param inbound event-bus addresses that the user may send and publish to, if the host permits them
 * @param outbound event-bus addresses that the user may register at, if the host permits them
 * @param tokens the bearer tokens with which programs act as this user over HTTP
 */
@ApiStatus.Internal
public record UserEntry(String name, UserKey key, Optional<String> certificate, List<Permission> permissions,
    List<NamePattern> inbound, List<NamePattern> outbound, List<UserToken> tokens) {
  /** The greatest number of permissions, of tokens, and of patterns of addresses either way. */
  public static final int MOST_ITEMS = 100;
  /** The longest subject of a certificate, in characters. */
  public static final int LONGEST_SUBJECT = 1_000;
  static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,99}");

  /** @throws BadUsersFile saying what is allowed */
  public UserEntry {
    requireName(name);
    certificate.ifPresent(UserEntry::subject);
    permissions = limited("permissions", permissions);
    inbound = limited("inbound addresses", inbound);
    outbound = limited("outbound addresses", outbound);
    tokens = limited("tokens", tokens);
    if (tokens.stream().map(UserToken::name).distinct().count() < tokens.size()) {
      throw new BadUsersFile("two tokens have the same name; give each token of a user a name of its own");
    }
  }

  /** A user without tokens. */
  public UserEntry(String name, UserKey key, Optional<String> certificate, List<Permission> permissions,
      List<NamePattern> inbound, List<NamePattern> outbound) {
    this(name, key, certificate, permissions, inbound, outbound, List.of());
  }

  /** Creates a user without permissions. */
  public static UserEntry of(String name, UserKey key, Optional<String> certificate) {
    return new UserEntry(name, key, certificate, List.of(), List.of(), List.of());
  }

  /** The same user with other permissions. */
  public UserEntry withPermissions(List<Permission> others) {
    return new UserEntry(name, key, certificate, others, inbound, outbound, tokens);
  }

  /** The same user with other tokens. */
  public UserEntry withTokens(List<UserToken> others) {
    return new UserEntry(name, key, certificate, permissions, inbound, outbound, others);
  }

  static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new BadUsersFile("'" + Shown.shortened(name) + "' is not a name for a user; use 1 to 100 letters, digits "
          + "and . _ @ - and begin with a letter or digit");
    }
  }

  private static X500Principal subject(String text) {
    try {
      if (text.length() <= LONGEST_SUBJECT) {
        return new X500Principal(text);
      }
    } catch (IllegalArgumentException malformed) {
      // said below
    }
    throw new BadUsersFile("'" + Shown.shortened(text) + "' is not the subject of a certificate; write it as in RFC "
        + "2253, for example CN=ana,O=Example, with at most " + LONGEST_SUBJECT + " characters");
  }

  private static <T> List<T> limited(String what, List<T> items) {
    if (items.size() > MOST_ITEMS) {
      throw new BadUsersFile("a user may have at most " + MOST_ITEMS + " " + what + ", not " + items.size());
    }
    return List.copyOf(items);
  }

  /** Decides about a call on an object whose type is not known. Whatever no permission allows is denied. */
  public Decision decide(String object, String operation) {
    Decision best = Decision.DENIED;
    for (Permission permission : permissions) {
      Decision one = permission.decide(object, operation);
      if (one == Decision.ALLOWED) {
        return one;
      }
      best = one == Decision.DEPENDS_ON_CALL ? one : best;
    }
    return best;
  }

  /** The first permission that allows it. @param reads whether the type declares that the operation only reads */
  public Optional<Permission> allowing(String object, String type, String operation, boolean reads) {
    return permissions.stream().filter(each -> each.allows(object, type, operation, reads)).findFirst();
  }

  /**
   * Whether this is {@code put_back}, and any permission covers the object. Clients call it by themselves for an item
   * that their program cannot use, and it reaches only what their own session has taken.
   */
  public boolean mayPutBack(String object, String operation) {
    return operation.equals("put_back") && permissions.stream().anyMatch(each -> each.covers(object));
  }

  /** Whether anything at all is allowed on an object of that name and type. */
  boolean sees(String object, String type) {
    return permissions.stream().anyMatch(each -> each.covers(object)
        && (each.types().isEmpty() || each.types().contains(type)));
  }

  /** Whether a client with a certificate of that subject may be this user. */
  boolean accepts(Optional<X500Principal> presented) {
    return certificate.isEmpty() || presented.isPresent() && presented.get().equals(subject(certificate.get()));
  }

  /** Whether a connection of this user may continue after the entry was replaced by the other. */
  boolean sameCredentials(UserEntry other) {
    return key.equals(other.key) && certificate.equals(other.certificate);
  }
}
