package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitRequest;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Clients wait for items, lose their connections, come back, cancel and die. Each item is received once by a client
 * that lives, or is still in the queue. A failure names its seed.
 */
@LongTest
class LostClientsRandomTest {
  private static final long SEEDS = TestExtent.of(200, 5_000);
  private static final int STEPS = 200;
  private static final int CLIENTS = 4;

  private final List<Value> received = new ArrayList<>(); // by clients that have told the host, or lived on
  private ObjectKit kit;
  private Random random;
  private int sessions;
  private int items;

  /** A program with one call at a time. */
  private final class Client {
    private final String session = "s" + ++sessions;
    private long number;
    private KitCall call; // null while there is none
    private boolean cancels;
    private boolean isAway;
    private Value unconfirmed; // it was read, and the host may not know it; null for nothing

    private KitRequest request(String operation, Object... arguments) {
      return kit.request(operation, arguments).as(session, "");
    }

    private void send() {
      call = request("get").numbered(number, number).confirming().send();
      confirmed(); // by the floor
    }

    private void confirmed() {
      if (unconfirmed != null) {
        received.add(unconfirmed);
        unconfirmed = null;
      }
    }

    private void step() {
      if (isAway) {
        if (random.nextInt(3) == 0) {
          isAway = false;
          kit.isAway(session, false);
          if (call != null) {
            send();
          }
        }
      } else if (random.nextInt(8) == 0) {
        isAway = true;
        kit.isAway(session, true);
      } else if (call == null) {
        number++;
        cancels = false;
        send();
      } else if (call.isAnswered()) {
        read();
      } else if (random.nextInt(4) == 0) {
        cancels = true;
        request("cancel", number).send();
      }
    }

    /** The answer arrives. */
    private void read() {
      if (!call.hasFailed() && cancels) { // it came too late
        assertThat(request("put_back", number).send().result()).isEqualTo(Value.of(true));
      } else if (!call.hasFailed()) {
        assertThat(call.isToConfirm()).isTrue();
        unconfirmed = call.result();
        if (random.nextInt(4) > 0) { // else the message is lost with the connection
          request(ObjectRuntime.RECEIVED, number).send().result();
          confirmed();
        }
      }
      call = null;
    }

    /** What it has read and not confirmed returns: nobody who lives has it. */
    private void die() {
      kit.isAway(session, true);
      kit.endSession(session);
    }
  }

  @Test
  void everyItemIsReceivedOnceOrStillThere() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      run(seed);
    }
  }

  private void run(long seed) {
    random = Seeds.random(seed);
    kit = ObjectKit.of(QueueObject.class, "maxsize", random.nextInt(2) * 5);
    received.clear();
    items = 0;
    List<Client> clients = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(3) == 0) {
        if (!kit.callAnonymously("put", items, 0).hasFailed()) {
          items++;
        }
      } else if (clients.size() < CLIENTS) {
        clients.add(new Client());
      } else if (random.nextInt(20) == 0) {
        clients.remove(random.nextInt(CLIENTS)).die();
      } else {
        clients.get(random.nextInt(CLIENTS)).step();
      }
    }
    clients.forEach(Client::die);
    List<Value> all = new ArrayList<>(received);
    all.addAll(((ListValue) kit.callAnonymously("peek_many", 1_000).result()).items());
    List<Value> expected = new ArrayList<>();
    for (int i = 0; i < items; i++) {
      expected.add(Value.of(i));
    }
    assertThat(all).as("seed %d: what was received, and what is left", seed)
        .containsExactlyInAnyOrderElementsOf(expected);
    kit.verify();
  }
}
