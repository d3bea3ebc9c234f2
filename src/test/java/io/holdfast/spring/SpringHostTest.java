package io.holdfast.spring;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.Notebook;
import io.holdfast.kit.NotebookActor;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

class SpringHostTest {
  private static final String ON = "holdfast.enabled=true";
  private static final String IN_MEMORY = "holdfast.in-memory=true";

  @TempDir
  Path data;
  @Closing
  final Applications applications = new Applications();

  /** Has data, and needs the client, although an object needs it. */
  public static class Audit implements DisposableBean {
    final List<String> lines = new CopyOnWriteArrayList<>();
    final SharedObjects objects;

    Audit(SharedObjects objects) {
      this.objects = objects;
    }

    @EventListener
    void hear(String event) {
      lines.add(event);
    }

    @Override
    public void destroy() {
      lines.add("audit destroyed");
    }
  }

  public static final class Till implements AutoCloseable {
    private final Audit audit;
    private final ApplicationEventPublisher events;
    private final List<Object> others;
    private long total;

    Till(Audit audit, ApplicationEventPublisher events, Object... others) {
      this.audit = audit;
      this.events = events;
      this.others = new ArrayList<>(List.of(others));
    }

    public long add(long amount) {
      if (amount == 0) {
        throw new NoSuchElementException("no such article");
      }
      events.publishEvent("added " + amount + " beside " + others.size() + " on a "
          + (Context.isOnWorkerThread() ? "worker" : "loop"));
      return total += amount;
    }

    @Override
    public void close() {
      audit.lines.add("till closed");
    }
  }

  public interface TillView {
    Future<Long> add(long amount);
  }

  /** Its field cannot be stored. */
  public static class Client {
    final Object method = Client.class.getMethods()[0];
  }

  static class Shop {
    @Bean
    Client proxiedByCglib() {
      return (Client) new ProxyFactory(new Client()).getProxy();
    }

    @Bean
    Runnable repository() {
      return (Runnable) Proxy.newProxyInstance(Shop.class.getClassLoader(), new Class<?>[] {Runnable.class},
          (proxy, method, arguments) -> method.invoke(this, arguments));
    }

    @Bean
    FactoryBean<Client> product() {
      return new FactoryBean<>() {
        @Override
        public Client getObject() {
          return new Client();
        }

        @Override
        public Class<?> getObjectType() {
          return Client.class;
        }
      };
    }

    @Bean
    SharedVerticle till(Audit audit, ApplicationEventPublisher events, ApplicationContext context, Environment settings,
        Client proxiedByCglib, Runnable repository, Client product, ObjectProvider<Audit> later) {
      return SharedVerticle.durable("till", Till.class, () -> new Till(audit, events, context, settings,
          proxiedByCglib, repository, product, later, context.getAutowireCapableBeanFactory()), "add").without("audit");
    }

    @Bean
    SharedVerticle notes() {
      return SharedVerticle.ofPlain("notes", new ArrayList<String>());
    }

    @Bean
    Actors notebooks(Audit audit) {
      return Actors.of(NotebookActor.class);
    }
  }

  private static TillView till(ApplicationContext context) {
    return context.getBean(SharedObjects.class).existing(TillView.class, "till");
  }

  @Test
  void withoutThePropertyThereIsNoBeanOfOurs() {
    ApplicationContext context = applications.start(none -> { }, "holdfast.config.data=" + data);
    assertThat(context.getBeanDefinitionNames()).allMatch(name -> name.startsWith("org.springframework."));
  }

  @Test
  void objectsKeepTheirStateAndGetTheBeansOfEachNewContext() {
    for (long run = 1; run <= 2; run++) {
      try (LogLines log = LogLines.ofAll();
          AnnotationConfigApplicationContext context = applications.startHost(data, Audit.class, Shop.class)) {
        SharedObjects objects = context.getBean(SharedObjects.class);
        assertThat(await(till(context).add(5))).isEqualTo(5 * run);
        assertThat(context.getBean(Audit.class).lines).containsExactly("added 5 beside 7 on a worker");
        await(objects.call("notes", "clear"));
        await(objects.reference(objects.actor(Notebook.class, "ann")));
        assertThat(await(objects.host().types())).anyMatch(type -> type.name().equals("notebook"));
        assertThat(log.atLeast(Level.WARN)).isEmpty();
      }
    }
  }

