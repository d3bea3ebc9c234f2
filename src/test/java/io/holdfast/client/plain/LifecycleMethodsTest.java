package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.model.JavaValues;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The methods with which the host begins and ends an instance are shared only if the deployment names them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LifecycleMethodsTest {
  @Closing
  private KeptHost kept;
  private SharedObjects objects;
  private int made;

  enum Hosted { PER_KEY, DURABLE, SINGLETON, OF_PLAIN }

  public interface Kiosk extends AutoCloseable {
    boolean isOpen();

    @Override
    void close();
  }

  public interface KioskView extends AutoCloseable {
    Future<Boolean> isOpen();

    @Override
    void close();
  }

  public static class Counter {
    private boolean isOpen = true;
    private int starts;

    public boolean isOpen() {
      return isOpen;
    }

    public void close() {
      isOpen = false;
    }

    public void start() {
      starts++;
    }

    public int starts() {
      return starts;
    }
  }

  public static class Stall extends Counter implements Kiosk {
  }

  public static class Market extends Stall {
    public String close(String... reasons) {
      close();
      return String.join(", ", reasons);
    }

    public String start(String sale) {
      return sale;
    }
  }

  public static class Bulletin {
    private final List<Consumer<String>> readers = new ArrayList<>();

    public int subscribe(Consumer<String> reader) {
      readers.add(reader);
      return readers.size();
    }

    public int unsubscribe(Consumer<String> reader) {
      readers.remove(reader);
      return readers.size();
    }
  }

  public interface BulletinView {
    Future<Integer> subscribe(Consumer<String> reader);

    Future<Integer> unsubscribe(Consumer<String> reader);
  }

  @BeforeAll
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    objects = await(SharedObjects.connect(kept.host().vertx()));
  }

  private String deploy(Hosted way, Class<? extends Counter> type, UnaryOperator<SharedVerticle> options,
      String... exposed) {
    String name = "kiosk" + ++made;
    await(kept.host().vertx().deployVerticle(options.apply(verticle(way, name, type, exposed))));
    return way == Hosted.PER_KEY ? name + "/1" : name;
  }

  private static <T> SharedVerticle verticle(Hosted way, String name, Class<T> type, String[] exposed) {
    return switch (way) {
      case PER_KEY -> SharedVerticle.perKey(name, type, key -> make(type), exposed);
      case DURABLE -> SharedVerticle.durable(name, type, () -> make(type), exposed);
      case SINGLETON -> SharedVerticle.singleton(name, type, () -> make(type), exposed);
      case OF_PLAIN -> SharedVerticle.ofPlain(name, make(type), exposed);
    };
  }

  private static <T> T make(Class<T> type) {
    return type.cast(type == Market.class ? new Market() : type == Stall.class ? new Stall() : new Counter());
  }

  private Object call(String name, String operation, Object... arguments) {
    return JavaValues.toJava(await(objects.call(name, operation, arguments)));
  }

  @ParameterizedTest
  @EnumSource
  void tryWithResourcesLeavesTheObjectOpen(Hosted way) {
    for (String name : List.of(deploy(way, Stall.class, same -> same), deploy(way, Market.class, same -> same, "*"))) {
      try (Kiosk kiosk = objects.blocking().existing(Kiosk.class, name)) {
        assertThat(kiosk.isOpen()).isTrue();
      }
      try (LogLines log = new LogLines("io.holdfast.client")) {
        try (KioskView view = objects.existing(KioskView.class, name)) {
          assertThat(await(view.isOpen())).isTrue();
        }
        assertThat(await(objects.existing(KioskView.class, name).isOpen())).isTrue();
        assertThat(log.atLeast(Level.WARN)).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aCallByNameIsRefusedAndToldTheDeclaration(Hosted way) {
    String name = deploy(way, Stall.class, same -> same);
    assertThat(failureOf(objects.call(name, "close"))).isInstanceOf(NoSuchOperation.class)
        .hasMessageContaining("\"*\", \"close\"");
    assertThat(call(name, "is_open")).isEqualTo(true);
    assertThat(call(deploy(way, Market.class, same -> same), "close", "rain")).isEqualTo("rain");
  }

  @ParameterizedTest
  @EnumSource
  void closeIsSharedIfItIsNamedOrTheClassIsNoResource(Hosted way) {
    for (String name : List.of(deploy(way, Stall.class, same -> same, "*", "close"),
        deploy(way, Stall.class, same -> same, "isOpen", "close"), deploy(way, Counter.class, same -> same))) {
      objects.blocking().existing(Kiosk.class, name).close();
      assertThat(call(name, "is_open")).isEqualTo(false);
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OF_PLAIN")
  void aHookIsSharedOnlyIfItIsNamed(Hosted way) {
    Stream.<Consumer<Counter>>of(Counter::start, counter -> counter.start(), counter -> {
      if (counter.starts() >= 0) {
        counter.start();
      }
    }).forEach(hook -> {
      String name = deploy(way, Market.class, its -> its.afterRestore(Counter.class, hook).reading("starts"));
      assertThat(failureOf(objects.call(name, "start"))).hasMessageContainingAll("afterRestore", "\"*\", \"start\"");
      assertThat(call(name, "starts")).isEqualTo(1L);
      assertThat(call(name, "start", "sale")).isEqualTo("sale");
    });
    String named = deploy(way, Market.class, its -> its.afterRestore(Counter.class, Counter::start), "*", "start");
    call(named, "start");
    assertThat(call(named, "starts")).isEqualTo(2L);
  }

  /** It is how a client unsubscribes, and a client can only pass its own listeners. */
  @Test
  void aPublicListenerRemovalStaysShared() {
    await(kept.host().vertx().deployVerticle(SharedVerticle.durable("bulletin", Bulletin.class, Bulletin::new)
        .listenerRemoval(Bulletin.class, "unsubscribe")));
    BulletinView mine = objects.existing(BulletinView.class, "bulletin");
    Consumer<String> reader = new ArrayList<String>()::add;
    assertThat(await(mine.subscribe(reader))).isOne();
    assertThat(await(mine.unsubscribe(new ArrayList<String>()::add))).isOne();
    assertThat(await(mine.unsubscribe(reader))).isZero();
  }
}
