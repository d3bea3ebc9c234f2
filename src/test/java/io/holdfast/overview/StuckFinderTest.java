package io.holdfast.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ObjectKit;
import io.holdfast.object.Replay;
import io.holdfast.overview.Overview.Node;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.types.queue.QueueObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What people read. {@link OverviewModelTest} checks that it is said at the right moment. */
class StuckFinderTest {
  private static final long LONG = 240_000;

  private static Client client(String id, boolean oneTask, long silentMs) {
    return new Client(id, "web-" + id, "", "", "", "", oneTask, 0, silentMs, 0, 0, 0);
  }

  private static Who.Holds holds(String client, long leaseLeftMs) {
    return new Who.Holds(client, "", "", "lock", 1, LONG, leaseLeftMs == 0 ? Optional.empty()
        : Optional.of(leaseLeftMs), Optional.empty(), Optional.empty());
  }

  private static Who.Waits waits(String client, String operation, boolean blocked, long waitedMs) {
    return new Who.Waits(1, client, "", "", operation, blocked, waitedMs, Optional.empty());
  }

  private static InUse object(String name, List<Who.Holds> holds, List<Who.Waits> waits, Use use, long stillMs) {
    return new InUse(name, "", new Who(holds, holds.size(), waits, waits.size()), Optional.ofNullable(use), stillMs,
        Trace.NONE);
  }

  private static InUse lock(String name, String holder, String waiter) {
    return object(name, List.of(holds(holder, 0)), List.of(waits(waiter, "acquire", true, LONG)), null, 0);
  }

  private static Use.Queue queue(long items, long dead, long died) {
    return new Use.Queue(items, 0, dead, 0, 0, 0, "billing-2", died, 60_000, "mail-3");
  }

  private static List<Stuck> stuck(List<Client> clients, InUse... objects) {
    return new OverviewBuilder(List.of(new NodeView(new Node("n", "", true, 0, 0, true, ""), 0, 0, List.of(objects),
        clients, List.of())), new Thresholds(5_000, 60_000)).stuck();
  }

  private static String only(List<Stuck> stuck, Reason reason) {
    assertThat(stuck).extracting(Stuck::reason).containsExactly(reason);
    return stuck.get(0).sentence();
  }

  @Test
  void aDeadlockIsExplained() {
    List<Client> clients = List.of(client("1", true, LONG), client("2", true, LONG));
    List<Stuck> stuck = stuck(clients, lock("stock", "1", "2"), lock("prices", "2", "1"));
    assertThat(only(stuck, Reason.DEADLOCK)).isEqualTo(
        "Deadlock. web-1 holds stock and waits for prices; web-2 holds prices and waits for stock.");
    assertThat(stuck(clients, lock("prices", "2", "1"), lock("stock", "1", "2"))).isEqualTo(stuck);
    assertThat(stuck.get(0).waits()).isEqualTo(2);
    assertThat(stuck.get(0).sinceMs()).isEqualTo(LONG);
  }

  private static OverviewBuilder onTwoHosts(InUse one, InUse other) {
    Node node = new Node("n", "", true, 0, 0, true, "");
    List<Client> clients = List.of(client("1", true, LONG), client("2", true, LONG));
    return new OverviewBuilder(List.of(new NodeView(node, 0, 0, List.of(one), clients, List.of()),
        new NodeView(node, 0, 0, List.of(other), List.of(), List.of())), new Thresholds(5_000, 60_000));
  }

  /** Each wait is at a host of its own. In "a1 b2", operation 1 of a waits for operation 2 of b. */
  private static List<Stuck> ofActors(long waitedMs, String... waits) {
    return new OverviewBuilder(Stream.of(waits).map(wait -> new NodeView(new Node(wait, "", true, 0, 0, true, ""), 0, 0,
        List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(new ActorWait(wait.substring(0, 2), wait.substring(3), wait.substring(3, 4), "run", waitedMs)),
        List.of(), Optional.empty())
        .shortened(10)).toList(), new Thresholds(5_000, 60_000)).stuck();
  }

