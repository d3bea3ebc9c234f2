package io.holdfast.cli.preflight;

import io.holdfast.actor.preflight.NewCode;
import io.holdfast.actor.preflight.NewCode.Declared;
import io.holdfast.actor.preflight.NewCode.Sample;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.model.JavaValues;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.Pickled;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.pickle.Seal;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors and tasks of a Python module, in a process that runs {@code holdfast/actors/preflight.py}. Each request
 * is a line of JSON, whose values are pickles as a worker would get them. Each answer is a line with a pickle.
 */
@ApiStatus.Internal
public final class PythonModule implements NewCode {
  private static final long LAST_WORDS_S = 5;
  private record Hello(List<Declared> declared) {
  }

  private record Verdicts(List<Trial> trials) {
  }

  private final String module;
  private final Seal seal;
  private final Process process;
  private final BufferedReader answers;
  private final Writer requests;
  private final List<Declared> declared;

  /**
   * Imports the module.
   *
   * @param sharedKey null for a user. Only an instance that was stored with this key is unpickled
   * @throws UsageException if that fails
   */
  public PythonModule(Terminal terminal, String module, byte[] sharedKey) {
    this.module = module;
    seal = sharedKey == null ? Seal.ofThisProcess() : Seal.of(sharedKey);
    String python = terminal.python().orElseThrow(() -> new UsageException("preflight: " + Terminal.PYTHON
        + " is not on the PATH; activate the environment of your workers"));
    ProcessBuilder command = new ProcessBuilder(python, "-m", "holdfast.actors.preflight", module, "trials")
        .directory(terminal.directory().toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().putAll(terminal.environment());
    try {
      process = command.start();
    } catch (IOException e) {
      throw new UsageException("preflight: cannot start " + python + ": " + AuthKey.reason(e));
    }
    answers = process.inputReader(StandardCharsets.UTF_8);
    requests = process.outputWriter(StandardCharsets.UTF_8);
    declared = JavaValues.toJava(ask("declared"), Hello.class).declared;
  }

  @Override
  public List<Declared> declared() {
    return declared;
  }

  @Override
  public void remember(String type, List<Value> schemas) {
    ask("remember", Value.of(type), pickled(Value.list(schemas)));
  }

  @Override
  public List<Trial> read(List<Sample> samples) {
    Value all = JavaValues.toValue(samples.stream().map(one -> new Sample(one.type(), one.reader(), one.name(),
        one.version(), pickled(one.value()), one.names(), one.slot(), one.actor())).toList());
    return JavaValues.toJava(ask("read", all), Verdicts.class).trials;
  }

  private Value pickled(Value value) {
    return Value.of(PickleWriter.pickle(value, ProxyTable.NONE, PickleLimits.DEFAULT, seal));
  }

  private Value ask(String method, Value... arguments) {
    try {
      requests.write(ValueJson.toText(Value.list(Value.of(method), Value.list(arguments))) + "\n");
      requests.flush();
      String answer = answers.readLine();
      if (answer == null) {
        throw new EOFException();
      }
      byte[] pickle = Base64.getDecoder().decode(answer);
      return Pickled.read(pickle, 0, pickle.length, ProxyTable.NONE, PickleLimits.DEFAULT, seal).value();
    } catch (IOException | IllegalArgumentException ended) {
      // Python closes its answers before it prints the error.
      process.onExit().completeOnTimeout(process, LAST_WORDS_S, TimeUnit.SECONDS).join();
      close();
      throw UsageException.unusable("preflight", module, "Python has ended with the error above; correct that, or "
          + "run this where " + Terminal.PYTHON + " can import the module, and this version of the package holdfast");
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
