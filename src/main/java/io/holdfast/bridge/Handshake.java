package io.holdfast.bridge;

import static io.holdfast.wire.AuthProof.base64;

import io.holdfast.access.Users;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.session.Session;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.SharedKeys;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.OldestRelease;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One connection's proof of the shared key or of a user's, server side. A challenge is good for one attempt. The HTTP
 * entrance has challenges of its own, and otherwise the same proof.
 */
@ApiStatus.Internal
public final class Handshake {
  private static final long DEFAULT_LEASE_MS = 10_000;
  /** Errors must fit. */
  private static final int SHORTEST_FRAME = 4_096;

  private final SharedKeys sharedKeys;
  private final Users users;
  private final Supplier<byte[]> challenges;
  private byte[] challenge;

  /**
   * What a client asked for with its proof.
   *
   * @param key the one that it has proved
   * @param claim of being a user; none when the key is the shared one
   * @param name what the client calls itself
   * @param language what it is written in
   * @param idleMs the client promises to send something at least so often; 0 for no such promise
   * @param frameBytes the longest frame that the client takes
   * @param pickles whether values travel as pickles
   * @param dataOnly whether the client, although it reads pickles, opens no instances in them
   * @param confirms whether the client confirms answers
   * @param unsetNotes whether it reads the notes on the unset fields of models
   * @param compares see {@link io.holdfast.model.Caller#COMPARES}
   * @param binary whether it reads the tails of frames
   */
  public record Login(byte[] challenge, byte[] nonce, byte[] key, Optional<Users.UserClaim> claim, String name,
      String language, long leaseMs, long idleMs, int frameBytes, boolean pickles, boolean dataOnly, boolean confirms,
      boolean unsetNotes, boolean compares, boolean binary, Optional<Resume> resume) {
  }

  /** @param proof shows that the client has the session's secret */
  public record Resume(String session, byte[] proof) {
  }

  /** @param challenges gives 32 new random bytes each time */
  Handshake(SharedKeys sharedKeys, Users users, Supplier<byte[]> challenges) {
    this.sharedKeys = sharedKeys;
    this.users = users;
    this.challenges = challenges;
  }

  /** The answer to {@code hello}. A challenge given before is void. */
  DictValue hello(String server) {
    challenge = challenges.get();
    return DictValue.of("challenge", base64(challenge), "protocol", AuthProof.PROTOCOL, "server", server);
  }

  /**
   * @throws Denied when the proof is not one of the shared key, or of the key of the user that it names; the connection
   *     should end
   */
  Login prove(DictValue body) {
    if (challenge == null) {
      throw new BadArguments("a proof needs a new challenge: send {\"op\": \"hello\"} first");
    }
    byte[] given = challenge;
    challenge = null;
    return prove(given, body, sharedKeys, users);
  }

  /**
   * As above.
   *
   * @param given the challenge that the proof must answer
   */
  public static Login prove(byte[] given, DictValue body, SharedKeys sharedKeys, Users users) {
    byte[] nonce = bytes(body, "nonce");
    byte[] proof = bytes(body, "proof");
    if (nonce.length != AuthProof.CHALLENGE_BYTES) {
      throw new BadArguments("\"nonce\" must be " + AuthProof.CHALLENGE_BYTES + " random bytes in base64, not "
          + nonce.length);
    }
    // the same steps whether there is such a user or not
    Optional<Users.UserClaim> claim = user(body).map(users::claim);
    List<byte[]> keys = claim.map(user -> List.of(user.key())).orElseGet(sharedKeys::admitting);
    byte[] key = keys.stream().filter(each -> AuthProof.matches(AuthProof.client(each, given, nonce), proof))
        .findFirst().orElseThrow(() -> denied(claim.isPresent()));
    Optional<Resume> resume = Optional.empty();
    if (body.get("resume") instanceof DictValue wanted) {
      resume = Optional.of(new Resume(text(wanted, "session"), bytes(wanted, "proof")));
    } else if (body.get("resume") != null && body.get("resume") != NoneValue.NONE) {
      throw new BadArguments("\"resume\" must be an object {\"session\": …, \"proof\": …}");
    }
    return new Login(given, nonce, key, claim, optionalText(body, "name"), optionalText(body, "language"),
        number(body, "lease", DEFAULT_LEASE_MS), number(body, "idle", 0), frameBytes(body), flag(body, "pickles"),
        flag(body, "data_only"), flag(body, "confirms"), flag(body, "unset_notes"), flag(body, "compares"),
        flag(body, "binary"), resume);
  }

