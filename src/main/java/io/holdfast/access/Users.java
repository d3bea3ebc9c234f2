package io.holdfast.access;

import io.holdfast.system.RandomBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.jetbrains.annotations.ApiStatus;

/** The users of a host while it runs. Thread-safe. */
public final class Users {
  private final Map<String, User> users = new HashMap<>(); // guarded by this, so that nobody sees half a change
  private final DenialLog refusals = new DenialLog();
  private final byte[] nobodysKey = RandomBytes.of(UserKey.MOST); // nobody can prove that they have it
  private volatile Map<String, TokenClaim> tokens = Map.of(); // by hash; replaced as a whole, so requests take no lock
  private volatile Supplier<CompletionStage<Void>> refresh = () -> CompletableFuture.completedStage(null);

  /** Starts with the users of this file; {@link #replace} changes them. */
  public Users(UsersFile file) {
    replace(file);
  }

  /**
   * Replaces all users. New permissions apply to the next call. Connections end if their user was removed or has
   * another key or certificate, or if their token was revoked.
   */
  public void replace(UsersFile file) {
    // Connections end last: a client may come back at once with its new key.
    exchange(file).forEach(Principal::revoked);
  }

  /** @return those whose connections must end */
  private synchronized List<Principal> exchange(UsersFile file) {
    List<Principal> removed = new ArrayList<>();
    for (User user : List.copyOf(users.values())) {
      UserEntry now = file.users().get(user.entry().name());
      if (now != null && now.sameCredentials(user.entry())) {
        removed.addAll(user.update(now));
      } else {
        users.remove(user.entry().name());
        removed.addAll(user.revoke());
      }
    }
    file.users().forEach((name, entry) -> users.computeIfAbsent(name, added -> new User(entry)));
    Map<String, TokenClaim> byHash = new HashMap<>();
    users.values().forEach(user -> user.entry().tokens()
        .forEach(token -> byHash.put(token.sha256(), new TokenClaim(user, token))));
    tokens = byHash;
    return removed;
  }

  /** Completes when the changes that their file has now are in force. Without a file, it completes at once. */
  @ApiStatus.Internal
  public CompletionStage<Void> refresh() {
    return refresh.get();
  }

  void refreshWith(Supplier<CompletionStage<Void>> look) {
    refresh = look;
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

  /** Finds the user of a bearer token, even if it has expired. Only hashes are compared, so the time tells nothing. */
  @ApiStatus.Internal
  public Optional<TokenClaim> claimWithToken(String token) {
    return Optional.ofNullable(tokens.get(UserToken.hash(token)));
  }

  private Optional<Principal> enter(User user, UserToken token, String address, Runnable onRevoked) {
    return Optional.of(new Principal(user, token, refusals, address, onRevoked)).filter(user::enter);
  }

  /** A token that a user has. */
  @ApiStatus.Internal
  public final class TokenClaim {
    private final User user;
    private final UserToken token;

    private TokenClaim(User user, UserToken token) {
      this.user = user;
      this.token = token;
    }

    /** The user's name. */
    public String user() {
      return user.entry().name();
    }

    public UserToken token() {
      return token;
    }

    /** Whether a client with a certificate of that subject, or with none, may be this user. */
    public boolean accepts(Optional<X500Principal> certificate) {
      return user.entry().accepts(certificate);
    }

    /**
     * The token has not expired, and the client has the certificate that the user needs.
     *
     * @param address the client's address, for the log
     * @param onRevoked runs on any thread when the token is revoked, or the user is removed or gets another key
     * @return empty if that has happened meanwhile
     */
    public Optional<Principal> proved(String address, Runnable onRevoked) {
      return enter(user, token, address, onRevoked);
    }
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
      return enter(user, null, address, onRevoked);
    }
  }
}
