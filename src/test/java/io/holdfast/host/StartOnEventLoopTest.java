package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reading the declarations of all types takes long when a program starts, so no event loop does it. */
class StartOnEventLoopTest {
  /** A program that starts its host on an event loop, as verticles do. */
  public static final class Program implements Callable<Void> {
    @Override
    public Void call() throws Exception {
      Vertx vertx = Vertx.vertx();
      CompletableFuture<Host> started = new CompletableFuture<>();
      vertx.runOnContext(there -> Host.start(vertx, new HostOptions()).onComplete(started::complete,
          started::completeExceptionally));
      started.get(60, TimeUnit.SECONDS);
      vertx.close();
      return null;
    }
  }

  /** Loads each class anew, and remembers the thread that needed it first. */
  private static final class Witness extends URLClassLoader {
    final Map<String, String> threads = new ConcurrentHashMap<>();

    Witness() {
      super(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Witness::url)
          .toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static URL url(String entry) {
      try {
        return Path.of(entry).toUri().toURL();
      } catch (java.net.MalformedURLException e) {
        throw new IllegalArgumentException(e);
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      threads.put(name, Thread.currentThread().getName());
      return super.findClass(name);
    }
  }

  @Test
  void typesAreReadOnAWorkerThread() throws Exception {
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (Witness witness = new Witness()) {
      Thread.currentThread().setContextClassLoader(witness);
      ((Callable<?>) witness.loadClass(Program.class.getName()).getConstructor().newInstance()).call();
      assertThat(witness.threads.get("io.holdfast.host.Host")).startsWith("vert.x-eventloop-thread");
      for (String read : new String[] {"types.queue.QueueObject", "types.SharedQueue", "model.TypeModel",
          "host.HostOperations", "types.pool.SharedPool"}) {
        assertThat(witness.threads.get("io.holdfast." + read)).as(read).startsWith("holdfast-own-host");
      }
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