  /**
   * A client that names no version is admitted, because the field is optional. But one kind gives itself away: the
   * Python package that takes pickles without the notes on unset fields would store such fields as set.
   *
   * @throws Denied if the client is too old
   */
  static void requireRecentClient(Login login, DictValue body) {
    if (has(body, "version") ? OldestRelease.excludes(text(body, "version"))
        : login.language().equals("python") && login.pickles() && login.confirms() && !login.unsetNotes()) {
      throw new Denied("this client is too old for the host: upgrade it to Holdfast " + OldestRelease.NAME
          + " or later. If you wrote it yourself, send \"version\": \"" + OldestRelease.NAME + "\" with the proof");
    }
  }

  private static int frameBytes(DictValue body) {
    Value value = body.get("frame");
    if (value == null || value == NoneValue.NONE) {
      return Integer.MAX_VALUE;
    }
    if (value instanceof IntValue number && number.value() >= SHORTEST_FRAME) {
      return (int) Math.min(number.value(), Integer.MAX_VALUE);
    }
    throw new BadArguments("\"frame\" is the number of bytes of the longest frame that the client takes, at least "
        + SHORTEST_FRAME);
  }

  /** The user that a client says it is. */
  public static Optional<String> user(DictValue body) {
    return has(body, "user") ? Optional.of(text(body, "user")) : Optional.empty();
  }

  /** Whether a field is there, and not null. */
  public static boolean has(DictValue body, String name) {
    return body.get(name) != null && body.get(name) != NoneValue.NONE;
  }

  private static String optionalText(DictValue body, String name) {
    return has(body, name) ? text(body, name) : "";
  }

  /** The refusal of a proof. It does not tell whether there is such a user, or what else the user lacks. */
  public static Denied denied(boolean ofUser) {
    return new Denied(ofUser
        ? "the host has no user with this name, key and client certificate: check the name and the key, and the "
        + "certificate if the user needs one"
        : "the client has a wrong key: give it the key that the host was started with");
  }

  /**
   * The answer to a good proof: the server's own, the session, and the limits that a client should know.
   *
   * @param node the id of this host in its cluster; empty if it has none
   */
  DictValue accept(Login request, Session session, boolean resumed, Optional<String> node, Optional<String> mark,
      BridgeOptions options) {
    DictValue answer = DictValue.of("proof", serverProof(request),
        "session", session.id(), "secret", base64(session.secret()), "lease", session.leaseMs(), "resumed", resumed,
        "cluster", node.isPresent(), "frame", options.frameBytes, "calls", options.callsInFlight);
    Map<Value, Value> more = new LinkedHashMap<>(answer.entries());
    more.put(Value.of("idempotency_keys"), Value.of(true));
    more.put(Value.of("spare_calls"), Value.of(options.spareCalls()));
    if (request.confirms()) {
      more.put(Value.of("confirms"), Value.of(true));
    }
    if (request.binary()) {
      more.put(Value.of("binary"), Value.of(true));
    }
    node.ifPresent(id -> more.put(Value.of("node"), Value.of(id)));
    mark.ifPresent(text -> more.put(Value.of("mark"), Value.of(text)));
    return new DictValue(more);
  }

  static String serverProof(Login request) {
    return base64(AuthProof.server(request.key(), request.challenge(), request.nonce()));
  }

  /** Whether the client has that session's secret. */
  static boolean provesSecret(Login request, Resume resume, byte[] secret) {
    return AuthProof.matches(AuthProof.resume(secret, request.challenge(), request.nonce()), resume.proof());
  }

  private static long number(DictValue body, String name, long absent) {
    Value value = body.get(name);
    if (value == null || value == NoneValue.NONE) {
      return absent;
    }
    if (value instanceof IntValue number && number.value() >= 0) {
      return number.value();
    }
    throw new BadArguments("\"" + name + "\" must be a number of milliseconds, at least 0");
  }

  static boolean flag(DictValue body, String name) {
    if (!has(body, name)) {
      return false;
    } else if (body.get(name) instanceof BoolValue flag) {
      return flag.value();
    }
    throw new BadArguments("\"" + name + "\" must be true or false");
  }

  /** The text of a field that must be there. */
  public static String text(DictValue body, String name) {
    if (body.get(name) instanceof StringValue text) {
      return text.value();
    }
    throw new BadArguments("\"" + name + "\" must be text");
  }

  /** The bytes that a field has in base64. */
  public static byte[] bytes(DictValue body, String name) {
    try {
      return Base64.getDecoder().decode(text(body, name));
    } catch (IllegalArgumentException e) {
      throw new BadArguments("\"" + name + "\" must be base64");
    }
  }
}
