package io.holdfast.actor;

import io.holdfast.model.ChangesTo;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Actors that pile up each kind of data. */
@SharedType("hoard")
public interface Hoard {
  /** A system property of the host: {@code up}, {@code hangs}, or anything else for a server that refuses. */
  String MAIL = "hoard.mail";
  /** A system property of the host: the pause between two attempts to post a mail. */
  String PAUSE_SECONDS = "hoard.pause";

  /** Together they make every fact of actors that can take heap; {@code BacklogTest} checks that. */
  enum Input { STATE, ENTRY, REMINDER, MESSAGE, REQUEST, TASK, FAILED }

  /** Tasks. */
  interface Mail {
    Future<Void> post(String text);
  }

  /** Sends its changes to the queue {@code full}. */
  @SharedType("basket")
  interface Basket {
    Future<Void> change(int bytes);
  }

  Future<Void> pile(Input input, int count, int bytes);

  @Internal
  Future<Void> take(String text);

  /** Counts a mail. */
  @Internal
  Future<Void> posted();

  Future<Integer> mails();

  /** Does what {@link #MAIL} says. */
  final class Server implements Mail {
    @Override
    public Future<Void> post(String text) {
      return switch (System.getProperty(MAIL, "")) {
        case "up" -> Future.succeededFuture();
        case "hangs" -> Promise.<Void>promise().future();
        default -> Future.failedFuture("the mail server is down");
      };
    }
  }

  /** Sends to the queue {@code full}. */
  final class HoardActor extends Actor<HoardActor.State> implements Hoard {
    private static final Duration PAUSE = Duration.ofSeconds(Long.getLong(PAUSE_SECONDS, 20));

    private final Entries<Long, String> texts = entries("texts", Long.class, String.class);

    record State(Map<String, String> sorted, int mails) {
    }

    @Override
    protected State initial() {
      return new State(Map.of(), 0);
    }

    @Override
    public Future<Void> pile(Input input, int count, int bytes) {
      for (long i = 0; i < count; i++) {
        String text = "x".repeat(bytes);
        switch (input) {
          case STATE -> setState(new State(new TreeMap<>(Map.of("text", text)), 0));
          case ENTRY -> texts.put(i, text);
          case REMINDER -> remind("r" + i, Duration.ofDays(1), Hoard::take, text);
          case MESSAGE -> send(ObjectCall.of("full", "put", text));
          case REQUEST -> request(ObjectCall.of("full", "put", 1), Void.class) // a continuation takes 32 KiB at most
              .then(Hoard::take, text.substring(bytes / 2))
              .orElse(Hoard::take, text.substring(bytes / 2));
          case TASK -> task(Mail.class, Mail::post, text).attempts(1_000)
              .pauses(PAUSE, PAUSE).then(Hoard::posted);
          default -> task(Mail.class, Mail::post, text).attempts(1);
        }
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> take(String text) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> posted() {
      setState(new State(state().sorted(), state().mails() + 1));
      return Future.succeededFuture();
    }

    @Override
    public Future<Integer> mails() {
      return Future.succeededFuture(state().mails());
    }
  }

  /** Numbers its changes. */
  @ChangesTo("full")
  final class BasketActor extends Actor<BasketActor.State> implements Basket {
    record State(int changes, String text) {
    }

    @Override
    protected State initial() {
      return new State(0, "");
    }

    @Override
    public Future<Void> change(int bytes) {
      setState(new State(state().changes() + 1, "x".repeat(bytes)));
      return Future.succeededFuture();
    }
  }

  /** The arguments of {@code serve} for these classes. */
  static List<String> deployment() throws URISyntaxException {
    return List.of("--classpath", Path.of(Hoard.class.getProtectionDomain().getCodeSource().getLocation().toURI()) + "",
        "--actors", HoardActor.class.getName() + "," + BasketActor.class.getName(), "--tasks", Server.class.getName(),
        "--declare", "full=queue,maxsize=100");
  }
}
