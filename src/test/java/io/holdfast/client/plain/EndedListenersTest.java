package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of a listener whose client has gone, if the deployment names no method that removes it. */
class EndedListenersTest extends WithHost {
  public interface Guest extends Remote {
    void hear(String text) throws RemoteException;
  }

  public interface Entrance extends Remote {
    void enter(String name, Guest guest) throws RemoteException;
  }

  record Seat(Guest guest) {
  }

  public static class Theatre implements Entrance {
    private final List<Seat> seats = new ArrayList<>();

    @Override
    public void enter(String name, Guest guest) {
      seats.add(new Seat(guest));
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

    public int size() {
      return seats.size();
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
  void itStaysAndThrowsAsInRmi() throws RemoteException {
    Heard bob = new Heard();
    String theatre = afterAnnHasGone(new Theatre(), bob);
    until("the class learns of the end", () -> call(theatre, "reaches", 0).equals(false));
    assertThat(call(theatre, "connects", 0)).isEqualTo(false);
    assertThat(call(theatre, "reaches", 1)).isEqualTo(true);
    bob.expect("hello");
    assertThat(call(theatre, "size")).isEqualTo(2L);
    assertThat(detail(theatre, "ended_listeners")).isEqualTo(1L);
  }

  @Test
  void aDurableClassThatTakesListenersMustNameTheirRemoval() {
    SharedVerticle undeclared = SharedVerticle.durable("theatre", Theatre.class, Theatre::new);
    assertThat(failureOf(vertx().deployVerticle(undeclared)))
        .hasMessageContainingAll("Theatre.enter takes a listener", "listenerRemoval(Theatre.class");
    await(vertx().deployVerticle(SharedVerticle.durable("theatre", Theatre.class, Theatre::new, "size")));
  }
}
