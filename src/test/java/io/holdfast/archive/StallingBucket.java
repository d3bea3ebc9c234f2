package io.holdfast.archive;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** An S3 server on the loopback address, with HTTPS, that can stall. It is its own HTTP proxy, too. */
final class StallingBucket implements AutoCloseable {
  enum Stall {
    HANDSHAKE, UPLOAD, RESPONSE, DOWNLOAD, TRICKLING_DOWNLOAD, TRICKLING_ERROR
  }

  private static final int TLS_HANDSHAKE = 22;

  /** Null to answer. */
  volatile Stall stall;
  volatile boolean hasStalled;
  volatile boolean hasTunnelled;
  volatile int storedBytes;
  private final ServerSocket server = new ServerSocket();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
  private final SSLContext tls;

  StallingBucket(SSLContext tls) throws IOException {
    this.tls = tls;
    server.setReceiveBufferSize(64 << 10); // so that an upload does not fit into the buffers
    server.bind(new InetSocketAddress("127.0.0.1", 0));
    threads.submit(() -> {
      while (true) {
        Socket socket = server.accept();
        sockets.add(socket);
        threads.submit(() -> {
          serve(socket);
          return null;
        });
      }
    });
  }

  int port() {
    return server.getLocalPort();
  }

  private void serve(Socket plain) throws IOException {
    Stall at = stall;
    if (stalls(at == Stall.HANDSHAKE)) {
      return;
    }
    Socket socket = secured(plain);
    String head = head(socket);
    if (head.contains("100-continue")) {
      send(socket, "HTTP/1.1 100 Continue\r\n\r\n");
    }
    if (stalls(at == Stall.UPLOAD || at == Stall.RESPONSE)) {
      return;
    } else if (head.startsWith("put")) {
      int length = Integer.parseInt(head.replaceFirst("(?s).*\ncontent-length: (\\d+).*", "$1"));
      socket.getInputStream().skipNBytes(length);
      storedBytes = length;
    }
    if (!stalls(at != null)) {
      send(socket, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
      socket.close();
      return;
    }
    send(socket, "HTTP/1.1 " + (at == Stall.TRICKLING_ERROR ? "503 Busy" : "200 OK")
        + "\r\nContent-Length: 100000\r\n\r\n ");
    if (at != Stall.DOWNLOAD) {
      threads.scheduleAtFixedRate(() -> send(socket, " "), 0, 50, TimeUnit.MILLISECONDS);
    }
  }

  private boolean stalls(boolean now) {
    if (now) {
      hasStalled = true;
    }
    return now;
  }

  private Socket secured(Socket plain) throws IOException {
    if (plain.getInputStream().read() == TLS_HANDSHAKE) {
      return tls.getSocketFactory().createSocket(plain, new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE}), true);
    }
    head(plain);
    hasTunnelled = true;
    send(plain, "HTTP/1.1 200 OK\r\n\r\n");
    return secured(plain);
  }

  private static String head(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append(Character.toLowerCase((char) in.readByte()));
    }
    return head.toString();
  }

  private static void send(Socket socket, String text) {
    try {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
