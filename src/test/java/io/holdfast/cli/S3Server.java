package io.holdfast.cli;

import static io.holdfast.kit.Await.until;

import io.holdfast.cluster.ClusterOfHosts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** SeaweedFS on the loopback address, without telemetry, and with the bucket "backups". */
final class S3Server implements AutoCloseable {
  static final String KEY_ID = "the-id-of-the-test-key";
  static final String SECRET = "the-secret-of-the-test-key";

  private final Process process;
  private final String endpoint;

  S3Server(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path keys = Files.writeString(directory.resolve("s3.json"), """
        {"identities": [{"name": "test", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
          "actions": ["Admin", "Read", "Write", "List"]}]}""".formatted(KEY_ID, SECRET));
    endpoint = "http://" + ClusterOfHosts.freeAddress();
    List<String> command = new ArrayList<>(List.of("weed", "server", "-dir=" + directory, "-ip=127.0.0.1",
        "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=1000", "-volume.max=20",
        "-volume.minFreeSpace=100MiB", "-filer.localSocket=" + directory.resolve("filer.sock"), "-s3",
        "-s3.localSocket=" + directory.resolve("s3.sock"), "-s3.config=" + keys, "-s3.port.iceberg=0",
        "-s3.port=" + URI.create(endpoint).getPort()));
    for (String port : List.of("master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port",
        "filer.port.grpc", "s3.port.grpc")) {
      command.add("-" + port + "=" + ClusterOfHosts.freeAddress().replaceAll(".*:", ""));
    }
    process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile()).start();
  }

  void awaitBucket() {
    try (S3Client client = S3Client.builder().endpointOverride(URI.create(endpoint)).region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY_ID, SECRET)))
        .forcePathStyle(true).build()) {
      until("the S3 server", () -> {
        try {
          client.createBucket(bucket -> bucket.bucket("backups"));
          return true;
        } catch (SdkException notYet) {
          return false;
        }
      });
    }
  }

  /** Everything is given, so that the client looks nothing up. */
  Map<String, String> environment() {
    return environment(endpoint);
  }

  static Map<String, String> environment(String endpoint) {
    return Map.of("AWS_ENDPOINT_URL", endpoint, "AWS_REGION", "us-east-1", "AWS_ACCESS_KEY_ID", KEY_ID,
        "AWS_SECRET_ACCESS_KEY", SECRET, "AWS_EC2_METADATA_DISABLED", "true", "AWS_ENDPOINT_URL_STS", endpoint);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