  @Test
  void actorsAreInADeadlockIfTheirOperationsFormACycle() {
    assertThat(only(ofActors(5_000, "a1 c1", "c1 e1", "c1 d1", "d1 b1", "b1 c1", "b1 c1"), Reason.DEADLOCK))
        .startsWith("Deadlock. b waits in run for c; c waits in run for d; d waits in run for b.");
    assertThat(ofActors(4_999, "a1 b1", "b1 a1")).isEmpty();
    assertThat(ofActors(5_000, "a1 b1", "b1 a2")).as("an earlier operation has called").isEmpty();
  }

  @Test
  void aDeadlockAcrossHostsMustBeSeenTwice() {
    InUse stock = lock("stock", "1", "2");
    InUse prices = lock("prices", "2", "1");
    assertThat(onTwoHosts(stock, prices).needsSecondLook()).isTrue();
    assertThat(onTwoHosts(stock, prices).confirmedBy(onTwoHosts(stock, prices)).stuck()).hasSize(1);
    assertThat(onTwoHosts(stock, prices).confirmedBy(onTwoHosts(stock, lock("other", "2", "1"))).stuck()).isEmpty();
    assertThat(onTwoHosts(lock("stock", "1", "1"), prices).needsSecondLook()).isFalse();
  }

  @Test
  void clientsOfOneNameAreToldApart() {
    List<Client> clients = Stream.of("a", "b").map(id -> new Client(id, "page.py", "", "", "", "", true, 0, LONG, 0, 0,
        0)).toList();
    assertThat(only(stuck(clients, lock("stock", "a", "b"), lock("prices", "b", "a")), Reason.DEADLOCK)).isEqualTo(
        "Deadlock. page.py (a) holds stock and waits for prices; page.py (b) holds prices and waits for stock.");
  }

  @Test
  void clientsWithOtherTasksArePerhapsLockedUp() {
    InUse[] objects = {lock("stock", "1", "2"), lock("prices", "2", "1")};
    assertThat(only(stuck(List.of(client("1", false, 6_000), client("2", true, 6_000)), objects),
        Reason.PERHAPS_DEADLOCK)).startsWith("Perhaps a deadlock. web-");
    assertThat(stuck(List.of(client("1", false, 1_000), client("2", true, 6_000)), objects)).isEmpty();
  }

  @Test
  void aClientCanWaitForItself() {
    assertThat(only(stuck(List.of(client("1", true, LONG)), lock("stock", "1", "1")), Reason.DEADLOCK))
        .isEqualTo("Deadlock. web-1 holds stock and waits for stock.");
  }

  @Test
  void theTimeThatAClientHasWaitedForWhatItHoldsIsNoSilence() {
    List<Client> clients = List.of(client("1", true, LONG), client("2", true, LONG));
    for (String kind : List.of("lock", "read", "write", Who.PERMIT, Who.ITEM)) {
      List<Who.Holds> justGot = List.of(new Who.Holds("1", "", "", kind, 1, 100, Optional.empty(), Optional.empty(),
          Optional.of(LONG)));
      InUse awaited = object("door", justGot, List.of(waits("2", "acquire", true, LONG)), null, 0);
      assertThat(stuck(clients, awaited)).as(kind).isEmpty();
      assertThat(stuck(List.of(), awaited)).as("%s of a client at another host", kind).isEmpty();
      assertThat(stuck(clients, lock("stock", "1", "2"), object("door", justGot, List.of(), null, 0)))
          .as("%s beside an older lock", kind).isEmpty();
    }
  }

  @Test
  void aSilentHolderIsNamedUnlessItsLeaseEnds() {
    List<Client> clients = List.of(client("1", true, LONG), client("2", true, LONG));
    assertThat(only(stuck(clients, lock("stock", "1", "2")), Reason.SILENT_HOLDER)).isEqualTo(
        "stock: web-1 holds it without a lease, and made no call for 4 min.");
    assertThat(stuck(clients, object("stock", List.of(holds("1", 30_000)),
        List.of(waits("2", "acquire", true, LONG)), null, 0))).isEmpty();
    assertThat(only(stuck(clients, lock("stock", "", "2")), Reason.SILENT_HOLDER))
        .isEqualTo("stock: It has been locked since before the host started, and nobody has released it.");
  }

