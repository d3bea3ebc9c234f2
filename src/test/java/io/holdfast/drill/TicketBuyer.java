package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ActorEntry;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Orders two seats in each step, which other buyers may want too. These actors are in Java. */
final class TicketBuyer extends Visitor {
  /** Begins the keys of the orders that an act places and deletes. */
  static final String GUEST = "guest-";
  private static final List<String> EVENTS = List.of("gig0", "gig1", "gig2", "gig3");
  private static final int ALL_SEATS = 50_000;
  private static final int PAGE = 5;
  private static final int BLOCK = 1_000;
  /** So many that a migration of an event takes several steps. */
  private static final List<Integer> OF_THE_CLUB = IntStream.range(ALL_SEATS - BLOCK, ALL_SEATS).boxed().toList();

  @SharedType("order")
  @StateVersion(1)
  interface Order {
    Future<Void> place(String customer, String event, List<Integer> seats);

    Future<Void> reserved(int price);
  }

  @SharedType("event")
  interface Event {
    Future<Object> reserve(String order, List<Integer> seats);

    Future<Long> sold();

    Future<Map<Integer, String>> block(int first);
  }

  record Wish(String event, List<Integer> seats) {
  }

  enum Status { CONFIRMED, CANCELLED }

  record Outcome(Status status, String note) {
  }

  record Hall(int seats, BigDecimal price) {
  }

  TicketBuyer(String name, Logbook logbook, long seed) {
    super(name, logbook, seed);
  }

  static void openEvents(SharedObjects client) {
    EVENTS.forEach(event -> Patience.await(client.actor(Event.class, event).reserve("club", OF_THE_CLUB)));
  }

  private String order(int step) {
    return name + "-" + step;
  }

  private Wish wish(int step) {
    RandomGenerator random = randomOf(step);
    int seat = 6 * step + random.nextInt(30);
    return new Wish(EVENTS.get(random.nextInt(EVENTS.size())), List.of(seat, seat + 1));
  }

  /** An order refuses to be placed twice, so a repeat succeeds only if it does not run. */
  @Override
  boolean change(SharedObjects client, int step) {
    Order order = keyed(client, Order.class, order(step), "place-" + step);
    return logbook.call("place order", () -> order.place(name, wish(step).event, wish(step).seats),
        answer -> assertThat(answer).isNull());
  }

  @Override
  void look(SharedObjects client) {
    Wish last = wish(steps - 1);
    logbook.call("read order", () -> client.state("order/" + order(steps - 1), Wish.class),
        found -> assertThat(found.state()).isEqualTo(last));
    logbook.call("read seats", () -> client.entries("event/" + last.event, "taken", Integer.class, String.class)
        .from(ALL_SEATS - 2).collect(Collectors.mapping(ActorEntry::value, Collectors.toList())),
        found -> assertThat(found).containsExactly("club", "club"));
    logbook.call("my orders", () -> latestOrders(client, name), this::assertAreLatest);
    switch (steps % 3) {
      case 0 -> logbook.call("search orders",
          () -> client.states("order/" + name, Wish.class).where("event", last.event).toList(),
          found -> assertThat(found).extracting(ActorState::key).containsExactlyInAnyOrderElementsOf(IntStream
              .range(0, steps).filter(step -> wish(step).event.equals(last.event)).mapToObj(this::order).toList()));
      case 1 -> logbook.call("read event", () -> client.state("event/" + last.event, Hall.class),
          found -> assertThat(found.state()).isEqualTo(new Hall(ALL_SEATS, new BigDecimal("39.50"))));
      default -> logbook.call("search events",
          () -> client.states("event/gig", Hall.class).where("price", "<", 40).toList(),
          found -> assertThat(found).extracting(ActorState::key).containsExactlyInAnyOrderElementsOf(EVENTS));
    }
  }

  static Future<ActorPage<Wish>> latestOrders(SharedObjects client, String customer) {
    return client.states(Order.class, Wish.class).where("customer", customer).orderBy("-placed").page(PAGE);
  }

