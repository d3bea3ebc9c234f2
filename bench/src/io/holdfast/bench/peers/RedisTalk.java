package io.holdfast.bench.peers;

import io.vertx.core.Future;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code INCR} of Redis, pipelined. Each answer is one line, and the slots get their answers in turn. */
final class RedisTalk implements Talk {
  private final byte[][] requests;
  private final StringBuilder line = new StringBuilder();
  private int nextSlot;

  RedisTalk(List<String> counters) {
    requests = counters.stream().map(key -> "*2\r\n$4\r\nINCR\r\n$" + key.length() + "\r\n" + key + "\r\n")
        .map(command -> command.getBytes(StandardCharsets.US_ASCII)).toArray(byte[][]::new);
  }

  @Override
  public Future<Void> greet(NetSocket socket) {
    return Future.succeededFuture();
  }

  @Override
  public byte[] request(int slot) {
    return requests[slot];
  }

  @Override
  public void received(byte[] bytes, Sink sink) {
    for (byte next : bytes) {
      if (next != '\n') {
        line.append((char) next);
      } else if (line.charAt(0) != ':') {
        throw new IllegalStateException("refused: " + line);
      } else {
        line.setLength(0);
        sink.answered(nextSlot);
        nextSlot = (nextSlot + 1) % requests.length;
      }
    }
  }
}
