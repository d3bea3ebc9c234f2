import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.SharedObjects;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/** Joins the cluster with a host that stores nothing, calls the employee on the first node, and leaves. */
public class SecondNode {
  public interface EmployeeView {
    Future<Long> raiseSalary(int percent);
  }

  public static void main(String[] args) throws Exception {
    var hazelcast = new HazelcastClusterManager(new FileSystemXmlConfig("cluster.xml"));
    Vertx vertx = Vertx.builder().withClusterManager(hazelcast).buildClustered().await();

    JsonObject config = new JsonObject("""
        {"cluster": {"address": "127.0.0.1:7882", "secretFile": "target/secret"},
         "inMemory": true, "bridge": "127.0.0.1:0", "python": "off", "http": {"address": "off"}}""");
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config)).await();

    SharedObjects.connect(vertx)
        .compose(objects -> objects.existing(EmployeeView.class, "bob").raiseSalary(10))
        .onSuccess(System.out::println)
        .onFailure(Throwable::printStackTrace)
        .onComplete(done -> vertx.close());
  }
}