  private void assertAreLatest(ActorPage<Wish> page) {
    assertThat(page.states()).map(ActorState::key).containsExactlyElementsOf(
        IntStream.rangeClosed(1, Math.min(PAGE, steps)).mapToObj(back -> order(steps - back)).toList());
    assertThat(page.next().isPresent()).as("whether more orders follow").isEqualTo(steps > PAGE);
  }

  /** After a deployment or a restore, the index may still be built. */
  private void auditIndex(SharedObjects client) {
    Patience.until(() -> assertThat(Patience.await(latestOrders(client, name)).index()).contains("customer"));
    ActorPage<Wish> page = Patience.await(latestOrders(client, name));
    assertAreLatest(page);
    assertThat(page.read()).isLessThanOrEqualTo(2L * PAGE * TicketHosts.PARTITIONS);
    assertThat(Patience.await(client.states(Order.class, Wish.class).where("customer", name).count())).isEqualTo(steps);
  }

  @Override
  int storedSteps(SharedObjects client) {
    return Patience.await(client.states("order/" + name, Object.class).toList()).size();
  }

  /** Each order has ended once. Exactly the confirmed orders have their seats, and are charged. */
  static void audit(SharedObjects client, List<TicketBuyer> buyers, PaymentService bank) {
    Map<String, Wish> wishes = new HashMap<>();
    buyers.forEach(buyer -> IntStream.range(0, buyer.steps).forEach(i -> wishes.put(buyer.order(i), buyer.wish(i))));
    SharedQueue<String> mail = client.queue("mail", String.class);
    Supplier<List<String>> mails = () -> Patience.await(mail.size().compose(size -> mail.peekMany(size + 1))).stream()
        .filter(each -> !each.startsWith(GUEST)).toList();
    Patience.until(() -> assertThat(mails.get().size()).as("mails").isGreaterThanOrEqualTo(wishes.size()));
    Patience.until(() -> assertThat(Patience.await(client.host().overview()).actors())
        .anyMatch(use -> use.type().equals("order") && use.actors() == wishes.size())
        .allMatch(use -> use.waiting() == 0 && use.tasks().stream().allMatch(task -> task.open() == 0)));

    List<ActorState<Outcome>> orders = Patience.await(client.states(Order.class, Outcome.class).toList());
    assertThat(orders).extracting(ActorState::key).containsExactlyInAnyOrderElementsOf(wishes.keySet());
    assertThat(mails.get()).containsExactlyInAnyOrderElementsOf(
        orders.stream().map(order -> order.key() + " " + order.state().status).toList());
    Set<String> confirmed = new HashSet<>();
    for (ActorState<Outcome> order : orders) {
      if (order.state().status == Status.CONFIRMED) {
        assertThat(order.state().note).isEqualTo("receipt-" + order.key());
        confirmed.add(order.key());
      } else {
        assertThat(order.state().note).as("why %s was cancelled", order.key())
            .containsPattern("is taken|the card was declined|the bank |its time limit");
      }
    }
    assertThat(confirmed).hasSizeGreaterThan(wishes.size() / 4);
    buyers.forEach(buyer -> buyer.auditIndex(client));
    bank.assertCharged(confirmed);
    wishes.keySet().retainAll(confirmed);
    EVENTS.forEach(event -> auditSeats(client, event, wishes));
    assertThatThrownBy(client.actor(Order.class, orders.get(0).key()).reserved(1)::await).isInstanceOf(Denied.class);
  }

  private static void auditSeats(SharedObjects client, String name, Map<String, Wish> confirmed) {
    Map<Integer, String> sold = new HashMap<>();
    OF_THE_CLUB.forEach(seat -> sold.put(seat, "club"));
    confirmed.forEach((order, wish) -> {
      if (wish.event.equals(name)) {
        wish.seats.forEach(seat -> assertThat(sold.put(seat, order)).as("another buyer of seat %d", seat).isNull());
      }
    });
    Event event = client.actor(Event.class, name);
    Map<Integer, String> taken = new HashMap<>();
    sold.keySet().stream().map(seat -> seat - seat % BLOCK).distinct()
        .forEach(first -> taken.putAll(Patience.await(event.block(first))));
    assertThat(taken).as("the seats of %s", name).isEqualTo(sold);
    assertThat(Patience.await(event.sold())).isEqualTo(sold.size());
  }
}
