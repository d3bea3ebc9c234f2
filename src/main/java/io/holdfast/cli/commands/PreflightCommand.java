package io.holdfast.cli.commands;

import io.holdfast.actor.Actors;
import io.holdfast.actor.java.DryReader;
import io.holdfast.actor.plain.PerKeyClass;
import io.holdfast.actor.preflight.Findings;
import io.holdfast.actor.preflight.NewCode;
import io.holdfast.actor.preflight.ObjectPreflight;
import io.holdfast.actor.preflight.Preflight;
import io.holdfast.actor.preflight.Severity;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.cli.preflight.HostData;
import io.holdfast.cli.preflight.PythonModule;
import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.server.settings.DeployedClasses;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "preflight", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Check new code against the states, entries and waiting calls of a running host.",
      "Reads each stored value with the new classes, on this machine, and compares their schemas with the running "
          + "ones. Says which fields would change, and what would be lost or stuck, and tries the downgrade. Changes "
          + "nothing, and runs no operation."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast preflight --classpath shop-2.jar --actors shop.OrderActor --tasks shop.Bank",
      "  holdfast preflight --classpath shop-2.jar --factory shop.Main.actors",
      "  holdfast preflight --classpath hr-2.jar --factory hr.Main.objects",
      "  holdfast preflight shop      check the actors and tasks of shop.py",
      "",
      "Exit codes: 0 all is well; 1 problems, warnings or cautions, or the host refused; 2 bad usage, or code that "
          + "cannot be loaded; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class PreflightCommand implements CliCommand {
  private static final long PROGRESS_NANOS = 5_000_000_000L;

  @Mixin
  private ClientOptions client;

  @Parameters(index = "0", arity = "0..1", paramLabel = "MODULE", description = "The Python module with the actors.")
  private String module;

  @Option(names = "--actors", paramLabel = "CLASS", split = ",", description = "Java classes of actors; repeatable.")
  private List<String> actors;

  @Option(names = "--tasks", paramLabel = "CLASS[:N]", split = ",", description = "Java classes of tasks; repeatable.")
  private List<String> tasks;

  @Option(names = "--factory", paramLabel = "CLASS.METHOD", description = "A static method that returns what to check: "
      + "Actors, a SharedVerticle, or a collection or array of these. It takes nothing, or a Vertx.")
  private String factory;

  @Option(names = "--classpath", paramLabel = "PATH", description = "Jars and directories with these classes.")
  private List<String> classpath;

  @Option(names = "--config", paramLabel = "FILE",
      description = "Take actors, tasks and classpath from this file of settings, as serve does.")
  private String config;

  @Option(names = "--stored-only", description = "Fail only for stored values. What running callers and consumers "
      + "would meet is then a note.")
  private boolean storedOnly;

  @Mixin
  private ReportOptions reporting;

  private long toldNanos = System.nanoTime();

  @Override
  public Future<Integer> run(Terminal terminal) {
    Settings settings = config == null ? Settings.defaults() : Settings.ofFile(terminal.resolve(config), config);
    settings.override(Setting.ACTORS, actors, "--actors");
    settings.override(Setting.TASKS, tasks, "--tasks");
    settings.override(Setting.CLASSPATH, classpath, "--classpath");
    if (!settings.problems().isEmpty()) {
      throw settings.problems().get(0);
    }
    boolean hasJava = factory != null || !settings.texts(Setting.ACTORS).isEmpty()
        || !settings.texts(Setting.TASKS).isEmpty();
    if (hasJava == (module != null)) {
      throw new UsageException("preflight: give either a Python MODULE, or Java classes with --actors, --tasks or "
          + "--factory");
    }
    Findings report = reporting.newReport();
    return client.converse(terminal, (vertx, objects) -> Future.future(done -> new Thread(() -> {
      List<Recipe> recipes = new ArrayList<>();
      try (NewCode code = hasJava ? instantiate(load(settings, terminal, vertx, recipes), vertx)
          : new PythonModule(terminal, module.split(":", 2)[0], client.sharedKey(terminal))) {
        HostData host = new HostData(objects);
        if (client.isUser() && (!code.declared().isEmpty() || recipes.stream().anyMatch(Recipe::isPerKey))) {
          terminal.say("states and entries are checked only for the actors that this user may read");
        }
        if (code.declared().isEmpty() && recipes.isEmpty()) {
          throw UsageException.unusable("preflight", hasJava ? factory : module, "it has no class of actors"
              + (hasJava ? ", durable object or singleton" : "") + "; give the code that you are about to deploy");
        }
        new ObjectPreflight(host, vertx, recipe -> RecipeDeployment.typeOf(recipe).name(),
            recipe -> ((DryReader) code).addKeys(classOfKeys(recipe)), report).run(recipes, () -> new Preflight(host,
                code, Optional.of(storedOnly ? Severity.NOTE : Severity.BREAK), report,
                checked -> show(checked, terminal)));
        done.complete(reporting.print(report, client.json(), terminal));
      } catch (RuntimeException | Error e) {
        done.fail(e);
      }
    }, "preflight").start()));
  }

  private static PerKeyClass classOfKeys(Recipe recipe) {
    return new PerKeyClass(
        new PerKeyDeployment(recipe, CallRules.DEFAULT, RecipeDeployment.typeOf(recipe).model(), null, null));
  }

  /** Returns the actors, and adds the durable objects and singletons to the list. Other verticles store nothing. */
  private Actors load(Settings settings, Terminal terminal, Vertx vertx, List<Recipe> recipes) {
    DeployedClasses classes = new DeployedClasses(settings.texts(Setting.CLASSPATH), settings.source(Setting.CLASSPATH),
        terminal, getClass().getClassLoader());
    Actors all = Actors.of();
    for (Deployable each : factory == null ? List.<Deployable>of() : classes.ofFactory(factory, vertx, "--factory")) {
      if (each instanceof Actors more) {
        all = all.plus(more);
      } else if (each instanceof SharedVerticle shared) {
        shared.recipe().ifPresent(recipes::add);
      }
    }
    for (String name : settings.texts(Setting.ACTORS)) {
      all = classes.actors(all, name, settings.source(Setting.ACTORS));
    }
    for (String name : settings.texts(Setting.TASKS)) {
      all = classes.tasks(all, name, settings.source(Setting.TASKS));
    }
    return all;
  }

  private static NewCode instantiate(Actors classes, Vertx vertx) {
    try {
      return classes.dryReader(vertx, System::currentTimeMillis);
    } catch (RuntimeException | LinkageError e) {
      throw new UsageException("preflight: a class cannot be deployed or instantiated: "
          + Terminal.oneLine(Objection.toFailure(e).reason()));
    }
  }

  private void show(long checked, Terminal terminal) {
    if (System.nanoTime() - toldNanos > PROGRESS_NANOS) {
      toldNanos = System.nanoTime();
      terminal.say(String.format(Locale.ROOT, "checked %,d values so far", checked));
    }
  }
}
