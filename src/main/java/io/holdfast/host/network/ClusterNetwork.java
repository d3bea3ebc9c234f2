package io.holdfast.host.network;

import io.holdfast.host.ClusterOptions;
import io.holdfast.host.cluster.Membership;
import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.host.hazelcast.ClusterMembers;
import io.holdfast.host.hazelcast.HazelcastMember;
import io.holdfast.host.link.BusTransport;
import io.holdfast.host.link.ContextClock;
import io.holdfast.host.link.Outbox;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.write.ReplicatedLog.Note;
import io.holdfast.object.Clock;
import io.holdfast.system.LruMap;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a node with a secret finds and reaches the others: on its {@link Links}, and on the event bus if there is no
 * link. That is so for two nodes of which neither has a log, and for a moment when Hazelcast has found a voter that no
 * address led to. Runs on the core's thread, but for what the interfaces allow.
 *
 * <p>On a Vert.x instance that the application has made, a node has only its links. That event bus does not know the
 * cluster's secret, so it carries nothing between hosts but the addresses of {@link BusDiscovery}. Its nodes without
 * the secret are guests, which have {@link BusLinks}.
 */
@ApiStatus.Internal
public final class ClusterNetwork implements Transport {
  private static final Logger log = LoggerFactory.getLogger(ClusterNetwork.class);
  /** Hazelcast takes seconds of processor time, so it waits until the host is ready, or seems to need it. */
  private static final int TICKS_ALONE = 12;
  private static final int TICKS_TO_HAZELCAST = 40;
  private static final long LONGEST_SWITCH_MS = 2_000;
  /** So many may wait for one node. */
  static final long MOST_BYTES = Math.max(4L * Outbox.LONGEST_FRAME, Runtime.getRuntime().maxMemory() / 8);
  private static final int MOST_GONE = 1_000;

  private final CoreThread clock;
  private final Scheduler busThread; // one of Vert.x, on which the event bus can open connections
  private final ClusterOptions options;
  private final HazelcastMember hazelcast; // null if this node has only links
  private final BusDiscovery discovery; // null unless the application has a clustered event bus of its own
  private final BusLinks guests; // likewise
  private final ClusterJournal journal; // null if this node has no log
  private final String nodeId;
  private final String address;
  private final Places places;
  private final BusTransport bus;
  private final BusWatch watch;
  private final Set<String> onBus = new HashSet<>(); // nodes whose latest message from here has taken that way
  /** Nodes whose link has ended. Hazelcast notices that later, and a hello on the bus would hold up the next. */
  private final Map<String, Throwable> gone = Collections.synchronizedMap(new LruMap<>(MOST_GONE));
  private volatile Links links; // null until it listens
  private volatile ClusterMembers members; // null until Hazelcast has joined
  private volatile Runnable changed = () -> { };
  private volatile Optional<String> otherCluster = Optional.empty();
  private BiConsumer<String, Buffer> receiver;
  private Clock.Timer ticker = () -> { };
  private List<String> stored = List.of();
  private int ticks;
  private boolean isClosed;

  /** @param journal null if this node has no log */
  public ClusterNetwork(VertxInternal vertx, HazelcastMember hazelcast, ClusterJournal journal) {
    this(CoreThread.of(vertx), hazelcast.options(), hazelcast.getNodeId(), journal, hazelcast);
  }

  /** The network of a node that has only links. */
  public ClusterNetwork(CoreThread clock, ClusterOptions options, String nodeId, ClusterJournal journal) {
    this(clock, options, nodeId, journal, null);
  }

  private ClusterNetwork(CoreThread clock, ClusterOptions options, String nodeId, ClusterJournal journal,
      HazelcastMember hazelcast) {
    this.clock = clock;
    this.options = options;
    this.nodeId = nodeId;
    this.journal = journal;
    this.hazelcast = hazelcast;
    busThread = new ContextClock(clock.vertx.createEventLoopContext());
    address = hazelcast == null ? options.getHost() + ":" + options.getPort() : hazelcast.address();
    places = new Places(options);
    discovery = hazelcast == null && clock.vertx.isClustered()
        ? new BusDiscovery(clock, busThread, options.getName(), places) : null;
    guests = discovery == null ? null : new BusLinks(clock.vertx, clock,
        new ContextClock(BusTransport.readingContext(clock.vertx)),
        new Greeting(nodeId, nodeId, address, "", "", "", new NodeTraits(Map.of())), this::mayBeGuest, MOST_BYTES,
        new BusLinks.NodeEvents(() -> changed.run(), (node, message) -> receiver.accept(node, message)));
    bus = new BusTransport(clock.vertx, nodeId);
    watch = new BusWatch(clock::nowMs);
  }

