package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Index;
import io.holdfast.actor.run.ActorAudit;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.host.HostInside;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Formerly;
import io.holdfast.model.StateForm;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An index changes what a search among keys costs, and never what it finds. */
class KeyIndexesTest extends HostPerTest {
  private static final int KEYS = 40;
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

  @TempDir
  Path directory;

  enum Status { OPEN, PAID }

  static class Address {
    private String zipCode;
  }

  public static class Order {
    private final AtomicLong lineCount = new AtomicLong();
    private String customer;
    private Instant placed;
    private BigDecimal total;
    private Status status;
    private Optional<String> coupon = Optional.empty();
    private Set<String> tags = Set.of();
    private Address billing;
    private Address shipping;

    public void fill(int seed) {
      lineCount.set(seed % 5);
      customer = seed % 7 == 0 ? null : "c" + seed % 7;
      placed = START.plusMillis(500L * (seed * 7 % KEYS)); // as text, these and the totals have another order
      total = BigDecimal.valueOf(seed * 55L, 1);
      status = seed % 4 == 0 ? Status.PAID : Status.OPEN;
      coupon = Optional.of("k" + seed % 3).filter(any -> seed % 2 == 0);
      tags = seed % 10 == 9 ? IntStream.range(0, 70).mapToObj(i -> "t" + i).collect(Collectors.toSet())
          : seed % 3 == 0 ? Set.of() : Set.of("t" + seed % 6);
      billing = new Address();
      billing.zipCode = "z" + seed % 4;
      shipping = seed % 3 == 0 ? null : billing;
    }
  }

  @Index({"customer", "placed"})
  @Index("status")
  public static class IndexedOrder extends Order {
  }

  record Nothing() {
  }

  @Override
  protected HostOptions hostOptions() {
    return new HostOptions().setData(directory);
  }

  private String deploy(SharedVerticle keys) {
    return await(vertx.deployVerticle(keys));
  }

  private static SharedVerticle orders(String name) {
    return SharedVerticle.perKey(name, Order.class, key -> new Order());
  }

  private void fill(String type, int count, int shift) {
    await(Future.all(IntStream.range(0, count).mapToObj(i -> objects.call(type + "/" + i, "fill", i + shift))
        .toList()));
  }

  /** @param terms conditions, and perhaps one order */
  private ActorSearch<Nothing> search(String type, String terms) {
    ActorSearch<Nothing> search = objects.states(type + "/", Nothing.class);
    for (String term : terms.split(";")) {
      search = term.startsWith("by ") ? search.orderBy(term.substring(3)) : search.where(term);
    }
    return search;
  }

  private ActorPage<Nothing> byIndex(String type, String terms) {
    until("an index for " + terms, () -> !await(search(type, terms).page(KEYS)).index().isEmpty());
    return await(search(type, terms).page(KEYS));
  }

  private static List<String> keysOf(ActorPage<?> page) {
    return page.states().stream().map(ActorState::key).toList();
  }

  private void compareWithScan() {
    for (String terms : List.of("customer=c1", "customer=null", "customer in [c2, c3]", "customer=c1;by -placed",
        "customer=c2;placed>2026-03-01T10:00:05.2Z", "status=paid", "line_count>=3", "lineCount=0", "total<100",
        "total=11.00", "by total", "coupon=k1", "coupon=null", "tags=t1", "tags=t50", "shipping.zipCode=z1",
        "shipping.zip_code=null", "by shipping.zipCode")) {
      ActorPage<Nothing> scanned = await(search("scanned", terms).page(KEYS));
      ActorPage<Nothing> indexed = byIndex("indexed", terms);

      assertThat(keysOf(indexed)).as(terms).isNotEmpty().isEqualTo(keysOf(scanned));
      assertThat(scanned.index()).isEmpty();
      assertThat(indexed.read()).as(terms).isLessThanOrEqualTo(indexed.states().size() + (terms.contains("tags") ? 4L
          : 0)); // the states with too many tags are undecided
    }
  }

  @Test
  void searchesFindTheSameAsAScanInTheHeapAndOnDisk() {
    deploy(orders("scanned"));
    String first = deploy(orders("indexed"));
    List.of("scanned", "indexed").forEach(type -> fill(type, KEYS, 0));
    await(HostInside.extension(host).unloadAll());
    await(vertx.undeploy(first));
    deploy(SharedVerticle.perKey("indexed", IndexedOrder.class, key -> new IndexedOrder()).index("lineCount")
        .index("total").index("coupon").index("tags").index("shipping.zipCode"));
    compareWithScan();

    for (String type : List.of("scanned", "indexed")) {
      fill(type, KEYS / 2, 11);
      await(objects.drop(type + "/29"));
      await(objects.call(type + "/new", "fill", 2));
    }
    compareWithScan();
    await(HostInside.extension(host).unloadAll());
    compareWithScan();
    await(ActorAudit.updateIndexes(host));
    ActorAudit.of(host, 0, false);
  }

  public static class Settled {
    private State status;
    private int stars;

    enum State { OPEN, @Formerly("PAID") SETTLED }
  }

  @Test
  void anIndexKnowsRenamedConstantsAndNeverSkipsAStateThatLacksItsField() {
    String first = deploy(orders("order"));
    fill("order", 5, 0);
    await(vertx.undeploy(first));
    deploy(SharedVerticle.perKey("order", Settled.class, key -> new Settled()).index("status").index("stars"));

    assertThat(keysOf(byIndex("order", "status=SETTLED"))).containsExactly("0", "4");
    assertThat(failureOf(search("order", "stars=3").page(1))).hasMessageContaining("holdfast migrate order/");
  }

  @Index("grandTotal")
  public static class Formed implements StateForm<Formed.Sum> {
    public record Sum(long grandTotal) {
    }

    private long total;

    public void fill(int seed) {
      total = seed;
    }

    @Override
    public Sum state() {
      return new Sum(total);
    }

    @Override
    public void restore(Sum state) {
      total = state.grandTotal;
    }
  }

  @Test
  void aStateFormIsIndexedByItsRecord() {
    deploy(SharedVerticle.perKey("formed", Formed.class, key -> new Formed()));
    fill("formed", 10, 1);
    ActorPage<Nothing> found = byIndex("formed", "grandTotal>8");

    assertThat(keysOf(found)).containsExactly("8", "9");
    assertThat(found.read()).isEqualTo(2);
  }

  @Test
  void anIndexThatCannotWorkFailsTheDeployment() {
    assertThat(failureOf(vertx.deployVerticle(orders("order").index("costumer"))))
        .hasMessageContaining("has no component 'costumer'");
    assertThat(failureOf(vertx.deployVerticle(orders("order").index("billing")))).hasMessageContaining("cannot sort");
  }
}
