package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.actor.PreflightReport;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.overview.StatePage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code preflight}, {@code migrate --dry-run} and the kit give each {@link ChangeCase} its report. */
@LongTest
@Tag("lane:commands") @Tag("actor") @Tag("cli") @Tag("clients/python")
class ChangeReportTest {
  private static final String ACCEPTED = "accepted.boxes@2";

  private interface Releases {
    void run(int release) throws Exception;
  }

  @TempDir
  Path directory;
  private List<ChangeCase> cases;

  @Test
  void javasKitGivesTheseReports() throws Exception {
    Map<String, String> reports = new HashMap<>();
    try (URLClassLoader loader = compileJava()) {
      for (ChangeCase each : cases) {
        Class<?> locker = loader.loadClass(classOf(each, 0)).getInterfaces()[0];
        ActorKit<?> kit = ActorKit.of(actors(loader, List.of(each), 0), locker, "1");
        for (int key = 1; key <= 2; key++) {
          locker.getMethod("fill", long.class).invoke(kit.actor(locker, "" + key), 15 * key);
        }
        PreflightReport report = kit.restart(actors(loader, List.of(each), 1))
            .preflight(actors(loader, List.of(each), 2), ACCEPTED);
        reports.put(each.name(), report + "\n" + report.problems() + " " + report.warnings());
      }
    }
    assertAll(cases.stream().map(each -> () -> checkKit(each, reports.get(each.name()))));
  }

  @Test
  void pythonsKitGivesTheSame() throws Exception {
    try (CommandRun driver = startPython("kits", ACCEPTED)) {
      driver.awaitLine("DONE");
    }
    assertAll(cases.stream().map(each -> () -> checkKit(each, Files.readString(directory.resolve(each.name())))));
  }

  @ReleaseTest
  @Test
  void theCommandsGiveThemForJava() throws Exception {
    try (URLClassLoader loader = compileJava(); PreflightHost host = new PreflightHost(directory, new JsonObject())) {
      checkCommands(host, release -> await(host.vertx.deployVerticle(actors(loader, cases, release))), "--classpath=.",
          cases.stream().map(each -> classOf(each, 2)).collect(Collectors.joining(",", "--actors=", "")));
    }
  }

  @ReleaseTest
  @Test
  void theCommandsGiveThemForPython() throws Exception {
    try (PreflightHost host = new PreflightHost(directory, new JsonObject());
        CommandRun driver = startPython("workers", host.address)) {
      checkCommands(host, release -> {
        driver.type("" + release);
        driver.awaitLine("DONE");
      }, "release2");
    }
  }

  private URLClassLoader compileJava() throws IOException {
    cases = ChangeCase.all(true);
    StringBuilder source = new StringBuilder("""
        import io.holdfast.actor.*; import io.holdfast.model.*; import io.vertx.core.Future;
        import java.math.BigDecimal; import java.time.Duration; import java.util.*;
        public class All {
        """);
    for (int release = 0; release < 3; release++) {
      source.append("public static class R" + release + " {\n" + sources("actor.java.txt", release) + "}\n");
    }
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-parameters", "-proc:none", "-cp",
        System.getProperty("java.class.path"), Files.writeString(directory.resolve("All.java"), source + "}")
            .toString())).isZero();
    return new URLClassLoader(new URL[] {directory.toUri().toURL()});
  }

  private CommandRun startPython(String function, String argument) throws IOException {
    cases = ChangeCase.all(false);
    for (int release = 0; release < 3; release++) {
      Files.writeString(directory.resolve("release" + release + ".py"), """
          from dataclasses import make_dataclass
          from decimal import Decimal
          from enum import Enum
          from typing import Annotated, Dict, List, Optional
          from holdfast import Actor, Entries, Formerly
          """ + sources("actor.py.txt", release));
    }
    Files.copy(ChangeCase.FILES.resolve("driver.py"), directory.resolve("driver.py"));
    return CommandRun.program(directory, PreflightHost.environment(),
        List.of(PreflightHost.python(), "-c", "import driver; driver." + function + "('" + argument + "')"));
  }

  private String sources(String file, int release) throws IOException {
    String template = Files.readString(ChangeCase.FILES.resolve(file));
    return cases.stream().map(each -> each.source(template, release)).collect(Collectors.joining());
  }

  private static String classOf(ChangeCase one, int release) {
    return "All$R" + release + "$Of_" + one.name() + "$Code";
  }

  @SuppressWarnings("unchecked") // the template extends Actor
  private static Actors actors(ClassLoader loader, List<ChangeCase> some, int release) throws ClassNotFoundException {
    Class<?>[] classes = new Class<?>[some.size()];
    for (int i = 0; i < classes.length; i++) {
      classes[i] = loader.loadClass(classOf(some.get(i), release));
    }
    return Actors.of((Class<? extends Actor<?>>[]) classes);
  }

  private static void checkKit(ChangeCase one, String said) {
    assertThat(said).as(one.name()).isEqualTo(String.join("\n", one.report()) + "\n" + count(one, "problem") + " "
        + count(one, "warning"));
  }

  private static int count(ChangeCase one, String noun) {
    Matcher count = Pattern.compile("(\\d+) " + noun).matcher(one.report().get(one.report().size() - 1));
    return count.find() ? Integer.parseInt(count.group(1)) : 0;
  }

  private void checkCommands(PreflightHost host, Releases releases, String... code) throws Exception {
    releases.run(0);
    await(Future.all(cases.stream().flatMap(each -> Stream.of(1, 2)
        .map(key -> host.objects.call(each.name() + "/" + key, "fill", 15 * key))).toList()));
    StatePage before = await(host.objects.host().actorStates("right/", List.of(), "", 2));
    releases.run(1);
    Ended preflight = host.preflight(directory,
        Stream.concat(Stream.of("--stored-only", "--accept", ACCEPTED), Stream.of(code)).toArray(String[]::new));
    assertThat(preflight.out().stream().filter(line -> !line.contains(": note: "))).as("%s", preflight.err())
        .containsExactlyElementsOf(Stream.concat(cases.stream().sorted(Comparator.comparing(ChangeCase::name))
            .flatMap(each -> each.report().stream()).filter(line -> !line.startsWith("Found")),
            Stream.of("Found 2 problems and " + cases.stream().mapToInt(each -> count(each, "warning")).sum()
                + " warnings. Check " + cases.stream().mapToInt(each -> count(each, "caution")).sum()
                + " cautions.")).toList());

    releases.run(2);
    for (ChangeCase each : cases.stream().filter(each -> !each.lines().contains("no dry run")).toList()) {
      Ended dry = CommandRun.run(directory, PreflightHost.environment(), "migrate", "--at", host.address, "--dry-run",
          "--accept", ACCEPTED, each.name());
      assertThat(dry.out()).as("%s", dry.err()).isEqualTo(each.report());
      assertThat(dry.code()).isEqualTo(Math.min(1, count(each, "problem") + count(each, "warning")
          + count(each, "caution")));
    }
    assertThat(await(host.objects.host().actorStates("right/", List.of(), "", 2))).isEqualTo(before);
  }
}
