import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.rmi.Remote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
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

  private final Map<String, Room> rooms = new HashMap<>();

  public Room open(String name) {
    return rooms.computeIfAbsent(name, first -> new Room() {
      private final List<Consumer<String>> members = new ArrayList<>(); // the host removes those that have gone

      public void join(Consumer<String> listener) {
        members.add(listener);
      }

      public void say(String message) {
        members.forEach(member -> member.accept(message)); // never waits for a client
      }
    });
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    SharedObjects objects = SharedObjects.connect(vertx, args[0], Path.of("data/authkey")).await();
    Lobby lobby = objects.blocking().remote(Lobby.class, "lobby");
    Room room = lobby.open(args[1]);
    room.join(System.out::println);
    room.say(args[2] + " has joined");
    new Scanner(System.in).useDelimiter("\\R").forEachRemaining(line -> room.say(args[2] + ": " + line));
    vertx.close();
  }
}