  public Membership members() {
    return new Found();
  }

  @Override
  public Future<Void> listen(BiConsumer<String, Buffer> next) {
    boolean isFirst = receiver == null;
    receiver = next;
    Future<Void> registered = hazelcast == null ? Future.succeededFuture() : onBusThread(() ->
        bus.listen((node, message) -> clock.run(() -> receivedOnBus(node, message))));
    if (guests != null) { // voters do not wait for the cluster manager
      guests.listen().onFailure(e -> log.warn("nodes without a host may not reach this one, because the event bus "
          + "has not registered its address ({}); check the cluster manager, and restart this node", e.toString()));
    }
    return !isFirst ? registered : clock.blocking(this::makeLinks).compose(made -> {
      open(made);
      return registered;
    });
  }

  private <T> Future<T> onBusThread(Supplier<Future<T>> task) {
    return clock.here(busThread.ask(task));
  }

  private Links makeLinks() throws IOException {
    String numeric = InetAddress.getByName(options.getHost()).getHostAddress()
        + address.substring(address.lastIndexOf(':'));
    Greeting own = new Greeting(nodeId, UUID.randomUUID().toString(), address, numeric,
        journal == null ? "" : journal.host() + ":" + journal.port(), journal == null ? "" : journal.id(),
        hazelcast == null ? NodeTraits.of(options).withLinksOnly() : NodeTraits.of(options));
    return new Links(clock, clock::nowMs, own, new LinkSocket.Tls(options.getIdentity().sslContext(),
        OwnThreads.HOST.executor()), places, MOST_BYTES, new Events());
  }

  private void open(Links made) {
    if (isClosed) {
      return;
    }
    links = made;
    if (journal != null) {
      journal.passLinksTo(made::accept);
      stored = journal.note(Note.HOSTS);
      if (!stored.isEmpty() && stored.get(0).equals(whoStores())) {
        stored.stream().skip(1).forEach(line -> places.hear(line, clock.nowMs()));
      }
    }
    if (hazelcast != null) {
      listenToHazelcast();
    } else if (discovery != null) {
      discovery.open(journal == null ? "" : made.ownPlace());
    }
    ticker = clock.every(Links.TICK_MS, this::tick);
    made.dial();
  }

  private void listenToHazelcast() {
    hazelcast.joined().onSuccess(member -> clock.run(() -> {
      if (!isClosed) {
        members = new ClusterMembers(clock.vertx, member);
        members.listen(() -> changed.run()).onComplete(listening -> changed.run());
      }
    }));
  }

  /** A copy of the data directory that is started elsewhere must not look for the hosts of the original. */
  private String whoStores() {
    return address + " joins " + String.join(",", options.getSeeds());
  }

  private void tick() {
    links.tick();
    otherCluster = links.otherCluster();
    if (hazelcast != null) {
      watchHazelcast();
    } else if (discovery != null) {
      discovery.tick(links.nodes().isEmpty());
    }
    List<String> heard = Stream.concat(Stream.of(whoStores()), places.heard().stream()).toList();
    if (journal != null && heard.size() > 1 && !heard.equals(stored)) {
      stored = heard;
      journal.note(Note.HOSTS, heard).onFailure(e -> log.debug("the addresses of the hosts were not stored", e));
    }
  }

  private void watchHazelcast() {
    if (++ticks >= (links.isAlone() ? TICKS_ALONE : TICKS_TO_HAZELCAST) || options.getFile() != null) {
      hazelcast.begin();
    }
    List<String> found = members == null ? List.of() : members.nodes();
    onBus.retainAll(found);
    watch.look(hazelcast.trouble().or(() -> links.nodes().stream().filter(node -> members != null
        && !found.contains(node)).map(links::to).filter(link -> !link.other.traits().hasLinksOnly()).findFirst()
        .map(link -> "it does not reach the host at " + link.other.address())));
  }

