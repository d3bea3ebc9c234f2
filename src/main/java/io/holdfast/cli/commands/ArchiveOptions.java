package io.holdfast.cli.commands;

import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchiveObserver;
import io.holdfast.archive.ArchiveRetries;
import io.holdfast.archive.DirectoryStore;
import io.holdfast.archive.S3Store;
import io.holdfast.archive.Store;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.error.MissingDependency;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of every command that uses an archive of backups. Keys are no options: other users could see them. */
final class ArchiveOptions {
  static final String LOCATION = "A directory, or s3://BUCKET/PATH.";
  private static final Pattern S3 = Pattern.compile("(?i:s3)://([\\w.-]{1,255})(?:/+([^\\p{Cc}?]{0,800}?)/*)?");
  private static final Pattern URL = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:/.*", Pattern.DOTALL);
  /** As other tools write it, or with a slip. */
  private static final Pattern LIKE_A_BUCKET = Pattern.compile("(?i)(s3a?|gs|b2|azure|sftp|rclone|arn):|s3;?//");

  @Option(names = "--s3-endpoint", paramLabel = "URL",
      description = "The address of an S3 server other than Amazon's (default: the variable AWS_ENDPOINT_URL).")
  private String endpoint;

  @Option(names = "--s3-region", paramLabel = "REGION",
      description = "The region of the bucket (default: the variable AWS_REGION).")
  private String region;

  /** Lists the archive. Blocks. */
  Archive open(Terminal terminal, String location) throws IOException {
    Store store = store(terminal, location);
    try {
      return Archive.in(store, retries(new CountDownLatch(1),
          e -> terminal.say("trying again, for five minutes at most: " + Terminal.oneLine(e.getMessage()))));
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /** A wrong address is never repeated in an error, because it may contain a key. */
  Store store(Terminal terminal, String location) throws IOException {
    Matcher bucket = S3.matcher(location);
    if (!bucket.matches()) {
      return directory(terminal, location);
    }
    MissingDependency.require("software.amazon.awssdk.services.s3.S3Client", "an archive in S3",
        "software.amazon.awssdk:s3");
    String in = first(terminal, region, "AWS_REGION", "AWS_DEFAULT_REGION").orElse(null);
    if (in != null && !in.matches("[\\w-]{1,63}")) {
      throw UsageException.of("--s3-region", in, "use the name of a region, such as eu-central-1");
    }
    return new S3Store(bucket.group(1), rootOf(bucket),
        first(terminal, endpoint, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").map(ArchiveOptions::address).orElse(null),
        in, terminal.environment());
  }

  private static Store directory(Terminal terminal, String location) {
    Path directory = terminal.resolve(requireDirectory(location));
    if (LIKE_A_BUCKET.matcher(location).lookingAt()) {
      String cause = "the location does not begin with s3://, so it names a directory of this machine; write "
          + "s3://BUCKET/PATH for a bucket, or begin with ./ for a directory";
      if (location.regionMatches(true, 0, "s3:", 0, 3) && !Files.isDirectory(directory)) {
        throw new UsageException(cause);
      }
      terminal.say("warning: " + cause);
    }
    return new DirectoryStore(directory);
  }

  /** The name under which hosts know an archive. It is that of {@link Store#location}. */
  static String nameOf(Terminal terminal, String location) {
    Matcher bucket = S3.matcher(location);
    return bucket.matches() ? ("s3://" + bucket.group(1) + "/" + rootOf(bucket)).replaceFirst("/$", "")
        : terminal.resolve(requireDirectory(location)).toString();
  }

  static boolean isDirectory(String location) {
    return !URL.matcher(location).matches();
  }

  private static String requireDirectory(String location) {
    if (!isDirectory(location) || location.isBlank()) {
      throw new UsageException("the location of an archive is a directory, or s3://BUCKET/PATH. Give the address of "
          + "the server with --s3-endpoint, and the keys in the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    return location;
  }

  private static String rootOf(Matcher bucket) {
    return bucket.group(2) == null || bucket.group(2).isEmpty() ? "" : bucket.group(2) + "/";
  }

  private static Optional<String> first(Terminal terminal, String option, String... variables) {
    return Stream.concat(Stream.ofNullable(option), Stream.of(variables).map(terminal.environment()::get))
        .filter(Objects::nonNull).map(String::strip).filter(text -> !text.isEmpty()).findFirst();
  }

  private static URI address(String text) {
    try {
      URI address = new URI(text);
      if (text.matches("https?://[^@?#]+")) {
        return address;
      }
    } catch (URISyntaxException e) {
      // refused below
    }
    throw new UsageException("--s3-endpoint: use https://HOST or http://HOST:PORT. Give the keys in the variables "
        + "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  }

  static String reason(IOException e) {
    return Terminal.oneLine(Archive.reason(e));
  }

  static long steadyMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Tries again by the real clock, until the latch opens. */
  static ArchiveRetries retries(CountDownLatch stopped, Consumer<Exception> repeats) {
    return new ArchiveRetries(ArchiveOptions::steadyMs, ms -> stopped.await(ms, TimeUnit.MILLISECONDS), new Random(),
        repeats);
  }

  static ArchiveObserver observer(Terminal terminal) {
    return new ArchiveObserver() {
      @Override
      public void say(String sentence) {
        terminal.say(Terminal.oneLine(sentence));
      }

      @Override
      public Progress progress(String verb, long bytes) {
        return new ReadingProgress(terminal, verb, bytes);
      }
    };
  }
}
