import io.holdfast.model.Operation;
import io.holdfast.model.Wait;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the sources for IDEs and for Javadoc: {@code DocumentedSources FROM TO}. Each operation gets the text of its
 * declaration as Javadoc, and what is internal gets the tag that hides it. No line moves, so debuggers stay right.
 */
final class DocumentedSources {
  private static final Pattern OPERATION = Pattern.compile("(?ms)^  (?=@Operation\\(.*?^  Future<[^(]*> (\\w+)\\()");
  private static final Pattern INTERNAL = Pattern.compile("(?m)^ *(?=@ApiStatus\\.Internal\\R(?!package))");
  private static final Pattern WIRE_NAME = Pattern.compile("\\b[a-z]+(_[a-z]+)+\\b");
  private static final Pattern UNDERSCORE = Pattern.compile("_(.)");

  private DocumentedSources() {
  }

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    Path from = Path.of(arguments[0]);
    Path to = Files.createDirectories(Path.of(arguments[1]));
    try (Stream<Path> stale = Files.walk(to); Stream<Path> files = Files.walk(from)) {
      for (Path file : stale.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).map(from::relativize).toList()) {
        Files.createDirectories(to.resolve(file).getParent());
        Files.writeString(to.resolve(file), documented(Files.readString(from.resolve(file)),
            file.toString().replace(".java", "").replaceAll("[/\\\\]", ".")));
      }
    }
  }

  private static String documented(String source, String className) throws ClassNotFoundException {
    String hidden = INTERNAL.matcher(source).replaceAll("$0/** @hidden */ ");
    if (!OPERATION.matcher(hidden).find()) {
      return hidden;
    }
    Class<?> type = Class.forName(className, false, Operation.class.getClassLoader());
    return OPERATION.matcher(hidden).replaceAll(found -> Matcher.quoteReplacement("  " + javadoc(
        Stream.of(type.getDeclaredMethods()).filter(method -> method.getName().equals(found.group(1))
            && method.isAnnotationPresent(Operation.class)).findFirst().orElseThrow())));
  }

  private static String javadoc(Method operation) {
    Set<String> javaNames = Stream.of(operation.getDeclaringClass().getMethods()).flatMap(method -> Stream.concat(
        Stream.of(method.getName()), Stream.of(method.getParameters()).map(Parameter::getName)))
        .collect(Collectors.toSet());
    String html = operation.getAnnotation(Operation.class).value().replace("&", "&amp;").replace("<", "&lt;")
        .replace(">", "&gt;").replace("@", "&#64;").replace("*/", "*&#47;");
    StringBuilder text = new StringBuilder("/** ").append(WIRE_NAME.matcher(html).replaceAll(name -> {
      String inJava = UNDERSCORE.matcher(name.group()).replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
      return "{@code " + (javaNames.contains(inJava) ? inJava : name.group()) + "}";
    }));
    for (Parameter parameter : operation.getParameters()) {
      if (parameter.getType() == Wait.class) {
        text.append(" <p>{@code ").append(parameter.getName()).append("} is how long the call may wait.");
      } else if (parameter.getName().endsWith("Ms")) {
        text.append(" <p>{@code ").append(parameter.getName()).append("} is in milliseconds.");
      }
    }
    return text.append(" */ ").toString();
  }
}
