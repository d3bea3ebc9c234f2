package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.HostJvm;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A running copy of examples/spring-boot, or of the example that applications copied before the auto-configuration. */
record SpringShop(CommandRun run, String address) implements AutoCloseable {
  static final Path EXAMPLE = Path.of("examples/spring-boot");
  static final String JAR = "-jar target/shop-1.0.jar";
  private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The changes that the README names for Boot 3.5; none for "4". */
  static List<String> changesFor(String boot) throws IOException {
    return boot.equals("4") ? List.of()
        : List.of(ReadmeIT.blocks("diff", Files.readString(EXAMPLE.resolve("README.md"))).get(0).split("\n\n"));
  }

  /**
   * Copies the example's POM, and the directory {@code src} of a project.
   *
   * @param changes each has lines that begin with - and +, as in a diff
   */
  static void copy(Path project, Path directory, List<String> changes) throws IOException {
    List<String> unused = new ArrayList<>(changes);
    for (Path file : Stream.concat(Stream.of(EXAMPLE.resolve("pom.xml")), Directories.walk(project.resolve("src")))
        .filter(Files::isRegularFile).toList()) {
      String text = Files.readString(file);
      for (String change : changes) {
        if (text.contains(side(change, "-"))) {
          unused.remove(change);
        }
        text = text.replace(side(change, "-"), side(change, "+"));
      }
      Path copy = directory.resolve(file.endsWith("pom.xml") ? file.getFileName() : project.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, text);
    }
    assertThat(unused).as("changes that fit no file").isEmpty();
  }

  private static String side(String change, String sign) {
    return change.lines().filter(line -> line.startsWith(sign)).map(line -> line.substring(1))
        .collect(Collectors.joining("\n"));
  }

  static void build(Path directory, String... goals) throws Exception {
    Ended built = CommandRun.program(directory, MavenRepository.in(directory),
        Stream.concat(Stream.of("mvn", "-B", "-q"), Stream.of(goals)).toList()).ended(CommandRun.BUILD_S);
    assertThat(built.code()).as("%s", built).isZero();
  }

  /** @param arguments of {@code java}, for a shell */
  static SpringShop start(Path directory, String arguments) throws IOException {
    String address = ClusterOfHosts.freeAddress();
    return new SpringShop(CommandRun.program(directory, Map.of("SERVER_PORT", address.replaceAll(".*:", ""),
        "LOGGING_PATTERN_CONSOLE", "%msg | %level %logger %X{holdfast.object} %X{holdfast.operation}%n"),
        List.of("bash", "-c", "exec java " + HostJvm.SHORT_LIVED + " " + arguments)), address);
  }

  SpringShop started() {
    run.awaitLine("Started ShopApplication", 180);
    return this;
  }

  HttpResponse<String> request(String method, String path) throws Exception {
    return HTTP.send(HttpRequest.newBuilder(URI.create("http://" + address + path))
        .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
  }

  /** The lines of a stream as they arrive, without the spaces that only Boot 4 writes. */
  List<String> follow(String path) {
    List<String> lines = new CopyOnWriteArrayList<>();
    HTTP.sendAsync(HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
        HttpResponse.BodyHandlers.ofLines()).thenAcceptAsync(answer -> answer.body()
            .forEach(line -> lines.add(line.replace(" ", ""))), reader -> new Thread(reader).start());
    return lines;
  }

  @Override
  public void close() {
    run.close();
  }
}
