package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of a listener whose client has gone, for each way in which classes keep one. */
class EndedListenersTest extends WithHost {
  public interface Guest extends Remote {
    void hear(String text) throws RemoteException;
  }

  public interface Entrance extends Remote {
    void enter(String name, Guest guest) throws RemoteException;
  }

  record Seat(Guest guest) {
  }

  /** Nothing here depends on a listener's place. */
  public static class Hall implements Entrance {
    private final Set<Guest> set = new CopyOnWriteArraySet<>();
    private final Map<Guest, String> keys = new IdentityHashMap<>();
    private final Map<String, Guest> values = new ConcurrentHashMap<>();
    private final Map<String, List<Guest>> topics = Map.of("all", new ArrayList<>());
    private final Vector<Guest> counted = new Vector<>();

    @Override
    public void enter(String name, Guest guest) {
      Stream.of(set, topics.get("all"), counted).forEach(each -> each.add(guest));
      note(name, guest);
    }

    private void note(String name, Guest guest) {
      keys.put(guest, name);
      values.put(name, guest);
    }

    public void leave(Guest guest) throws RemoteException {
      values.remove(keys.remove(guest));
      counted.removeElement(guest);
      for (Guest each : counted) {
        each.hear("one has left");
      }
    }

    public List<Integer> sizes() {
      return List.of(set.size(), keys.size(), values.size(), inTopic(), counted.size());
    }

    private int inTopic() {
      return topics.get("all").size();
    }
  }

  /** The host first meets the class of its list when a listener has ended. */
  public static class Hotel implements Entrance {
    private final Hall hall = new Hall();

    @Override
    public void enter(String name, Guest guest) {
      hall.enter(name, guest);
    }

    public List<Integer> sizes() {
      return hall.sizes();
    }
  }

  /** Its positions and entries are data. */
  public static class Auction implements Entrance {
    private final List<Guest> byNumber = new ArrayList<>();
    private final Map<Guest, Integer> bids = new HashMap<>();
    private final Map<String, Guest> byName = new HashMap<>();

    @Override
    public void enter(String name, Guest guest) {
      byNumber.add(guest);
      bids.put(guest, bids.isEmpty() ? 500 : 10);
      byName.put(name, guest);
    }

    public void withdraw(String name, Guest guest) {
      byNumber.remove(guest);
      bids.remove(guest);
      byName.remove(name);
    }

    public int highest() throws RemoteException {
      byNumber.get(0).hear("for ann");
      byName.get("ann").hear("for ann");
      byNumber.get(1).hear("for bob");
      return Collections.max(bids.values());
    }
  }

  public static class Theatre implements Entrance {
    private final List<Seat> seats = new ArrayList<>();
    private final List<Guest> besideSeats = new ArrayList<>();

    @Override
    public void enter(String name, Guest guest) {
      seats.add(new Seat(guest));
      besideSeats.add(guest);
    }

    public void tell(int seat) throws RemoteException {
      seats.get(seat).guest.hear("hello");
    }

    public boolean reaches(int seat) {
      try {
        tell(seat);
        return true;
      } catch (RemoteException gone) {
        return !SharedVerticle.hasEnded(seats.get(seat).guest);
      }
    }

    public boolean connects(int seat) throws RemoteException {
      try {
        tell(seat);
        return true;
      } catch (java.rmi.ConnectException gone) {
        return false;
      }
    }
  }

  private String afterAnnHasGone(Entrance instance, Heard bob) throws RemoteException {
    String name = share(instance);
    SharedObjects ann = connect(port);
    ann.blocking().<Entrance>remote(Entrance.class, name).enter("ann", new Heard()::add);
    objects.blocking().<Entrance>remote(Entrance.class, name).enter("bob", bob::add);
    await(ann.close());
    until("her listener has ended", () -> detail(name, "listeners").equals(1L));
    call(name, "$sweep");
    return name;
  }

  @Test
  void itLeavesTheCollectionsThatOnlyListListeners() throws RemoteException {
    assertThat(call(afterAnnHasGone(new Hall(), new Heard()), "sizes")).isEqualTo(List.of(1L, 1L, 1L, 1L, 1L));
    String hotel = afterAnnHasGone(new Hotel(), new Heard());
    until("it has left an inner object", () -> call(hotel, "sizes").equals(List.of(1L, 1L, 1L, 1L, 1L)));
  }

  @Test
  void itStaysWhereItsRemovalWouldChangeData() throws RemoteException {
    Heard bob = new Heard();
    String auction = afterAnnHasGone(new Auction(), bob);
    assertThat(call(auction, "highest")).isEqualTo(500L);
    bob.expect("for bob");
    assertThat(detail(auction, "ended_listeners")).isEqualTo(3L);
  }

  @Test
  void oneThatStaysThrowsOnlyWhatItsCallerCatches() throws RemoteException {
    String theatre = afterAnnHasGone(new Theatre(), new Heard());
    until("the class learns of the end", () -> call(theatre, "reaches", 0).equals(false));
    assertThat(call(theatre, "tell", 0)).isNull();
    assertThat(call(theatre, "connects", 0)).isEqualTo(false);
    assertThat(call(theatre, "reaches", 1)).isEqualTo(true);
    assertThat(detail(theatre, "ended_listeners")).isEqualTo(2L);
  }
}
