package io.holdfast.wire;

import static io.holdfast.kit.HeapUse.allocated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Frames as Python's {@code multiprocessing.connection} writes them: long ones are skipped, and said to be. */
class PythonFramesTest {
  private static final int MANY = 1 << 16;

  private final List<String> heard = new ArrayList<>();
  private final List<Integer> asked = new ArrayList<>();
  private FrameDecoder.Verdict verdict = FrameDecoder.Verdict.KEEP;
  private boolean goesOn = true;
  private final FrameDecoder reader = new FrameDecoder(256, new FrameDecoder.Sink() {
    @Override
    public boolean frame(byte[] bytes, int offset, int length) {
      heard.add(new String(bytes, offset, length, StandardCharsets.US_ASCII));
      return goesOn;
    }

    @Override
    public FrameDecoder.Verdict large(byte[] bytes, int offset, int count, int length) {
      asked.add(length);
      return verdict;
    }

    @Override
    public boolean skipped(long length) {
      heard.add("skipped: " + length);
      return goesOn;
    }
  }, new SpareArray());

  private void feed(byte[] bytes) {
    reader.feed(bytes, 0, bytes.length);
  }

  private static byte[] framed(String text) {
    return framed(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] framed(byte[] message) {
    return ByteBuffer.allocate(FrameDecoder.HEADER + message.length).putInt(message.length).put(message).array();
  }

  private static byte[] longHeader(long length) {
    return ByteBuffer.allocate(12).putInt(-1).putLong(length).array();
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  @Test
  void messagesComeOutWholeHoweverTheyAreCut() {
    reader.skipLongerThan(256);
    byte[] all = joined(framed("one"), framed(""), longHeader(3), "two".getBytes(StandardCharsets.US_ASCII),
        framed("three"));
    for (int piece = 1; piece <= all.length; piece++) {
      heard.clear();
      for (int at = 0; at < all.length; at += piece) {
        reader.feed(all, at, Math.min(piece, all.length - at));
      }
      assertThat(heard).as("pieces of %d bytes", piece).containsExactly("one", "", "two", "three");
    }
  }

  @Test
  void strangersMaySendTheLimitAndNotOneByteMore() {
    feed(framed("x".repeat(256)));
    assertThat(heard).containsExactly("x".repeat(256));
    assertThatThrownBy(() -> feed(new byte[] {0, 0, 1, 1})).isInstanceOf(BadLength.class)
        .hasMessageContaining("257").hasMessageContaining("256");
  }

  @Test
  void negativeLengthsAreNone() {
    assertThatThrownBy(() -> feed(new byte[] {-1, -1, -1, -2})).isInstanceOf(BadLength.class);
  }

  @Test
  void longLengthsOfMoreThanSixtyThreeBitsAreNone() {
    reader.skipLongerThan(1_000);
    assertThatThrownBy(() -> feed(longHeader(-5))).isInstanceOf(BadLength.class);
  }

  @Test
  void knownClientsAreToldWhatWasTooLongOnceItHasGoneBy() {
    reader.skipLongerThan(1_000);
    feed(longHeader(1_001));
    feed(new byte[1_000]);
    assertThat(heard).isEmpty();
    feed(joined(new byte[1], framed("next")));
    assertThat(heard).containsExactly("skipped: 1001", "next");
  }

  @Test
  void whatComesWhileAMessageIsAnsweredWaits() {
    goesOn = false;
    feed(joined(framed("first"), framed("second")));
    feed(framed("third"));
    assertThat(heard).containsExactly("first");
    assertThat(reader.waitingBytes()).isEqualTo(framed("second").length + framed("third").length);
    reader.resume();
    assertThat(heard).containsExactly("first", "second");
    goesOn = true;
    reader.resume();
    assertThat(heard).containsExactly("first", "second", "third");
  }

  @Test
  void onlyWhatComesBehindAStopWaits() {
    reader.skipLongerThan(1 << 20);
    feed(new byte[] {0, 1, 0, 0, 1, 2, 3});
    assertThat(reader.heldBytes()).isEqualTo(7);
    assertThat(reader.waitingBytes()).isZero();
    goesOn = false;
    feed(new byte[MANY - 3]);
    assertThat(reader.waitingBytes()).isZero();
    feed(new byte[MANY]);
    assertThat(reader.waitingBytes()).isEqualTo(MANY);
  }

  // ---------------------------------------------------------------- long messages

  private void feedInPieces(byte[] all, int piece) {
    byte[] scratch = new byte[1 << 12];
    for (int at = 0; at < all.length; at += piece) {
      reader.feed(Unpooled.wrappedBuffer(all, at, Math.min(piece, all.length - at)), scratch);
    }
  }

  @Test
  void longMessagesComeOutWholeHoweverTheyAreCut() {
    reader.skipLongerThan(4 << 20);
    String text = "0123456789abcdef".repeat(3 << 16);
    byte[] all = joined(framed("first"), framed(text), framed(""), framed(text + "more"), framed("last"));
    for (int piece : new int[] {777, 1 << 12, 70_000, 1 << 18, all.length}) {
      heard.clear();
      feedInPieces(all, piece);
      assertThat(heard).as("pieces of %d bytes", piece).containsExactly("first", text, "", text + "more", "last");
    }
  }

  @Test
  void longMessagesThatMustWaitComeOutWhole() {
    reader.skipLongerThan(4 << 20);
    String text = "0123456789abcdef".repeat(1 << 16);
    goesOn = false;
    feedInPieces(joined(framed("first"), framed(text), framed("last")), 70_000);
    assertThat(heard).containsExactly("first");
    reader.resume();
    reader.resume();
    assertThat(heard).containsExactly("first", text, "last");
  }

  @Test
  void theSinkIsAskedAboutALongMessageAndMayRefuseIt() {
    reader.skipLongerThan(4 << 20);
    String text = "0123456789abcdef".repeat(1 << 14);
    byte[] all = joined(framed("first"), framed(text), framed("last"));
    for (int piece : new int[] {777, 70_000, all.length}) {
      heard.clear();
      asked.clear();
      verdict = FrameDecoder.Verdict.SKIP;
      feedInPieces(all, piece);
      assertThat(heard).as("pieces of %d bytes", piece).containsExactly("first", "skipped: 262144", "last");

      heard.clear();
      verdict = FrameDecoder.Verdict.WAIT;
      feedInPieces(all, piece);
      assertThat(heard).containsExactly("first");
      verdict = FrameDecoder.Verdict.KEEP;
      reader.resume();
      assertThat(heard).containsExactly("first", text, "last");
      assertThat(asked).containsExactly(262_144, 262_144, 262_144);
    }
  }

  @Test
  void theSinkMayChangeItsMindWhileALongMessageIsArriving() {
    reader.skipLongerThan(4 << 20);
    byte[] all = joined(framed("0123456789abcdef".repeat(1 << 14)), framed("last"));
    reader.feed(all, 0, 100_000);
    verdict = FrameDecoder.Verdict.SKIP;
    reader.reconsider();
    assertThat(heard).isEmpty();
    reader.feed(all, 100_000, all.length - 100_000);
    assertThat(heard).containsExactly("skipped: 262144", "last");
  }

  @Test
  void aLengthIsBelievedAsMuchAsHasCome() {
    reader.skipLongerThan(64 << 20);
    byte[] begun = ByteBuffer.allocate(2_000).putInt(64 << 20).array();
    assertThat(allocated(() -> feedInPieces(begun, 500))).isLessThan(64 << 10);
    byte[] more = new byte[1 << 20];
    assertThat(allocated(() -> feedInPieces(more, 1 << 16))).isLessThan(8 << 20);
  }

  @Test
  void theRoomOfALongMessageIsUsedAgain() {
    reader.skipLongerThan(4 << 20);
    byte[] message = framed(new byte[3 << 20]);
    feedInPieces(message, 1 << 16);
    heard.clear();
    long first = heardBytes();
    assertThat(allocated(() -> feedInPieces(message, 1 << 16))).as("but what the test itself makes of it")
        .isLessThan((3 << 20) + (1 << 20));
    assertThat(heardBytes() - first).isEqualTo(3 << 20);
  }

  private long heardBytes() {
    return heard.stream().mapToLong(String::length).sum();
  }

  @Test
  void aLengthAloneIsNoticed() {
    reader.skipLongerThan(1_000);
    assertThat(reader.hasLengthAlone()).isFalse();
    feed(new byte[] {0, 0, 0, 100});
    assertThat(reader.hasLengthAlone()).isTrue();
    feed(new byte[50]);
    assertThat(reader.hasLengthAlone()).isFalse();
    feed(new byte[50]);
    assertThat(reader.hasLengthAlone()).isFalse();
    feed(longHeader(100));
    assertThat(reader.hasLengthAlone()).isTrue();
  }
}
