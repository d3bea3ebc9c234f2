package io.holdfast.bench.etcd;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Calls the leader of etcd on one connection. Each answer makes the next call on the thread that has read it, and the
 * few fields are encoded here, so the client costs less than jetcd. It reads lines such as {@code CHANGE 64 1000}: the
 * work, the callers and the milliseconds. It answers each with the number of calls.
 *
 * <pre>java … io.holdfast.bench.etcd.EtcdCaller ADDRESS_OF_MEMBER…</pre>
 */
public final class EtcdCaller {
  private static final int MOST_CALLERS = 64;
  private static final MethodDescriptor<byte[], byte[]> PUT = method("etcdserverpb.KV/Put");
  private static final MethodDescriptor<byte[], byte[]> RANGE = method("etcdserverpb.KV/Range"); // linearizable
  private static final MethodDescriptor<byte[], byte[]> STATUS = method("etcdserverpb.Maintenance/Status");

  private final Channel leader;
  private final long[] values = new long[MOST_CALLERS];

  private EtcdCaller(Channel leader) {
    this.leader = leader;
  }

  public static void main(String[] members) {
    EtcdCaller caller = new EtcdCaller(leaderOf(members));
    System.out.println("READY");
    for (Scanner in = new Scanner(System.in); in.hasNext();) {
      System.out.println(caller.round(in.next().equals("READ"), in.nextInt(), in.nextLong()));
    }
  }

  /** A new member answers only when it has a leader. */
  private static Channel leaderOf(String[] members) {
    for (int attempt = 0; attempt < 3 * members.length; attempt++) {
      var channel = Grpc.newChannelBuilder(members[attempt % members.length], InsecureChannelCredentials.create())
          .directExecutor().disableRetry().build();
      byte[] status = ClientCalls.blockingUnaryCall(channel, STATUS, CallOptions.DEFAULT.withWaitForReady()
          .withDeadlineAfter(Duration.ofMinutes(1)), new byte[0]);
      if (Arrays.equals(field(field(status, 1), 2), field(status, 4))) { // header.member_id and leader
        return channel;
      }
      channel.shutdownNow();
    }
    throw new IllegalStateException("etcd has elected no leader");
  }

  private long round(boolean reads, int callers, long millis) {
    long endNanos = System.nanoTime() + millis * 1_000_000;
    return IntStream.range(0, callers).mapToObj(key -> new Repeater(reads, key, endNanos).next()).toList().stream()
        .mapToLong(CompletableFuture::join).sum();
  }

  /** One caller, with a key of its own. */
  private final class Repeater implements StreamObserver<byte[]> {
    private final boolean reads;
    private final int key;
    private final long endNanos;
    private final CompletableFuture<Long> done = new CompletableFuture<>();
    private long calls;

    Repeater(boolean reads, int key, long endNanos) {
      this.reads = reads;
      this.key = key;
      this.endNanos = endNanos;
    }

    CompletableFuture<Long> next() {
      if (System.nanoTime() - endNanos >= 0) {
        done.complete(calls);
      } else {
        calls++;
        ClientCalls.asyncUnaryCall(leader.newCall(reads ? RANGE : PUT, CallOptions.DEFAULT),
            reads ? texts("tally/" + key) : texts("tally/" + key, Long.toString(++values[key])), this);
      }
      return done;
    }

    @Override
    public void onNext(byte[] answer) {
      if (reads && Long.parseLong(new String(field(field(answer, 2), 5), StandardCharsets.UTF_8)) != values[key]) {
        throw new IllegalStateException("etcd has not answered with " + values[key]);
      }
    }

    @Override
    public void onError(Throwable failure) {
      done.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      next();
    }
  }

  /** A message whose fields 1, 2, … are these texts of less than 128 bytes. */
  private static byte[] texts(String... texts) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    for (int i = 0; i < texts.length; i++) {
      message.write((i + 1) << 3 | 2);
      message.write(texts[i].length());
      message.writeBytes(texts[i].getBytes(StandardCharsets.US_ASCII));
    }
    return message.toByteArray();
  }

  /** The bytes of a field, in a message of numbers and of fields below 128 bytes; none if it is missing. */
  private static byte[] field(byte[] message, int number) {
    for (int at = 0; at < message.length;) {
      int tag = message[at++];
      int from = at;
      if ((tag & 7) == 2) {
        at += 1 + message[from++];
      } else {
        do {
          at++;
        } while (message[at - 1] < 0);
      }
      if (tag >> 3 == number) {
        return Arrays.copyOfRange(message, from, at);
      }
    }
    return new byte[0];
  }

  private static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(new Bytes(), new Bytes()).setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(name).build();
  }

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readNBytes(message.available());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
