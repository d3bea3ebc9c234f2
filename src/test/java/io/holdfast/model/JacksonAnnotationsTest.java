package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.kit.LongTest;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.ValueJson;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a queue with plain Jackson, for each annotation in each kind of class and container. */
class JacksonAnnotationsTest {
  private static final Path USES = Path.of("src/test/resources/values/annotations.txt");
  private static final Pattern PIN = Pattern.compile("\\b4711\\b(?!-)"); // not inside a random UUID
  private static final List<String> HOLDERS = List.of(
      "class Holder { public int n; %1$s public %2$s held; Holder() {} Holder(int n, %2$s h) { held = h; } }",
      "class Holder { public final int n; %1$s private final %2$s held; public %2$s getHeld() { return held; } "
          + "@java.beans.ConstructorProperties({\"n\", \"held\"}) "
          + "Holder(int n, %2$s held) { this.n = n; this.held = held; } }",
      "record Holder(int n, %1$s %2$s held) {}");
  private static final Map<String, String> CONTAINERS = new TreeMap<>(Map.of("Part", "part",
      "List<Part>", "List.of(part)", "Map<String, Part>", "Map.of(\"key\", part)"));
  private static final String IMPORTS = """
      import com.fasterxml.jackson.annotation.*;
      import com.fasterxml.jackson.databind.annotation.*;
      import com.fasterxml.jackson.databind.util.StdConverter;
      import java.lang.annotation.*;
      import java.util.*;
      """;
  private static final String SAMPLE = """
      public static class Sample%d {
        %s public static class Part { public String name; public int pin; %s }
        public static %s
        public static Object make() {
          Part part = new Part(); part.name = "Ann"; part.pin = 4711; Holder holder = new Holder(0, %s); %s
          return holder;
        }
      }
      """;

  private final ObjectMapper jackson = new ObjectMapper();

  @Test
  void everyAnnotationHasAUse() throws Exception {
    List<String> names = new ArrayList<>();
    try (JarFile jar = new JarFile(new File(JsonIgnore.class.getProtectionDomain().getCodeSource().getLocation()
        .toURI()))) {
      for (JarEntry entry : jar.stream().filter(each -> each.getName().matches("com/[^$-]*\\.class")).toList()) {
        Class<?> type = Class.forName(entry.getName().replace(".class", "").replace('/', '.'));
        if (type.isAnnotation()) {
          names.add("@" + type.getSimpleName());
        }
      }
    }
    assertThat(names).hasSizeGreaterThan(30).isSubsetOf(Files.readString(USES).split("[^@\\w]+"));
  }

  @LongTest
  @Test
  void whatJacksonReadsBackComesBackAndWhatItHidesIsNotSent(@TempDir Path classes) throws Exception {
    List<String> samples = new ArrayList<>();
    List<String> uses = Files.readAllLines(USES).stream().filter(line -> !line.startsWith("#")).toList();
    for (String use : uses) {
      String[] columns = use.split("\\|", -1);
      HOLDERS.forEach(holder -> CONTAINERS.forEach((type, filled) -> samples.add(SAMPLE.formatted(samples.size(),
          columns[1], columns[2], holder.formatted(columns[0], type), filled, columns[3]))));
    }
    Path source = Files.writeString(classes.resolve("Samples.java"),
        IMPORTS + "public class Samples {" + String.join("", samples) + "}");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString())).isZero();
    Set<String> untried = new HashSet<>(uses);
    List<String> failures = new ArrayList<>();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      for (int i = 0; i < samples.size(); i++) {
        String use = uses.get(i * uses.size() / samples.size());
        try {
          if (compare(loader.loadClass("Samples$Sample" + i).getMethod("make").invoke(null), use)) {
            untried.remove(use);
          }
        } catch (AssertionError | RuntimeException e) {
          failures.add(samples.get(i) + e);
        }
      }
    }
    assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    assertThat(untried).as("uses that Jackson itself never reads back").isEmpty();
  }

  /** Returns false if Jackson cannot convert the object either. */
  private boolean compare(Object original, String use) {
    Class<?> type = original.getClass();
    String json;
    Object expected;
    try {
      json = jackson.writeValueAsString(original);
      expected = jackson.readValue(json, type);
    } catch (IOException unsupported) {
      return false;
    }
    if (use.contains("Refused")) {
      assertThatIllegalArgumentException().isThrownBy(() -> TypeModel.of(SharedQueue.class, type))
          .withMessageContaining("$Refused");
      return true;
    }
    assertThat(OrdinaryClassesTest.throughQueue(type, original)).satisfiesAnyOf(
        copy -> assertThat(copy).usingRecursiveComparison().isEqualTo(expected),
        copy -> assertThat(copy).usingRecursiveComparison().isEqualTo(original));
    assertThat(PIN.matcher(ValueJson.toText(JavaValues.toValue(original))).find()).as("sends the pin")
        .isEqualTo(PIN.matcher(json).find());
    return true;
  }
}
