import io.holdfast.actor.Actor;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

@SharedType("keeper")
interface Keeping {
  Future<Void> store();

  Future<Void> change();

  Future<Void> plan();

  Future<Void> ring(Cases.State argument);

  Future<String> show();
}

/** Keeps the record that its key names: in its state, in a reminder, and in a message to a full queue. */
public class Keeper extends Actor<Cases.State> implements Keeping {
  private static final Map<String, Promise<Record>> RUNG = new ConcurrentHashMap<>();

  static Promise<Record> rung(String key) {
    return RUNG.computeIfAbsent(key, first -> Promise.promise());
  }

  @Override
  protected Cases.State initial() {
    return Cases.stateWith(null);
  }

  @Override
  protected void refused(ObjectCall call, HoldfastException error) {
    rung(key()).tryFail(error);
  }

  @Override
  public Future<Void> store() {
    setState(Cases.stateWith(Cases.named(key())));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> change() {
    setState(Cases.stateWith(Cases.next(Cases.in(state()))));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> plan() {
    send(ObjectCall.of(key() + ".queue", "put", Cases.named(key())));
    remindEvery("ring", Duration.ofSeconds(1), Keeping::ring, Cases.stateWith(Cases.named(key())));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> ring(Cases.State argument) {
    rung(key()).tryComplete(Cases.in(argument));
    return Future.succeededFuture();
  }

  @Override
  public Future<String> show() {
    return Future.succeededFuture(Objects.requireNonNull(Cases.in(state())).toString());
  }
}
