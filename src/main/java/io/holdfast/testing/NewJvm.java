package io.holdfast.testing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks a child JVM with the same classes one question. Both are serialized objects, and travel only through pipes. */
final class NewJvm {
  /** Begins the line with the answer. The user's classes may print other lines. */
  private static final String ANSWER = "holdfast-kit-answer ";
  /** The options that decide what code may do. An agent or a debugger must not start twice. */
  private static final Pattern PASSED_ON = Pattern.compile("-D(?!com\\.sun\\.management).*|-ea.*|-Xss.*|-Xmx.*"
      + "|--(add-opens|add-exports|enable-|illegal-|sun-misc-).*");
  private static final int LINES_SHOWN = 40;

  private NewJvm() {
  }

  static void requireSendable(Object deployment) {
    try {
      serialized(deployment);
    } catch (NotSerializableException e) {
      throw new IllegalArgumentException("the deployment cannot be sent to a new JVM, because its lambda uses a "
          + e.getMessage() + " from outside; make that inside the lambda, and use no field of the test", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** @param main calls {@link #answer} */
  static Object ask(Class<?> main, Object question, List<ClassLoader> loaders) {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+IgnoreUnrecognizedVMOptions", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(PASSED_ON.asMatchPredicate())
        .forEach(command::add);
    command.add(main.getName());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    builder.environment().put("CLASSPATH", classPath(loaders));
    Process child = null;
    try {
      byte[] bytes = serialized(question);
      child = builder.start();
      OutputStream input = child.getOutputStream();
      new Thread(() -> send(bytes, input), "holdfast-kit-input").start(); // the child may print before it reads
      List<String> lines = child.inputReader().lines().toList();
      for (String line : lines) {
        if (line.startsWith(ANSWER)) {
          return new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder()
              .decode(line.substring(ANSWER.length())))).readObject();
        }
      }
      throw new AssertionError("the new JVM has ended without a result. It has the test's class path, but nothing that "
          + "the test has set up. Its last lines were:\n"
          + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())));
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException("the kit cannot run " + command.get(0) + ": " + e, e);
    } finally {
      if (child != null) {
        child.destroyForcibly();
      }
    }
  }

  private static void send(byte[] bytes, OutputStream input) {
    try (input) {
      input.write(bytes);
    } catch (IOException ended) {
      // Its output says why.
    }
  }

  /** In the child. Ends the JVM, whatever threads the user's classes have left. */
  static void answer(UnaryOperator<Object> work) {
    try {
      byte[] answer = serialized(work.apply(new ObjectInputStream(System.in).readObject()));
      System.out.println("\n" + ANSWER + Base64.getEncoder().encodeToString(answer));
    } catch (IOException | ClassNotFoundException | RuntimeException | Error e) {
      e.printStackTrace();
    }
    System.exit(0);
  }

  private static byte[] serialized(Object object) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    return bytes.toByteArray();
  }

  /** Some test runners load the tests with a loader of their own, or as modules. */
  private static String classPath(List<ClassLoader> loaders) {
    Stream<String> loaded = loaders.stream().distinct()
        .flatMap(loader -> Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent))
        .flatMap(loader -> loader instanceof URLClassLoader own ? Stream.of(own.getURLs()) : Stream.<URL>empty())
        .filter(url -> url.getProtocol().equals("file"))
        .map(url -> Path.of(URI.create(url.toString().replace(" ", "%20"))).toString());
    return Stream.concat(Stream.of("java.class.path", "jdk.module.path").map(System::getProperty), loaded)
        .filter(Objects::nonNull).distinct().collect(Collectors.joining(File.pathSeparator));
  }
}
