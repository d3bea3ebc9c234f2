package io.holdfast.bench.replicated;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Scanner;

/**
 * The smallest program with the I/O of a replicated change, for one call at a time and with one thread in each process.
 * The leader sends a record to two followers, and all three append and sync it. The leader answers when it has the
 * record on its own disk, and one follower has confirmed it.
 *
 * <pre>java … io.holdfast.bench.replicated.QuorumFloor ADDRESS [FILE [ADDRESS_OF_FOLLOWER…]]</pre>
 *
 * <p>Without a file, it is the caller of that address, and answers the lines of a {@link Rival}.
 */
public final class QuorumFloor {
  private static final int RECORD_BYTES = 128;
  /** The file is written ahead and used in a circle, so that no sync has to store a new size. */
  private static final int FILE_BYTES = 4 << 20;
  private static final ByteBuffer RECORD = ByteBuffer.allocateDirect(RECORD_BYTES);

  private QuorumFloor() {
  }

  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 1) {
      call(connect(arguments[0]));
      return;
    }
    Selector followers = Selector.open();
    for (int i = 2; i < arguments.length; i++) {
      connect(arguments[i]).configureBlocking(false).register(followers, SelectionKey.OP_READ, new long[1]);
    }
    Path path = Path.of(arguments[1]);
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        ServerSocketChannel listener = ServerSocketChannel.open().bind(address(arguments[0]))) {
      file.write(ByteBuffer.allocate(FILE_BYTES));
      file.force(true);
      System.out.println("READY");
      serve(listener.accept().setOption(StandardSocketOptions.TCP_NODELAY, true), file, followers);
    }
  }

  private static void serve(SocketChannel sender, FileChannel file, Selector followers) throws IOException {
    ByteBuffer confirmations = ByteBuffer.allocateDirect(4096);
    long confirmed = 0;
    for (long records = 1; read(sender, RECORD_BYTES); records++) {
      for (SelectionKey follower : followers.keys()) {
        for (RECORD.clear(); RECORD.hasRemaining();) {
          ((SocketChannel) follower.channel()).write(RECORD);
        }
      }
      file.write(RECORD.clear(), records * RECORD_BYTES % FILE_BYTES);
      file.force(false);
      while (confirmed < records && !followers.keys().isEmpty()) {
        followers.select();
        for (SelectionKey follower : followers.selectedKeys()) {
          long[] its = (long[]) follower.attachment();
          its[0] += ((SocketChannel) follower.channel()).read(confirmations.clear());
          confirmed = Math.max(confirmed, its[0]);
        }
        followers.selectedKeys().clear();
      }
      sender.write(RECORD.clear().limit(1));
    }
  }

  private static void call(SocketChannel leader) throws IOException {
    System.out.println("READY");
    for (Scanner in = new Scanner(System.in); in.hasNext();) {
      long endNanos = System.nanoTime() + Long.parseLong(in.nextLine().split(" ")[2]) * 1_000_000;
      long calls = 0;
      do {
        leader.write(RECORD.clear());
        calls++;
      } while (read(leader, 1) && System.nanoTime() - endNanos < 0);
      System.out.println(calls);
    }
  }

  /** Returns false at the end of the connection. */
  private static boolean read(SocketChannel from, int bytes) throws IOException {
    for (RECORD.clear().limit(bytes); RECORD.hasRemaining();) {
      if (from.read(RECORD) < 0) {
        return false;
      }
    }
    return true;
  }

  private static SocketChannel connect(String address) throws IOException {
    return SocketChannel.open(address(address)).setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  private static InetSocketAddress address(String text) {
    return new InetSocketAddress(text.split(":")[0], Integer.parseInt(text.split(":")[1]));
  }
}
