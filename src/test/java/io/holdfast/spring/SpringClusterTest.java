package io.holdfast.spring;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Three replicas and a caller, each a context with a clustered Vert.x of its own. They listen as the example does. */
@StartsCluster
class SpringClusterTest {
  @TempDir
  Path directory;
  @Closing
  final LocalManagers cluster = new LocalManagers();

  public static final class Bell {
    private final Ear local;
    private final Set<Consumer<Long>> listeners = new HashSet<>();
    private long rings;

    Bell(Ear local) {
      this.local = local;
    }

    public long ring() {
      local.hasRunBell = true;
      rings++;
      listeners.forEach(listener -> listener.accept(rings));
      return rings;
    }

    public void listen(Consumer<Long> listener) {
      listeners.add(listener);
      listener.accept(rings);
    }

    void removeListener(Consumer<Long> listener) {
      listeners.remove(listener);
    }
  }

  public interface BellView {
    Future<Long> ring();

    Future<Void> listen(Consumer<Long> listener);
  }

  static final class Ear {
    final List<Long> heard = new CopyOnWriteArrayList<>();
    final BellView bell;
    volatile boolean hasRunBell;
    volatile boolean hasTicked;

    Ear(SharedObjects objects) {
      Consumer<Long> listener = heard::add;
      bell = objects.existing(BellView.class, "bell");
      objects.onListenerNotice(notice -> bell.listen(listener));
      bell.listen(listener);
    }

    @Bean
    SharedVerticle bell() {
      return SharedVerticle.durable("bell", Bell.class, () -> new Bell(this)).without("local")
          .listenerRemoval(Bell.class, "removeListener");
    }
  }

  @Durable(without = "local")
  @EnableScheduling
  public static class Clockwork {
    @Autowired
    private Ear local;
    private long ticks;

    @Scheduled(fixedDelay = 20)
    void tick() {
      local.hasTicked = true;
      ticks++;
    }

    public long ticks() {
      return ticks;
    }
  }

  private CompletableFuture<ConfigurableApplicationContext> start(Applications applications, String name, String role) {
    Vertx vertx = cluster.join(name);
    return CompletableFuture.supplyAsync(() -> applications.start(beans -> {
      beans.getBeanFactory().registerSingleton("own", vertx);
      beans.register(Ear.class, Clockwork.class);
    }, "holdfast.enabled=true", "holdfast.data=" + directory.resolve(name), role), task -> new Thread(task).start());
  }

  private static <T> T started(CompletableFuture<T> start) {
    return await(start, "the context starts", Duration.ofSeconds(60));
  }

  @Test
  void everyReplicaAndACallerHearAnObjectAlsoAfterItsReplicaHasStopped() {
    try (Applications applications = new Applications()) {
      List<ConfigurableApplicationContext> contexts = new ArrayList<>(Stream.of("a", "b", "c")
          .map(name -> start(applications, name, "holdfast.cluster.expect=3")).toList().stream()
          .map(SpringClusterTest::started).toList());
      ConfigurableApplicationContext caller = started(start(applications, "caller", "holdfast.calls-only=true"));
      contexts.add(caller);

      ringAndHear(caller, 1, contexts);
      ConfigurableApplicationContext leader = contexts.stream().filter(each -> each.getBean(Ear.class).hasRunBell)
          .findAny().orElseThrow();
      Clockwork clockwork = caller.getBean(Clockwork.class);
      until("the schedule runs", () -> clockwork.ticks() > 5);
      long ticks = clockwork.ticks();
      assertThat(contexts).filteredOn(each -> each.getBean(Ear.class).hasTicked).containsExactly(leader);
      leader.close();
      contexts.remove(leader);
      ringAndHear(caller, 2, contexts);
      assertThat(clockwork.ticks()).isGreaterThanOrEqualTo(ticks);
      until("it runs at the next leader", () -> contexts.stream().anyMatch(each -> each.getBean(Ear.class).hasTicked));

      until("all are ready", () -> contexts.stream()
          .allMatch(each -> each.getBean(HostAccess.class).notReady().isEmpty()));
      assertThat(directory.resolve("caller")).doesNotExist();
    }
  }

  private static void ringAndHear(ConfigurableApplicationContext caller, long rings,
      List<ConfigurableApplicationContext> contexts) {
    assertThat(await(caller.getBean(Ear.class).bell.ring())).isEqualTo(rings);
    until("all have heard ring " + rings, () -> contexts.stream()
        .allMatch(each -> each.getBean(Ear.class).heard.contains(rings)));
  }
}
