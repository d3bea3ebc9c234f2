package io.holdfast.model;

import static io.holdfast.model.OrdinaryClassesTest.throughQueue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSerializeAs;
import io.holdfast.kit.Closing;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.GoAway;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.hibernate.bytecode.internal.bytebuddy.BytecodeProviderImpl;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.ProxyFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes of Hibernate, Vert.x and Kotlin as values. */
class LibraryValuesTest {
  @Closing
  private static URLClassLoader compiled;

  @BeforeAll
  static void compile(@TempDir Path classes) throws Exception {
    Path bean = Files.writeString(classes.resolve("Book.java"),
        "package io.vertx.example; public class Book { public String title; }");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d", classes.toString(),
        bean.toString(), "src/test/resources/values/kotlin/Metadata.java",
        "src/test/resources/values/kotlin/Payments.java")).isZero();
    compiled = new URLClassLoader(new URL[] {classes.toUri().toURL()}, LibraryValuesTest.class.getClassLoader());
  }

  // ---------------------------------------------------------------- Hibernate

  public static class Author {
    public String name;
    public Author mentor;
    @JsonSerializeAs(Author.class)
    public Author editor;
    @JsonIgnoreProperties("name")
    public List<Author> critics;
  }

  private static Author proxyOf(Author loaded) {
    ProxyFactory factory = new BytecodeProviderImpl().getProxyFactoryFactory().buildProxyFactory(null);
    factory.postInstantiate("Author", Author.class, Set.of(HibernateProxy.class), null, null, null);
    HibernateProxy proxy = factory.getProxy(1L, null);
    if (loaded != null) {
      proxy.getHibernateLazyInitializer().setImplementation(loaded);
    }
    return (Author) proxy;
  }

  @Test
  void aLoadedProxyIsSentAsItsEntityWhereverItIs() {
    Author bob = new Author();
    bob.name = "Bob";
    Author ann = new Author();
    ann.mentor = bob;
    ann.editor = bob;
    ann.critics = List.of(bob);
    Value expected = JavaValues.toValue(ann);
    ann.mentor = proxyOf(bob);
    ann.editor = ann.mentor;
    ann.critics = List.of(ann.mentor);
    assertThat(JavaValues.toValue(proxyOf(ann))).isEqualTo(expected);
    assertThat(JavaValues.toValue(throughQueue(Author.class, proxyOf(ann)))).isEqualTo(expected);
  }

  @Test
  void anUnloadedProxyIsRefusedWithTheWayToLoadIt() {
    Author ann = new Author();
    ann.mentor = proxyOf(null);
    for (Author author : List.of(ann, ann.mentor)) {
      assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toValue(author))
          .withMessageContainingAll("not loaded", Author.class.getName(), "Hibernate.initialize");
    }
  }

  // ---------------------------------------------------------------- Vert.x

  public static class Wrapper {
    final JsonObject json;

    Wrapper(JsonObject json) {
      this.json = json;
    }

    public JsonObject toJson() {
      return json;
    }
  }

  public static class NamedWrapper extends Wrapper {
    NamedWrapper() {
      this(new JsonObject());
    }

    NamedWrapper(JsonObject json) {
      super(json);
    }

    public String getName() {
      return json.getString("name");
    }
  }

  public static class Shift {
    public DayOfWeek firstDay;

    Shift() {
    }

    Shift(JsonObject json) {
      firstDay = DayOfWeek.valueOf(json.getString("first_day"));
    }

    public JsonObject toJson() {
      return JsonObject.of("first_day", firstDay);
    }
  }

  public static class PaidShift extends Shift {
    private int wage;

    public static PaidShift fromJson(JsonObject json) {
      PaidShift made = new PaidShift();
      made.firstDay = new Shift(json).firstDay;
      made.wage = json.getInteger("wage");
      return made;
    }

    @Override
    public JsonObject toJson() {
      return super.toJson().put("wage", wage);
    }
  }

  public static class Tagged {
    public final String name;
    public final JsonObject tags;

    Tagged(JsonObject json) {
      name = json.getString("name");
      tags = json.getJsonObject("tags");
    }

    public JsonObject toJson() {
      return JsonObject.of("name", name, "tags", tags);
    }
  }

  static Stream<Object> dataObjects() {
    JsonObject json = JsonObject.of("name", "Ann", "first_day", "MONDAY", "wage", 7, "tags", JsonObject.of("a", 1));
    return Stream.of(new Wrapper(json), new NamedWrapper(json), PaidShift.fromJson(json), new Tagged(json),
        new ProxyOptions().setType(ProxyType.SOCKS5).setUsername("ann"),
        new GoAway().setErrorCode(2).setDebugData(Buffer.buffer("why")));
  }

  @ParameterizedTest
  @MethodSource("dataObjects")
  void aDataObjectComesBackWhole(Object object) {
    assertThat(throughQueue(object.getClass(), object)).usingRecursiveComparison()
        .withEqualsForType(Buffer::equals, Buffer.class).isEqualTo(object);
    EntryModel entries = EntryModel.of(object.getClass());
    Value stored = entries.toValue(object);
    assertThat(entries.toValue(entries.toJava(stored, new ReadPolicy(ReadFor.STORAGE, List::of))))
        .isEqualTo(stored);
  }

  @Test
  void theNamesOfTheGettersAreStillWrittenAndRead() {
    DictValue stored = DictValue.of("firstDay", "friday");
    assertThat(JavaValues.toValue(JavaValues.toJava(stored, Shift.class))).isEqualTo(stored);
    assertThat(((DictValue) JavaValues.toValue(JavaValues.toJava(stored, PaidShift.class))).entries())
        .containsAllEntriesOf(stored.entries());
    for (DictValue edited : List.of(DictValue.of("firstDay", "friday", "removed", 1),
        DictValue.of("firstDay", "friday", "_json", DictValue.of("first_day", "MONDAY", "wage", 7)))) {
      assertThat(JavaValues.toJava(edited, PaidShift.class).firstDay).isEqualTo(DayOfWeek.FRIDAY);
    }
  }

  /** Its constructor needs a key that its JSON lacks, and its JSON needs a name. */
  public static class Faulty {
    public String name;
    private int wage;

    Faulty() {
    }

    Faulty(JsonObject json) {
      wage = json.getInteger("salary");
    }

    public JsonObject toJson() {
      return JsonObject.of("name", name.strip(), "wage", wage);
    }
  }

  @Test
  void aDataObjectWhoseJsonFailsIsRefusedInPlaceOfAPartialCopy() {
    Faulty faulty = new Faulty(JsonObject.of("salary", 7));
    assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toValue(faulty)).withMessageContaining("toJson()");
    for (String name : List.of("Ann", " Ann")) {
      faulty.name = name;
      Value sent = JavaValues.toValue(faulty);
      assertThatIllegalArgumentException().isThrownBy(() -> JavaValues.toJava(sent, Faulty.class))
          .withMessageContaining("must take what toJson() returns");
    }
    assertThat(JavaValues.toJava(DictValue.of("name", "Ann", "wage", 0), Faulty.class).name).isEqualTo("Ann");
  }

  @Test
  void aBeanMayBeInAPackageOfVertx() throws Exception {
    Value book = DictValue.of("title", "Emma");
    assertThat(JavaValues.toValue(JavaValues.toJava(book, compiled.loadClass("io.vertx.example.Book"))))
        .isEqualTo(book);
  }

  @ParameterizedTest
  @ValueSource(classes = {Vertx.class, HttpServer.class, VerticleBase.class})
  void aRunningPartOfVertxIsRefusedAsSuch(Class<?> type) {
    assertThatIllegalArgumentException().isThrownBy(() -> TypeModel.of(SharedQueue.class, type))
        .withMessageContaining("running part of Vert.x");
  }

  // ---------------------------------------------------------------- Kotlin

  @Test
  void theClassesAndObjectsOfASealedInterfaceComeBack() throws Throwable {
    Class<?> payments = compiled.loadClass("Payments");
    OperationModel echo = TypeModel.ofPlainClass("payments", payments, Set.of()).operation("echo");
    for (Value payment : List.of(DictValue.of("type", "card", "number", 7), DictValue.of("type", "cash"))) {
      assertThat(echo.resultValue(echo.run(payments.getConstructor().newInstance(), Arguments.positional(payment))))
          .isEqualTo(payment);
    }
    Object cash = compiled.loadClass("Payments$Cash").getField("INSTANCE").get(null);
    assertThat(throughQueue(compiled.loadClass("Payments$Payment"), cash)).isSameAs(cash);
    assertThat(throughQueue(cash.getClass(), cash)).isSameAs(cash);
  }

  @ParameterizedTest
  @CsvSource({"ForJava8, jvmTarget 17", "WithOpenClass, Open may have subclasses", "Counter, private variables"})
  void whatCannotWorkInKotlinHasItsOwnReason(String name, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TypeModel.of(SharedQueue.class, compiled.loadClass("Payments$" + name)))
        .withMessageContaining(reason).withMessageNotContaining("getters");
  }
}
