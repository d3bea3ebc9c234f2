package io.holdfast.spring;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** How an application starts and ends around its objects. */
class SpringLifeTest {
  private static final String ON = "holdfast.enabled=true";

  @TempDir
  Path data;
  @Closing
  final Applications applications = new Applications();

  /** Like a connection factory, it works only while it runs. */
  static class Pool implements SmartLifecycle {
    private volatile boolean isRunning;

    @Override
    public void start() {
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }

    @Override
    public int getPhase() {
      return 0;
    }
  }

  public static class Diary {
    private final Pool pool;
    private final List<String> lines = new ArrayList<>();

    Diary(Pool pool) {
      this.pool = pool;
    }

    public List<String> note(String line) {
      lines.add(line + (pool.isRunning() ? "" : " without its pool"));
      return lines;
    }
  }

  interface DiaryView {
    Future<List<String>> note(String line);
  }

  static class Writer {
    final DiaryView diary;

    Writer(SharedObjects objects) {
      diary = objects.existing(DiaryView.class, "diary");
    }

    @PreDestroy
    void leave() {
      await(diary.note("goodbye"));
    }

    @Bean
    static SharedVerticle diary(Pool pool) {
      return SharedVerticle.durable("diary", Diary.class, () -> new Diary(pool)).without("pool");
    }
  }

  @EnableScheduling
  static class WithScheduling {
  }

  private List<String> diary() {
    return await(applications.startHost(data, Pool.class, Writer.class).getBean(Writer.class).diary.note("next"));
  }

  @Test
  void aPreDestroyMethodCallsAnObjectWhichStillHasItsBeans() {
    applications.startHost(data, Pool.class, Writer.class).close();
    assertThat(diary()).containsExactly("goodbye", "next");
  }

  @ParameterizedTest
  @CsvSource({"execution, applicationTaskExecutor, false", "execution, applicationTaskExecutor, true",
      "scheduling, taskScheduler, false"})
  void soDoesATaskThatTheShutdownAwaits(String kind, String executor, boolean isOfObject) {
    AnnotationConfigApplicationContext context = applications.start(beans -> beans.register(Pool.class, Writer.class,
        WithScheduling.class, TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class), ON,
        "holdfast.data=" + data, "spring.task." + kind + ".shutdown.await-termination=true",
        "spring.task." + kind + ".shutdown.await-termination-period=30s");
    DiaryView diary = context.getBean(Writer.class).diary;
    Executor tasks = context.getBean(executor, Executor.class);
    if (isOfObject) {
      context.getBeanFactory().registerDependentBean(executor, "diary");
    }
    ExecutorService threads = tasks instanceof ThreadPoolTaskExecutor pool ? pool.getThreadPoolExecutor()
        : ((ThreadPoolTaskScheduler) tasks).getScheduledExecutor();
    CompletableFuture<Void> begun = new CompletableFuture<>();
    tasks.execute(() -> {
      begun.complete(null);
      until("the shutdown awaits this task", threads::isShutdown);
      await(diary.note("late"));
    });
    begun.join();

    context.close();

    assertThat(diary()).containsExactlyInAnyOrder("late", "goodbye", "next");
  }

  @Test
  void aLocationIsADirectory() {
    applications.start(none -> { }, ON, "holdfast.data=file:" + data.resolve("volume"));
    assertThat(data.resolve("volume/journal")).isDirectory();
  }

  @Test
  void anUnsetVariableFailsTheStart() {
    assertThatThrownBy(() -> applications.start(none -> { }, ON, "holdfast.data=" + data + "/${SHOP_DATA}/journal"))
        .rootCause().hasMessageContainingAll("holdfast.data", "SHOP_DATA");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void contextsInMemoryShareNeitherAPortNorADirectory() throws IOException {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    String[] properties = {ON, "holdfast.in-memory=true", "holdfast.data=" + data.resolve("shop"),
        "holdfast.http.address=" + address, "holdfast.declare.jobs=queue,maxsize=100"};
    try (LogLines log = new LogLines("io.holdfast.cli.Server").withInfo()) {
      applications.start(none -> { }, properties);
      applications.start(none -> { }, properties);
      until("both are ready", () -> log.messages().stream().filter(line -> line.startsWith("READY ")).count() == 2);
      assertThat(log.messages()).filteredOn(line -> line.startsWith("READY ") && line.contains(address)).hasSize(1);
    }
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void anApplicationThatOnlyCallsHasNoThreadThatKeepsItAlive() {
    HoldfastProperties properties = new HoldfastProperties(Applications.environment(
        "holdfast.client.addresses=127.0.0.1:1"), getClass().getClassLoader());
    ProvidedVertx provided = new ProvidedVertx(properties, new VertxOptions(), null,
        new GenericApplicationContext());
    try {
      assertThat(await(provided.vertx().executeBlocking(Thread::currentThread)).isDaemon()).isTrue();
      assertThat(await(Future.<Thread>future(thread -> provided.vertx().runOnContext(
          now -> thread.complete(Thread.currentThread())))).isDaemon()).isTrue();
    } finally {
      provided.destroy();
    }
  }
}
