package io.holdfast.spring;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.Closing;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

class DurableBeanTest {
  private static final String ON = "holdfast.enabled=true";

  @TempDir
  Path data;
  @Closing
  final Applications applications = new Applications();

  public record Order(long id, String item) {
  }

  public static class NoSuchOrder extends RuntimeException {
    NoSuchOrder(long id) {
      super("no order " + id);
    }
  }

  public interface Store<T> {
    T save(String item);

    Optional<T> find(long id);
  }

  public static class OrderStore implements Store<Order> {
    private final Map<Long, Order> orders = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();

    @PostConstruct
    void seed() {
      save("sample");
    }

    @Override
    @Transactional
    public Order save(String item) {
      return orders.computeIfAbsent(ids.incrementAndGet(), id -> new Order(id, item));
    }

    @Override
    public Optional<Order> find(long id) {
      return Optional.ofNullable(orders.get(id));
    }
  }

  public interface Desk<T> {
    T place(String item);
  }

  public record Wish(String item) {
  }

  @Durable(value = "orders", state = Store.class, reading = "get")
  public static class OrderService implements Desk<Order> {
    private final Store<Order> store;
    private final String prefix;
    @Autowired
    private OrderStore same;
    @Value("${suffix:}")
    private String suffix;

    OrderService(Store<Order> store, @Value("${prefix:}") String prefix) {
      this.store = store;
      this.prefix = prefix;
    }

    @Override
    public Order place(String item) {
      return store.save(prefix + item + suffix);
    }

    public Order get(long id) {
      return same.find(id).orElseThrow(() -> new NoSuchOrder(id));
    }

    @EventListener
    public void hear(Wish wish) {
      place(wish.item());
    }

    @Transactional
    public void fail(String how) throws IOException {
      switch (how) {
        case "checked" -> throw new FileNotFoundException(how);
        case "status" -> throw new ResponseStatusException(HttpStatus.GONE, how);
        case "plain" -> throw new RuntimeException(how);
        default -> { }
      }
    }

    void hidden() {
    }
  }

  record Controller(OrderService byClass, Desk<Order> byInterface, List<Desk<?>> all) {
    @PreDestroy
    void leave() {
      byClass.place("last");
    }
  }

  private AnnotationConfigApplicationContext shop(String... properties) {
    return applications.start(beans -> beans.register(Transactions.class, Controller.class, OrderService.class,
        OrderStore.class), Stream.concat(Stream.of(ON, "holdfast.data=" + data), Stream.of(properties))
        .toArray(String[]::new));
  }

  @Test
  void theStateSurvivesWhileSettingsFollowThePropertiesAndSeedsAreNotRepeated() {
    try (AnnotationConfigApplicationContext context = shop("prefix=old ")) {
      assertThat(context.getBean(Controller.class).byInterface.place("tea")).isEqualTo(new Order(2, "old tea"));
      assertThat(Transactions.commitsIn(context)).isEqualTo(1);
    }
    ApplicationContext context = shop("prefix=new ", "suffix=!");
    OrderService orders = context.getBean(OrderService.class);
    context.publishEvent(new Wish("cake"));
    assertThat(LongStream.rangeClosed(1, 4).mapToObj(id -> orders.get(id).item()))
        .containsExactly("sample", "old tea", "old last", "new cake!");
  }

  @Test
  void everyInjectionPointHasTheProxyWhoseExceptionsKeepTheirClass() throws IOException {
    ApplicationContext context = shop();
    Controller controller = context.getBean(Controller.class);
    OrderService orders = controller.byClass;
    assertThat(controller.all).containsExactly(orders).containsExactly(controller.byInterface);
    assertThat(context.getBeansOfType(OrderService.class).values()).containsExactly(orders);

    orders.fail("not");
    assertThat(Transactions.commitsIn(context)).as("the advice runs once").isEqualTo(1);
    assertThatThrownBy(() -> orders.get(9)).isExactlyInstanceOf(NoSuchOrder.class).hasMessage("no order 9");
    assertThatThrownBy(() -> orders.fail("checked")).isExactlyInstanceOf(FileNotFoundException.class);
    assertThatThrownBy(() -> orders.fail("plain")).isExactlyInstanceOf(RuntimeException.class).hasMessage("plain");
    assertThatThrownBy(() -> orders.fail("status")).isInstanceOfSatisfying(ResponseStatusException.class,
        thrown -> assertThat(thrown.getStatusCode()).isEqualTo(HttpStatus.GONE));
    assertThatThrownBy(orders::hidden).hasMessageContaining("make it public");
  }

  static class CallsEarly {
    @Bean
    Order early(OrderService orders) {
      return orders.place("early");
    }
  }

  @Test
  void aBeanCanCallItWhileTheContextStarts() {
    assertThat(applications.startHost(data, CallsEarly.class, OrderService.class, OrderStore.class)
        .getBean(Order.class).id()).isEqualTo(2);
  }

  record Report(Optional<OrderStore> store) {
  }

  @Test
  void theStartFailsIfAnotherBeanInjectsTheState() {
    assertThatThrownBy(() -> applications.startHost(data, OrderService.class, OrderStore.class, Report.class))
        .rootCause().hasMessageContainingAll("durableBeanTest.Report", "is the state of the @Durable bean");
  }

