package io.holdfast.access;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A user of a running host. Reading the file again can change their permissions or remove them. Thread-safe. */
final class User {
  private final Set<Principal> present = new HashSet<>(); // guarded by this
  private volatile UserEntry entry;
  private boolean revoked; // guarded by this

  User(UserEntry entry) {
    this.entry = entry;
  }

  /** @return those whose token is revoked, so that their connections must end */
  synchronized List<Principal> update(UserEntry now) {
    entry = now;
    return remove(principal -> principal.lacksToken(now));
  }

  UserEntry entry() {
    return entry;
  }

  /** @return false if the user was removed meanwhile, or the token revoked */
  synchronized boolean enter(Principal principal) {
    return !revoked && !principal.lacksToken(entry) && present.add(principal);
  }

  synchronized void leave(Principal principal) {
    present.remove(principal);
  }

  /** The user was removed or has another key. Returns all who are present, because their connections must end. */
  synchronized List<Principal> revoke() {
    revoked = true;
    return remove(principal -> true);
  }

  private List<Principal> remove(Predicate<Principal> which) {
    List<Principal> removed = present.stream().filter(which).toList();
    removed.forEach(present::remove);
    return removed;
  }
}
