import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.host.SharedVerticle;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/** Runs a host that stores its objects in ./data, and shares an employee until the process is stopped. */
public class FirstNode {
  public static void main(String[] args) throws Exception {
    var hazelcast = new HazelcastClusterManager(new FileSystemXmlConfig("cluster.xml"));
    Vertx vertx = Vertx.builder().withClusterManager(hazelcast).buildClustered().await();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await())); // an orderly stop at SIGTERM

    JsonObject config = new JsonObject("""
        {"cluster": {"address": "127.0.0.1:7881", "secretFile": "target/secret", "expect": 1}}""");
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config)).await();
    vertx.deployVerticle(SharedVerticle.durable("bob", Employee.class, Employee::new)).await();
    System.out.println("bob is shared");
  }
}
