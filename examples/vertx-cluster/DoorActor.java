import io.holdfast.actor.Actor;
import io.vertx.core.Future;

public class DoorActor extends Actor<DoorActor.State> implements Door {
  public record State(long visitors) {}

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Long> enter() {
    setState(new State(state().visitors() + 1));
    return Future.succeededFuture(state().visitors());
  }
}
