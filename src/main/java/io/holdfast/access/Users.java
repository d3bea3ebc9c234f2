package io.holdfast.access;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The users of a host while it runs. Thread-safe. */
public final class Users {
  private final Map<String, User> users = new HashMap<>(); // guarded by this, so that nobody sees half a change
  private final Refusals refusals = new Refusals();
  private final byte[] nobodysKey = new byte[UserKey.MOST];

  /** Starts with the users of this file; {@link #replace} changes them. */
  public Users(UsersFile file) {
    new SecureRandom().nextBytes(nobodysKey); // nobody can prove that they have it
    replace(file);
  }

  /**
   * Replaces all users. New permissions apply to the next call. Connections end if their user was removed or has
   * another key or certificate.
   */
  public void replace(UsersFile file) {
    // Connections end last: a client may come back at once with its new key.
    exchange(file).forEach(User::revoke);
  }

  /** @return the users whose connections must end */
  private synchronized List<User> exchange(UsersFile file) {
    List<User> removed = new ArrayList<>();
    for (User user : List.copyOf(users.values())) {
      UserEntry now = file.users().get(user.entry().name());
      if (now != null && now.sameCredentials(user.entry())) {
        user.update(now);
      } else {
        users.remove(user.entry().name());
        removed.add(user);
      }
    }
    file.users().forEach((name, entry) -> users.computeIfAbsent(name, added -> new User(entry)));
    return removed;
  }

  /** The number of users. */
  public synchronized int size() {
    return users.size();
  }

  /** The number of refused calls. */
  public long refusals() {
    return refusals.count();
  }

  /** Begins the authentication of somebody who claims this name. The steps are the same if no such user exists. */
  public synchronized UserClaim claim(String name) {
    User user = users.get(name);
    return new UserClaim(user, user == null ? nobodysKey : user.entry().key().bytes());
  }

  /** A claim to be a user, which a proof of the key confirms. */
  public final class UserClaim {
    private final User user;
    private final byte[] key;

    private UserClaim(User user, byte[] key) {
      this.user = user;
      this.key = key;
    }

    /** The key that must be proved. If there is no such user, it is a key that nobody has. */
    public byte[] key() {
      return key.clone();
    }

    /**
     * The client has proved the key.
     *
     * @param certificate the subject of the client's certificate, if it has one
     * @param address the client's address, for the log
     * @param onRevoked runs on any thread when the user is removed or gets another key
     * @return empty if the user was removed meanwhile, or needs another certificate
     */
    public Optional<Principal> proved(Optional<X500Principal> certificate, String address, Runnable onRevoked) {
      if (user == null || !user.entry().accepts(certificate)) {
        return Optional.empty();
      }
      Principal principal = new Principal(user, refusals, address, onRevoked);
      return user.enter(principal) ? Optional.of(principal) : Optional.empty();
    }
  }
}