  @Test
  void theHostStopsAfterTheWebServerAndBeforeWhatItsObjectsUse() {
    int webServerStops = WebServerGracefulShutdownLifecycle.SMART_LIFECYCLE_PHASE - 1024;
    AnnotationConfigApplicationContext context = applications.start(beans -> {
      beans.register(Audit.class, Shop.class);
      beans.registerBean("web", AtStop.class, () -> new AtStop(webServerStops, () -> await(till(beans).add(1))));
      beans.registerBean("pool", AtStop.class,
          () -> new AtStop(0, () -> beans.getBean(Audit.class).lines.add("pool stopped")));
    }, ON, "holdfast.data=" + data);
    List<String> lines = context.getBean(Audit.class).lines;
    Vertx vertx = context.getBean(Vertx.class);

    context.close();

    assertThat(lines).containsExactly("added 1 beside 7 on a worker", "till closed", "pool stopped",
        "audit destroyed");
    assertThat(failureOf(vertx.deployVerticle(Actors.of()))).hasMessageContaining("closed");
  }

  private static final class AtStop implements SmartLifecycle {
    private final int phase;
    private final Runnable action;
    private boolean isRunning;

    AtStop(int phase, Runnable action) {
      this.phase = phase;
      this.action = action;
    }

    @Override
    public void start() {
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
      action.run();
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }

  static final class Early {
    final Future<Long> total;

    Early(SharedObjects objects, Environment environment) {
      total = objects.existing(TillView.class, "till").add(2);
      if (environment.containsProperty("waits")) {
        total.await();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"waits=yes", "other=yes"})
  void aBeanCanCallAnObjectWhileItIsMadeAlsoIfItComesFirst(String property) {
    ApplicationContext context = applications.start(beans -> beans.register(Early.class, Audit.class, Shop.class),
        ON, IN_MEMORY, "holdfast.data=" + data, property);
    assertThat(await(context.getBean(Early.class).total)).isEqualTo(2);
  }

  @Test
  void soCanABeanThatAnObjectNeedsAndAFailedStartStopsTheHostFirst() {
    List<Audit> audits = new ArrayList<>();
    assertThatThrownBy(() -> applications.start(beans -> {
      beans.register(Shop.class);
      beans.registerBean(Audit.class, () -> {
        audits.add(new Audit(beans.getBean(SharedObjects.class)));
        audits.get(0).objects.counter("starts").add(10).await();
        return audits.get(0);
      });
      beans.registerBean("broken", Long.class, () -> till(beans).add(1).await() / Long.parseLong("0"));
    }, ON, "holdfast.data=" + data)).hasRootCauseInstanceOf(ArithmeticException.class);

    assertThat(audits.get(0).lines).containsExactly("till closed", "audit destroyed");
    assertThat(await(till(applications.startHost(data, Audit.class, Shop.class)).add(1))).isEqualTo(2);
  }

