package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kotlin's {@code isPaid} is stored as "paid", but as "isPaid" with jackson-module-kotlin. Each reads both. */
class KotlinFlagsTest {
  @Closing
  private static URLClassLoader withModule;
  @Closing
  private static URLClassLoader withoutModule;

  @BeforeAll
  static void loadHoldfastWithAndWithoutTheModule(@TempDir Path classes, @TempDir Path module) throws Exception {
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d", classes.toString(),
        "src/test/resources/values/kotlin/Metadata.java", "src/test/resources/values/kotlin/Bills.java")).isZero();
    Files.writeString(Files.createDirectories(module.resolve("META-INF/services"))
        .resolve("com.fasterxml.jackson.databind.Module"), "Bills$KotlinModule");
    withModule = loader(classes, module);
    withoutModule = loader(classes);
  }

  private static URLClassLoader loader(Path... more) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (Path each : Stream.concat(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of), Stream.of(more)).toList()) {
      urls.add(each.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Runs in one of the two loaders. */
  public static final class Program {
    private Program() {
    }

    public static String write() throws Exception {
      return ValueJson.toText(JavaValues.toValue(Class.forName("Bills").getField("PAID").get(null)));
    }

    /** Returns what it has read, as it would write it. */
    public static String read(String way, String shape, String json) throws Exception {
      Class<?> type = Class.forName("Bills$" + shape);
      Value stored = ValueJson.fromText(json);
      return ValueJson.toText(JavaValues.toValue(switch (way) {
        case "argument" -> TypeModel.of(SharedQueue.class, type).operation("put").parameters().get(0).conversion()
            .toJava(stored);
        case "result" -> TypeModel.of(SharedQueue.class, type).operation("get").converter().apply(stored);
        case "dict" -> TypeModel.of(SharedDict.class, String.class, type).operation("get").converter().apply(stored);
        case "entry" -> EntryModel.of(type).toJava(stored, new ReadPolicy(ReadFor.STORAGE, List::of));
        case "state" -> StateModel.toJava(stored, type);
        default -> JavaValues.toJava(stored, type);
      }));
    }

    public static String fieldCalled(String shape, String name) throws Exception {
      return JavaSchemas.of(Class.forName("Bills$" + shape)).fields().find(Value.of(name)).name().value();
    }
  }

  private static String run(boolean hasModule, String method, String... arguments) throws Exception {
    ClassLoader loader = hasModule ? withModule : withoutModule;
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader); // where Jackson looks for modules
    try {
      return (String) loader.loadClass(Program.class.getName())
          .getMethod(method, Stream.of(arguments).map(String::getClass).toArray(Class<?>[]::new))
          .invoke(null, (Object[]) arguments);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Test
  void eachWritesWhatItAlwaysHas() throws Exception {
    String paid = "{'val':{'paid':true},'var':{'paid':true},'defaults':{'paid':true},'nullable':{'paid':true},"
        + "'in_body':{'paid':true},'inherited':{'paid':true},'snake':{'paid':true},'aliased':[{'paid':true}]}";
    assertThat(run(false, "write").replace('"', '\'')).isEqualTo(paid);
    assertThat(run(true, "write").replace('"', '\''))
        .isEqualTo(paid.replace("'snake':{'paid", "'snake':{'is_paid").replace("'paid", "'isPaid"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"value", "argument", "result", "dict", "entry", "state"})
  void eachReadsWhatTheOtherHasWritten(String way) throws Exception {
    for (boolean hasModule : List.of(true, false)) {
      assertThat(run(hasModule, "read", way, "State", run(!hasModule, "write"))).isEqualTo(run(hasModule, "write"));
    }
  }

  @ParameterizedTest
  @CsvSource({"true, isPaid, paid", "false, paid, isPaid"})
  void itsOwnSpellingWinsAndTheSchemaKnowsTheOther(boolean hasModule, String own, String other) throws Exception {
    for (String shape : List.of("Val", "Var", "InBody")) {
      for (String both : List.of("{'%1$s':true,'%2$s':false}", "{'%2$s':false,'%1$s':true}")) {
        assertThat(run(hasModule, "read", "value", shape, both.formatted(own, other).replace('\'', '"')))
            .contains("true");
      }
      assertThat(run(hasModule, "fieldCalled", shape, other)).isEqualTo(own);
    }
  }

  @Test
  void anAliasOfTheUserStillWorks() throws Exception {
    assertThat(run(true, "read", "value", "Aliased", "{\"settled\":true}")).contains("true");
  }
}
