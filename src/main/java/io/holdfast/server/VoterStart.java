package io.holdfast.server;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.VoterForm;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Finds what the settings of a voter leave out, before its host starts: the secret, the key and the address. The host
 * then starts as if they had been given. {@link SecretPoll} has the rules. Runs on the server's context.
 */
final class VoterStart {
  private static final long POLL_MS = 250;
  /** Another node may be about to deploy a voter that has a secret. */
  private static final int POLLS_TO_SEARCH = 8;
  /** Voters never start at the same moment, so a short wait is no news. */
  private static final int QUIET_POLLS = 28;

  private final Context context;
  private final Settings settings;
  private final Terminal terminal;
  private final Supplier<String> newSecret;
  private final SecretExchange exchange;
  private final Promise<Void> agreed = Promise.promise();
  private final Promise<Void> outvoted = Promise.promise();
  private final Set<String> askers = new HashSet<>(); // since the latest poll began
  private Future<?> startOver;
  private VoterDirectory directory; // null unless it is open
  private Optional<String> stored = Optional.empty();
  private boolean isBound; // to the stored secret, by the objects beside it
  private Standing own;
  private Future<?> storing = Future.succeededFuture();
  private int polls;
  private String said = "";
  private String host; // null if the address is given
  private volatile Endpoint address; // likewise
  private volatile String secretFile; // null if the secret is given
  private volatile ClusterJournal journal; // null until the host has one

  VoterStart(Context context, Settings settings, Terminal terminal, Supplier<String> newSecret) {
    this.context = context;
    this.settings = settings;
    this.terminal = terminal;
    this.newSecret = newSecret;
    exchange = new SecretExchange(context, settings.text(Setting.CLUSTER_NAME));
  }

  /**
   * Waits for the other voters without a time limit. Call {@link #close} in any case.
   *
   * @param over completes when the host has started, or is told to stop
   */
  Future<?> run(Future<?> over) {
    startOver = over;
    return blocking(this::openDirectory)
        .compose(isSettled -> !VoterForm.agreesOnSecret(settings) ? Future.succeededFuture() : agree(isSettled))
        .compose(hasSecret -> blocking(this::chooseAddress))
        .compose(chosen -> closeDirectory());
  }

  /** Returns true if the directory has a secret and a key that it must keep. */
  private boolean openDirectory() throws IOException {
    ServeInput.read(settings, terminal); // a wrong setting must not wait for the other voters
    if (VoterForm.choosesAddress(settings)) {
      host = ClusterSettings.hostOfBus(settings,
          ((VertxInternal) context.owner()).clusterManager().getNodeInfo().host());
    }
    directory = new VoterDirectory(settings, terminal);
    if (!VoterForm.agreesOnSecret(settings)) {
      return false;
    }
    secretFile = directory.secretFile().toString();
    stored = directory.secret();
    own = new Standing(exchange.node(), expected() > 0 && !settings.flag(Setting.IN_MEMORY), directory.log(),
        directory.hasOwnKey(), null, null);
    isBound = stored.isPresent() && directory.hasObjects();
    return isBound && directory.hasOwnKey();
  }

  private int expected() {
    return settings.count(Setting.CLUSTER_EXPECT);
  }

  // ---------------------------------------------------------------- the secret

  private Future<Void> agree(boolean isSettled) {
    startOver.onComplete(over -> agreed.tryFail(new Unavailable("Vert.x was closed while the host started")));
    exchange.open(this::answer).onFailure(agreed::tryFail).onSuccess(listed -> {
      if (isSettled && !startOver.isComplete()) {
        settle(stored.get(), own.log(), () -> directory.keep(stored.get()));
      } else {
        poll();
      }
    });
    return agreed.future();
  }

  /** Nobody hears of a secret before it is on the disk, or hears that there is none while it is being written. */
  private Future<Standing> answer(String asker) {
    if (!own.hasSecret()) {
      askers.add(asker);
    }
    return storing.map(done -> standing());
  }

  private Standing standing() {
    ClusterJournal log = journal;
    return log != null && log.hasVoted() && !log.cluster().isEmpty() ? own.inCluster(log.cluster()) : own;
  }

  private void poll() {
    if (isPolling()) {
      askers.clear();
      exchange.poll(standing()).onSuccess(this::decide)
          .onFailure(why -> say("waiting for the cluster manager, which does not list the other hosts: " + why, true))
          .eventually(() -> storing).onComplete(done -> pollLater());
    }
  }

