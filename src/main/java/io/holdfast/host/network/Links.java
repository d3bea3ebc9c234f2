package io.holdfast.host.network;

import io.holdfast.host.cluster.Membership.Seed;
import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.host.link.Transport.Refused;
import io.holdfast.host.network.LinkSocket.Kind;
import io.holdfast.host.network.Places.Listed;
import io.holdfast.host.network.Places.Place;
import io.holdfast.system.LruMap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of this node. It dials each voter that it knows of, and tells each node of the voters to which it has a
 * link. So one address is enough to find all. Runs on the core's thread, unless a method says otherwise.
 */
final class Links implements LinkSocket.SocketEvents {
  static final long TICK_MS = 250;
  /** Connections of others that have not greeted yet. One more displaces the oldest. */
  static final int MOST_STRANGERS = 64;
  private static final Logger log = LoggerFactory.getLogger(Links.class);
  /** After something has answered that is no host of this cluster. */
  private static final long PAUSE_MS = 2_000;
  private static final int TICKS_TO_TELL = 20;
  private static final int MOST_REMEMBERED = 10_000;

  /** Hears of links. */
  interface LinkEvents {
    /** Before any message is written to it. */
    void begun(Link link);

    void ended(String node, Throwable why);

    void received(String node, Buffer message);
  }

  /** What a node tells others. */
  private record Known(List<String> voters) {
    static Known read(Buffer frame) {
      JsonObject json = frame.toJsonObject();
      return new Known(json.getJsonArray("voters").stream().map(String.class::cast).toList());
    }

    Buffer write() {
      return JsonObject.of("voters", new JsonArray(voters), "former", false).toBuffer(); // 0.9 needs that field
    }
  }

  private final CoreThread core;
  private final LongSupplier nowMs;
  private final long startedMs;
  private final Greeting own;
  private final LinkSocket.Tls tls;
  private final Places places;
  private final Dialer dialer;
  private final LinkEvents events;
  private final long mostBytes;
  private final Map<String, Link> links = new ConcurrentHashMap<>(); // by their nodes
  private final Map<String, Known> heard = new HashMap<>(); // likewise
  private final Set<LinkSocket> sockets = new LinkedHashSet<>(); // the oldest first
  private final Map<LinkSocket, Place> dialed = new HashMap<>(); // until they have greeted
  /** By runs. A host that was paused for long sends again what it takes for lost. */
  private final Map<String, Long> receivedBefore = new LruMap<>(MOST_REMEMBERED);
  private final Map<String, Boolean> warned = new LruMap<>(MOST_STRANGERS);
  private Known told = new Known(List.of());
  private long numbers;
  private int ticks;
  private boolean isClosed;

  /** @param mostBytes that may wait for one node */
  Links(CoreThread core, LongSupplier nowMs, Greeting own, LinkSocket.Tls tls, Places places, long mostBytes,
      LinkEvents events) {
    this.core = core;
    this.nowMs = nowMs;
    this.own = own;
    this.tls = tls;
    this.places = places;
    this.mostBytes = mostBytes;
    this.events = events;
    startedMs = nowMs.getAsLong();
    dialer = new Dialer(core);
  }

  /** Where this node takes links, as {@link Places#hear} takes it. */
  String ownPlace() {
    return own.place();
  }

  /** Null if there is none. Callable from any thread. */
  Link to(String node) {
    return links.get(node);
  }

  /** The other nodes, in order. Callable from any thread. */
  List<String> nodes() {
    return links.keySet().stream().sorted().toList();
  }

  Future<Void> send(Link link, Buffer message) {
    return link.send(++numbers, message);
  }

  /** Call this every {@value #TICK_MS} ms. */
  void tick() {
    List.copyOf(sockets).forEach(LinkSocket::tick);
    for (Link link : List.copyOf(links.values())) {
      link.tick();
      hear(link.other.place());
      if (link.hasHungUp()) {
        end(link, new Refused("it has closed its connection"));
      } else if (link.hasTimedOut()) {
        end(link, new IOException("it is silent"));
      }
    }
    Known known = known();
    if (!known.equals(told) || ++ticks % TICKS_TO_TELL == 0) {
      told = known;
      links.values().forEach(link -> link.tell(Kind.HOSTS, known.write()));
      places.forgetOld(nowMs.getAsLong());
    }
    dial();
  }

  private Known known() {
    return new Known(links.values().stream().filter(link -> !link.needsConnection()).map(link -> link.other)
        .filter(other -> !other.listens().isEmpty()).map(Greeting::place).sorted().toList());
  }

  private void end(Link link, Throwable why) {
    links.remove(link.other.node());
    heard.remove(link.other.node());
    receivedBefore.put(link.other.run(), link.received);
    events.ended(link.other.node(), why);
    link.end(why);
  }

