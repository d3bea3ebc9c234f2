import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/**
 * Fills a quorum queue with confirmed messages of 1 KB, and empties it with acknowledgements.
 *
 * <pre>java … QuorumBacklog PORT PID_OF_THE_BROKER COUNT</pre>
 */
public final class QuorumBacklog {
  private static final int JOB_BYTES = 1_000;
  private static final int IN_FLIGHT = 256;

  private QuorumBacklog() {
  }

  public static void main(String[] arguments) throws Exception {
    ConnectionFactory broker = new ConnectionFactory();
    broker.setHost("127.0.0.1");
    broker.setPort(Integer.parseInt(arguments[0]));
    Path process = Path.of("/proc", arguments[1]);
    int count = Integer.parseInt(arguments[2]);
    try (Connection connection = broker.newConnection(); Channel channel = connection.createChannel()) {
      System.out.println("-- RabbitMQ " + connection.getServerProperties().get("version") + ", one node");
      channel.queueDeclare("jobs", true, false, false, Map.of("x-queue-type", "quorum"));
      long before = figure(process.resolve("io"), "write_bytes");
      long began = System.nanoTime();
      fill(channel, count);
      System.out.printf(Locale.ROOT, "up to %,d MB: %,.0f puts/s, %.1f bytes written for each byte put%n",
          count / 1_000, count * 1e9 / (System.nanoTime() - began),
          (figure(process.resolve("io"), "write_bytes") - before) / ((double) count * JOB_BYTES));
      began = System.nanoTime();
      drain(channel, count);
      System.out.printf(Locale.ROOT, "all come out: %,.0f gets/s; at most %,d MB resident%n",
          count * 1e9 / (System.nanoTime() - began), figure(process.resolve("status"), "VmHWM") / 1_000);
    }
  }

  private static void fill(Channel channel, int count) throws Exception {
    Semaphore room = new Semaphore(IN_FLIGHT);
    NavigableSet<Long> open = new ConcurrentSkipListSet<>();
    channel.confirmSelect();
    channel.addConfirmListener((number, earlierToo) -> {
      NavigableSet<Long> confirmed = open.subSet(earlierToo ? 0 : number, true, number, true);
      room.release(confirmed.size());
      confirmed.clear();
    }, (number, earlierToo) -> room.release(IN_FLIGHT)); // the wait below then fails
    byte[] job = new byte[JOB_BYTES];
    for (int i = 0; i < count; i++) {
      room.acquire();
      open.add(channel.getNextPublishSeqNo());
      channel.basicPublish("", "jobs", MessageProperties.MINIMAL_PERSISTENT_BASIC, job);
    }
    channel.waitForConfirmsOrDie();
  }

  private static void drain(Channel channel, int count) throws Exception {
    CountDownLatch left = new CountDownLatch(count);
    channel.basicQos(IN_FLIGHT);
    channel.basicConsume("jobs", false, (consumer, job) -> {
      channel.basicAck(job.getEnvelope().getDeliveryTag(), false);
      left.countDown();
    }, consumer -> { });
    left.await();
  }

  private static long figure(Path file, String name) throws Exception {
    return Files.readAllLines(file).stream().filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
  }
}