  @Override
  public Future<Void> send(String node, Buffer message) {
    Link link = linkTo(node);
    Throwable why = link == null ? gone.get(node) : null;
    if (link != null) {
      return isGuest(node) ? guests.send(link, message) : links.send(link, message);
    } else if (why != null || hazelcast == null || hazelcast.getHazelcastInstance() == null) {
      return Future.failedFuture(why != null ? why : new IOException("there is no link to it"));
    }
    onBus.add(node);
    return onBusThread(() -> bus.send(node, message));
  }

  private Link linkTo(String node) {
    return isGuest(node) ? guests.to(node) : links == null ? null : links.to(node);
  }

  @Override
  public boolean isGuest(String node) {
    return guests != null && guests.hasMet(node);
  }

  private boolean mayBeGuest(String node) {
    return links != null && !node.equals(nodeId) && links.to(node) == null && !gone.containsKey(node);
  }

  /** What comes on the bus after the link has brought something is late, and would break the order. */
  private void receivedOnBus(String node, Buffer message) {
    Link link = linkTo(node);
    if (link == null || !link.hasDelivered()) {
      gone.remove(node);
      receiver.accept(node, message);
    }
  }

  @Override
  public boolean isSilent(String node) {
    Link link = linkTo(node);
    return link != null && link.isSilent();
  }

  @Override
  public boolean isFull(String node) {
    Link link = linkTo(node);
    return link != null && link.isFull();
  }

  @Override
  public Future<Void> close() {
    isClosed = true;
    return new StopSteps().run(() -> ticker.stop()).run(() -> Optional.ofNullable(links).ifPresent(Links::close))
        .await(() -> onBusThread(bus::close))
        .await(() -> discovery == null ? Future.succeededFuture() : discovery.close())
        .await(() -> guests == null ? Future.succeededFuture() : clock.ask(guests::close))
        .await(() -> members == null ? Future.succeededFuture() : members.close().otherwiseEmpty()).done();
  }

  private final class Events implements Links.LinkEvents {
    @Override
    public void begun(Link link) {
      gone.remove(link.other.node());
      if (guests != null) {
        guests.forget(link.other.node());
      }
      if (onBus.remove(link.other.node())) {
        link.hold(true);
        clock.atMost(LONGEST_SWITCH_MS, onBusThread(() -> bus.flush(link.other.node())))
            .onComplete(arrived -> clock.run(() -> link.hold(false)));
      }
      changed.run();
    }

    @Override
    public void ended(String node, Throwable why) {
      gone.put(node, why);
      changed.run();
    }

    @Override
    public void received(String node, Buffer message) {
      receiver.accept(node, message);
    }
  }

  private final class Found implements Membership {
    @Override
    public List<String> nodes() {
      return Stream.of(members == null ? List.<String>of() : members.nodes(), List.of(nodeId),
          links == null ? List.<String>of() : links.nodes(), guests == null ? List.<String>of() : guests.nodes())
          .flatMap(List::stream).distinct().filter(node -> !gone.containsKey(node)).toList();
    }

    @Override
    public List<Seed> seeds() {
      return links.seeds();
    }

    @Override
    public boolean hasSearched() {
      return links != null && links.hasTriedAll()
          && (hazelcast == null || members != null || !hazelcast.joined().succeeded());
    }

    /** A host that has not answered may have another port for its log. */
    @Override
    public boolean hasSearchedAll() {
      if (hazelcast == null) {
        return !options.joinsOnly() && (discovery == null || discovery.hasSearched());
      }
      List<Seed> seeds = seeds();
      if (options.getFile() == null && places.listed.size() == options.getSeeds().size()
          && seeds.stream().noneMatch(seed -> seed.node().isEmpty())) {
        return true;
      }
      hazelcast.begin();
      return members != null;
    }

    @Override
    public void met(String voter, String host, int port) {
      places.hear(host + ":" + port + " " + voter, clock.nowMs());
    }

    @Override
    public String ownAddress() {
      return address;
    }

    @Override
    public Optional<String> refusal() {
      return links.refusal().or(() -> hazelcast == null ? Optional.empty() : members != null ? members.refusal()
          : Optional.ofNullable(hazelcast.joined().cause()).map(why -> "Hazelcast cannot start with "
              + options.getFile() + " (" + why.getMessage() + "); mend that file"));
    }

    @Override
    public Optional<String> otherCluster() {
      return otherCluster;
    }

    @Override
    public Optional<String> problem() {
      return watch.problem();
    }

    @Override
    public Future<Void> listen(Runnable listener) {
      changed = listener;
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
      return listen(() -> { });
    }
  }
}
