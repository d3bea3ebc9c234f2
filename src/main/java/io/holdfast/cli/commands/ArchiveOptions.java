package io.holdfast.cli.commands;

import io.holdfast.cli.archive.Archive;
import io.holdfast.cli.archive.DirectoryStore;
import io.holdfast.cli.archive.S3Store;
import io.holdfast.cli.archive.Store;
import io.holdfast.error.MissingDependency;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of every command that uses an archive of backups. Keys are no options: other users could see them. */
final class ArchiveOptions {
  static final String LOCATION = "A directory, or s3://BUCKET/PATH.";
  private static final Pattern S3 = Pattern.compile("(?i:s3)://([\\w.-]{1,255})(?:/+([^\\p{Cc}?]{0,800}?)/*)?");
  private static final Pattern URL = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:/.*", Pattern.DOTALL);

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
      return Archive.in(store);
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /** A wrong address is never repeated in an error, because it may contain a key. */
  Store store(Terminal terminal, String location) {
    Matcher bucket = S3.matcher(location);
    if (!bucket.matches()) {
      return new DirectoryStore(terminal.resolve(requireDirectory(location)));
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

  /** Why an archive or a local file could not be used, with what to do. */
  static String reason(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "this user may not use " + e.getMessage() + "; check its owner and its permissions";
    }
    String text = Terminal.oneLine(e instanceof FileSystemException || e.getMessage() == null ? e.toString()
        : e.getMessage());
    return text.contains("; ") || text.contains(". ") ? text : text + "; check the disk, and that it has room";
  }
}
