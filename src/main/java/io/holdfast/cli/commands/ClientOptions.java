package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.LiteralText;
import io.holdfast.cli.terminal.NoConnection;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.CommandLoop;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that talks to a host, and the connection they describe. */
final class ClientOptions {
  /**
   * The session ends with the connection. A command that Ctrl-C ended never comes back: with a lease, its waiting call
   * could still take the next item, and the item would be lost.
   */
  private static final long LEASE_MS = 0;
  /** An attempt to connect that fails after so long has met silence, and no refusal. */
  private static final long SILENCE_NANOS = 4_000_000_000L;
  private static final int ATTEMPTS_OF_DIAGNOSIS = 4;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--at", paramLabel = "HOST:PORT", defaultValue = "127.0.0.1:7870",
      description = "The address of the host's bridge (default ${DEFAULT-VALUE}), or those of several hosts of a "
          + "cluster, separated by commas.")
  private String at;

  @Option(names = "--authkey-file", paramLabel = "FILE",
      description = "The file with the key (default: the variable HOLDFAST_AUTHKEY, else data/authkey).")
  private String authkeyFile;

  @Option(names = "--user", paramLabel = "NAME",
      description = "Connect as this user. The key must be the user's, from --authkey-file or HOLDFAST_AUTHKEY.")
  private String user;

  @Mixin
  private ClientTls tls = new ClientTls();

  @Option(names = "--json", description = "Print results and errors as JSON.")
  private boolean json;

  private String data = "data";
  private int attempts = 1;

  /**
   * For a command that looks at a host in trouble. A user's code may block one of its event loops, and they take new
   * connections in turn. So a connection that gets no answer is followed by another.
   */
  ClientOptions diagnosing() {
    attempts = ATTEMPTS_OF_DIAGNOSIS;
    return this;
  }

  /** Says where the host keeps its key, unless an option or a variable gives one. */
  ClientOptions ofHostIn(String directory) {
    data = directory;
    return this;
  }

  /** The address of the host. */
  String at() {
    return at;
  }

  /** Null if the command connects as a user. */
  byte[] sharedKey(Terminal terminal) {
    return user == null ? AuthKey.ofClient(terminal, authkeyFile, data, null).bytes() : null;
  }

  boolean isUser() {
    return user != null;
  }

  boolean json() {
    return json;
  }

  /** A line with values in it as JSON. A person sees the text of a UUID or a date, and a script gets its tag. */
  String shown(Terminal terminal, String line) {
    return terminal.onScreen() && !json ? LiteralText.untagged(line) : line;
  }

  /** Connects, runs the conversation and disconnects. If the host refuses something, prints why. */
  Future<Integer> converse(Terminal terminal, Function<SharedObjects, Future<Integer>> conversation) {
    return converse(terminal, (vertx, objects) -> conversation.apply(objects));
  }

  /** The same for a conversation that needs timers. */
  Future<Integer> converse(Terminal terminal, BiFunction<Vertx, SharedObjects, Future<Integer>> conversation) {
    Function<Vertx, Future<SharedObjects>> connection = connection(terminal, 0);
    Vertx vertx = Vertx.vertx(CommandLoop.options());
    return connection.apply(vertx)
        .compose(objects -> conversation.apply(vertx, objects).eventually(objects::close))
        .eventually(vertx::close)
        .recover(failure -> failure instanceof HoldfastException refused
            ? Future.succeededFuture(say(terminal, refused)) : Future.failedFuture(failure));
  }

  /**
   * Connects, for a command that outlives its connections. Fails with {@link NoConnection}.
   *
   * @param earlier how often it has connected before: each time, another of the hosts is tried first
   */
  Future<SharedObjects> connect(Terminal terminal, Vertx vertx, int earlier) {
    return connection(terminal, earlier).apply(vertx);
  }

  /** Checks the options, and returns what connects. */
  private Function<Vertx, Future<SharedObjects>> connection(Terminal terminal, int earlier) {
    List<Endpoint> hosts = new ArrayList<>(hostsOf(at));
    Collections.rotate(hosts, -earlier);
    Endpoint host = hosts.get(0);
    String all = hosts.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    tls.check(terminal);
    AuthKey key = AuthKey.ofClient(terminal, authkeyFile, data, user);
    BridgeAddress address = BridgeAddress.of(host.host(), host.port(), key.bytes()).withLeaseMs(LEASE_MS)
        .withOthers(hosts.stream().skip(1).map(other -> new BridgeAddress.Other(other.host(), other.port())).toList())
        .withName(command.qualifiedName() + " " + ProcessHandle.current().pid());
    if (user != null) {
      address = address.withUser(user);
    }
    BridgeAddress complete = tls.addTo(address, terminal);
    return vertx -> connect(vertx, complete, attempts)
        .recover(failure -> Future.failedFuture(new NoConnection(failure instanceof Denied
            ? all + " denies this client: " + failure.getMessage() + " (" + key + "; give the "
                + (user == null ? "host's" : "user's") + " key file with --authkey-file)"
            : "cannot connect to " + all + " (" + failure.getMessage()
                + "); start a host there with 'holdfast serve', or give another address with --at HOST:PORT")));
  }

  private static Future<SharedObjects> connect(Vertx vertx, BridgeAddress address, int attempts) {
    long began = System.nanoTime();
    return SharedObjects.connect(vertx, address).recover(failure ->
        attempts > 1 && failure instanceof Unavailable && System.nanoTime() - began > SILENCE_NANOS
            ? connect(vertx, address, attempts - 1) : Future.failedFuture(failure));
  }

  private int say(Terminal terminal, HoldfastException failure) {
    if (json) {
      JsonObject line = new JsonObject().put("error", failure.code().label()).put("code", failure.code().number());
      if (failure instanceof Failed failed) {
        line.put("type", failed.type());
      }
      terminal.err().println(line.put("message", failure.getMessage()).encode());
    } else {
      terminal.say(Terminal.oneLine(failure.toString()));
    }
    return ExitCode.FAILED;
  }

  /** Reads the value of {@code --at}. */
  static List<Endpoint> hostsOf(String at) {
    return Stream.of(at.split(",", -1))
        .map(each -> Endpoint.connecting(at.contains(",") ? each.strip() : each, "--at")).toList();
  }
}