  @Test
  void theAnnotationIsIgnoredOnlyIfTheApplicationSaysSo() {
    assertThatThrownBy(() -> applications.start(beans -> beans.register(OrderService.class, OrderStore.class)))
        .hasMessageContaining("set holdfast.enabled=true");
    assertThat(applications.start(beans -> beans.register(OrderService.class, OrderStore.class),
        "holdfast.enabled=false").getBean(OrderService.class)).isExactlyInstanceOf(OrderService.class);
  }

  @Durable
  public static class Undeclared {
    @Autowired
    OrderStore store;
  }

  @Durable(storing = "store")
  public static class StoresSharedBean extends Undeclared {
  }

  @Durable(state = OrderStore.class)
  public static class LooksUp {
    @Autowired
    ObjectProvider<OrderStore> store;
  }

  @Durable(state = Order.class)
  public static class NamesNoBean {
  }

  @Durable
  @Scope("prototype")
  public static class Scoped {
  }

  @Durable
  public static class WithFinalMethod {
    public final void run() {
    }
  }

  @Durable
  public static class WithPreDestroy {
    @PreDestroy
    void flush() {
    }
  }

  @Durable
  public static class WithChangingSetting {
    long next;

    WithChangingSetting(@Value("1") long next) {
      this.next = next;
    }
  }

  @Durable
  public static class Seeding implements CommandLineRunner {
    @Override
    public void run(String... arguments) {
    }
  }

  @ParameterizedTest
  @CsvSource({"Undeclared, name the bean in state", "StoresSharedBean, name its type in state",
      "LooksUp, no stored field holds", "NamesNoBean, is not a bean", "Scoped, perKey", "WithFinalMethod, remove final",
      "WithPreDestroy, AutoCloseable", "WithChangingSetting, make it final", "Seeding, @PostConstruct"})
  void whatWouldBeLostFailsTheStart(String type, String advice) throws ClassNotFoundException {
    Class<?> bean = Class.forName(getClass().getName() + "$" + type);
    assertThatThrownBy(() -> applications.startHost(data, bean, OrderStore.class)).hasStackTraceContaining(advice);
  }

  @Durable(state = OrderStore.class)
  public static class Rival {
    @Autowired
    OrderStore store;
  }

  @Test
  void twoBeansCannotHaveTheSameState() {
    assertThatThrownBy(() -> applications.startHost(data, OrderService.class, Rival.class, OrderStore.class))
        .hasMessageContaining("is also that of");
  }

  static class Configured {
    @Bean
    OrderStore store() {
      return new OrderStore();
    }

    @Bean
    OrderService orders(OrderStore store) {
      return new OrderService(store, "");
    }
  }

  @Test
  void theBeansMayComeFromMethods() {
    for (long id = 2; id <= 3; id++) {
      try (AnnotationConfigApplicationContext context = applications.startHost(data, Configured.class)) {
        assertThat(context.getBean(OrderService.class).place("tea").id()).isEqualTo(id);
      }
    }
  }

  @EnableTransactionManagement
  static class ProxiesOfInterfaces {
    @Bean
    PlatformTransactionManager transactionManager() {
      return new Transactions().transactionManager();
    }
  }

  @Durable
  public static class FrontDesk implements Desk<Order> {
    @Autowired
    private OrderService orders;

    @Override
    @Transactional
    public Order place(String item) {
      return orders.place(item);
    }
  }

  @Test
  void oneCallsAnotherAlsoWhereSpringPrefersProxiesOfInterfaces() {
    assertThat(applications.startHost(data, ProxiesOfInterfaces.class, FrontDesk.class, Configured.class)
        .getBean(FrontDesk.class).place("tea")).isEqualTo(new Order(2, "tea"));
  }

  @EnableScheduling
  static class Schedules {
  }

  @Durable(afterRestore = "count", without = "isBusy")
  public static class Sweeper {
    private long sweeps;
    private long instances;
    private long overlaps;
    private volatile boolean isBusy;

    private void count() {
      instances++;
    }

    @Scheduled(fixedDelayString = "${pause:1}")
    void sweep() {
      sweeps++;
      overlaps += isBusy ? 1 : 0;
    }

    public List<Long> work() {
      isBusy = true;
      for (long end = System.currentTimeMillis() + 5; System.currentTimeMillis() < end; ) {
        Thread.onSpinWait();
      }
      isBusy = false;
      return List.of(sweeps, instances, overlaps);
    }
  }

  @Test
  void scheduledMethodsRunBetweenCallsAndTheirChangesAreStored() {
    long sweeps;
    try (AnnotationConfigApplicationContext context = applications.startHost(data, Schedules.class, Sweeper.class)) {
      Sweeper sweeper = context.getBean(Sweeper.class);
      until("it has swept", () -> sweeper.work().getFirst() > 20);
      sweeps = sweeper.work().getFirst();
    }
    List<Long> next = applications.startHost(data, Sweeper.class).getBean(Sweeper.class).work();
    assertThat(next.getFirst()).isGreaterThanOrEqualTo(sweeps);
    assertThat(next.subList(1, 3)).containsExactly(2L, 0L);
  }
}
