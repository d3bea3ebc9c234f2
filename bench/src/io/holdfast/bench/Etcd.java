package io.holdfast.bench;

import static io.holdfast.kit.Await.await;

import io.holdfast.cluster.ClusterOfHosts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members of etcd on this machine, with default settings, and a client of their leader. */
final class Etcd implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final int MOST_LOOKS = 300;
  /** A gRPC frame with the PutRequest of key "k" and value "v". The JSON gateway would cost etcd more. */
  private static final byte[] PUT = {0, 0, 0, 0, 6, 0x0a, 1, 'k', 0x12, 1, 'v'};

  private final List<Process> members = new ArrayList<>();
  private final HttpClient grpc;
  private String leader;

  private Etcd(Vertx vertx) {
    grpc = vertx.createHttpClient(new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2)
        .setHttp2ClearTextUpgrade(false));
  }

  /** Empty if it is not installed. */
  static Optional<Etcd> start(Vertx vertx, Path directory) throws IOException {
    List<String> peers = freeUrls();
    List<String> clients = freeUrls();
    String all = IntStream.range(0, MEMBERS).mapToObj(i -> "m" + i + "=" + peers.get(i))
        .collect(Collectors.joining(","));
    Etcd etcd = new Etcd(vertx);
    try {
      for (int i = 0; i < MEMBERS; i++) {
        etcd.members.add(new ProcessBuilder("etcd", "--name", "m" + i, "--initial-cluster", all,
            "--data-dir", directory.resolve("etcd" + i).toString(),
            "--listen-peer-urls", peers.get(i), "--initial-advertise-peer-urls", peers.get(i),
            "--listen-client-urls", clients.get(i), "--advertise-client-urls", clients.get(i))
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
      }
      etcd.leader = leaderAmong(clients, vertx.createHttpClient());
      return Optional.of(etcd);
    } catch (IOException notInstalled) {
      return Optional.empty();
    } finally {
      if (etcd.leader == null) {
        etcd.close();
      }
    }
  }

  private static List<String> freeUrls() throws IOException {
    List<String> urls = new ArrayList<>();
    while (urls.size() < MEMBERS) {
      urls.add("http://" + ClusterOfHosts.freeAddress());
    }
    return urls;
  }

  private static String leaderAmong(List<String> urls, HttpClient http) {
    for (int look = 0; look < MOST_LOOKS; look++) {
      String url = urls.get(look % MEMBERS);
      Future<Boolean> leads = http.request(new RequestOptions().setAbsoluteURI(url + "/metrics"))
          .compose(request -> request.send().compose(HttpClientResponse::body))
          .map(metrics -> metrics.toString().contains("\netcd_server_is_leader 1")).otherwise(false);
      if (await(leads, "the metrics of etcd")) {
        return url;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    throw new IllegalStateException("etcd has elected no leader; start it by hand to see why");
  }

  Future<Long> put() {
    return grpc.request(new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(leader + "/etcdserverpb.KV/Put")
            .putHeader("content-type", "application/grpc"))
        .compose(request -> request.send(Buffer.buffer(PUT)).compose(response -> response.end().compose(ended ->
            "0".equals(response.getTrailer("grpc-status")) ? Future.succeededFuture(0L)
                : Future.failedFuture("etcd has refused a put: " + response.getHeader("grpc-message")))));
  }

  @Override
  public void close() {
    members.forEach(member -> member.destroyForcibly().onExit().join());
  }
}
