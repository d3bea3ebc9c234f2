import io.holdfast.client.ListenerNotice;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.rmi.Remote;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The lobby of a chat, and in {@code main} a client: {@code java Chat ADDRESS ROOM NAME}. */
public class Chat {
  public interface Lobby extends Remote {
    Room open(String name);
  }

  /** It extends Remote, so callers get a proxy instead of a copy. */
  public interface Room extends Remote {
    void join(Consumer<String> listener);

    void say(String message);
  }

  private static final Consumer<String> SHOW = System.out::println;

  private final Map<String, Room> rooms = new HashMap<>();

  public Room open(String name) {
    return rooms.computeIfAbsent(name, first -> new Room() {
      private final Set<Consumer<String>> members = new LinkedHashSet<>();

      public void join(Consumer<String> listener) {
        members.removeIf(SharedVerticle::hasEnded); // their clients have gone
        members.add(listener);
      }

      public void say(String message) {
        members.forEach(member -> member.accept(message)); // never waits for a client
      }
    });
  }

  static void join(SharedObjects objects, String topic, String name) {
    while (true) {
      try {
        Lobby lobby = objects.blocking().remote(Lobby.class, "lobby");
        Room room = lobby.open(topic);
        room.join(SHOW);
        room.say(name + " has joined");
        return;
      } catch (Unavailable | Unknown | ObjectGone hostIsAwayAgain) {
        LockSupport.parkNanos(1_000_000_000L);
      }
    }
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    SharedObjects objects = SharedObjects.connect(vertx, args[0], Path.of("data/authkey")).await();
    objects.onListenerNotice(notice -> {
      if (notice.kind() == ListenerNotice.Kind.ENDED) {
        join(objects, args[1], args[2]);
      }
    });
    join(objects, args[1], args[2]);
    new Scanner(System.in).useDelimiter("\\R").forEachRemaining(
        line -> objects.blocking().remote(Lobby.class, "lobby").open(args[1]).say(args[2] + ": " + line));
    vertx.close();
  }
}
