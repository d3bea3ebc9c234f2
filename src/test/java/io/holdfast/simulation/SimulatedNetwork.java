package io.holdfast.simulation;

import io.holdfast.host.Platform;
import io.holdfast.host.cluster.Membership;
import io.holdfast.host.link.Transport;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The network between simulated machines. As with TCP, the messages from one to another keep their order, but those of
 * different pairs overtake each other. It also stands in for discovery, which notices everything late.
 */
final class SimulatedNetwork {
  private static final int USUAL_DELAY_US = 500;
  private static final int LOOK_EVERY_MS = 1_000;
  private static final int LOOKS_UNTIL_LOST = 10;

  /** What happens to the messages from one machine to another. */
  enum Wire { CARRIES, HOLDS, DROPS }

  private final World world;
  private final Wire[][] wires;
  private final long[][] lastArrivalUs;
  private final List<Runnable> held = new ArrayList<>();
  private final Map<String, Plug> plugs = new LinkedHashMap<>(); // the oldest first
  /** The machines in the {@code --join} of all hosts. */
  List<Integer> seeds = List.of();
  /** The programs have made their Vert.x themselves. */
  boolean isPlain;
  /** How long a wire needs for each byte. */
  int usPerByte;
  private boolean findsNobody;
  private int losesLongerThan = Integer.MAX_VALUE;

  SimulatedNetwork(World world, int machines) {
    this.world = world;
    wires = new Wire[machines][machines];
    lastArrivalUs = new long[machines][machines];
    heal();
    look();
  }

  Platform.Network join(SimulatedHost host) {
    Plug plug = new Plug(host);
    plugs.put(host.nodeId, plug);
    plugs.values().forEach(each -> each.look(0));
    return new Platform.Network(host.nodeId, plug.members, plug);
  }

  void set(int from, int to, Wire wire) {
    wires[from][to] = wire;
  }

  /** Sets the wires between that machine and all others, in both directions. */
  void isolate(int machine, Wire wire) {
    for (int other = 0; other < wires.length; other++) {
      if (other != machine) {
        set(machine, other, wire);
        set(other, machine, wire);
      }
    }
  }

  /** The next message of more than so many bytes is lost, and no other. */
  void loseOneLongerThan(int bytes) {
    losesLongerThan = bytes;
  }

  boolean hasLostIt() {
    return losesLongerThan == Integer.MAX_VALUE;
  }

  /** No node finds another, as on a plain Vert.x whose Hazelcast is blocked. */
  void blockDiscovery() {
    findsNobody = true;
  }

  void heal() {
    findsNobody = false;
    Stream.of(wires).forEach(from -> Arrays.fill(from, Wire.CARRIES));
    List<Runnable> all = List.copyOf(held);
    held.clear();
    all.forEach(Runnable::run);
  }

  /** Whether both run, and hear each other. */
  boolean connects(SimulatedHost one, SimulatedHost other) {
    return one.runs() && other.runs() && wires[one.machine][other.machine] == Wire.CARRIES
        && wires[other.machine][one.machine] == Wire.CARRIES;
  }

  /** Runs the arrival on the core of the receiver, unless the wire drops the message. */
  void carry(SimulatedHost from, SimulatedHost to, int bytes, Runnable arrival) {
    Runnable travel = () -> {
      long[] arrivals = lastArrivalUs[from.machine];
      arrivals[to.machine] = Math.max(arrivals[to.machine], world.nowUs() + world.delayUs(USUAL_DELAY_US));
      arrivals[to.machine] += (long) usPerByte * bytes;
      world.afterUs(arrivals[to.machine] - world.nowUs(), () -> to.core.execute(arrival));
    };
    if (wires[from.machine][to.machine] == Wire.CARRIES) {
      travel.run();
    } else if (wires[from.machine][to.machine] == Wire.HOLDS) {
      held.add(travel);
    }
  }

  private void look() {
    plugs.values().forEach(each -> each.look(1));
    world.after(LOOK_EVERY_MS, this::look);
  }

  private final class Plug implements Transport {
    private final SimulatedHost host;
    private final Members members = new Members();
    private final Map<String, Integer> missed = new LinkedHashMap<>(); // looks, of the nodes that it has found
    private BiConsumer<String, Buffer> receiver; // null while it does not listen
    private Runnable changed = () -> { };
    private List<String> found = List.of();

    Plug(SimulatedHost host) {
      this.host = host;
    }

    void look(int looks) {
      if (!host.runs()) {
        return;
      }
      plugs.forEach((node, other) -> {
        if (other == this || !findsNobody && connects(host, other.host)) {
          missed.put(node, 0);
        } else {
          missed.computeIfPresent(node, (same, before) -> before + looks * (other.host.isDead() ? 5 : 1));
        }
      });
      List<String> before = found;
      found = plugs.keySet().stream().filter(node -> missed.getOrDefault(node, LOOKS_UNTIL_LOST) < LOOKS_UNTIL_LOST)
          .toList();
      if (!found.equals(before)) {
        changed.run();
      }
    }

    @Override
    public Future<Void> listen(BiConsumer<String, Buffer> next) {
      receiver = next;
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> send(String node, Buffer message) {
      Plug to = plugs.get(node);
      if (message.length() > losesLongerThan) {
        losesLongerThan = Integer.MAX_VALUE;
      } else if (wires[host.machine][to.host.machine] == Wire.CARRIES && to.host.isDead()
          && world.random.nextBoolean()) { // else a late reset
        return Future.future(sent -> host.core.execute(() -> sent.fail(new Refused("connection refused"))));
      } else {
        carry(host, to.host, message.length(), () -> {
          if (to.receiver != null) {
            world.steps++;
            to.receiver.accept(host.nodeId, message);
          }
        });
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
      receiver = null;
      return Future.succeededFuture();
    }

    private final class Members implements Membership {
      @Override
      public List<String> nodes() {
        return found;
      }

      @Override
      public List<Seed> seeds() {
        return seeds.stream().map(machine -> new Seed("machine-" + machine + ":7880", found.stream()
            .filter(node -> plugs.get(node).host.machine == machine).reduce("", (earlier, later) -> later))).toList();
      }

      @Override
      public boolean areAllPlain() {
        return isPlain;
      }

      @Override
      public String ownAddress() {
        return "machine-" + host.machine + ":7880";
      }

      @Override
      public Future<Void> listen(Runnable listener) {
        changed = listener;
        return Future.succeededFuture();
      }

      @Override
      public Future<Void> close() {
        return listen(() -> { });
      }
    }
  }
}