  @Test
  void queuesAndMeetingsThatDoNotGetOn() {
    assertThat(only(stuck(List.of(), object("jobs", List.of(), List.of(), queue(3, 0, 0), LONG)), Reason.NO_TAKER))
        .isEqualTo("jobs: Nobody has taken an item for 4 min; the last who did was billing-2.");
    assertThat(only(stuck(List.of(), object("jobs", List.of(), List.of(waits("1", "put", false, LONG)),
        queue(3, 0, 0), LONG)), Reason.FULL)).startsWith("jobs: It is full, and 1 waits to put.");
    assertThat(only(stuck(List.of(), object("mail", List.of(), List.of(), queue(0, 2, 2), 0)), Reason.DEAD_LETTERS))
        .isEqualTo("mail: 2 new dead letters, the last one from mail-3.");
    assertThat(only(stuck(List.of(), object("start", List.of(), List.of(waits("1", "await", false, LONG)),
        new Use.Meeting(1, 4, 3), LONG)), Reason.MISSING_PARTY))
        .isEqualTo("start: 3 of 4 are there; nobody has come for 4 min.");
    assertThat(only(stuck(List.of(), object("start", List.of(), List.of(waits("1", "await", false, LONG)),
        new Use.Meeting(3, 4, 1), LONG)), Reason.MISSING_PARTY)).startsWith("start: 1 of 4 is there;");
    assertThat(stuck(List.of(), object("jobs", List.of(), List.of(), queue(3, 0, 0), 1_000))).isEmpty();
  }

  @Test
  void aQueueWithALimitIsReportedBeforeItDropsItsFirstDeadLetter() {
    try (ObjectKit kit = ObjectKit.of(QueueObject.class, "max_dead_letters", 5)) {
      for (int dead = 1; dead <= 6; dead++) {
        kit.call("s", "h", "put", dead).result();
        kit.call("s", "h", "set_aside").result();
        kit.passTime(Use.NEW_DEATH_MS);
        Use use = Replay.used(kit.runtime()).use().named(String::valueOf);
        assertThat(stuck(List.of(), object("jobs", List.of(), List.of(), use, 0)).stream().map(Finding::of).toList())
            .as("%d dead", dead).isEqualTo(dead == 4 || dead == 5 ? List.of(Finding.WILL_DROP) : List.of());
      }
      assertThat(kit.losses()).hasSize(1);
    }
  }

  @Test
  void aPausedQueueIsStuckOnlyIfCallersWaitToPut() {
    Use paused = queue(3, 0, 0).withPaused(true);
    assertThat(stuck(List.of(), object("jobs", List.of(), List.of(), paused, LONG))).isEmpty();
    assertThat(only(stuck(List.of(), object("jobs", List.of(), List.of(waits("1", "put", false, LONG)), paused, LONG)),
        Reason.FULL)).contains("It is paused.");
  }

  @Test
  void callsThatNoWorkerTakes() {
    assertThat(only(stuck(List.of(), object("workers", List.of(), List.of(), new Use.Pool(3, 4, 9), LONG)),
        Reason.NO_TAKER)).isEqualTo("workers: Calls that wait for a worker: 3. Calls that occupy the workers: 4. None "
        + "has ended for 4 min.");
    assertThat(stuck(List.of(), object("workers", List.of(), List.of(), new Use.Pool(0, 4, 9), LONG))).isEmpty();
    assertThat(stuck(List.of(), object("workers", List.of(), List.of(), new Use.Pool(3, 4, 9), 1_000))).isEmpty();
  }

  @Test
  void callsThatNoWorkerCanRunAreStuckAlsoWhileOthersEnd() {
    Use lasting = new Use.Pool(3, 4, 9, Optional.of(new Use.Unfit(2, "module 'staff'", LONG)));
    assertThat(only(stuck(List.of(), object("workers", List.of(), List.of(), lasting, 0)), Reason.NO_TAKER))
        .isEqualTo("workers: 2 calls wait for a worker that has module 'staff'. Start one where that is installed.");
    Use fresh = new Use.Pool(3, 4, 9, Optional.of(new Use.Unfit(2, "module 'staff'", 10)));
    assertThat(stuck(List.of(), object("workers", List.of(), List.of(), fresh, 0))).isEmpty();
  }