  void close() {
    isClosed = true;
    List.copyOf(links.values()).forEach(link -> end(link, new IOException("this node has left the cluster")));
    List.copyOf(sockets).forEach(LinkSocket::close);
  }

  // ---------------------------------------------------------------- what it has found

  /** In a list of hosts, a name with several addresses is one host with several networks. */
  List<Seed> seeds() {
    return places.listed.stream().flatMap(listed -> places.listed.size() == 1 ? seedsOf(listed).stream()
        : Stream.of(new Seed(listed.address, seedsOf(listed).stream().map(Seed::node).max(String::compareTo)
            .orElseThrow()))).toList();
  }

  private List<Seed> seedsOf(Listed listed) {
    return listed.among(Stream.concat(Stream.of(own), links.values().stream().map(link -> link.other)).toList());
  }

  /** Whether no host has answered, not even with the beginning of a handshake. */
  boolean isAlone() {
    return links.isEmpty() && sockets.stream().noneMatch(LinkSocket::hasTls);
  }

  boolean hasTriedAll() {
    return places.all().stream().allMatch(place -> place.wasTried || !isWanted(place));
  }

  /**
   * Why this host does not belong to those that were there before it. One that differs counts if it is older than all
   * that fit, or has a link to one of these. An address that is only remembered may be another cluster's by now.
   */
  Optional<String> refusal() {
    long oldestMs = links.values().stream().mapToLong(link -> link.startedMs).reduce(startedMs, Math::min);
    return places.all().stream().filter(place -> place.difference != null && place.startedMs < startedMs
            && (place.isListed() && place.startedMs < oldestMs && hasTriedAll()
                || heard.values().stream().anyMatch(known -> known.voters.contains(place.line()))))
        .findFirst().map(place -> NodeTraits.refusal(place.isListed() ? place.listed.address : place.address(),
            place.difference));
  }

  /** The address of a voter with another secret, if one is on this event bus or in {@code --join}. */
  Optional<String> otherCluster() {
    return places.all().stream()
        .filter(place -> NodeTraits.SECRET.equals(place.difference)
            && (place.isListed() || place.isAnnounced(nowMs.getAsLong())))
        .map(place -> place.isListed() ? place.listed.address : place.address()).findFirst();
  }

  // ---------------------------------------------------------------- connections

  /** See {@link Places#hear}. */
  void hear(String line) {
    places.hear(line, nowMs.getAsLong());
  }

  void dial() {
    List.copyOf(places.all()).stream()
        .filter(place -> !isClosed && !place.isDialed && nowMs.getAsLong() >= place.nextMs && isWanted(place))
        .forEach(this::dial);
  }

  private boolean isWanted(Place place) {
    if (place.isGuess) { // once its host is found, that says where it listens
      return seedsOf(place.listed).stream().anyMatch(seed -> seed.node().isEmpty());
    }
    if (places.mayBeOfAnotherCluster(place, nowMs.getAsLong())) {
      return !place.address().equals(own.listens()) && linksAt(place).allMatch(Link::needsConnection);
    }
    // A voter may have another address by now, or another name for this one.
    return !place.address().equals(own.listens()) && !place.voter.equals(own.voter())
        && Stream.concat(linksAt(place), links.values().stream().filter(link -> link.other.voter().equals(place.voter)))
            .allMatch(Link::needsConnection);
  }

  private Stream<Link> linksAt(Place place) {
    return links.values().stream().filter(link -> link.other.listens().equals(place.address()));
  }

  private void dial(Place place) {
    place.isDialed = true;
    dialer.resolve(place.host).compose(addresses -> connect(place, addresses)).onSuccess(channel -> {
      LinkSocket socket = LinkSocket.dialed(channel, place.isGuess ? place.listed.port : 0, tls, this);
      sockets.add(socket);
      dialed.put(socket, place);
      if (isClosed) {
        socket.close();
      }
    }).onFailure(why -> {
      tried(place, null, 0);
      if (Dialer.isRefusal(why)) {
        linksAt(place).filter(Link::needsConnection).toList().forEach(link -> end(link, new Refused(why.getMessage())));
      }
    });
  }

  /** Of several addresses, each attempt takes the next at which no host is known. */
  private Future<Channel> connect(Place place, List<InetAddress> addresses) {
    places.resolved(place.host, addresses);
    List<InetAddress> open = addresses.stream().filter(address -> !place.isGuess || isWanted(place)
        && seedsOf(place.listed).stream().noneMatch(seed -> !seed.node().isEmpty()
            && seed.address().equals(address.getHostAddress() + ":" + place.listed.port))).toList();
    return open.isEmpty() ? Future.failedFuture("its hosts are found")
        : dialer.connect(open.get(Math.floorMod(place.attempts++, open.size())), place.port);
  }