  @Test
  void theApplicationsOwnVertxIsUsedAndLeftAsItWas() {
    Vertx vertx = Vertx.vertx();
    try {
      AnnotationConfigApplicationContext context = applications.start(beans -> {
        beans.getBeanFactory().registerSingleton("own", vertx);
        beans.register(Audit.class, Shop.class);
      }, ON, "holdfast.data=" + data, "holdfast.threading-model=event-loop");
      assertThat(context.getBean(Vertx.class)).isSameAs(vertx);
      await(till(context).add(1));
      assertThat(context.getBean(Audit.class).lines).containsExactly("added 1 beside 7 on a loop");

      context.close();
      assertThat(Host.of(vertx)).isEmpty();
      assertThat(vertx.deploymentIDs()).isEmpty();
      await(vertx.deployVerticle(Actors.of()));
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void theContextAlsoClosesIfTheApplicationHasClosedVertx() {
    AnnotationConfigApplicationContext context = applications.startHost(data, Audit.class, Shop.class);
    List<String> lines = context.getBean(Audit.class).lines;
    await(context.getBean(Vertx.class).close());

    await(CompletableFuture.runAsync(context::close), "the context closes", Duration.ofSeconds(30));
    assertThat(lines).contains("audit destroyed");
  }

  @Test
  void theStartFailsWithTheNameOfTheBeanOrPropertyThatIsWrong() {
    applications.startHost(data, Audit.class);
    assertThatThrownBy(() -> applications.startHost(data, Audit.class)).cause().isInstanceOf(StartFailure.class)
        .hasMessageStartingWith("the host cannot start: holdfast.data: ");

    Supplier<Client> unstorable = Client::new;
    assertThatThrownBy(() -> applications.start(beans -> beans.registerBean(SharedVerticle.class,
        () -> SharedVerticle.durable("client", Client.class, unstorable)), ON, "holdfast.data=" + data.resolve("b")))
        .cause().hasMessageContainingAll("a shared object cannot be made", "its field method");
    assertThatThrownBy(() -> applications.start(beans -> beans.registerBean("nameless", SharedVerticle.class,
        () -> SharedVerticle.durable("", Client.class, unstorable)), ON, "holdfast.data=" + data.resolve("b")))
        .cause().hasMessageStartingWith("the bean 'nameless' cannot be deployed: ");
  }

  /** Spring decides its conditions by the context's class loader. */
  private static Consumer<AnnotationConfigApplicationContext> hiding(String pattern) {
    return beans -> beans.setClassLoader(new ClassLoader(SpringHostTest.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.matches(pattern)) {
          throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
      }
    });
  }

  @Test
  void healthIsReportedWithEitherActuatorAndNeedsNone() {
    String[] properties = {ON, IN_MEMORY, "holdfast.data=" + data};
    AnnotationConfigApplicationContext boot3 = applications.start(hiding(".*boot\\.health\\..*"), properties);
    assertThat(boot3.getBean(HealthIndicator.class).health().getStatus()).isEqualTo(Status.UP);
    boot3.stop();
    assertThat(boot3.getBean(HealthIndicator.class).health().getDetails()).containsValue("the host has stopped");
    assertThatThrownBy(boot3::start).rootCause().hasMessageContaining("start a new context");

    assertThat(applications.start(hiding(".*boot\\.actuate\\..*"), properties)
        .getBean(org.springframework.boot.health.contributor.HealthIndicator.class).health().getStatus().getCode())
        .isEqualTo("UP");
    assertThat(applications.start(hiding(".*boot\\.(actuate|health)\\..*"), properties)
        .containsBean("holdfastHealthIndicator")).isFalse();
    assertThat(applications.start(none -> { }, ON, IN_MEMORY, "holdfast.data=" + data,
        "management.health.holdfast.enabled=false").containsBean("holdfastHealthIndicator")).isFalse();
  }

  @Test
  void anApplicationThatOnlyCallsUsesTheBridgeAndGetsItsExceptions() {
    AnnotationConfigApplicationContext host;
    String bridge;
    try (LogLines log = new LogLines("io.holdfast.cli.Server").withInfo()) {
      host = applications.start(beans -> beans.register(Audit.class, Shop.class), ON, "holdfast.data=" + data,
          "holdfast.bridge=127.0.0.1:0");
      until("READY", () -> log.messages().stream().anyMatch(line -> line.startsWith("READY ")));
      bridge = new JsonObject(log.messages().stream().filter(line -> line.startsWith("READY ")).findAny().orElseThrow()
          .substring("READY ".length())).getString("bridge");
    }
    ApplicationContext caller = applications.start(
        hiding(".*boot\\.health\\..*").andThen(beans -> beans.register(Audit.class, Shop.class)), ON,
        "holdfast.client.addresses=" + bridge, "holdfast.client.key-file=" + data.resolve("authkey"),
        "holdfast.throwing=java.util.NoSuchElementException");

    assertThat(await(till(caller).add(3))).isEqualTo(3);
    assertThat(failureOf(till(caller).add(0))).isInstanceOf(NoSuchElementException.class);
    assertThat(Host.of(caller.getBean(Vertx.class))).isEmpty();
    HealthIndicator health = caller.getBean(HealthIndicator.class);
    until("the caller is healthy", () -> health.health().getStatus().equals(Status.UP));
    assertThatThrownBy(() -> applications.start(none -> { }, ON, "holdfast.client.addresses=" + bridge,
        "holdfast.client.key=sesame")).hasMessageContaining("cannot connect to Holdfast")
        .hasMessageNotContaining("sesame");

    host.close();
    assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
  }

  public static final class Tally {
    final List<String> lines = new ArrayList<>();
  }

  public static final class Book {
    private final Tally tally;
    private final ApplicationEventPublisher events;

    Book(Tally tally, ApplicationEventPublisher events) {
      this.tally = tally;
      this.events = events;
    }

    public long add(long amount) {
      events.publishEvent("added");
      tally.lines.add("added " + amount);
      return tally.lines.size();
    }
  }

  static class Books {
    @Bean
    Tally tally() {
      return new Tally();
    }

    @Bean
    SharedVerticle book(Tally tally, ApplicationEventPublisher events) {
      return SharedVerticle.durable("till", Book.class, () -> new Book(tally, events)).storing("tally");
    }
  }

  @Test
  void aBeanThatIsDeclaredAsStateIsStoredWithAndWithoutTheAutoConfiguration() {
    for (long run = 1; run <= 2; run++) {
      ApplicationContext byHand = applications.start(beans -> beans.register(Books.class));
      Vertx vertx = Vertx.vertx();
      try {
        await(vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of("data",
            data.toString(), "bridge", "off", "python", "off", "http", JsonObject.of("address", "off")))));
        await(vertx.deployVerticle(byHand.getBean(SharedVerticle.class)));
        assertThat(await(await(SharedObjects.connect(vertx)).existing(TillView.class, "till").add(1))).isEqualTo(run);
      } finally {
        await(vertx.close());
      }
    }
    for (long run = 3; run <= 4; run++) {
      try (AnnotationConfigApplicationContext context = applications.startHost(data, Books.class)) {
        assertThat(await(till(context).add(1))).isEqualTo(run);
      }
    }
  }
}
