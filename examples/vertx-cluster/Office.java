import io.holdfast.bridge.VertxBridge;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Calls the employee by his address and the actor with a Future, and then opens Vert.x's own TCP bridge. */
public class Office extends VerticleBase {
  @Override
  public Future<?> start() {
    JsonObject raise = JsonObject.of("op", "raise", "args", JsonArray.of(10));
    return vertx.eventBus().<JsonObject>request("holdfast.object.bob", raise)
        .onSuccess(reply -> System.out.println("a node raises bob to " + reply.body().getValue("result")))
        .compose(reply -> SharedObjects.connect(vertx))
        .compose(objects -> objects.actor(Door.class, "front").enter())
        .onSuccess(visitors -> System.out.println("a node counts visitor " + visitors))
        .compose(visitors -> VertxBridge.start(Host.of(vertx).orElseThrow(), 0))
        .onSuccess(bridge -> System.out.println("the bridge listens at port " + bridge.port()));
  }
}