  private void tried(Place place, String difference, long pauseMs) {
    place.isDialed = false;
    place.wasTried = true;
    place.difference = difference;
    place.nextMs = nowMs.getAsLong() + pauseMs;
  }

  /** Takes a connection from the listener of the log. Callable from any thread. */
  void accept(SocketChannel connection) throws IOException {
    Channel channel;
    try {
      channel = new NioSocketChannel(connection);
    } catch (ChannelException closed) {
      throw new IOException(closed);
    }
    core.loop.execute(() -> { // in one task, or the first bytes could arrive before their reader
      core.loop.register(channel);
      accepted(channel);
    });
  }

  private void accepted(Channel channel) {
    List<LinkSocket> strangers = sockets.stream().filter(each -> !each.isDialer && each.other == null
        && each.channel.isOpen()).toList();
    if (strangers.size() >= MOST_STRANGERS) {
      strangers.get(0).close();
    }
    int clusterPort = Integer.parseInt(own.address().substring(own.address().lastIndexOf(':') + 1));
    LinkSocket socket = LinkSocket.accepted(channel, clusterPort, nowMs.getAsLong() - startedMs, own.write(), tls,
        this);
    sockets.add(socket);
    if (isClosed) {
      socket.close();
    }
  }

  private void greeted(LinkSocket socket, Greeting other) {
    Optional<String> difference = own.traits().difference(other.traits());
    Place place = dialed.remove(socket);
    if (place != null && !place.isListed() && !place.voter.equals(other.voter())) {
      places.forget(place); // it may belong to another cluster. If not, its own --join leads it here
      socket.close();
      return;
    } else if (place != null) {
      socket.write(Kind.GREETING, 0, own.write());
      tried(place, difference.orElse(null), difference.isPresent() || other.node().equals(own.node()) ? PAUSE_MS : 0);
      place.startedMs = nowMs.getAsLong() - socket.otherAgeMs;
    }
    difference.ifPresent(what -> warn(other.address(), what));
    if (difference.isPresent() || other.node().equals(own.node())) {
      socket.close();
      return;
    }
    links.values().stream().filter(link -> !link.other.run().equals(other.run())
            && (link.other.node().equals(other.node()) || link.other.address().equals(other.address())))
        .toList().forEach(former -> end(former, new Refused("its host has started again")));
    socket.other = other;
    socket.write(Kind.HOSTS, 0, known().write()); // first: the other must not serve before it knows
    Link link = links.get(other.node());
    if (link == null) {
      link = new Link(other, receivedBefore.getOrDefault(other.run(), 0L), mostBytes);
      links.put(other.node(), link);
      hear(other.place());
      events.begun(link);
    }
    link.startedMs = place == null ? link.startedMs : place.startedMs;
    link.add(socket);
  }

  private void warn(String address, String difference) {
    if (warned.put(address + difference, true) == null) {
      log.warn(NodeTraits.warning(address, difference));
    }
  }

  /** Null if that link has ended. */
  private Link of(LinkSocket socket) {
    Link link = socket.other == null ? null : links.get(socket.other.node());
    return link != null && link.other.run().equals(socket.other.run()) ? link : null;
  }

  @Override
  public void received(LinkSocket socket, Kind kind, long number, Buffer body) {
    Link link = of(socket);
    if (socket.other == null && kind == Kind.GREETING && socket.channel.isOpen()) {
      greeted(socket, Greeting.read(body));
    } else if (link == null) {
      socket.close();
    } else if (kind == Kind.MESSAGE && link.arrives(number, body.length())) {
      core.dispatch(() -> events.received(link.other.node(), body));
    } else if (kind == Kind.HEARTBEAT) {
      link.confirmed(number);
    } else if (kind == Kind.HOSTS) {
      Known known = Known.read(body);
      heard.put(link.other.node(), known);
      known.voters.forEach(this::hear);
      dial();
    }
  }

  @Override
  public void writable(LinkSocket socket) {
    Optional.ofNullable(of(socket)).ifPresent(Link::write);
  }

  @Override
  public void closed(LinkSocket socket) {
    sockets.remove(socket);
    Place place = dialed.remove(socket);
    if (place != null) { // a host that has had a link may be paused, or cut off
      tried(place, socket.hasOtherSecret() ? NodeTraits.SECRET : null, linksAt(place).count() > 0 ? 0 : PAUSE_MS);
      place.startedMs = nowMs.getAsLong() - socket.otherAgeMs;
    }
    if (socket.hasOtherSecret() && socket.channel.remoteAddress() instanceof InetSocketAddress from) {
      warn(from.getAddress().getHostAddress(), NodeTraits.SECRET);
    }
    Link link = of(socket);
    if (link != null) {
      link.remove(socket);
      dial(); // a refusal tells at once that its process has ended
    }
  }
}
