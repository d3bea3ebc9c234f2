import io.holdfast.actor.Actor;
import io.holdfast.actor.TaskRate;
import io.holdfast.actor.Throttled;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

@SharedType("courier")
interface Delivery {
  Future<Void> begin();

  @Internal
  Future<Void> report(String outcome);

  @Internal
  Future<Void> giveUp(HoldfastException error);

  @Operation(reads = true)
  Future<String> status();
}

/** The classes of couriers.py: an actor with a throttled task, and a durable plain class. */
public class Courier extends Actor<Courier.State> implements Delivery {
  public record State(String status) {}

  public interface Gate {
    @TaskRate(value = 100, per = 1, unit = TimeUnit.SECONDS)
    String pass(String courier);
  }

  /** It is busy for the host that records the data, and free for those that read it. */
  public static class BusyGate implements Gate {
    @Override
    public String pass(String courier) {
      if (Boolean.getBoolean("gate.busy")) {
        System.err.println("the gate has throttled " + courier);
        throw new Throttled(Duration.ofSeconds(1), "the gate is busy");
      }
      return courier + " has passed";
    }
  }

  @StateVersion(1)
  public static class Depot implements StateForm<Depot.Shelf> {
    public record Shelf(List<String> parcels) {}

    private List<String> parcels = new ArrayList<>();

    public List<String> store(String parcel) {
      parcels.add(parcel);
      return parcels;
    }

    @Override
    public Shelf state() {
      return new Shelf(List.copyOf(parcels));
    }

    @Override
    public void restore(Shelf shelf) {
      parcels = new ArrayList<>(shelf.parcels());
    }
  }

  @Override
  protected State initial() {
    return new State("new");
  }

  @Override
  public Future<Void> begin() {
    setState(new State("at the gate"));
    task(Gate.class, Gate::pass, key()).then(Delivery::report).orElse(Delivery::giveUp);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> report(String outcome) {
    setState(new State(outcome));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> giveUp(HoldfastException error) {
    return report("gave up: " + error.getMessage());
  }

  @Override
  public Future<String> status() {
    return Future.succeededFuture(state().status());
  }
}
