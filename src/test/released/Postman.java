import io.holdfast.actor.Actor;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

@SharedType("postman")
interface Post {
  Future<Void> post(String box, int letters);

  Future<Void> walk();

  @Operation(reads = true)
  Future<Long> rounds();

  @Operation(reads = true)
  Future<String> retires();
}

/** The actor of pending.py. Its round is repeated, so it comes whatever the clock says when the data is opened. */
public class Postman extends Actor<Postman.State> implements Post {
  public record State(long rounds) {}

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Void> post(String box, int letters) {
    for (int number = 0; number < letters; number++) {
      send(ObjectCall.of(box, "put", List.of(key(), number)));
    }
    remindEvery("round", Duration.ofSeconds(1), Post::walk);
    remind("retire", Instant.parse("2100-01-01T00:00:00Z"), Post::walk);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> walk() {
    setState(new State(state().rounds() + 1));
    return Future.succeededFuture();
  }

  @Override
  public Future<Long> rounds() {
    return Future.succeededFuture(state().rounds());
  }

  @Override
  public Future<String> retires() {
    return Future.succeededFuture(reminder("retire").orElseThrow().toString());
  }
}
