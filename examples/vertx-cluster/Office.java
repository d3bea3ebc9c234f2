import io.holdfast.bridge.VertxBridge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Runs on the second node. It finds the employee by his address, and lets other processes in. */
public class Office extends VerticleBase {
  @Override
  public Future<?> start() {
    JsonObject raise = new JsonObject().put("op", "raise").put("args", new JsonArray().add(10));
    return Host.start(vertx, new HostOptions()).compose(host ->
        vertx.eventBus().<JsonObject>request("holdfast.object.bob", raise)
            .onSuccess(reply -> System.out.println("node 2 raises him to " + reply.body().getValue("result")))
            .compose(reply -> VertxBridge.start(host, 0))
            .onSuccess(bridge -> System.out.println("the bridge listens at port " + bridge.port())));
  }
}
