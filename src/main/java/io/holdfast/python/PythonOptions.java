package io.holdfast.python;

import io.holdfast.system.OptionRange;
import io.holdfast.value.Keys;
import io.holdfast.value.SharedKeys;
import io.holdfast.wire.VanishedPeers;
import io.vertx.core.net.NetServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Options of a {@link PythonEntrance}. By default it listens at 127.0.0.1:{@value #DEFAULT_PORT}.
 *
 * <pre>{@code
 * new PythonOptions(key).setAddress("0.0.0.0", 7871).setMd5(false)
 * }</pre>
 *
 * <p>{@link PythonEntrance#start} copies the options, so later changes do not affect the entrance. Not thread-safe.
 */
public final class PythonOptions {
  /** The default port. */
  public static final int DEFAULT_PORT = 7871;
  /** By default a message has at most an eighth of the heap, but this much in any case. */
  public static final int DEFAULT_MESSAGE_BYTES = 64 << 20;
  /** By default an entrance has at most 20,000 connections. */
  public static final int DEFAULT_CONNECTIONS = 20_000;
  /** By default an object stays for 60 s after its last proxy is gone. */
  public static final long DEFAULT_GRACE_MS = 60_000;

  /** A message is in memory several times while it is handled. */
  private static final int PART_OF_HEAP = 8;
  /** What a longer one brings could not be returned in one answer. */
  private static final int MOST_MESSAGE_BYTES = 240 << 20;

  SharedKeys keys;
  String host = "127.0.0.1";
  int port = DEFAULT_PORT;
  boolean md5 = true;
  List<Template> templates = List.of();
  int messageBytes = defaultMessageBytes();
  int connections = DEFAULT_CONNECTIONS;
  int strangers = 1_000;
  long handshakeMs = 10_000;
  long stallMs = 30_000;
  long graceMs = DEFAULT_GRACE_MS;

  /**
   * The defaults.
   *
   * @param key the authkey of the clients, at least one byte.
   *     White space around a line of text is no part of it
   */
  public PythonOptions(byte[] key) {
    if (Keys.of(key).length == 0) {
      throw new IllegalArgumentException("the authkey is empty; use 32 random bytes");
    }
    keys = SharedKeys.of(key);
  }

  /**
   * The defaults, with the key in a file, as {@code holdfast serve} reads it. Blocks.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read
   */
  public PythonOptions(Path keyFile) {
    this(Keys.read(keyFile));
  }

  /** A copy of other options. */
  public PythonOptions(PythonOptions other) {
    keys = other.keys;
    host = other.host;
    port = other.port;
    md5 = other.md5;
    templates = other.templates;
    messageBytes = other.messageBytes;
    connections = other.connections;
    strangers = other.strangers;
    handshakeMs = other.handshakeMs;
    stallMs = other.stallMs;
    graceMs = other.graceMs;
  }

  /**
   * Admits clients with this key, too, so that they can move from one key to the other. By default there is none.
   *
   * @param key null for none
   */
  public PythonOptions setOtherKey(byte[] key) {
    keys = keys.withOther(key);
    return this;
  }

  /**
   * Sets the key that seals Python's values; it admits nobody. After a change of the shared key, give the first one
   * here, so that stored values stay readable.
   *
   * @param key null for the shared key, which is the default
   */
  public PythonOptions setSealKey(byte[] key) {
    keys = keys.withSealKey(key);
    return this;
  }

  /** Sets the address to listen at; port 0 means any free port. */
  public PythonOptions setAddress(String host, int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("a port must be 0 to 65535, not " + port);
    }
    this.host = host;
    this.port = port;
    return this;
  }

  /** Sets whether Python 3.11 and older may connect, which authenticate with HMAC-MD5 only; default true. */
  public PythonOptions setMd5(boolean allowed) {
    md5 = allowed;
    return this;
  }

  /** Sets what the host declares for typeids; default nothing. */
  public PythonOptions setTemplates(List<Template> templates) {
    this.templates = List.copyOf(templates);
    return this;
  }

  // ---------------------------------------------------------------- limits

  /**
   * Sets the longest message from a client. A longer one gets an error. 0 means the default: an eighth of the heap,
   * from 64 to 240 MiB.
   */
  public PythonOptions setMessageBytes(int bytes) {
    messageBytes = bytes == 0 ? defaultMessageBytes()
        : (int) OptionRange.atLeast(1, "limits.python.messageBytes", bytes);
    return this;
  }

  private static int defaultMessageBytes() {
    long part = Runtime.getRuntime().maxMemory() / PART_OF_HEAP;
    return (int) Math.max(DEFAULT_MESSAGE_BYTES, Math.min(MOST_MESSAGE_BYTES, part));
  }

  /** Sets the greatest number of connections; default 20,000. */
  public PythonOptions setConnections(int connections) {
    this.connections = (int) OptionRange.atLeast(1, "limits.python.connections", connections);
    return this;
  }

  /** Sets how many connections may be unauthenticated at a time; default 1,000. */
  public PythonOptions setStrangers(int strangers) {
    this.strangers = (int) OptionRange.atLeast(1, "strangers", strangers);
    return this;
  }

  /** Sets the time a connection has to authenticate; default 10 s. */
  public PythonOptions setHandshakeMs(long ms) {
    handshakeMs = OptionRange.atLeast(1, "handshakeMs", ms);
    return this;
  }

  /** As {@link #setHandshakeMs}. */
  public PythonOptions setHandshake(Duration time) {
    return setHandshakeMs(time.toMillis());
  }

  /**
   * Sets how long a client may read nothing of its answer before it is disconnected; default 30 s. With more, a machine
   * that has vanished may be noticed as late.
   */
  public PythonOptions setStallMs(long ms) {
    stallMs = OptionRange.atLeast(1, "stallMs", ms);
    return this;
  }

  /** As {@link #setStallMs}. */
  public PythonOptions setStall(Duration time) {
    return setStallMs(time.toMillis());
  }

  /**
   * Sets how long an object stays after its last proxy is gone, because another proxy may be on its way to a process;
   * default 60 s.
   */
  public PythonOptions setGraceMs(long ms) {
    graceMs = OptionRange.atLeast(1, "limits.python.graceMs", ms);
    return this;
  }

  /** As {@link #setGraceMs}. */
  public PythonOptions setGrace(Duration time) {
    return setGraceMs(time.toMillis());
  }

  NetServerOptions net() {
    return VanishedPeers.notice(new NetServerOptions().setHost(host).setTcpNoDelay(true), stallMs);
  }
}
