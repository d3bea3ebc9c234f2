package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.CliCommand;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.Arguments;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.server.settings.ArgumentText;
import io.holdfast.server.settings.Declaration;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.ExactJson;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "call", mixinStandardHelpOptions = true, versionProvider = VersionText.class, sortOptions = false,
    description = {
      "Call an operation of a shared object and print the result.",
      "An ARG of an actor is read as the type of its parameter: 19.90, false, 2026-12-15, 30s. Any other ARG is JSON "
          + "if it parses, else text. Give all arguments by position, or all by name: name=ARG.",
      "NAME '' is the host itself.",
      "Text is printed as it is, null as nothing and any other result as JSON. --json prints everything as JSON."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  holdfast call jobs put '{\"a\": 1}'           put a dict into the queue jobs",
      "  holdfast call jobs get                      take the oldest item; wait if there is none",
      "  holdfast call jobs get wait=0               the same, but fail with Empty instead of waiting",
      "  holdfast call --timeout 2.5 jobs get        the same, but give up after 2.5 seconds",
      "  holdfast call --create counter hits add -5  create the counter if it does not exist, then add",
      "  holdfast call --create queue,maxsize=9 jobs size",
      "  holdfast call jobs describe                 show its type, options and operations",
      "  holdfast call jobs drop                     delete it",
      "  holdfast call -- -5 get                     an object whose name begins with -",
      "",
      "Exit codes: 0 success; 1 the call failed; 2 bad usage; 3 no connection, or access denied."
    })
@ApiStatus.Internal
public final class CallCommand implements CliCommand {
  private static final double LONGEST_TIMEOUT_SECONDS = 31_536_000;

  @Spec
  private CommandSpec spec;

  @Mixin
  private ClientOptions client;

  @Option(names = "--create", paramLabel = "TYPE[,option=value…]",
      description = "Create the object first if it does not exist.")
  private String create;

  @Option(names = "--timeout", paramLabel = "SECONDS",
      description = "Give up after this time (default: wait for ever).")
  private Double timeout;

  @Option(names = "--idempotency-key", paramLabel = "KEY",
      description = "Run the method or batch at most once for this key. A repeat prints the first answer.")
  private String idempotencyKey;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the object.")
  private String name;

  @Parameters(index = "1", paramLabel = "OP", description = "The operation. Every object has 'describe', which lists "
      + "the others. If its class has such a method, write '$describe'.")
  private String operation;

  @Parameters(index = "2..*", arity = "0..*", paramLabel = "ARG", description = "Its arguments.")
  private List<String> texts = List.of();

  @Override
  public Future<Integer> run(Terminal terminal) {
    boolean noOptions = spec.commandLine().getParseResult().originalArgs().contains("--");
    if (!noOptions && (name.startsWith("-") || operation.startsWith("-"))) {
      throw new UsageException("call: unknown option " + UsageException.shown(name.startsWith("-") ? name : operation)
          + "; write -- before an object's name that begins with -; see 'holdfast call --help'");
    }
    if (timeout != null && !(timeout >= 0 && timeout <= LONGEST_TIMEOUT_SECONDS)) {
      throw UsageException.of("--timeout", timeout, "use a number of seconds from 0 to "
          + (long) LONGEST_TIMEOUT_SECONDS);
    }
    boolean mayBeActor = ActorNames.type(name) != null && !texts.isEmpty();
    Arguments given = mayBeActor ? ArgumentText.arguments(texts, noOptions, Value::of)
        : ArgumentText.arguments(texts, noOptions);
    Optional<Declaration> declared = create == null ? Optional.empty()
        : Optional.of(Declaration.ofObject(name, create, "--create"));
    if (operation.equals(CommonNames.DESCRIBE) || operation.equals(CommonNames.DESCRIPTION)) {
      client.diagnosing();
    }
    return client.converse(terminal, objects -> made(objects, declared)
        .compose(made -> !mayBeActor ? call(objects, given) : DeclaredTypes.schemaOf(objects, name, 0)
            .compose(schema -> callAsTyped(terminal, objects, given, schema)))
        .map(result -> print(terminal, result)).recover(failure -> Future.failedFuture(withAdvice(failure))));
  }

  private static Future<?> made(SharedObjects objects, Optional<Declaration> declared) {
    return declared.isEmpty() ? Future.succeededFuture()
        : objects.host().create(declared.get().kind(), Optional.of(declared.get().name()), declared.get().options());
  }

  /** Takes the arguments as the words that were typed. The schema is null if the host has none. */
  private Future<Value> callAsTyped(Terminal terminal, SharedObjects objects, Arguments words, ClassSchema schema) {
    ExactJson json = new ExactJson();
    Decoder input = Decoder.ofPerson(json, schema);
    CallSchema declared = schema == null ? null : schema.call(operation);
    return call(objects, ParameterNames.readEach(words, declared == null ? Fields.UNKNOWN : declared.parameters(),
        (word, its) -> input.word(((StringValue) word).value(), its == null ? Type.ANYTHING : its.type(), null,
            its == null ? "" : its.name().value(),
            text -> ArgumentText.value(text, "ARG", json)))).andThen(outcome -> {
              if (!(outcome.cause() instanceof BadArguments)) {
                input.doubt().ifPresent(why -> terminal.say("warning: " + Terminal.oneLine(why) + ". It was passed on "
                    + "as it is"));
              }
            }).recover(failure -> Future.failedFuture(input.explained(failure)));
  }

  /** Null for none. */
  private Duration timeout() {
    return timeout == null ? null : Duration.ofMillis((long) Math.ceil(timeout * 1000));
  }

  private Future<Value> call(SharedObjects objects, Arguments given) {
    Arguments arguments = CommonNames.forClass(operation, given);
    if (idempotencyKey != null) {
      return objects.idempotentCall(idempotencyKey, name, operation, arguments, timeout());
    }
    return timeout == null ? objects.call(name, operation, arguments)
        : objects.call(name, operation, arguments, timeout());
  }

  private int print(Terminal terminal, Value result) {
    if (client.json() || !(result instanceof StringValue) && result != NoneValue.NONE) {
      String json = client.shown(terminal, ValueJson.toText(result));
      boolean isLiteral = !client.json() && json.startsWith("\"");
      terminal.out().println(isLiteral ? json.substring(1, json.length() - 1) : json);
    } else if (result instanceof StringValue text) {
      terminal.out().println(text.value());
    }
    return ExitCode.OK;
  }

  /** A name that the shell would not split; no name contains a quote. */
  private static String shellWord(String name) {
    return name.matches("[\\w@%+=:,./-]+") ? name : "'" + name + "'";
  }

  private Throwable withAdvice(Throwable failure) {
    return failure instanceof NoSuchObject && !name.isEmpty() ? new NoSuchObject(failure.getMessage()
        + "; to create it, use 'holdfast call --create TYPE " + shellWord(name) + " …'") : failure;
  }
}
