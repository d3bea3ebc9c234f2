package durable;

import durable.Kinds.Kind;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.beans.PropertyChangeListener;
import java.beans.PropertyChangeSupport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes steps with durable objects, and compares each answer with that of an instance that was never stored:
 * {@code Heirlooms DATA FIRST LAST}. The data has the steps before the first.
 *
 * <p>{@code ReleasedFieldsTest} compiles this file against the {@link Kinds} of each release, so upgrade steps go here.
 */
public final class Heirlooms {
  private static final long PATIENCE_S = 30;
  private static final List<String> KEYED = List.of("Scalars", "Records", "Graph", "Ledger");

  public interface Ear {
    Future<Void> hear(String sound);
  }

  public static class Diary {
    private final List<String> sounds = new ArrayList<>();

    public void hear(String sound) {
      sounds.add(sound);
    }

    public List<String> sounds() {
      return sounds;
    }
  }

  public interface Ringing {
    void listen(Consumer<String> listener);

    void watch(PropertyChangeListener listener);

    void tell(Ear ear);

    Future<Integer> ring();
  }

  /** It stores a proxy, and the listeners of clients that do not return. */
  public static class Bell implements Ringing {
    private final List<Consumer<String>> listeners = new ArrayList<>();
    private final PropertyChangeSupport changes = new PropertyChangeSupport(this);
    private Ear ear;
    private int rings;

    public void listen(Consumer<String> listener) {
      listeners.add(listener);
    }

    public void watch(PropertyChangeListener listener) {
      changes.addPropertyChangeListener(listener);
    }

    void forget(Consumer<String> listener) {
      listeners.remove(listener);
    }

    void forget(PropertyChangeListener listener) {
      changes.removePropertyChangeListener(listener);
    }

    public void tell(Ear other) {
      ear = other;
    }

    public Future<Integer> ring() {
      changes.firePropertyChange("rings", rings, ++rings);
      listeners.forEach(each -> each.accept("ring " + rings));
      return ear.hear("ring " + rings).map(rings);
    }
  }

  /** One for each key. */
  public static class Account implements Kind {
    private final String owner;
    private final List<Integer> payments = new ArrayList<>();

    Account(String owner) {
      this.owner = owner;
    }

    public String step(int n) {
      payments.add(n * owner.length());
      return owner + payments;
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private final List<String> differences = new ArrayList<>();
  private final int first;
  private final int last;
  private SharedObjects objects;

  private Heirlooms(int first, int last) {
    this.first = first;
    this.last = last;
  }

  public static void main(String[] arguments) throws Exception {
    List<String> differences = run(Path.of(arguments[0]), Integer.parseInt(arguments[1]),
        Integer.parseInt(arguments[2]));
    differences.forEach(System.out::println);
    System.exit(differences.isEmpty() ? 0 : 1);
  }

  /** Returns the answers that differ. */
  public static List<String> run(Path data, int first, int last) throws Exception {
    Heirlooms run = new Heirlooms(first, last);
    try {
      Host host = Host.start(run.vertx, new HostOptions().setData(data)).await();
      run.objects = SharedObjects.connect(run.vertx).await();
      for (Class<? extends Kind> kind : Kinds.ALL) {
        try {
          run.step(kind);
        } catch (RuntimeException failure) {
          run.differences.add(kind.getSimpleName() + ": " + failure);
        }
      }
      run.ring();
      run.stepKeys();
      host.stop().await();
    } finally {
      run.vertx.close().await();
    }
    return run.differences;
  }

  private static <T> T create(Class<T> type) {
    try {
      return type.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Adds the declarations that later versions ask for. */
  private static SharedVerticle declared(Class<?> type, SharedVerticle verticle) {
    return switch (type.getSimpleName()) {
      case "Heir" -> verticle.without("cache");
      case "Bell" -> verticle.listenerRemoval(type, "forget");
      default -> verticle;
    };
  }

  private <T> T deploy(Class<T> type, String method) {
    SharedVerticle verticle = SharedVerticle.durable(type.getSimpleName(), type, () -> create(type), method);
    vertx.deployVerticle(declared(type, verticle)).await();
    return create(type);
  }

  private void step(Class<? extends Kind> type) {
    step(type.getSimpleName(), deploy(type, "step"));
  }

  private void step(String name, Kind local) {
    Kind stored = objects.blocking().existing(Kind.class, name);
    for (int n = 1; n <= last; n++) {
      String expected = local.step(n);
      if (n >= first) {
        compare(name + ", step " + n, stored.step(n), expected);
      }
    }
  }

  private void stepKeys() {
    List<Class<? extends Kind>> kinds = Kinds.ALL.stream()
        .filter(kind -> KEYED.contains(kind.getSimpleName())).toList();
    if (kinds.size() < KEYED.size()) {
      return; // version 0.8 has no keys
    }
    vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, Account::new)).await();
    for (String key : List.of("ann", "bob", "42")) {
      step("account/" + key, new Account(key));
    }
    kinds.forEach(this::stepKey);
  }

  private <T extends Kind> void stepKey(Class<T> type) {
    String name = type.getSimpleName().toLowerCase(Locale.ROOT);
    vertx.deployVerticle(declared(type, SharedVerticle.perKey(name, type, key -> create(type), "step"))).await();
    step(name + "/1", create(type));
  }

  private void ring() throws InterruptedException {
    deploy(Diary.class, "*");
    deploy(Bell.class, "*");
    Ringing bell = objects.blocking().existing(Ringing.class, "Bell");
    if (first == 1) {
      bell.tell(objects.existing(Ear.class, "Diary"));
    }
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    bell.listen(heard::add);
    bell.watch(change -> seen.add(change.getNewValue()));
    for (int n = first; n <= last; n++) {
      compare("Bell", bell.ring().await(), n);
      compare("a listener", heard.poll(PATIENCE_S, TimeUnit.SECONDS), "ring " + n);
      compare("a PropertyChangeListener", seen.poll(PATIENCE_S, TimeUnit.SECONDS), n);
    }
    compare("Diary", objects.call("Diary", "sounds").await().toString().split("ring").length - 1, last);
  }

  private void compare(String what, Object found, Object expected) {
    if (!Objects.equals(found, expected)) {
      differences.add(what + ": " + found + " instead of " + expected);
    }
  }
}
