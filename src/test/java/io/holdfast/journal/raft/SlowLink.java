package io.holdfast.journal.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Passes connections on to a port, each with a limited rate, as a slow network with fair queues does. */
public final class SlowLink implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final long bytesPerSecond;

  public SlowLink(InetSocketAddress target, long bytesPerSecond) throws IOException {
    this.bytesPerSecond = bytesPerSecond;
    new Thread(() -> accept(target), "slow-link").start();
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  private void accept(InetSocketAddress target) {
    try {
      while (true) {
        Socket near = listener.accept();
        sockets.add(near);
        Socket far = new Socket(target.getAddress(), target.getPort());
        sockets.add(far);
        new Thread(() -> pass(near, far), "slow-link").start();
        new Thread(() -> pass(far, near), "slow-link").start();
      }
    } catch (IOException closed) {
      // the test is over
    }
  }

  private void pass(Socket from, Socket to) {
    byte[] piece = new byte[8 << 10];
    try (from; to) {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(piece)) >= 0; ) {
        LockSupport.parkNanos(count * 1_000_000_000L / bytesPerSecond);
        to.getOutputStream().write(piece, 0, count);
      }
    } catch (IOException closed) {
      // both sides see the end
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
