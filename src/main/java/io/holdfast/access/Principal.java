package io.holdfast.access;

import io.holdfast.error.HoldfastException.Denied;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The identity behind a call: a connected user, or the trusted principal that may do everything. Permissions are
 * checked for each call, so a change applies to the next one. Thread-safe.
 */
@ApiStatus.Internal
public final class Principal {
  /** Everybody who has the shared key, runs in this JVM or is another node of the cluster. May do everything. */
  public static final Principal TRUSTED = new Principal(null, null, null, "", () -> { });
  private static final int MOST_SHOWN = 5;
  /** Many reads ask for the permission of the operation {@code facts}, which their callers have never named. */
  private static final String READ_ACCESS = ". To watch an object, or to read or search the states of actors, a user "
      + "needs the permission '" + Permission.READS + "'";

  private final User user;
  private final UserToken token; // null unless the user has shown a token
  private final DenialLog refusals;
  private final String address;
  private final Runnable onRevoked;

  Principal(User user, UserToken token, DenialLog refusals, String address, Runnable onRevoked) {
    this.user = user;
    this.token = token;
    this.refusals = refusals;
    this.address = address;
    this.onRevoked = onRevoked;
  }

  /** The user's name; empty for {@link #TRUSTED}. */
  public String name() {
    return user == null ? "" : user.entry().name();
  }

  /** Whether the user may call the operation on the object, as far as this is known without the object's type. */
  public Decision decide(String object, String operation) {
    return user == null ? Decision.ALLOWED : user.entry().decide(object, operation);
  }

  /**
   * Whether the user may call the operation on an object with this name and type.
   *
   * @param reads whether that type declares that the operation only reads
   */
  public boolean may(String object, String type, String operation, boolean reads) {
    return user == null || user.entry().allowing(object, type, operation, reads).isPresent();
  }

  /** Whether any permission covers this name. */
  public boolean mayUse(String object) {
    return user == null || user.entry().permissions().stream().anyMatch(each -> each.covers(object));
  }

  /** The operations that the user may call on an object of this name, whatever its type, as permissions spell them. */
  public Set<String> operationsOn(String object) {
    return user == null ? Set.of(Permission.ALL) : user.entry().permissions().stream()
        .filter(each -> each.types().isEmpty() && each.covers(object)).flatMap(each -> each.operations().stream())
        .collect(Collectors.toSet());
  }

  /** See {@link UserEntry#mayPutBack}. */
  public boolean mayPutBack(String object, String operation) {
    return user == null || user.entry().mayPutBack(object, operation);
  }

  /** Whether a permission for this name has the word {@value Permission#OWN}. */
  public boolean hasOwnOperations(String object) {
    for (Permission permission : user == null ? List.<Permission>of() : user.entry().permissions()) {
      if (permission.operations().contains(Permission.OWN) && permission.covers(object)) {
        return true;
      }
    }
    return false;
  }

  /** The patterns of the names on which the user may call this operation, which only reads, of this type. */
  public List<String> readable(String type, String operation) {
    return callable(type, operation, true);
  }

  /** The same for any operation. */
  public List<String> callable(String type, String operation, boolean reads) {
    return user == null ? List.of(Permission.ALL) : user.entry().permissions().stream()
        .filter(permission -> permission.allows(type, operation, reads))
        .flatMap(permission -> permission.objects().stream()).map(NamePattern::text).toList();
  }

  /** Whether the user may call any operation on an object with this name and type. */
  public boolean sees(String object, String type) {
    return user == null || user.entry().sees(object, type);
  }

  /** Whether the user may send to this event-bus address, provided that the host permits it. */
  public boolean maySendTo(String busAddress) {
    return user == null || matches(user.entry().inbound(), busAddress);
  }

  /** Whether the user may register at this event-bus address, provided that the host permits it. */
  public boolean mayRegisterAt(String busAddress) {
    return user == null || matches(user.entry().outbound(), busAddress);
  }

  private static boolean matches(List<NamePattern> patterns, String text) {
    for (NamePattern pattern : patterns) {
      if (pattern.matches(text)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Counts the refusal of a call, logs it if it is the first of its kind, and returns the error. Its text depends only
   * on the user's permissions, so it does not reveal whether the object exists.
   */
  public Denied denied(String object, String operation) {
    return denied(object, "", operation, Set.of());
  }

  /** The same for an operation that was renamed. Only a user who may call it by another name learns of that. */
  public Denied denied(String object, String type, String operation, Set<String> otherNames) {
    String advice = user.entry().permissions().stream()
        .flatMap(each -> each.extensionTo(object, type, operation, otherNames).stream()).findFirst()
        .map(words -> "The operation was renamed, and a permission covers only the name that it lists. An operator of "
            + "the host can allow this name, too: holdfast users allow " + name() + " " + words)
        .orElse("An operator of the host can change this with 'holdfast users allow'");
    String what = object.isEmpty() ? "the host" : "'" + Shown.shortened(object) + "'";
    refusals.refused(name(), address, operation, "call '" + Shown.shortened(operation) + "' on " + what);
    return new Denied("user '" + name() + "' may not call '" + Shown.shortened(operation) + "' on " + what + "; "
        + allowed() + (operation.equals("facts") ? READ_ACCESS : "") + ". " + advice);
  }

  /** The same for event-bus traffic. @param action what the user tried: "send to" or "register at" */
  public Denied deniedAddress(String action, String busAddress) {
    refusals.refused(name(), address, action, action + " '" + Shown.shortened(busAddress) + "'");
    List<NamePattern> patterns = action.startsWith("register") ? user.entry().outbound() : user.entry().inbound();
    return new Denied("user '" + name() + "' may not " + action + " '" + Shown.shortened(busAddress) + "'; permitted: "
        + (patterns.isEmpty() ? "nothing" : listed(patterns, ", ")) + ". An operator can change this in the host's "
        + "file of users");
  }

  private String allowed() {
    List<Permission> permissions = user.entry().permissions();
    return permissions.isEmpty() ? "this user has no permissions yet"
        : "allowed: " + listed(permissions, "; ");
  }

  private static String listed(List<?> items, String separator) {
    return items.stream().limit(MOST_SHOWN).map(item -> shortened(item.toString()))
        .collect(Collectors.joining(separator))
        + (items.size() > MOST_SHOWN ? separator + "and " + (items.size() - MOST_SHOWN) + " more" : "");
  }

  private static String shortened(String text) {
    return text.length() <= 200 ? text : text.substring(0, 200) + "…";
  }

  /** Call this when the connection has ended. */
  public void leave() {
    if (user != null) {
      user.leave(this);
    }
  }

  /** Whether it has shown a token that this entry of its user does not have. */
  boolean lacksToken(UserEntry entry) {
    return token != null && !entry.tokens().contains(token);
  }

  void revoked() {
    onRevoked.run();
  }
}
