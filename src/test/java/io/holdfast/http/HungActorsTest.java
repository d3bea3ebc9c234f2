package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UsersFile;
import io.holdfast.access.UsersReload;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.HungDatabase;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators can see, change and stop a host whose actors occupy all worker threads and their ordered queues. */
class HungActorsTest {
  private static final int ACTORS = 60;

  @TempDir
  private Path directory;

  /** Asks a database. */
  @SharedType("report")
  public interface Report {
    @Operation
    Future<Void> make(boolean ordered);
  }

  /** Of a report. */
  public record State(long made) {
  }

  /** Waits for the database on a worker thread. */
  public static final class ReportActor extends Actor<State> implements Report {
    private final HungDatabase database;

    ReportActor(HungDatabase database) {
      this.database = database;
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Void> make(boolean ordered) {
      return vertx.executeBlocking(database::query, ordered);
    }
  }

  @Test
  void theHostsOwnWorkGoesOn() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (HungDatabase database = new HungDatabase()) {
      Host host = await(Host.start(vertx, new HostOptions().setData(directory)));
      await(vertx.deployVerticle(Actors.of(ReportActor.class, () -> new ReportActor(database))));
      SharedObjects objects = await(SharedObjects.connect(vertx));
      for (int key = 0; key < ACTORS; key++) {
        objects.actor(Report.class, "r" + key).make(key % 2 == 0);
      }
      database.awaitFullPool();

      HttpEntrance http = await(HttpEntrance.start(host,
          new HttpOptions(Program.KEY.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0)));
      try (Program operator = new Program(vertx, http.port()).signedIn()) {
        for (String page : List.of("/", "/metrics", "/api/overview", "/api/clients", "/api/objects",
            "/api/states?prefix=report/", "/api/openapi.json")) {
          assertThat(operator.get(page).status()).as(page).isEqualTo(200);
        }
      }
      removeAUser(vertx);
      await(http.stop());
      await(host.stop());
      await(vertx.close());
    } finally {
      await(vertx.close());
    }
  }

  private void removeAUser(Vertx vertx) throws IOException {
    Path file = directory.resolve("users.json");
    UsersFile.EMPTY.with(UserEntry.of("ana", new UserKey("anas-key-0123456789"), Optional.empty())).write(file);
    UsersReload reload = new UsersReload(file, "users.json");
    Promise<Void> removed = Promise.promise();
    reload.watch(read -> {
      if (read.users().isEmpty()) {
        removed.tryComplete();
      }
    });
    reload.start(vertx, 10);
    UsersFile.EMPTY.write(file);
    await(removed.future());
    assertThat(reload.users().size()).isZero();
  }
}
