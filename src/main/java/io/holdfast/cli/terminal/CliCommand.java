package io.holdfast.cli.terminal;

import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** A command whose options picocli has filled in. */
@ApiStatus.Internal
public interface CliCommand {

  /**
   * Runs the command.
   *
   * @return the exit code. Fails with {@link UsageException} if the user must change something, with
   *     {@link NoConnection} if no host can be reached, and with anything else for a defect
   */
  Future<Integer> run(Terminal terminal);
}
