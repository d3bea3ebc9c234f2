package io.holdfast.archive;

import io.holdfast.system.Hashes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** An archive in a bucket of Amazon S3, or of another server with its protocol. */
@ApiStatus.Internal
public final class S3Store implements Store {
  /** For one request with all its attempts. */
  private static final Duration LONGEST_REQUEST = Duration.ofMinutes(2);
  private static final Set<Integer> PASSING = Set.of(408, 429, 500, 502, 503, 504);

  private final S3Client client;
  private final String bucket;
  private final String root;
  private final boolean hasRole;
  private volatile boolean hasAnswered; // until then, silence is more likely a wrong address than an outage
  private volatile boolean hasVersions;

  /**
   * @param root what the keys of the archive begin with: empty, or a path that ends with a slash
   * @param endpoint null for Amazon's
   * @param region null to let the SDK find it
   * @param environment without keys in it, the SDK looks in its other places
   */
  public S3Store(String bucket, String root, URI endpoint, String region, Map<String, String> environment)
      throws BadArchive {
    this(bucket, root, endpoint, region, environment, LONGEST_REQUEST);
  }

  S3Store(String bucket, String root, URI endpoint, String region, Map<String, String> environment,
      Duration longestRequest) throws BadArchive {
    this.bucket = bucket;
    this.root = root;
    hasRole = environment.containsKey("AWS_WEB_IDENTITY_TOKEN_FILE");
    S3ClientBuilder builder = S3Client.builder()
        .httpClient(UrlConnectionHttpClient.create(new S3Connections(longestRequest)))
        .overrideConfiguration(settings -> settings.apiCallTimeout(longestRequest))
        // Many other servers refuse the SDK's own checksums and chunks, or store them as part of the file.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(settings -> settings.chunkedEncodingEnabled(false));
    if (endpoint != null) {
      builder.endpointOverride(endpoint).forcePathStyle(true).region(Region.US_EAST_1);
    }
    if (region != null) {
      builder.region(Region.of(region));
    }
    String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "").strip();
    String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "").strip();
    String token = environment.getOrDefault("AWS_SESSION_TOKEN", "").strip();
    if (id.isEmpty() != secret.isEmpty()) {
      throw new BadArchive("a key is incomplete; set both of the variables AWS_ACCESS_KEY_ID and "
          + "AWS_SECRET_ACCESS_KEY, or neither");
    } else if (!id.isEmpty()) {
      builder.credentialsProvider(StaticCredentialsProvider.create(token.isEmpty()
          ? AwsBasicCredentials.create(id, secret) : AwsSessionCredentials.create(id, secret, token)));
    }
    try {
      client = builder.build();
    } catch (SdkException noRegion) {
      throw new BadArchive("the region of the bucket is unknown; give --s3-region, or --s3-endpoint for a server "
          + "other than Amazon's");
    }
  }

  @Override
  public String location() {
    return "s3://" + bucket + (root.isEmpty() ? "" : "/" + root.substring(0, root.length() - 1));
  }

  @Override
  public List<Item> list(String prefix, String after) throws IOException {
    return send("list " + prefix, () -> client.listObjectsV2Paginator(request -> request.bucket(bucket)
            .prefix(root + prefix).startAfter(after.isEmpty() ? null : root + after)).contents().stream()
        .map(object -> new Item(object.key().substring(root.length()), object.size()))
        .sorted(Comparator.comparing(Item::name)).toList());
  }

  @Override
  public byte[] get(String name) throws IOException {
    return send("read " + name, () -> {
      try {
        return client.getObject(request -> request.bucket(bucket).key(root + name), (response, in) -> {
          if (response.versionId() != null && !response.versionId().equals("null")) {
            hasVersions = true;
          }
          return whole(in, response.contentLength());
        });
      } catch (NoSuchKeyException missing) {
        throw new NoSuchFileException(name);
      }
    });
  }

  private static byte[] whole(InputStream in, Long announced) throws IOException {
    byte[] bytes = in.readNBytes(MOST_BYTES);
    if (announced != null && bytes.length < Math.min(announced, MOST_BYTES)) {
      throw new IOException("the download broke off");
    }
    return bytes;
  }

  @Override
  public void put(String name, byte[] bytes) throws IOException {
    // MD5 is the checksum that all servers know.
    String md5 = Base64.getEncoder().encodeToString(Hashes.digest("MD5").digest(bytes));
    send("write " + name, () -> client.putObject(request -> request.bucket(bucket).key(root + name).contentMD5(md5),
        RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length,
            "application/octet-stream")));
  }

  @Override
  public void delete(String name) throws IOException {
    send("delete " + name, () -> client.deleteObject(request -> request.bucket(bucket).key(root + name)));
  }

  /** Keys often may not read the settings of their bucket, but the files that they read tell of versions, too. */
  @Override
  public List<String> warnings() {
    if (!hasVersions && !isKnown(() -> client.getBucketVersioning(request -> request.bucket(bucket)).status() != null)
        || isKnown(() -> client.getBucketLifecycleConfiguration(request -> request.bucket(bucket)).rules().stream()
            .anyMatch(this::expiresVersions))) {
      return List.of();
    }
    return List.of("the bucket " + bucket + " has versioning, and these keys see no lifecycle rule that deletes old "
        + "versions. Without one, expired backups and erased data stay for ever. "
        + "See docs/backups.md, 'Buckets with versioning'");
  }

  private static boolean isKnown(BooleanSupplier setting) {
    try {
      return setting.getAsBoolean();
    } catch (SdkException deniedOrNotSet) {
      return false;
    }
  }

  @SuppressWarnings("deprecation") // older rules have their prefix outside of a filter
  private boolean expiresVersions(LifecycleRule rule) {
    LifecycleRuleFilter filter = rule.filter() != null ? rule.filter()
        : LifecycleRuleFilter.builder().prefix(rule.prefix()).build();
    return rule.status() == ExpirationStatus.ENABLED && rule.noncurrentVersionExpiration() != null
        && rule.noncurrentVersionExpiration().newerNoncurrentVersions() == null
        && filter.equals(LifecycleRuleFilter.builder().prefix(filter.prefix()).build())
        && (filter.prefix() == null || root.startsWith(filter.prefix()));
  }

  /** The text of a server's error is left out, because it may quote the request with its keys. */
  private <T> T send(String what, ArchiveRetries.Attempt<T> request) throws IOException {
    String failed = "cannot " + what + " in " + location() + ": ";
    try {
      T answer = request.make();
      hasAnswered = true;
      return answer;
    } catch (AwsServiceException refused) {
      int status = refused.statusCode();
      String code = refused.awsErrorDetails() == null ? "" : String.valueOf(refused.awsErrorDetails().errorCode());
      throw failure(PASSING.contains(status) || code.equals("RequestTimeout") || refused.isThrottlingException(),
          failed + "the server answers " + status + (code.matches("[A-Z][A-Za-z]{1,60}") ? " " + code : "") + "; "
              + advice(status, code));
    } catch (SdkException | UncheckedIOException e) {
      throw failure(hasAnswered, failed + whyUnanswered(e));
    }
  }

  private static IOException failure(boolean mayPass, String text) {
    return mayPass ? new TransientFailure(text) : new IOException(text);
  }

  private String whyUnanswered(RuntimeException e) {
    if (String.valueOf(e.getMessage()).startsWith("Unable to load credentials")) {
      return hasRole ? "STS has given no keys for the role in AWS_ROLE_ARN; check the token in "
          + "AWS_WEB_IDENTITY_TOKEN_FILE, the role's trust policy, and that STS can be reached"
          : "there are no keys; set the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    }
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return "the server does not answer properly (" + (cause instanceof IOException ? cause
        : cause.getClass().getSimpleName()) + "); check --s3-endpoint and the network";
  }

  private static String advice(int status, String code) {
    return switch (code) {
      case "ExpiredToken", "ExpiredTokenException", "TokenRefreshRequired" -> "the token of the keys has expired. Get "
          + "new keys and a new AWS_SESSION_TOKEN, or use a role, whose keys are renewed";
      case "InvalidToken" -> "check that AWS_SESSION_TOKEN is whole, and belongs to the keys";
      case "RequestTimeTooSkewed" -> "set this machine's clock, which differs too much from the server's";
      case "SlowDown", "RequestTimeout" -> "the server or the network is busy, so try again later";
      default -> switch (status) {
        case 301, 307, 400 -> "check --s3-region and --s3-endpoint";
        case 401, 403 -> "check the keys, the bucket's quota, and that the keys may list, get, put and delete objects";
        case 404 -> "create the bucket, or check its name";
        default -> "check the server, and that it has room";
      };
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
