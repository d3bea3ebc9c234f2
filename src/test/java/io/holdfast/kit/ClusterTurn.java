package io.holdfast.kit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Holds a file lock, and sets the election timeout, while a class or method with {@link StartsCluster} runs. */
final class ClusterTurn implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
  /** The system property that voters read. */
  static final String ELECTION_TIMEOUT = "holdfast.test.electionTimeoutMs";
  static final Path LOCK = Path.of("target", "cluster.lock");

  private FileChannel lock; // null between turns
  private String holder = ""; // the id of the class or method whose turn it is

  @Override
  public void beforeAll(ExtensionContext tests) throws IOException {
    begin(tests);
  }

  @Override
  public void beforeEach(ExtensionContext test) throws IOException {
    begin(test);
  }

  @Override
  public void afterEach(ExtensionContext test) throws IOException {
    end(test);
  }

  @Override
  public void afterAll(ExtensionContext tests) throws IOException {
    end(tests);
  }

  private void begin(ExtensionContext context) throws IOException {
    if (lock == null) {
      lock = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      holder = context.getUniqueId();
      lock.lock();
    }
    setElectionTimeout(context);
  }

  private void end(ExtensionContext context) throws IOException {
    setElectionTimeout(context.getParent().orElseThrow());
    if (holder.equals(context.getUniqueId())) {
      lock.close();
      lock = null;
    }
  }

  private static void setElectionTimeout(ExtensionContext context) {
    int ms = electionTimeoutMs(context);
    if (ms == 0) {
      System.clearProperty(ELECTION_TIMEOUT);
    } else {
      System.setProperty(ELECTION_TIMEOUT, String.valueOf(ms));
    }
  }

  /** The nearest annotation decides. */
  private static int electionTimeoutMs(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), StartsCluster.class)
        .map(StartsCluster::electionTimeoutMs)
        .orElseGet(() -> context.getParent().map(ClusterTurn::electionTimeoutMs).orElse(0));
  }
}
