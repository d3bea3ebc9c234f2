package io.holdfast.host.network;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.TlsChannels.assertEncryptsInSlices;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.ClusterOptions;
import io.holdfast.host.cluster.Membership.Seed;
import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.host.link.Transport.Refused;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Real sockets with TLS. The tests give the ticks and the time. */
@LongTest
class LinksTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int MOST_BYTES = 4 << 20;
  private static final ClusterOptions OURS = options("the secret of them all");

  private final Vertx vertx = Vertx.vertx();
  private final CoreThread core = CoreThread.of(vertx);
  private final AtomicLong nowMs = new AtomicLong();
  private final List<AutoCloseable> open = new ArrayList<>();

  private static ClusterOptions options(String secret) {
    return new ClusterOptions(LOOPBACK, 0, secret.getBytes(StandardCharsets.UTF_8));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    await(vertx.close(), "the end of Vert.x");
  }

  private final class LinkedNode implements Links.LinkEvents {
    private final String id;
    private final ServerSocketChannel port = ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
    private final Links links;
    private final Thread listener;
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Map<String, Throwable> ended = new ConcurrentHashMap<>();

    LinkedNode(String id, ClusterOptions options, boolean listens) throws IOException {
      this.id = id;
      nowMs.addAndGet(1_000);
      links = new Links(core, nowMs::get, new Greeting(id, id, seed(), seed(), listens ? address() : "", id,
          NodeTraits.of(options)), new LinkSocket.Tls(options.getIdentity().sslContext(), Runnable::run),
          new Places(options), MOST_BYTES, this);
      listener = new Thread(this::accept, "listener of " + id);
      listener.setDaemon(true);
      listener.start();
      open.add(this::kill);
    }

    private void accept() {
      try {
        while (true) {
          SocketChannel next = port.accept();
          next.socket().getInputStream().read();
          links.accept(next);
        }
      } catch (IOException closed) {
        // the test is over
      }
    }

    int port() {
      return port.socket().getLocalPort();
    }

    String address() {
      return LOOPBACK + ":" + port();
    }

    /** Its address in {@code --join}. */
    String seed() {
      return LOOPBACK + ":" + (port() - 660);
    }

    void dial(LinkedNode other) {
      dial(other.address() + " " + other.id);
    }

    void dial(String place) {
      run(() -> {
        links.hear(place);
        links.dial();
      });
    }

    void tick(int ticks) {
      run(() -> IntStream.range(0, ticks).forEach(each -> links.tick()));
    }

    Future<Void> send(LinkedNode to, Buffer message) {
      return ask(() -> links.send(links.to(to.id), message));
    }

    void kill() throws IOException {
      port.close();
      listener.interrupt(); // the kernel takes connections until this thread has left accept()
      until("the end of the listener", () -> !listener.isAlive());
      run(links::close);
    }

    @Override
    public void begun(Link link) {
      ended.remove(link.other.node());
    }

    @Override
    public void ended(String node, Throwable why) {
      ended.put(node, why);
    }

    @Override
    public void received(String node, Buffer message) {
      received.add(message.length() > 100 ? message.length() + " bytes" : message.toString());
    }
  }

  /** Lies between two nodes, and can stop to pass on what they send. */
  private final class Relay {
    private final List<NetSocket> sockets = new CopyOnWriteArrayList<>();
    private final NetClient client = vertx.createNetClient();
    private final NetServer server;
    private final String place;

    Relay(LinkedNode to) {
      server = await(vertx.createNetServer().connectHandler(in -> {
        in.pause();
        client.connect(to.port(), LOOPBACK).onSuccess(out -> {
          sockets.addAll(List.of(in.handler(out::write), out.handler(in::write)));
          in.resume();
        });
      }).listen(0, LOOPBACK), "a relay");
      place = LOOPBACK + ":" + server.actualPort() + " " + to.id;
    }
  }

  private LinkedNode voter(String id) throws IOException {
    return new LinkedNode(id, OURS, true);
  }

  private <T> T ask(Supplier<T> question) {
    return await(core.ask(() -> Future.succeededFuture(question.get())), "the core's thread");
  }

  private void run(Runnable task) {
    ask(() -> {
      task.run();
      return null;
    });
  }

  private void untilLinked(LinkedNode one, LinkedNode other) {
    until("a link", () -> one.links.to(other.id) != null && other.links.to(one.id) != null);
  }

  private static Buffer text(Object text) {
    return Buffer.buffer(text.toString());
  }

  @Test
  void oneAddressIsEnoughToFindAllVoters() throws IOException {
    LinkedNode first = voter("first");
    LinkedNode second = voter("second");
    second.dial(first);
    untilLinked(first, second);
    LinkedNode program = new LinkedNode("program", new ClusterOptions(OURS).addSeed("localhost:"
        + (first.port() - 660)).addSeed("127.0.0.1-9"), false);
    assertThat(ask(program.links::hasTriedAll)).isFalse();
    program.tick(1);

    untilLinked(program, second);
    second.send(program, text("back on its connection"));
    until("the message", () -> program.received.contains("back on its connection"));
    assertThat(ask(program.links::seeds)).extracting(Seed::node).containsExactly("first");
    assertThat(ask(program.links::hasTriedAll)).isTrue();
  }

  @Test
  void messagesArriveOnceAndInOrderWhenANewConnectionReplacesASilentOne() throws IOException {
    LinkedNode sender = voter("sender");
    LinkedNode receiver = new LinkedNode("receiver", OURS, false); // so the relay is the only way there
    Relay relay = new Relay(receiver);
    sender.dial(relay.place);
    untilLinked(sender, receiver);
    sender.send(receiver, text(0));
    until("the first message, which is not confirmed", () -> receiver.received.size() == 1);

    relay.sockets.forEach(NetSocket::pause);
    IntStream.range(1, 50).forEach(number -> sender.send(receiver, text(number)));
    sender.tick(Link.TICKS_TO_DOUBT - 1);
    assertThat(sender.links.to("receiver").isSilent()).isFalse();
    sender.tick(1);
    until("all messages", () -> receiver.received.size() >= 50);
    relay.sockets.forEach(NetSocket::resume);
    sender.send(receiver, text(50));

    until("the last message", () -> receiver.received.contains("50"));
    assertThat(receiver.received).isEqualTo(IntStream.rangeClosed(0, 50).mapToObj(String::valueOf).toList());
    receiver.tick(1);
    until("the confirmation", () -> ask(sender.links.to("receiver")::bytes) == 0);
    assertThat(relay.sockets).as("both ends of two connections").hasSize(4);
  }

  @Test
  void aNodeThatWasTakenForDeadDeliversNothingTwice() throws IOException {
    LinkedNode paused = new LinkedNode("paused", OURS, false);
    LinkedNode other = voter("other");
    Relay relay = new Relay(other);
    paused.dial(relay.place);
    untilLinked(paused, other);
    paused.send(other, text("once"));
    until("the message", () -> other.received.size() == 1);
    relay.sockets.forEach(NetSocket::pause);
    other.tick(Link.TICKS_TO_END);
    assertThat(other.ended.get("paused")).hasMessage("it is silent");

    paused.tick(Link.TICKS_TO_DOUBT);
    paused.send(other, text("next"));
    until("the next message", () -> other.received.contains("next"));
    assertThat(other.received).containsExactly("once", "next");
  }

  @Test
  void aPeerThatReadsNothingCostsBoundedMemoryAndHoldsUpNoOther() throws IOException {
    LinkedNode sender = voter("sender");
    LinkedNode slow = new LinkedNode("slow", OURS, false);
    LinkedNode quick = new LinkedNode("quick", OURS, false);
    Relay relay = new Relay(sender);
    slow.dial(relay.place);
    untilLinked(sender, slow);
    quick.dial(sender);
    untilLinked(sender, quick);
    relay.sockets.forEach(NetSocket::pause);

    Buffer large = Buffer.buffer(new byte[1 << 20]);
    List<Future<Void>> sent = IntStream.range(0, 20).mapToObj(each -> sender.send(slow, large)).toList();
    assertThat(sent.stream().filter(Future::failed)).hasSize(15);
    assertThat(sender.send(slow, text("it must not overtake")).cause()).hasMessageContaining("has not taken");
    assertThat(ask(sender.links.to("slow")::bytes)).isEqualTo(MOST_BYTES + large.length());
    sender.send(quick, text("meanwhile"));
    until("the message for the other", () -> quick.received.contains("meanwhile"));

    relay.sockets.forEach(NetSocket::resume);
    until("what has waited is confirmed", () -> !sender.links.to("slow").isFull());
    sender.send(slow, text("again"));
    until("the last message", () -> slow.received.contains("again"));
    assertThat(slow.received).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bothEndsEncryptInSlices(boolean ofDialer) throws Exception {
    LinkedNode dialer = new LinkedNode("dialer", OURS, false);
    LinkedNode listener = voter("listener");
    dialer.dial(listener);
    untilLinked(dialer, listener);
    Set<?> sockets = (Set<?>) ReflectionSupport.tryToReadFieldValue(Links.class.getDeclaredField("sockets"),
        (ofDialer ? dialer : listener).links).get();
    assertEncryptsInSlices(ask(() -> (LinkSocket) sockets.iterator().next()).channel);
  }

  @Test
  void theEndOfAProcessIsNoticedWithoutATimeout() throws IOException {
    LinkedNode staying = voter("staying");
    LinkedNode voter = voter("voter");
    LinkedNode program = new LinkedNode("program", OURS, false);
    voter.dial(staying);
    untilLinked(staying, voter);
    voter.kill();
    until("the refusal", () -> staying.ended.get("voter") instanceof Refused);

    program.dial(staying);
    untilLinked(staying, program);
    program.kill();
    until("its connection has closed", () -> staying.links.to("program").needsConnection());
    staying.tick(5);
    assertThat(staying.ended.get("program")).isInstanceOf(Refused.class);
  }

  @Test
  void ofTwoHostsThatDifferOnlyTheYoungerGivesUp() throws IOException {
    LinkedNode oldest = voter("oldest");
    Map<String, ClusterOptions> others = Map.of("cluster secret", options("the secret of others"),
        "cluster name", new ClusterOptions(OURS).setName("staging"));
    for (Map.Entry<String, ClusterOptions> each : others.entrySet()) {
      LinkedNode other = new LinkedNode(each.getKey(), each.getValue().addSeed(oldest.seed()), true);
      other.tick(1);
      oldest.dial(other);
      until("both have dialed", () -> ask(other.links::hasTriedAll) && ask(oldest.links::hasTriedAll));
      assertThat(ask(other.links::refusal).orElseThrow())
          .startsWith("the host at " + oldest.seed() + " has another " + each.getKey() + "; start this one");
      assertThat(ask(oldest.links::refusal)).isEqualTo(Optional.empty());
      assertThat(oldest.links.nodes()).isEmpty();
    }
  }

  @Test
  void aRememberedAddressAtWhichAnotherVoterAnswersIsForgotten() throws IOException {
    LinkedNode reused = voter("of another cluster");
    LinkedNode host = voter("host");
    host.dial(reused.address() + " removed");
    until("it has dialed", () -> ask(host.links::hasTriedAll));
    assertThat(host.links.nodes()).isEmpty();
    assertThat(reused.links.nodes()).isEmpty();
  }

  @Test
  void aNameMayStandForSeveralHosts() throws IOException {
    Places places = new Places(new ClusterOptions(OURS).addSeed("hosts:7880"));
    places.resolved("hosts", List.of(InetAddress.getByName("127.0.0.2"), InetAddress.getByName("127.0.0.1")));
    assertThat(places.listed.get(0).among(List.of(new Greeting("a", "", "a:7880", "127.0.0.1:7880", "", "", null))))
        .containsExactly(new Seed("127.0.0.1:7880", "a"), new Seed("127.0.0.2:7880", ""));
  }

  private Socket stranger(LinkedNode at, byte[] first) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), at.port());
    open.add(socket);
    socket.setSoTimeout(50_000);
    socket.getOutputStream().write(first);
    return socket;
  }

  /** The bytes that come until the other side closes. */
  private static int bytesUntilClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().readAllBytes().length;
    } catch (SocketException reset) {
      return 0;
    }
  }

  @Test
  void strangersGetNowhereAndKeepNoHostOut() throws IOException {
    LinkedNode host = voter("host");
    byte[] question = "HFL1\0\0".getBytes(StandardCharsets.US_ASCII);
    byte[] garbage = new byte[1_000];
    Seeds.random(1).nextBytes(garbage);
    assertThat(bytesUntilClosed(stranger(host, garbage))).isZero();
    assertThat(bytesUntilClosed(stranger(host, "HFL1\0\1".getBytes(StandardCharsets.US_ASCII))))
        .as("the answer to one that wants another host").isZero();
    Socket plain = stranger(host, question);
    plain.getOutputStream().write(garbage);
    assertThat(bytesUntilClosed(plain)).as("its age and an alert, but no greeting").isLessThan(30);

    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i <= Links.MOST_STRANGERS; i++) {
      silent.add(stranger(host, question));
      assertThat(silent.get(i).getInputStream().readNBytes(12)).hasSize(12);
    }
    bytesUntilClosed(silent.get(0));
    LinkedNode other = voter("other");
    other.dial(host);
    untilLinked(host, other);
    host.tick(Link.TICKS_TO_END);
    bytesUntilClosed(silent.get(Links.MOST_STRANGERS));
    assertThat(host.received).isEmpty();
  }

  @Test
  void aFrameThatIsTooLongEndsItsConnection() throws IOException {
    LinkedNode host = voter("host");
    Socket socket = stranger(host, "HFL1\0\0".getBytes(StandardCharsets.US_ASCII));
    socket.getInputStream().readNBytes(12);
    SSLSocket secure = (SSLSocket) OURS.getIdentity().sslContext().getSocketFactory().createSocket(socket, LOOPBACK, 1,
        true);
    secure.getOutputStream().write(Buffer.buffer().appendInt(LinkSocket.LONGEST_BYTES + 1).getBytes());
    bytesUntilClosed(socket);
    assertThat(host.links.nodes()).isEmpty();
  }
}
