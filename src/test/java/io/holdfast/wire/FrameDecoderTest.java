package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {
  private final List<String> frames = new ArrayList<>();
  private int most = Integer.MAX_VALUE;
  private final FrameDecoder decoder = new FrameDecoder(1_000, (bytes, offset, length) -> {
    frames.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
    return frames.size() < most;
  });

  private static byte[] stream(String... frames) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (String frame : frames) {
      byte[] json = frame.getBytes(StandardCharsets.UTF_8);
      out.writeBytes(new byte[] {0, 0, (byte) (json.length >>> 8), (byte) json.length});
      out.writeBytes(json);
    }
    return out.toByteArray();
  }

  private void feed(byte[] bytes) {
    decoder.feed(bytes, 0, bytes.length);
  }

  @Test
  void severalFramesOfOneSegmentComeInOrder() {
    feed(stream("a", "", "ccc"));
    assertThat(frames).containsExactly("a", "", "ccc");
    assertThat(decoder.heldBytes()).isZero();
  }

  @Test
  void anyCutOfTheStreamGivesTheSameFrames() {
    String[] sent = new String[40];
    Random random = new Random(7);
    for (int i = 0; i < sent.length; i++) {
      sent[i] = "x".repeat(random.nextInt(1_000));
    }
    byte[] stream = stream(sent);
    for (int round = 0; round < 200; round++) {
      frames.clear();
      for (int at = 0; at < stream.length;) {
        int next = Math.min(stream.length, at + 1 + random.nextInt(round % 2 == 0 ? 5 : 3_000));
        decoder.feed(stream, at, next - at);
        at = next;
      }
      assertThat(frames).containsExactly(sent);
      assertThat(decoder.heldBytes()).isZero();
    }
  }

  @Test
  void whenTheSinkStopsTheRestIsKept() {
    most = 1;
    feed(stream("a", "b", "c"));
    feed(Arrays.copyOf(stream("dd"), 5));
    assertThat(frames).containsExactly("a");
    frames.clear();
    most = 2;
    decoder.resume();
    assertThat(frames).containsExactly("b", "c");
    most = Integer.MAX_VALUE;
    decoder.resume();
    feed(new byte[] {'d'});
    assertThat(frames).containsExactly("b", "c", "dd");
    assertThat(decoder.heldBytes()).isZero();
  }

  @Test
  void lengthsThatCannotBeAreRefusedBeforeAnythingIsHeld() {
    for (int length : new int[] {-1, 1_001, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
      byte[] header = {(byte) (length >>> 24), (byte) (length >>> 16), (byte) (length >>> 8), (byte) length};
      assertThatThrownBy(() -> feed(header)).isInstanceOf(BadLength.class)
          .hasMessageContaining(Long.toString(length & 0xffffffffL)).hasMessageContaining("at most 1000");
    }
  }

  @Test
  void theLimitMayBeRaisedForTheNextFrame() {
    FrameDecoder[] own = new FrameDecoder[1];
    own[0] = new FrameDecoder(1, (bytes, offset, length) -> {
      own[0].limit(3);
      frames.add("" + length);
      return true;
    });
    byte[] stream = stream("a", "ccc");
    own[0].feed(stream, 0, stream.length);
    assertThat(frames).containsExactly("1", "3");
  }

  // ---------------------------------------------------------------- large frames

  /** Decides about large frames as it is told, one verdict for each question. */
  private final class Choosy implements FrameDecoder.Sink {
    private final List<String> asked = new ArrayList<>();
    private final Deque<FrameDecoder.Verdict> verdicts = new ArrayDeque<>();

    Choosy(FrameDecoder.Verdict... verdicts) {
      this.verdicts.addAll(List.of(verdicts));
    }

    @Override
    public boolean frame(byte[] bytes, int offset, int length) {
      frames.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
      return true;
    }

    @Override
    public FrameDecoder.Verdict large(byte[] bytes, int offset, int count, int length) {
      assertThat(count).isBetween(FrameDecoder.LARGE, length);
      asked.add((char) bytes[offset] + " of " + length);
      return verdicts.pop();
    }
  }

  private static final String LARGE = "L".repeat(200_000);

  private static byte[] largeStream() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(stream("a"));
    byte[] length = {0, 3, 13, 64}; // 200,000
    out.writeBytes(length);
    out.writeBytes(LARGE.getBytes(StandardCharsets.US_ASCII));
    out.writeBytes(stream("b"));
    return out.toByteArray();
  }

  private static void feedInPieces(FrameDecoder decoder, int piece) {
    byte[] bytes = largeStream();
    for (int at = 0; at < bytes.length; at += piece) {
      decoder.feed(bytes, at, Math.min(piece, bytes.length - at));
    }
  }

  @Test
  void theSinkIsAskedAboutALargeFrameOnceAndEitherGetsItOrNothingOfIt() {
    for (int piece : new int[] {1, 1_000, 65_540, 1 << 20}) {
      frames.clear();
      Choosy wants = new Choosy(FrameDecoder.Verdict.KEEP);
      feedInPieces(new FrameDecoder(1 << 20, wants), piece);
      assertThat(frames).as("pieces of %d bytes", piece).containsExactly("a", LARGE, "b");
      assertThat(wants.asked).containsExactly("L of 200000");

      frames.clear();
      FrameDecoder skipping = new FrameDecoder(1 << 20, new Choosy(FrameDecoder.Verdict.SKIP));
      feedInPieces(skipping, piece);
      assertThat(frames).as("pieces of %d bytes", piece).containsExactly("a", "b");
      assertThat(skipping.heldBytes()).isZero();
    }
  }

  @Test
  void aLargeFrameWaitsUntilTheSinkKnowsWhetherItWantsIt() {
    for (FrameDecoder.Verdict last : new FrameDecoder.Verdict[] {FrameDecoder.Verdict.KEEP,
        FrameDecoder.Verdict.SKIP}) {
      frames.clear();
      Choosy hesitant = new Choosy(FrameDecoder.Verdict.WAIT, FrameDecoder.Verdict.WAIT, last);
      FrameDecoder large = new FrameDecoder(1 << 20, hesitant);
      feedInPieces(large, 70_000);
      assertThat(frames).containsExactly("a");
      large.resume();
      assertThat(frames).containsExactly("a");
      large.resume();
      assertThat(frames).containsExactlyElementsOf(last == FrameDecoder.Verdict.KEEP ? List.of("a", LARGE, "b")
          : List.of("a", "b"));
      assertThat(hesitant.asked).hasSize(3);
    }
  }

  @Test
  void theSinkMayChangeItsMindWhileALargeFrameIsArriving() {
    FrameDecoder large = new FrameDecoder(1 << 20, new Choosy(FrameDecoder.Verdict.KEEP, FrameDecoder.Verdict.SKIP));
    byte[] bytes = largeStream();
    large.feed(bytes, 0, 100_000);
    assertThat(large.heldBytes()).isGreaterThan(90_000);
    large.reconsider();
    assertThat(large.heldBytes()).isZero();
    large.feed(bytes, 100_000, bytes.length - 100_000);
    assertThat(frames).containsExactly("a", "b");
  }

  @Test
  void whatIsAnnouncedIsNotAllocated() {
    FrameDecoder large = new FrameDecoder(Integer.MAX_VALUE, (bytes, offset, length) -> true);
    large.feed(new byte[] {0x7f, -1, -1, -1, 1, 2, 3}, 0, 7);
    assertThat(large.heldBytes()).isEqualTo(7);
  }

  @Test
  void aHandshakeOfTlsIsNamed() {
    FrameDecoder plain = new FrameDecoder(4096, (bytes, offset, length) -> true);
    assertThatThrownBy(() -> plain.feed(new byte[] {0x16, 3, 1, 2, 0}, 0, 5)).hasMessageContaining("uses TLS");
  }
}
