package io.holdfast.drill;

import io.holdfast.actor.Actors;
import io.holdfast.actor.run.ActorAudit;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.model.StateVersion;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A service that has the host, the actors and one of their callers in one process, so that all three are replaced
 * together. Its only argument is the file with the config of its {@link HostVerticle}.
 */
public final class TicketService {
  /** Begins a line that says that the list page has got a right answer. */
  static final String LOOKED = "LOOKED ";
  static final String WRONG = "WRONG ";
  /** While a file of this name is beside the config, the faulty lockers are deployed. A line says so. */
  static final String FAULTY = "faulty-lockers";
  static final String CORRECTED = "corrected-lockers";
  /** Appended to the name of the config: a file that asks for an audit. The next is appended to that for the report. */
  static final String AUDIT = ".audit";
  static final String REPORT = "-report";

  private static final long PACE_MS = 1_500;

  private static String faultyDeployment; // null unless there is one

  private TicketService() {
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty("logback.configurationFile", "holdfast-logback.xml"); // which has the audit log
    Vertx vertx = Vertx.vertx();
    JsonObject config = new JsonObject(Files.readString(Path.of(arguments[0])));
    ClassLoader jar = new URLClassLoader(new URL[] {Path.of((String) config.remove("jar")).toUri().toURL()});
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config).setClassLoader(jar)).await();
    SharedObjects objects = SharedObjects.connect(vertx).await();
    ScheduledExecutorService page = Executors.newSingleThreadScheduledExecutor();
    page.scheduleWithFixedDelay(() -> look(objects, jar), 0, PACE_MS, TimeUnit.MILLISECONDS);
    Path flag = Path.of(arguments[0]).resolveSibling(FAULTY);
    page.scheduleWithFixedDelay(() -> deployLockers(vertx, Files.exists(flag)), 0, PACE_MS, TimeUnit.MILLISECONDS);
    page.scheduleWithFixedDelay(() -> audit(vertx, Path.of(arguments[0] + AUDIT)), 0, 100, TimeUnit.MILLISECONDS);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      CompletableFuture.runAsync(page::shutdown, page).join(); // after its last look
      Patience.await(vertx.close());
      Runtime.getRuntime().halt(0);
    }));
    Patience.until(() -> {
      Host.of(vertx).orElseThrow().notReady().ifPresent(why -> {
        throw new AssertionError(why);
      });
    });
    System.out.println("READY {}"); // as a load balancer would find
  }

  /** Deletes the request when the report is written: a line for each part of each actor, or the difference. */
  private static void audit(Vertx vertx, Path request) {
    if (!Files.exists(request)) {
      return;
    }
    List<String> report = new ArrayList<>();
    try {
      Host host = Host.of(vertx).orElseThrow();
      Patience.await(ActorAudit.updateIndexes(host));
      for (int partition = 0; partition < TicketHosts.PARTITIONS; partition++) {
        ActorAudit.of(host, partition, true).values()
            .forEach(facts -> facts.parts.forEach((name, part) -> report.add(facts.actor + " " + name + ": " + part)));
      }
    } catch (AssertionError | RuntimeException e) {
      report.add(WRONG + e);
    }
    try {
      Files.write(Path.of(request + REPORT), report);
      Files.delete(request);
    } catch (IOException e) {
      System.out.println(WRONG + e);
    }
  }

  private static void deployLockers(Vertx vertx, boolean areFaulty) {
    if (areFaulty && faultyDeployment == null) {
      faultyDeployment = vertx.deployVerticle(Actors.of(ParcelLocker.FaultyLocker.class)).await();
      System.out.println(FAULTY);
    } else if (!areFaulty && faultyDeployment != null) {
      vertx.undeploy(faultyDeployment).await();
      faultyDeployment = null;
      System.out.println(CORRECTED);
    }
  }

  /** Searches with the records of its jar, by the fields that the second version converts, adds and renames. */
  private static void look(SharedObjects objects, ClassLoader jar) {
    try {
      Class<?> event = jar.loadClass("tickets.EventActor$State");
      boolean isSecond = event.getEnclosingClass().isAnnotationPresent(StateVersion.class);
      int opened = Patience.await(objects.states("event/gig", Object.class).toList()).size();
      List<String> prices = Patience.await(objects.states("event/gig", event)
          .where(isSecond ? "priceInCents=3950" : "price=39.50").toList()).stream()
          .map(each -> each.state().toString()).toList();
      Patience.await(objects.states("order/fan0-1", jar.loadClass("tickets.OrderActor$State"))
          .where(isSecond ? "changed!=null" : "note!=none").toList()).forEach(ActorState::state);
      boolean isRight = prices.size() >= opened
          && prices.stream().allMatch(each -> each.endsWith(isSecond ? "=3950]" : "=39.50]"));
      System.out.println((isRight ? LOOKED : WRONG) + prices.size() + " of " + opened + (isRight ? "" : ": " + prices));
    } catch (ClassNotFoundException | RuntimeException e) {
      System.out.println(WRONG + e);
    }
  }
}
