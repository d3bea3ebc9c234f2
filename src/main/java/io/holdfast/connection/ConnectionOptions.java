package io.holdfast.connection;

import java.time.Duration;

/**
 * The key and the limits of connections. Listeners and connections copy them, so later changes have no effect. Not
 * thread-safe.
 */
public final class ConnectionOptions {
  /** By default a message has at most 64 MiB. */
  public static final int DEFAULT_MESSAGE_BYTES = 64 << 20;
  /** By default a listener has at most 1,000 connections. */
  public static final int DEFAULT_CONNECTIONS = 1_000;
  /** By default a connection must be ready after 10 s. */
  public static final long DEFAULT_HANDSHAKE_MS = 10_000;

  final byte[] key; // null for none
  boolean md5 = true;
  int messageBytes = DEFAULT_MESSAGE_BYTES;
  int connections = DEFAULT_CONNECTIONS;
  long handshakeMs = DEFAULT_HANDSHAKE_MS;

  private ConnectionOptions(byte[] key, boolean given) {
    this.key = key;
  }

  /** @param key the {@code authkey} of the Python program, at least one byte */
  public ConnectionOptions(byte[] key) {
    this(key.clone(), true);
    if (key.length == 0) {
      throw new IllegalArgumentException("the authkey is empty; use 32 random bytes");
    }
  }

  /** A copy of other options. */
  public ConnectionOptions(ConnectionOptions other) {
    this(other.key, true);
    md5 = other.md5;
    messageBytes = other.messageBytes;
    connections = other.connections;
    handshakeMs = other.handshakeMs;
  }

  /**
   * For a Python program that gives no {@code authkey}. Whoever reaches the address can then send messages, and nobody
   * proves who they are.
   */
  public static ConnectionOptions withoutKey() {
    return new ConnectionOptions(null, false);
  }

  /** Whether to accept HMAC-MD5, the only digest of Python 3.11 and older; by default true. */
  public ConnectionOptions setMd5(boolean allowed) {
    md5 = allowed;
    return this;
  }

  /** The most bytes of one message, sent or received; by default {@value #DEFAULT_MESSAGE_BYTES}. */
  public ConnectionOptions setMessageBytes(int bytes) {
    messageBytes = (int) positive("messageBytes", bytes);
    return this;
  }

  /** The most connections that a listener has at one time; by default {@value #DEFAULT_CONNECTIONS}. */
  public ConnectionOptions setConnections(int most) {
    connections = (int) positive("connections", most);
    return this;
  }

  /** How long connecting and the handshake may take, in milliseconds; by default {@value #DEFAULT_HANDSHAKE_MS}. */
  public ConnectionOptions setHandshakeMs(long ms) {
    handshakeMs = positive("handshakeMs", ms);
    return this;
  }

  /** As {@link #setHandshakeMs}. */
  public ConnectionOptions setHandshake(Duration most) {
    return setHandshakeMs(most.toMillis());
  }

  private static long positive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " must be 1 or more, not " + value);
    }
    return value;
  }
}
