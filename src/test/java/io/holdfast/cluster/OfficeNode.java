package io.holdfast.cluster;

import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Formerly;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An application with a voter, a durable object and a singleton. It has two versions, and closes Vert.x at SIGTERM. */
public final class OfficeNode {
  static final String OPENED = "the feed has opened";
  static final String CLOSED = "the feed has closed";

  private OfficeNode() {
  }

  public static class OldEmployee {
    private final Map<String, Long> raises = new TreeMap<>();
    private long salary;

    public long raiseSalary(String by) {
      raises.merge(by, 1L, Long::sum);
      return ++salary;
    }

    public Map<String, Long> raises() {
      return raises;
    }
  }

  public static class NewEmployee {
    private final Map<String, Long> raises = new TreeMap<>();
    private final List<String> awards = new ArrayList<>(List.of("hired"));
    @Formerly("salary")
    private long pay;

    public long raiseSalary(String by) {
      raises.merge(by, 1L, Long::sum);
      return ++pay;
    }

    public Map<String, Long> raises() {
      return raises;
    }

    public List<String> award(String title) {
      awards.add(title);
      return awards;
    }
  }

  public static class Feed implements AutoCloseable {
    Feed() {
      System.out.println(OPENED);
    }

    public long pid() {
      return ProcessHandle.current().pid();
    }

    @Override
    public void close() {
      System.out.println(CLOSED);
    }
  }

  /** Takes the config of its host as JSON. The property {@code office.new} chooses the version. */
  public static void main(String[] arguments) {
    JsonObject config = new JsonObject(arguments[0]);
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    vertx.deployVerticle(SharedVerticle.singleton("prices", Feed.class, Feed::new).reading("pid")).await();
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config)).await();
    vertx.deployVerticle(Boolean.getBoolean("office.new")
        ? SharedVerticle.durable("bob", NewEmployee.class, NewEmployee::new)
        : SharedVerticle.durable("bob", OldEmployee.class, OldEmployee::new)).await();
    System.out.println("READY " + config.getJsonObject("cluster"));
  }
}
