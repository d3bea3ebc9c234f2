package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Purchase;
import io.holdfast.actor.Purchase.Bought;
import io.holdfast.actor.Purchase.IndexedPurchase;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes on a host whose actors go to disk at once. */
@LongTest
class HostedIndexesTest {
  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;

  private void start() throws Exception {
    DiskJournal journal = DiskJournal.open(new JournalOptions(directory.resolve("journal")).setSpillBytes(1),
        new DiskJournal.Surroundings(System::currentTimeMillis, () -> Long.MAX_VALUE, Runnable::run, progress -> { }));
    host = new AnasHost(directory, new HostOptions().setJournal(journal),
        new Permission(List.of(new NamePattern("purchase/ana*")), List.of(), List.of("reads")));
    host.vertx().deployVerticle(Actors.of(IndexedPurchase.class)).await();
    objects = host.connect("shop");
  }

  private void requireIndex() {
    ActorSearch<Bought> ofAnn = objects.states(Purchase.class, Bought.class).where("customer", "ann");
    until("the index serves", () -> !ofAnn.totals().await().index().isEmpty());
    ActorPage<Bought> page = ofAnn.orderBy("-placed").page(2).await();
    assertThat(page.states()).extracting(ActorState::key).containsExactly("p39", "p37");
    assertThat(page.read()).isEqualTo(3);
    assertThat(ofAnn.toList().await()).hasSize(20);
  }

  @Test
  void anIndexOutlastsARestartAndKeepsNoErasedValue() throws Exception {
    start();
    for (int i = 0; i < 40; i++) {
      objects.actor(Purchase.class, "p" + i).set(Bought.of(i % 2 == 0 ? "GONE-customer" : "ann", i)).await();
    }
    requireIndex();
    assertThat(host.run("top", "--once").out()).anyMatch(line -> line.contains("(customer, placed) is ready"));
    host.close();
    start();
    requireIndex();

    for (int i = 0; i < 40; i += 4) {
      objects.actor(Purchase.class, "p" + i).remove().await();
      objects.actor(Purchase.class, "p" + (i + 2)).set(Bought.of("bob", i)).await();
    }
    assertThat(MarkedData.findIn(directory.resolve("journal")).toString()).contains("actors");
    assertThat(host.run("erase").code()).isZero();
    assertThat(MarkedData.findIn(directory.resolve("journal"))).isEmpty();
    requireIndex();
  }

  @Test
  void noCountSumOrCursorTellsOfAnActorThatTheUserMayNotRead() throws Exception {
    start();
    for (int i = 1; i < 5; i++) {
      objects.actor(Purchase.class, (i < 3 ? "ana" : "secret") + i).set(Bought.of("ann", i)).await();
    }
    for (String where : List.of("customer=ann", "items>0")) { // with an index, and without
      String asked = "purchase/ [\"" + where + "\"] ";
      assertThat(asAna("total_states " + asked + "[\"items\"]")).contains("\"count\":2", "\"items\":3", "\"read\":2");
      assertThat(asAna("search_states " + asked + "[\"placed\"] \"\" 2"))
          .contains("ana2", "\"next\":null", "\"read\":2").doesNotContain("secret");
    }
    assertThat(asAna("total_states purchase/secret")).contains("Denied");
  }

  private String asAna(String call) throws Exception {
    return host.runAsAna("call", (" " + call).split(" ")).toString();
  }
}
