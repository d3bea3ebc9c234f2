package conversions;

import com.fasterxml.jackson.annotation.*;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.actor.Strict;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ProxyOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The classes that each build converts. They must compile with the API of every release that is compared. */
public final class Corpus {
  private Corpus() {
  }

  /** @param make gives equal objects for equal numbers, and different ones otherwise */
  record Sample<T>(Class<T> type, IntFunction<T> make) {
  }

  static final List<Sample<?>> VALUES = List.of(
      new Sample<>(String.class, n -> "t" + n),
      new Sample<>(BigDecimal.class, n -> new BigDecimal(n + ".50")),
      new Sample<>(Float.class, n -> n / 10f),
      new Sample<>(byte[].class, n -> new byte[] {(byte) n}),
      new Sample<>(int[].class, n -> new int[] {n, 2}),
      new Sample<>(DayOfWeek.class, DayOfWeek::of),
      new Sample<>(JsonObject.class, n -> JsonObject.of("n", n, "inner", JsonObject.of("a", true))),
      new Sample<>(Line.class, n -> new Line("tea", n)),
      new Sample<>(Mixed.class, Mixed::of),
      new Sample<>(Shape.class, Circle::new),
      new Sample<>(Renamed.class, n -> new Renamed(n, null)),
      new Sample<>(Id.class, Id::new),
      new Sample<>(Person.class, Person::of),
      new Sample<>(Immutable.class, n -> new Immutable("i", List.of(n))),
      new Sample<>(Lossy.class, Lossy::of),
      new Sample<>(Marked.class, Marked::of),
      new Sample<>(Animal.class, Dog::of),
      new Sample<>(Tags.class, Tags::of),
      new Sample<>(Account.class, Account::of),
      new Sample<>(Directory.class, Directory::of),
      new Sample<>(Masked.class, Masked::of),
      new Sample<>(Table.class, Table::of),
      new Sample<>(Room.class, n -> new Room().setBedCount(n)),
      new Sample<>(Suite.class, n -> new Suite().setBedCount(n)),
      new Sample<>(Ticket.class, n -> new Ticket().setSeat(n)),
      new Sample<>(Floor.class, n -> new Floor(List.of(new Room().setBedCount(n), new Room()))),
      new Sample<>(Wing.class, Wing::of),
      new Sample<>(Stay.class, n -> new Stay(new Room().setBedCount(n))),
      new Sample<>(ProxyOptions.class, n -> new ProxyOptions().setPort(n)),
      new Sample<>(Quote.class, Quote::of));

  // ---------------------------------------------------------------- records

  public record Line(String itemName, int count) {
  }

  public record Mixed(Optional<String> note, Set<Long> ids, Map<Line, Integer> stock, SortedMap<Integer, String> ranks,
      Instant at, LocalDate day, Duration pause, UUID id, URI link, Buffer bytes, char letter, Object any) {
    static Mixed of(int n) {
      return new Mixed(Optional.empty(), Set.of(5L), Map.of(new Line("a", n), 1), new TreeMap<>(Map.of(n, "x")),
          Instant.ofEpochSecond(n), LocalDate.of(2024, 2, 29), Duration.ofMillis(n), new UUID(1, n), URI.create("a:b"),
          Buffer.buffer("b"), 'c', List.of(n));
    }
  }

  public sealed interface Shape {
  }

  public record Circle(int radius) implements Shape {
  }

  public record Dot() implements Shape {
  }

  public record Renamed(@JsonProperty("orderNo") int number, @JsonIgnore String cache) {
  }

  public record Id(@JsonValue int value) {
  }

  public record Link(List<Link> next) {
  }

  public record Box(List<Object> items) {
  }

  // ---------------------------------------------------------------- beans

  public static class Person {
    public String name = "Ann";
    public int pin;
    private boolean paid;

    static Person of(int n) {
      Person made = new Person();
      made.name += n;
      made.pin = 4711;
      made.paid = true;
      return made;
    }

    public boolean isPaid() {
      return paid;
    }

    public void setPaid(boolean paid) {
      this.paid = paid;
    }
  }

  public static final class Immutable {
    private final String label;
    private final List<Integer> sizes;

    public Immutable(String label, List<Integer> sizes) {
      this.label = label;
      this.sizes = sizes;
    }

    public String getLabel() {
      return label;
    }

    public List<Integer> getSizes() {
      return sizes;
    }

    public int getTotal() {
      return sizes.stream().mapToInt(each -> each).sum();
    }
  }

  public static class Lossy {
    public int shown;
    private int withoutGetter;

    static Lossy of(int n) {
      Lossy made = new Lossy();
      made.shown = n;
      made.withoutGetter = n;
      return made;
    }
  }

