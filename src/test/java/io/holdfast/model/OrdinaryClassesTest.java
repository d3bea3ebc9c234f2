package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.helpers.CyclicBuffer;
import com.google.common.collect.ImmutableMap;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedList;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Point;

/** Classes that were not written for Holdfast come back from a queue as they went in, or their sender is refused. */
class OrdinaryClassesTest {
  @Closing
  private static URLClassLoader named;
  @Closing
  private static URLClassLoader nameless;

  @Closing
  private final LogLines logged = new LogLines("io.holdfast.model.binding.CopyWatch");

  @BeforeAll
  static void compileWithAndWithoutParameterNames(@TempDir Path directory) throws Exception {
    named = compile(directory.resolve("named"), "-parameters");
    nameless = compile(directory.resolve("nameless"), "-g:none");
  }

  private static URLClassLoader compile(Path classes, String flag) throws Exception {
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, flag, "-proc:none", "-d", classes.toString(),
        "src/test/resources/values/Shapes.java")).isZero();
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, OrdinaryClassesTest.class.getClassLoader());
  }

  private List<String> warnings() {
    return logged.events().stream().filter(event -> event.getThreadName().equals(Thread.currentThread().getName()))
        .map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static List<?> shapes(ClassLoader loader, String list) throws Exception {
    return (List<?>) loader.loadClass("Shapes").getField(list).get(null);
  }

  private static Value put(TypeModel queue, Object item) {
    return queue.operation("put").parameters().get(0).conversion().toValue(item);
  }

  static Object throughQueue(Class<?> type, Object item) {
    TypeModel queue = TypeModel.of(SharedQueue.class, type);
    return queue.operation("get").converter().apply(ValueJson.fromText(ValueJson.toText(put(queue, item))));
  }

  static Stream<Object> objects() throws Exception {
    return Stream.of(shapes(named, "ALL"), shapes(nameless, "ALL"), shapes(named, "NEED_NAMES"),
        List.of(new Point(1, 2), new Dimension(3, 4))).flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("objects")
  void everyFieldComesBackWithoutAWarning(Object object) {
    assertThat(throughQueue(object.getClass(), object)).usingRecursiveComparison().isEqualTo(object);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aConstructorWithoutNamesNeverMakesAWrongCopy() throws Exception {
    for (Object object : shapes(nameless, "NEED_NAMES")) {
      assertThatIllegalArgumentException().isThrownBy(() -> throughQueue(object.getClass(), object))
          .withMessageContainingAll(object.getClass().getName(), "-parameters");
    }
  }

  @ParameterizedTest
  @CsvSource({"AllDefaults, paid", "Annotated, paid", "Annotated, isPaid", "OddSetter, paid", "OddSetter, isPaid"})
  void theStoredNameOfAFlagStaysAndEveryNameThatWasReadIsStillRead(String shape, String name) throws Exception {
    Object read = JavaValues.toJava(DictValue.of(name, true), named.loadClass("Shapes$" + shape));
    assertThat(JavaValues.toValue(read)).isEqualTo(DictValue.of("paid", true));
  }

  @Test
  void aConstructorChecksWhatAnotherClientHasWritten() {
    assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toJava(DictValue.of("salary", 1),
        nameless.loadClass("Shapes$Employee"))).withMessageContaining("needs a name");
  }

  @ParameterizedTest
  @CsvSource({"NoGetter, a getter", "Resource, record"})
  void aRefusalNamesTheClassAndTheNextStep(String shape, String step) throws Exception {
    Class<?> type = named.loadClass("Shapes$" + shape);
    for (Class<?> container : List.of(SharedQueue.class, SharedList.class, SharedDict.class)) {
      assertThatIllegalArgumentException().isThrownBy(() -> TypeModel.of(container, type))
          .withMessageStartingWith(type.getName()).withMessageContaining(step);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Histogram.class, CyclicBuffer.class})
  void aClassWhoseGettersDoNotShowItsContentsIsRefused(Class<?> type) {
    assertThatIllegalArgumentException().isThrownBy(() -> TypeModel.of(SharedQueue.class, type))
        .withMessageContainingAll(type.getName(), "no getter shows the contents of");
  }

  // ---------------------------------------------------------------- copies that differ

  public static class Worker {
    public String name = "Ann";
  }

  public static class Boss extends Worker {
    public int bonus = 7;
  }

  public static class Intern extends Worker {
    public String school = "MIT";
  }

  public static class Department {
    public List<Worker> members = new ArrayList<>();
  }

  public static class Temp extends Worker {
  }

  private static void assertRefused(Class<?> declared, Object item, String... words) {
    TypeModel queue = TypeModel.of(SharedQueue.class, declared);
    for (int repeat = 0; repeat < 2; repeat++) {
      assertThatIllegalArgumentException().isThrownBy(() -> put(queue, item)).withMessageContainingAll(words)
          .withMessageNotContaining("sesame");
    }
  }

  @Test
  void aSubclassIsRefusedWithTheFieldsThatItWouldLose() {
    throughQueue(Worker.class, new Worker() { });
    throughQueue(Boss.class, new Boss());
    assertRefused(Worker.class, new Boss(), Worker.class.getName(), "Boss.bonus", "@JsonTypeInfo");
    assertRefused(Worker.class, new Temp(), Worker.class.getName(), Temp.class.getName());
    assertRefused(List.class, new Hits(), "Hits.total");
    assertRefused(Map.class, new Facets(), "Facets.query");
  }

  @Test
  void soIsASubclassInsideAnotherObject() {
    Department department = new Department();
    throughQueue(Department.class, department);
    department.members.add(new Intern());
    assertRefused(Department.class, department, "Intern.school");
  }

  public static class Login {
    public String user = "ann";
    private String password;
    private transient int attempts;
  }

  @Test
  void aFieldWithoutAGetterIsRefusedHoweverLateItIsSet() {
    TypeModel queue = TypeModel.of(SharedQueue.class, Login.class);
    Login login = new Login();
    for (; login.attempts < 300; login.attempts++) {
      put(queue, login);
    }
    login.password = "sesame";
    assertRefused(Login.class, login, "Login.password", "getter", "transient");
    assertRefused(Object.class, login, "Login.password");
  }

  public static class Bid implements Serializable {
    private static final long serialVersionUID = 1;
    public final String bidder;
    private final long cents;

    Bid(String bidder) {
      this.bidder = bidder;
      cents = System.nanoTime() | 1;
    }

    Bid() {
      this("Ann");
    }
  }

  @Test
  void soIsAFinalFieldThatAnotherConstructorMayHaveSet() {
    assertRefused(Bid.class, new Bid("Bob"), "Bid.cents");
  }

  public static class Letter {
    private static int sent;
    public String text = "hello";
    private String sender;

    public int send() {
      return ++sent;
    }
  }

  @Test
  void theCheckCallsNoMethodThatAConversionWouldNotCall() {
    Letter letter = new Letter();
    letter.sender = "Ann";
    assertRefused(Letter.class, letter, "Letter.sender");
    assertThat(Letter.sent).isZero();
  }

  public static class Receipt {
    private static int last;
    public final int number = ++last;
    public final String customer;

    Receipt(String customer) {
      this.customer = customer;
    }
  }

  @Test
  void sendingAnObjectNeverCallsItsConstructor() {
    put(TypeModel.of(SharedQueue.class, Receipt.class), new Receipt("Ann"));
    assertThat(new Receipt("Bob").number).isEqualTo(2);
  }

  public static class Squared {
    private static int made;
    public final int side;
    private final int area;

    Squared(int side) {
      this.side = side;
      area = side * side;
      made++;
    }
  }

  @Test
  void aFieldThatTheConstructorDerivesIsNotRefused() {
    put(TypeModel.of(SharedQueue.class, Squared.class), new Squared(3));
    assertThat(Squared.made).isOne();
    assertThat(warnings()).isEmpty();
  }

  public static class Fine {
    public int amount = 100;
  }

  public static class LateFine extends Fine {
    public int surcharge = 30;
  }

  public static class Hits extends ArrayList<String> {
    private int total = 250;
  }

  public static class Facets extends HashMap<String, Integer> {
    private String query = "cats";
  }

  public static class Card {
    public String holder = "Ann";
    private int pin = 4711;
    private final Object lock = new Object();
  }

  public static class Library {
    public Fine fine() {
      return new LateFine();
    }

    public Hits hits() {
      return new Hits();
    }

    public List<Map<String, Integer>> facets() {
      return List.of(new Facets(), ImmutableMap.of("a", 1, "b", 2));
    }

    public Card card() {
      return new Card();
    }
  }

  private static Value resultOf(String method) throws Throwable {
    OperationModel operation = TypeModel.ofPlainClass("library", Library.class, Set.of()).operation(method);
    return operation.resultValue(operation.run(new Library(), Arguments.none()));
  }

  @Test
  void aResultLacksWhatItsDeclaredClassLacksAndTheLogSaysSoOnce() throws Throwable {
    assertThat(List.of(resultOf("fine"), resultOf("fine"))).containsOnly(DictValue.of("amount", 100));
    assertThat(warnings()).singleElement().asString().contains("[LateFine.surcharge]");
    assertThat(resultOf("facets")).isEqualTo(Value.list(DictValue.of(), DictValue.of("a", 1, "b", 2)));
  }

  @ParameterizedTest
  @CsvSource({"hits, [Hits.total]", "card, [Card.pin]"})
  void aResultIsRefusedIfItWouldLoseAFieldOfItsDeclaredClass(String method, String fields) {
    assertThatIllegalArgumentException().isThrownBy(() -> resultOf(method)).withMessageContaining(fields);
  }
}