  @Test
  void aHostThatRefusesWritesIsStuckItself() {
    NodeView full = new NodeView(new Node("n", "10.0.0.1:7880", true, 0, 0, false, "the disk is full"), 0, 0, List.of(),
        List.of(), List.of());
    assertThat(only(new OverviewBuilder(List.of(full), new Thresholds(1, 1)).stuck(), Reason.REFUSES_WRITES))
        .isEqualTo("Host 10.0.0.1:7880 refuses calls that write: the disk is full");
  }

  @Test
  void historyTellsEarlierHoldsDepthsAndWhatHappened() {
    History history = new History();
    long nowMs = 5_000_000;
    List<Stuck> stuck = stuck(List.of(), object("jobs", List.of(), List.of(), queue(3, 0, 0), LONG));
    InUse held = object("stock", List.of(holds("1", 0)), List.of(), null, 0);
    InUse free = object("stock", List.of(), List.of(), null, 0);
    history.sample(nowMs, List.of(held, object("jobs", List.of(), List.of(), new Use.Queue(0, 0, 0, 0, 0, 0, "", 0, 0,
        ""), 0)), stuck);
    InUse jobs = object("jobs", List.of(), List.of(), new Use.Queue(20, 0, 0, 0, 30, 10, "", 0, 0, ""), 0);
    history.sample(nowMs + 30_000, List.of(free, jobs), List.of());
    assertThat(history.withTrace(nowMs + 40_000, free).trace().past())
        .containsExactly(List.of(LONG + 40_000, 40_000L));
    assertThat(history.withTrace(nowMs + 40_000, jobs).trace())
        .isEqualTo(new Trace(List.of(), List.of(0L, 20L), 60, 20));
    assertThat(history.lately(nowMs + 40_000)).extracting(Overview.Event::text).containsExactly(
        "jobs is no longer stuck", "jobs: Nobody has taken an item for 4 min; the last who did was billing-2.");
    history.sample(nowMs + 2_000_000, List.of(), List.of());
    assertThat(history.withTrace(nowMs + 2_000_000, free).trace()).isEqualTo(Trace.NONE);
    assertThat(history.lately(nowMs + 2_000_000)).isEmpty();
  }

  @Test
  void theEndOfWhatNamesNoObjectIsASentenceToo() {
    History history = new History();
    history.sample(0, List.of(), List.of(Finding.ACTORS_WAIT.with(List.of(), List.of(), "waits", 0, 1),
        Finding.REFUSES_WRITES.with(List.of(), List.of(), "refuses", 0, 0)));
    history.sample(10_000, List.of(), List.of());
    assertThat(history.lately(10_000)).extracting(Overview.Event::text).containsExactlyInAnyOrder("waits", "refuses",
        "The messages and reminders of actors are no longer stuck", "The host no longer refuses calls");
  }

  @Test
  void historyIsBounded() {
    History history = new History();
    for (int i = 0; i < 5; i++) {
      int round = i;
      history.sample(i * 10_000L, Stream.iterate(0, n -> n + 1).limit(300).map(n ->
          object("lock " + round + " " + n, List.of(holds("1", 0)), List.of(), null, 0)).toList(), List.of());
    }
    assertThat(Stream.iterate(0, n -> n + 1).limit(1_500).filter(n -> !history.withTrace(100_000, object("lock "
        + n / 300 + " " + n % 300, List.of(), List.of(), null, 0)).trace().past().isEmpty()).count()).isEqualTo(200);
  }

  @Test
  void aViewForOtherHostsKeepsWhatTellsMost() {
    InUse lock = lock("stock", "1", "2");
    InUse queue = object("jobs", List.of(), List.of(), queue(1_000, 0, 0), 0);
    InUse mail = object("mail", List.of(), List.of(), queue(1, 0, 0), 0);
    NodeView view = new NodeView(new Node("n", "", true, 0, 0, true, ""), 0, 0, List.of(mail, queue, lock),
        List.of(), List.of());
    assertThat(view.shortened(4).objects()).containsExactly(lock, queue);
    assertThat(view.shortened(100).objects()).containsExactly(lock, queue, mail);
    assertThat(view.shortened(1).objects().get(0).who().waits()).isEqualTo(1);
  }
}
