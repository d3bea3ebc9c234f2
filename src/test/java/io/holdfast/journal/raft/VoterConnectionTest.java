package io.holdfast.journal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.wire.ClusterIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class VoterConnectionTest {
  private static final SSLContext OURS = identity("the secret of this cluster");

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile Supplier<CompletableFuture<Void>> disk = () -> CompletableFuture.completedFuture(null);
  private final BlockingQueue<FrameKind> closed = new LinkedBlockingQueue<>();
  private VoterListener.Addressee voter;
  private VoterListener listener;
  private VoterClient client;

  private static SSLContext identity(String secret) {
    return new ClusterIdentity(secret.getBytes(StandardCharsets.UTF_8)).sslContext();
  }

  @BeforeEach
  void listen() throws IOException {
    voter = new VoterListener.Addressee(request -> {
      requests.incrementAndGet();
      return disk.get().thenApply(written -> BytesValue.of(ByteString.copyFrom(request.body())));
    }, closed::add);
    listener = new VoterListener(new InetSocketAddress("127.0.0.1", 0), OURS, nanos::get, voter);
    client = new VoterClient(listener::address, OURS, nanos::get);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    listener.close();
  }

  private void assertEchoes(int bytes) throws IOException {
    byte[] request = new byte[bytes];
    new Random(bytes).nextBytes(request);
    assertThat(BytesValue.parseFrom(client.ask(FrameKind.ENTRIES, request)).getValue().toByteArray())
        .isEqualTo(request);
  }

  @Test
  void aFrameThatIsTooLongEndsOnlyItsConnection() throws IOException {
    assertThatThrownBy(() -> client.ask(FrameKind.ENTRIES, new byte[VoterConnection.LONGEST_BYTES + 1]))
        .isInstanceOf(IOException.class);
    assertThat(requests).hasValue(0);
    assertEchoes(0);
    assertEchoes(100_001);
  }

  @Test
  void whoLacksTheSecretIsNotHeard() throws Exception {
    SSLContext withoutKey = SSLContext.getInstance("TLS");
    withoutKey.init(null, new TrustManager[] {
        new ClusterIdentity("the secret of this cluster".getBytes(StandardCharsets.UTF_8)).trustManager()}, null);
    for (SSLContext other : List.of(identity("the secret of another cluster"), withoutKey)) {
      assertThatThrownBy(() -> new VoterClient(listener::address, other, nanos::get).ask(FrameKind.VOTE, new byte[1]))
          .isInstanceOf(IOException.class);
    }
    assertThat(requests).hasValue(0);
  }

  @Test
  void votersWithTwoSecretsHearEachOtherIfEachAcceptsTheOther() throws IOException {
    byte[] old = "the secret of this cluster".getBytes(StandardCharsets.UTF_8);
    byte[] next = "the next secret of this cluster".getBytes(StandardCharsets.UTF_8);
    client = new VoterClient(() -> listener.address(), new ClusterIdentity(next).accepting(old).sslContext(),
        nanos::get);
    assertThatThrownBy(() -> assertEchoes(1)).isInstanceOf(IOException.class);
    listener.close();
    listener = new VoterListener(new InetSocketAddress("127.0.0.1", 0),
        new ClusterIdentity(old).accepting(next).sslContext(), nanos::get, new VoterListener.Addressee(
        request -> CompletableFuture.completedFuture(BytesValue.of(ByteString.copyFrom(request.body()))), closed::add));
    assertEchoes(1);
  }

  @Test
  void silentStrangersDisplaceEachOtherAndNoVoter() throws IOException {
    assertEchoes(1);
    List<Socket> strangers = new ArrayList<>();
    for (int i = 0; i < VoterListener.MOST_CONNECTIONS + 5; i++) {
      nanos.addAndGet(1_000_000);
      strangers.add(new Socket("127.0.0.1", listener.address().getPort()));
    }
    VoterClient next = new VoterClient(listener::address, OURS, nanos::get);
    assertThat(next.ask(FrameKind.VOTE, new byte[1])).isNotEmpty();
    assertEchoes(2);
    next.close();
    for (Socket stranger : strangers) {
      stranger.close();
    }
  }

  @Test
  void aVoterWithASlowDiskSaysThatItLives() throws IOException {
    CompletableFuture<Void> written = new CompletableFuture<>();
    disk = () -> written;
    client.whenBusy(() -> written.complete(null));
    assertEchoes(1);
  }

  @Test
  void aRequestWithoutProgressFailsAndTheNextOneConnectsAgain() throws IOException {
    disk = CompletableFuture::new;
    client.whenBusy(() -> {
      nanos.addAndGet((VoterClient.LONGEST_SILENCE_MS + 1) * 1_000_000);
      client.endSilent();
    });
    assertThatThrownBy(() -> assertEchoes(1)).isExactlyInstanceOf(IOException.class);
    disk = () -> CompletableFuture.completedFuture(null);
    assertEchoes(1);
  }

  @Test
  void aRequestThatALogHasLostFailsAndTheNextOneMayWaitAgain() throws IOException {
    disk = CompletableFuture::new;
    client.whenBusy(voter::failWaiting);
    assertThatThrownBy(() -> assertEchoes(1)).hasMessageContaining("the log has failed or was closed");
    aVoterWithASlowDiskSaysThatItLives();
  }

  @Test
  void theListenerTellsWhatAConnectionCarriedWhenItCloses() throws Exception {
    assertEchoes(1);
    assertThat(closed).isEmpty();
    client.close();
    assertThat(closed.take()).isEqualTo(FrameKind.ENTRIES);
  }

  @Test
  void aRequestForAVoteSurvivesAConnectionThatEndedMeanwhile() throws IOException {
    assertEchoes(1);
    listener.close();
    listener = new VoterListener(listener.address(), OURS, nanos::get, new VoterListener.Addressee(
        request -> CompletableFuture.completedFuture(BytesValue.of(ByteString.copyFromUtf8("yes"))), closed::add));
    assertThat(client.ask(FrameKind.VOTE, new byte[1])).isNotEmpty();
  }

  @Test
  void theEndOfARoundOfAnElectionLeavesTheConnectionOpen() throws IOException {
    AtomicInteger connections = new AtomicInteger();
    client = new VoterClient(() -> {
      connections.incrementAndGet();
      return listener.address();
    }, OURS, nanos::get);
    CompletableFuture<Void> stored = new CompletableFuture<>();
    Thread candidate = Thread.currentThread();
    disk = () -> {
      disk = () -> stored;
      candidate.interrupt();
      return stored;
    };
    assertThatThrownBy(() -> client.ask(FrameKind.VOTE, new byte[1])).isInstanceOf(IOException.class);
    assertThat(Thread.interrupted()).isTrue();
    connections.set(0);
    stored.complete(null);

    assertThat(BytesValue.parseFrom(client.ask(FrameKind.VOTE, new byte[2])).getValue().size()).isEqualTo(2);
    assertThat(connections).hasValue(0);
  }

  @Test
  void aVoteThatIsEndedByClosingIsNotSentAgain() throws IOException {
    assertEchoes(1);
    disk = () -> {
      disk = () -> CompletableFuture.completedFuture(null);
      return new CompletableFuture<>();
    };
    client.whenBusy(client::close);
    assertThatThrownBy(() -> client.ask(FrameKind.VOTE, new byte[1])).hasMessageContaining("this voter has stopped");
    assertThatThrownBy(() -> assertEchoes(1)).hasMessageContaining("this voter has stopped");
    assertThat(requests).hasValue(2);
  }

  @Test
  void aFailureReachesTheSender() {
    disk = () -> CompletableFuture.failedFuture(new IOException("no space left"));
    assertThatThrownBy(() -> assertEchoes(1)).hasMessageContaining("no space left");
  }
}
