package io.holdfast.cli;

import static io.holdfast.cli.ShopExample.blocks;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of {@code docs/coming-from.md} print what their comments say, and the calls in its tables compile. */
class ComingFromPageTest {
  private static final String PAGE = "docs/coming-from.md";
  private static final Pattern OUTPUT = Pattern.compile("(?m); {3}// (.*)$");
  private static final Pattern CALL = Pattern.compile("`((?:vertx|objects|dict|SharedVerticle)\\.\\w+\\([^`]*)`");
  /** The reader's existing program, with places for the page's classes, examples and calls. */
  private static final String PROGRAM = """
      import io.holdfast.client.*;
      import io.holdfast.host.*;
      import io.holdfast.model.*;
      import io.holdfast.types.*;
      import io.vertx.core.*;
      import io.vertx.core.json.*;
      import java.rmi.*;
      import java.time.*;
      import java.util.*;
      import java.util.function.Consumer;

      public class Ported {
        %s

        public interface Bidder extends Remote {
          void outbid(long price) throws RemoteException;
        }

        public interface Auction extends Remote {
          void watch(Bidder bidder) throws RemoteException;
          void bid(long price) throws RemoteException;
        }

        public static class AuctionServer implements Auction {
          private final List<Bidder> bidders = new ArrayList<>();

          public synchronized void watch(Bidder bidder) {
            bidders.add(bidder);
          }

          public synchronized void unwatch(Bidder bidder) {
            bidders.remove(bidder);
          }

          public synchronized void bid(long price) throws RemoteException {
            for (Bidder bidder : bidders) {
              bidder.outbid(price);
            }
          }
        }

        public interface PriceService {
          static PriceService create() {
            return new PriceServiceImpl();
          }

          Future<JsonObject> quote(String item);
        }

        public static class PriceServiceImpl implements PriceService {
          public Future<JsonObject> quote(String item) {
            return Future.succeededFuture(JsonObject.of("cents", 250));
          }
        }

        public static void run(Vertx vertx, Consumer<Object> out) throws Exception {
          SharedObjects objects = SharedObjects.connect(vertx).await();
          %s
        }

        void tables(Vertx vertx, SharedObjects objects, SharedDict<String, Long> dict, AuctionServer server,
            PriceService prices, String id) {
          %s;
        }
      }
      """;

  @Closing
  private final Vertx vertx = Vertx.vertx();

  @Test
  void theExamplesRunAndTheTablesCompile(@TempDir Path classes) throws Exception {
    String page = Files.readString(Path.of(PAGE));
    List<String> calls = CALL.matcher(page).results().map(call -> call.group(1)).toList();
    Object[] outputs = OUTPUT.matcher(page).results().map(output -> output.group(1)).toArray();
    assertThat(calls).hasSizeGreaterThan(15);
    assertThat(outputs).hasSize(3);
    var code = blocks(PAGE).stream()
        .collect(Collectors.partitioningBy(block -> block.startsWith("public"), Collectors.joining("\n")));
    String examples = code.get(false).replace("System.out.println", "out.accept")
        .replace("System.out::println", "out::accept");
    String nested = code.get(true).replace("public class", "public static class");
    SourceCode.compile(classes, "Ported", PROGRAM.formatted(nested, examples, String.join(";\n", calls)));

    await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    BlockingQueue<String> printed = new LinkedBlockingQueue<>();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      Consumer<Object> out = line -> printed.add(line.toString());
      loader.loadClass("Ported").getMethod("run", Vertx.class, Consumer.class).invoke(null, vertx, out);
      until("each example has printed its line", () -> printed.size() >= outputs.length);
      assertThat(printed.toArray()).containsExactlyInAnyOrder(outputs);
    }
  }
}
