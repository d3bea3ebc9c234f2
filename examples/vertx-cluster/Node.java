import io.holdfast.actor.Actors;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** The main verticle of each node: deploys the actors, the host, and then the verticle that uses them. */
public class Node extends VerticleBase {
  @Override public Future<?> start() {
    return vertx.deployVerticle(Actors.of(DoorActor.class))
        .compose(id -> vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config())))
        .compose(id -> vertx.deployVerticle(new Office())); // your own verticle
  }
}
