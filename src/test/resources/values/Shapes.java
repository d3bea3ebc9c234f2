import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import java.beans.ConstructorProperties;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Classes as people, Lombok and Kotlin write them. OrdinaryClassesTest compiles this with and without -parameters. */
public class Shapes {
  private static final Employee ANN = new Employee("Ann", 1000);

  public static final List<Object> ALL = List.of(ANN, new Manager("Bob", 2000, List.of(ANN)), new Sku("a"),
      new DataClass(true, false, "tag").noted("note"), new AllDefaults(true), new Annotated(true),
      new RequiredArguments("id", "Ann"), new Generated(new UUID(1, 2)), new Built.Builder().isPaid(true).build(),
      new Tree(List.of(new Tree(List.of()))), new Renamed("a", LocalDate.EPOCH),
      new Nested(new Pair<>(ANN, new Pair<>(1, ANN)), new Cat(9)));
  public static final List<Object> NEED_NAMES = List.of(new Swapped("Lovelace", "Ada"), new Prefixed(1, "a"));

  public static class Employee {
    private final String name;
    private final double salary;

    public Employee(String name) {
      this(name, 0);
    }

    public Employee(String name, double salary) {
      this.name = Objects.requireNonNull(name, "needs a name");
      this.salary = salary;
    }

    public String getName() {
      return name;
    }

    public double getSalary() {
      return salary;
    }

    public List<String> getInitials() {
      return List.of(name.substring(0, 1));
    }
  }

  public static class Manager extends Employee {
    public final List<Employee> reports;

    public Manager(String name, double salary, List<Employee> reports) {
      super(name, salary);
      this.reports = List.copyOf(reports);
    }
  }

  /** By itself, Jackson would give this constructor the whole value. */
  public static class Sku {
    private final String code;

    public Sku(String code) {
      this.code = code;
    }

    public Optional<String> getCode() {
      return Optional.ofNullable(code);
    }
  }

  /** Kotlin's data class with a property in its body, or Lombok's Value with a Builder. */
  public static final class DataClass {
    private final boolean isPaid;
    private final boolean isSent;
    private final String eTag;
    private String note = "";

    DataClass(boolean isPaid, boolean isSent, String eTag) {
      this.isPaid = isPaid;
      this.isSent = isSent;
      this.eTag = Objects.requireNonNull(eTag);
    }

    DataClass noted(String text) {
      note = text;
      return this;
    }

    public boolean isPaid() {
      return isPaid;
    }

    public boolean isSent() {
      return isSent;
    }

    public String getETag() {
      return eTag;
    }

    public String getNote() {
      return note;
    }
  }

  /** Kotlin adds a constructor without parameters if each has a default. */
  public static final class AllDefaults {
    private final boolean isPaid;

    public AllDefaults() {
      this(false);
    }

    public AllDefaults(boolean isPaid) {
      this.isPaid = isPaid;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  public static final class Annotated {
    private final boolean isPaid;

    @ConstructorProperties("isPaid")
    public Annotated(boolean flag) {
      isPaid = flag;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  public static final class OddSetter {
    private boolean isPaid;

    public boolean isPaid() {
      return isPaid;
    }

    public void setIsPaid(boolean flag) {
      isPaid = flag;
    }
  }

  /** Lombok's Data takes the fields that are final or NonNull, and no reflection shows the latter. */
  public static final class RequiredArguments {
    public String note;
    public final String id;
    public String remark;
    public String name;

    public RequiredArguments(String id, String name) {
      this.id = id;
      this.name = Objects.requireNonNull(name);
    }
  }

  public static final class Generated {
    public final UUID id = UUID.randomUUID();
    public final UUID owner;

    public Generated(UUID owner) {
      this.owner = owner;
    }
  }

  /** Lombok's Jacksonized. */
  @JsonDeserialize(builder = Built.Builder.class)
  public static final class Built {
    private boolean isPaid;

    public boolean isPaid() {
      return isPaid;
    }

    @JsonPOJOBuilder(withPrefix = "")
    public static final class Builder {
      private final Built built = new Built();

      public Builder isPaid(boolean flag) {
        built.isPaid = flag;
        return this;
      }

      public Built build() {
        return built;
      }
    }
  }

  public static final class Tree {
    public final List<Tree> children;

    public Tree(List<Tree> children) {
      this.children = children;
    }
  }

  public static final class Renamed {
    @JsonProperty("full_name")
    private final String name;
    @JsonFormat(pattern = "dd.MM.yyyy")
    public final LocalDate born;

    private Renamed(String name, LocalDate born) {
      this.name = name;
      this.born = born;
    }
  }

  public static final class Pair<A, B> {
    public final A first;
    public final B second;

    public Pair(A first, B second) {
      this.first = first;
      this.second = second;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Cat.class))
  public abstract static class Pet {
  }

  public static final class Cat extends Pet {
    public final int lives;

    public Cat(int lives) {
      this.lives = lives;
    }
  }

  public record Nested(Pair<Employee, Pair<Integer, Employee>> pair, Pet pet) {
  }

  public static final class Swapped {
    public final String first;
    public final String last;

    public Swapped(String last, String first) {
      this.first = first;
      this.last = last;
    }
  }

  public static final class Prefixed {
    private final String mName;
    public final int rank;

    public Prefixed(int rank, String name) {
      this.rank = rank;
      mName = name;
    }

    public String getName() {
      return mName;
    }
  }

  public static final class NoGetter {
    public final String user;
    private final String password;

    public NoGetter(String user, String password) {
      this.user = user;
      this.password = password;
    }
  }

  public static final class Resource implements AutoCloseable {
    public final String address;

    public Resource(String address) {
      this.address = address;
    }

    @Override
    public void close() {
    }
  }
}
