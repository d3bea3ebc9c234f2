package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the frames of one connection. It pauses while {@link BridgeConnection#mayRead} returns false, while a large
 * frame waits for memory, and while other connections on the same event loop have their turn. On that loop only.
 */
final class FrameReader implements FrameDecoder.Sink {
  private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);
  /** After this time other connections on the same event loop have their turn. */
  private static final long LONGEST_BURST_MS = 20;
  /** Reads the clock once in this many frames, a power of two, because that costs as much as a small call. */
  private static final int FRAMES_BETWEEN_LOOKS = 4;

  private final BridgeConnection connection;
  private final BridgeSetup setup;
  private final ClientSocket socket;
  private final FrameDecoder decoder;
  private FrameMemory.Claim memory; // for the large frame that is arriving; else null
  private long burstBeganMs;
  private long lastRead; // its number among those of the loop
  private int frames;
  private boolean othersGoFirst;
  private boolean decoding;
  private boolean paused;
  private boolean resumeWaits;
  private boolean heard;

  FrameReader(BridgeConnection connection, BridgeSetup setup, ClientSocket socket) {
    this.connection = connection;
    this.setup = setup;
    this.socket = socket;
    decoder = new FrameDecoder(BridgeOptions.STRANGER_FRAME_BYTES, this);
  }

  /** The client may send frames of this length from now on. */
  void limit(int frameBytes) {
    decoder.limit(frameBytes);
  }

  void received(byte[] bytes) {
    if (connection.isOver()) {
      return;
    }
    heard = true;
    setup.limiter().received(bytes.length);
    decode(() -> decoder.feed(bytes, 0, bytes.length));
    readOn();
  }

  private void decode(Runnable work) {
    BridgeLoop loop = connection.loop();
    decoding = true;
    burstBeganMs = setup.host().clock().nowMs();
    boolean outer = loop.begin();
    try {
      work.run();
    } catch (BadLength e) {
      connection.endBecauseOf(new TooLarge(e.getMessage()));
    } finally {
      decoding = false;
      // A client that has the loop to itself gains more by early answers than by fewer writes.
      long before = lastRead;
      lastRead = loop.countRead();
      loop.end(outer, lastRead != before + 1 && connection.hasOpenCalls());
    }
  }

  @Override
  public boolean frame(byte[] bytes, int offset, int length) {
    InboundFrame frame = connection.loop().frame();
    boolean read = false;
    try {
      frame.read(bytes, offset, length);
      read = true;
      connection.handle(frame);
    } catch (HoldfastException refusal) {
      connection.refuse(frame, refusal);
    } catch (OutOfMemoryError e) { // its values take far more memory than its bytes
      connection.refuse(frame, read ? new Unknown("the host ran out of memory while it handled this frame")
          : new Unavailable("the host has too little memory to read this frame; send the value in parts"));
    } catch (RuntimeException | StackOverflowError bug) {
      LOG.error("a frame was not handled; please report this", bug);
      connection.refuse(frame, new Unknown("the host failed while it handled this frame, which may have taken effect; "
          + "see the host's log"));
    }
    if (memory != null) {
      memory.closeSoon(); // the answer closes it earlier
      memory = null;
    }
    if ((++frames & FRAMES_BETWEEN_LOOKS - 1) == 0) {
      letOthersGoFirst();
    }
    return readsOn();
  }

  /** The memory for the large frame that is being handled; null for a small one. */
  FrameMemory.Claim memory() {
    return memory;
  }

  @Override
  public FrameDecoder.Verdict large(byte[] bytes, int offset, int count, int length) {
    if (memory == null) {
      memory = setup.host().frameMemory().claim(length, () -> connection.run(this::readOn));
    }
    if (!readsOn()) {
      return FrameDecoder.Verdict.WAIT;
    } else if (memory.isGranted()) {
      return FrameDecoder.Verdict.KEEP;
    }
    HoldfastException refusal = memory.refusal();
    memory = null;
    InboundFrame frame = connection.loop().frame();
    frame.readBeginning(bytes, offset, count);
    connection.refuse(frame, refusal);
    if (frame.replyAddress == null) { // it may follow the body: the client could not tell which call was refused
      connection.endBecauseOf(refusal);
      return FrameDecoder.Verdict.WAIT;
    }
    return FrameDecoder.Verdict.SKIP;
  }

  /** Pauses if this client's frames have kept the event loop busy for too long. */
  private void letOthersGoFirst() {
    if (!othersGoFirst && setup.host().clock().nowMs() - burstBeganMs >= LONGEST_BURST_MS) {
      othersGoFirst = true;
      connection.loop().runAfterInput(() -> {
        othersGoFirst = false;
        readOn();
      });
    }
  }

  private boolean mayRead() {
    return !othersGoFirst && (memory == null || !memory.isWaiting()) && connection.mayRead();
  }

  /** Whether the next frame may be read; if not, pauses the socket. */
  private boolean readsOn() {
    boolean on = mayRead();
    if (!on && !paused) {
      paused = true;
      socket.pause();
    }
    return on;
  }

  /**
   * Call this after a change that may let reading continue. It continues in a task of its own, because this may be in
   * the middle of another connection's work.
   */
  void readOnSoon() {
    if (paused && !decoding && !resumeWaits && mayRead()) {
      resumeWaits = true;
      connection.run(() -> {
        resumeWaits = false;
        readOn();
      });
    }
  }

  /** Reads the frames that wait in the decoder, then what the socket has, if this is possible now. */
  void readOn() {
    while (paused && !decoding && mayRead()) {
      paused = false;
      decode(decoder::resume); // this may pause again, and sending the answers may make room at once
      if (!paused) {
        socket.resume();
      }
    }
  }

  /** Whether all that has arrived is handled, apart from the beginning of a small frame. */
  boolean isAtRest() {
    return !paused && !othersGoFirst && memory == null && !socket.hasUnread();
  }

  boolean isPaused() {
    return paused;
  }

  /** Whether anything has come since the last time this was asked. */
  boolean wasHeard() {
    boolean was = heard;
    heard = false;
    return was;
  }

  /** Stops waiting for memory that is not granted in time. */
  void sweep() {
    if (memory != null && memory.expire()) {
      decoder.reconsider();
      readOn();
    }
  }

  void close() {
    if (memory != null) {
      memory.close();
    }
  }
}