  @JsonIgnoreProperties("internal")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Marked {
    @JsonProperty("n")
    public int number;
    @JsonIgnore
    public String secret;
    public String internal;
    public String absent;
    @JsonSerialize(using = ToStringSerializer.class)
    public long large = 7;

    static Marked of(int n) {
      Marked made = new Marked();
      made.number = n;
      made.secret = "s";
      made.internal = "i";
      return made;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(value = Dog.class, name = "dog"))
  public abstract static class Animal {
  }

  public static class Dog extends Animal {
    public int age;

    static Dog of(int n) {
      Dog made = new Dog();
      made.age = n;
      return made;
    }
  }

  public static class Tags extends ArrayList<String> {
    static Tags of(int n) {
      Tags made = new Tags();
      made.add("t" + n);
      return made;
    }
  }

  public static class Account {
    @JsonIgnoreProperties("pin")
    public Person owner;

    static Account of(int n) {
      Account made = new Account();
      made.owner = Person.of(n);
      return made;
    }
  }

  public static class Directory {
    @JsonIncludeProperties("name")
    public List<Person> people;

    static Directory of(int n) {
      Directory made = new Directory();
      made.people = List.of(Person.of(n));
      return made;
    }
  }

  public static class Masked {
    @JsonSerialize(contentUsing = ToStringSerializer.class)
    @JsonDeserialize(contentAs = Long.class)
    public List<Long> numbers;

    static Masked of(int n) {
      Masked made = new Masked();
      made.numbers = List.of((long) n);
      return made;
    }
  }

  // ---------------------------------------------------------------- data objects of Vert.x

  /** Its properties cover its fields. */
  public static class Table {
    public int seatCount;

    public Table() {
    }

    public Table(JsonObject json) {
      seatCount = json.getInteger("seats");
    }

    static Table of(int n) {
      return new Table(JsonObject.of("seats", n));
    }

    public JsonObject toJson() {
      return JsonObject.of("seats", seatCount);
    }
  }

  /** It has a field without a getter, and its JSON has other names than its getters. */
  public static class Room {
    private int bedCount;
    private int revision = 1;

    public Room() {
    }

    public Room(JsonObject json) {
      bedCount = json.getInteger("beds");
      revision = json.getInteger("revision");
    }

    public int getBedCount() {
      return bedCount;
    }

    public Room setBedCount(int bedCount) {
      this.bedCount = bedCount;
      return this;
    }

    public JsonObject toJson() {
      return JsonObject.of("beds", bedCount, "revision", revision);
    }
  }

  /** Its JSON has the names of its getters, and one more. */
  public static class Suite {
    private int bedCount;
    private int revision = 1;

    public Suite() {
    }

    public Suite(JsonObject json) {
      bedCount = json.getInteger("bedCount");
      revision = json.getInteger("revision", 1);
    }

    public int getBedCount() {
      return bedCount;
    }

    public Suite setBedCount(int bedCount) {
      this.bedCount = bedCount;
      return this;
    }

    public JsonObject toJson() {
      return JsonObject.of("bedCount", bedCount, "revision", revision);
    }
  }

  /** Its field without a getter differs in each new object. */
  public static class Ticket {
    static int issued;

    private int serial = ++issued;
    private int seat;

    public Ticket() {
    }

    public Ticket(JsonObject json) {
      seat = json.getInteger("place");
      serial = json.getInteger("serial");
    }

    public int getSeat() {
      return seat;
    }

    public Ticket setSeat(int seat) {
      this.seat = seat;
      serial = 0;
      return this;
    }

    public JsonObject toJson() {
      return JsonObject.of("place", seat, "serial", serial);
    }
  }

  public record Floor(List<Room> rooms) {
  }

  public record Stay(@JsonProperty("where") Room room) {
  }

  public static class Wing {
    public Map<String, Room> rooms;

    static Wing of(int n) {
      Wing made = new Wing();
      made.rooms = Map.of("a", new Room().setBedCount(n));
      return made;
    }
  }

  @Strict
  @StateVersion(1)
  public static class Hotel implements StateForm<Hotel.State> {
    public record State(Room room, Suite suite) {
    }

    private State state = new State(new Room(), new Suite());

    public int addBed() {
      int beds = state.room().getBedCount() + 1;
      state = new State(new Room().setBedCount(beds), new Suite().setBedCount(beds));
      return beds;
    }

    public State state() {
      return state;
    }

    public void restore(State stored) {
      state = stored;
    }
  }

  // ---------------------------------------------------------------- publishers

  /** It completes at once, so that a subscription shows in the answer, and no call hangs. */
  public static class Feed implements Flow.Publisher<String> {
    public void subscribe(Flow.Subscriber<? super String> subscriber) {
      subscriber.onNext("published");
      subscriber.onComplete();
    }
  }

  public static class Quote extends Feed {
    private int price;

    static Quote of(int n) {
      Quote made = new Quote();
      made.price = n;
      return made;
    }

    public int getPrice() {
      return price;
    }
  }

  public record Tick(int price) implements Flow.Publisher<String> {
    public void subscribe(Flow.Subscriber<? super String> subscriber) {
      new Feed().subscribe(subscriber);
    }
  }

  public interface Quotes {
    Quote quote();

    Tick tick();
  }

  public interface QuotesView {
    Future<Quote> quote();

    Future<Tick> tick();

    Future<Quote> undeclared();
  }

  public static class Exchange implements Quotes {
    public Quote quote() {
      return Quote.of(3);
    }

    public Tick tick() {
      return new Tick(3);
    }

    public Object undeclared() {
      return quote();
    }

    public Future<Quote> later() {
      return Future.succeededFuture(quote());
    }

    public Future<Object> undeclaredLater() {
      return Future.succeededFuture(quote());
    }

    public List<Quote> inList() {
      return List.of(quote());
    }

    public Feed withoutGetters() {
      return new Feed();
    }

    public Flow.Publisher<String> declaredAsPublisher() {
      return quote();
    }
  }

  // ---------------------------------------------------------------- exceptions

  static final Map<String, Supplier<Exception>> EXCEPTIONS = new TreeMap<>(Map.ofEntries(
      Map.entry("IllegalArgumentException", () -> new IllegalArgumentException("no")),
      Map.entry("without a message", IllegalStateException::new),
      Map.entry("UncheckedIOException", () -> new UncheckedIOException(new IOException("no"))),
      Map.entry("NoSuchFileException", () -> new NoSuchFileException("a")),
      Map.entry("SQLException", () -> new SQLException("no", "57014", 7)),
      Map.entry("TimeoutException", () -> new TimeoutException("no")),
      Map.entry("InterruptedException", () -> new InterruptedException("no")),
      Map.entry("CompletionException", () -> new CompletionException("no", null)),
      Map.entry("CancellationException", () -> new CancellationException("no")),
      Map.entry("Withdrawn", Withdrawn::new),
      Map.entry("Refused", () -> new Refused("no")),
      Map.entry("WithList", WithList::new),
      Map.entry("WithRequest", WithRequest::new),
      Map.entry("Localized", Localized::new),
      Map.entry("WithOwnCause", WithOwnCause::new),
      Map.entry("WithIgnoredField", WithIgnoredField::new)));

  public static class Refused extends Exception {
    public Refused(String message) {
      super(message);
    }
  }

  public static class Withdrawn extends CancellationException {
    public Withdrawn() {
      super("no");
    }
  }

  public static class WithList extends Refused {
    private final transient List<String> reasons = List.of("late");
    private final transient String desk = "desk";

    public WithList() {
      super("no");
    }

    public String toString() {
      return getMessage() + ": " + reasons.size() + " " + desk.trim();
    }
  }

  public static class WithRequest extends IllegalStateException {
    private final transient Person request = Person.of(1);

    public WithRequest() {
      super("no");
    }

    public String toString() {
      return getMessage() + " for " + request.name;
    }
  }

  public static class Localized extends Refused {
    private final transient Locale locale = Locale.ROOT;

    public Localized() {
      super("no");
    }

    public String getLocalizedMessage() {
      return getMessage().toUpperCase(locale);
    }
  }

  public static class WithOwnCause extends Refused {
    private final transient Supplier<Throwable> origin = () -> null;

    public WithOwnCause() {
      super("no");
    }

    public synchronized Throwable getCause() {
      return origin.get();
    }
  }

  public static class WithIgnoredField extends Refused {
    @JsonIgnore
    private final Person request = Person.of(1);

    public WithIgnoredField() {
      super("no");
    }

    public String toString() {
      return getMessage() + " for " + request.name;
    }
  }

  public interface Gate {
    void declared(String exception) throws Refused, IOException, SQLException, TimeoutException;

    void undeclared(String exception);

    CompletableFuture<Void> later(String exception);
  }

  public static class FailingGate implements Gate {
    public void declared(String exception) {
      undeclared(exception);
    }

    public void undeclared(String exception) {
      throw new CompletionException(EXCEPTIONS.get(exception).get());
    }

    public CompletableFuture<Void> later(String exception) {
      return CompletableFuture.failedFuture(EXCEPTIONS.get(exception).get());
    }
  }
}