  private void pollLater() {
    if (isPolling()) {
      context.owner().setTimer(POLL_MS, timer -> poll());
    }
  }

  /** A secret is not final until a log has begun with it. */
  private boolean isPolling() {
    return !startOver.isComplete() && !agreed.future().failed() && !(own.hasSecret() && standing().hasLog());
  }

  private void decide(SecretPoll poll) {
    boolean hasSearched = ++polls > POLLS_TO_SEARCH;
    Optional<Standing> offer = poll.offer(stored).filter(other -> !isBound || other.secret().equals(stored.get()));
    if (!isPolling()) {
      return;
    } else if (own.hasSecret()) {
      if (poll.isOutvoted()) {
        outvoted.tryFail(new Denied("other voters have begun the cluster while this host was cut off from them; start "
            + "it again, and it joins them"));
      }
    } else if (offer.isPresent()) {
      settle(offer.get().secret(), own.hasLog() ? own.log() : offer.get().log(), () -> directory.take(offer.get()));
    } else if (poll.letsDraw(expected()) && (hasSearched || poll.isOfAllNodes()) && hasAskedAllAskers(poll)) {
      String secret = stored.orElseGet(newSecret);
      settle(secret, own.log(), () -> directory.keep(secret));
    } else if (polls > QUIET_POLLS) {
      Optional<String> obstacle = poll.obstacle(VoterForm.spelling(settings, Setting.CLUSTER_SECRET));
      say(obstacle.map("this host cannot start yet: "::concat).orElse(poll.awaited(expected())), obstacle.isPresent());
    }
  }

  /** A host that has come during the poll has heard that this one has no secret, and may draw one, too. */
  private boolean hasAskedAllAskers(SecretPoll poll) {
    return poll.others().stream().map(Standing::node).toList().containsAll(askers);
  }

  private void settle(String secret, String log, Callable<AuthKey> keep) {
    storing = blocking(keep).<Void>map(key -> {
      own = own.inCluster(log).with(secret, directory.isKeyGiven() ? null : key.asGiven());
      return null;
    }).onSuccess(agreed::tryComplete).onFailure(agreed::tryFail);
  }

  private void say(String line, boolean needsOperator) {
    if (!line.equals(said) && needsOperator) {
      LogLevels.logger("Server").warn("{}", line);
    } else if (!line.equals(said)) {
      terminal.say(line);
    }
    said = line;
  }

  // ---------------------------------------------------------------- the host

  /** Last, so that the port is unlikely to be taken before the host listens there. */
  private Void chooseAddress() throws IOException {
    if (host != null) {
      address = new Endpoint(host, settings.value(Setting.CLUSTER_LOG_PORT) instanceof Long given && given > 0
          ? given.intValue() : directory.port(host));
    }
    return null;
  }

  /** Adds what was found to the same settings, read again. Callable from any thread. */
  Settings complete(Settings read) {
    read.override(Setting.CLUSTER, address == null ? null : address.toString(), VoterForm.CHOSEN_ADDRESS);
    read.override(Setting.CLUSTER_SECRET, secretFile, read.source(Setting.DATA));
    return read;
  }

  /** Takes note of the host before it starts. */
  void opened(HostSetup setup) {
    journal = setup.journal() instanceof ClusterJournal log ? log : null;
    if (own != null) {
      setup.cluster().orElseThrow().options().setAgreedSecret();
    }
    if (own != null && own.hasLog()) {
      setup.cluster().orElseThrow().options().setJoinsOnly();
    }
  }

  /** Fails if the host waits in vain, because the cluster has begun with another secret. Never succeeds. */
  Future<Void> outvoted() {
    return outvoted.future();
  }

  Future<Void> close() {
    return new StopSteps().await(exchange::close).await(() -> storing.otherwiseEmpty()).await(this::closeDirectory)
        .done();
  }

  private Future<?> closeDirectory() {
    VoterDirectory open = directory;
    directory = null;
    return open == null ? Future.succeededFuture() : blocking(() -> {
      open.close();
      return null;
    });
  }

  private <T> Future<T> blocking(Callable<T> task) {
    return OwnThreads.HOST.run(context, task);
  }
}
