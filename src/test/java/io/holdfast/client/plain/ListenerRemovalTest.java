package io.holdfast.client.plain;

import static io.holdfast.client.ListenerNotice.Kind.MISSED;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment names the method that removes a listener whose client has gone. */
class ListenerRemovalTest extends WithHost {
  public interface ClubView {
    Future<Void> join(String name, Consumer<String> listener);

    Future<Void> quit(Consumer<String> listener);

    Future<Void> dismiss();
  }

  /** Only the class knows that a member goes with its listener, and that the guest book keeps it. */
  public static class Club {
    private final List<Member> members = new ArrayList<>();
    private final List<Consumer<String>> guestBook = new ArrayList<>();
    private final List<String> gone = new ArrayList<>();

    record Member(String name, Consumer<String> listener) {
    }

    public void join(String name, Consumer<String> listener) {
      members.add(new Member(name, listener));
    }

    public void sign(Consumer<String> listener) {
      guestBook.add(listener);
    }

    public void quit(Consumer<String> listener) {
      gone.add(members.stream().filter(each -> each.listener == listener).map(Member::name).findAny().orElse("?"));
      members.removeIf(each -> each.listener == listener);
      members.forEach(each -> each.listener.accept(gone.get(gone.size() - 1) + " has left"));
    }

    public void dismiss() {
      members.clear();
    }

    public List<String> gone() {
      return gone;
    }

    public int signatures() {
      return guestBook.size();
    }
  }

  public interface Signing {
    Future<Void> sign(Consumer<String> listener);
  }

  private String deploy(SharedVerticle verticle) {
    return await(vertx().deployVerticle(verticle));
  }

  private static SharedVerticle club(String name, String kind) {
    return (kind.equals("durable") ? SharedVerticle.durable(name, Club.class, Club::new)
        : kind.equals("singleton") ? SharedVerticle.singleton(name, Club.class, Club::new)
        : SharedVerticle.ofPlain(name, new Club())).listenerRemoval(Club.class, "quit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "singleton", "plain"})
  void theMethodGetsEachEndedListenerOnceAndNoCollectionIsEdited(String kind) {
    deploy(club(kind, kind));
    SharedObjects others = connect(port);
    ClubView club = others.existing(ClubView.class, kind);
    Consumer<String> ann = new Heard()::add;
    Consumer<String> eve = new Heard()::add;
    Heard bob = new Heard();
    club.join("eve", eve);
    club.quit(eve);
    club.join("ann", ann);
    await(others.existing(Signing.class, kind).sign(ann));
    await(objects.existing(ClubView.class, kind).join("bob", bob::add));

    await(others.close());
    bob.expect("ann has left");
    call(kind, "$sweep");
    assertThat(call(kind, "gone")).isEqualTo(List.of("eve", "ann"));
    assertThat(call(kind, "signatures")).isEqualTo(1L);
  }

  @Test
  void aDurableObjectStoresTheRemovalAndRemovesRestoredListeners() {
    String first = deploy(club("stored", "durable"));
    SharedObjects ann = connect(port);
    Heard heard = new Heard().withNoticesOf(ann);
    await(ann.existing(ClubView.class, "stored").join("ann", heard::add));
    await(vertx().undeploy(first));
    String second = deploy(club("stored", "durable"));
    heard.expect(MISSED);

    await(ann.close());
    until("the removal is stored", () -> call("stored", "facts", 0).toString().contains("gone=[ann]"));
    await(vertx().undeploy(second));
    deploy(club("stored", "durable"));
    assertThat(call("stored", "gone")).isEqualTo(List.of("ann"));
  }

  public interface Table {
    Future<Void> sit(Consumer<String> listener);
  }

  public interface CafeView {
    Future<Table> table();
  }

  public static class Cafe {
    private final List<Corner> corners = new ArrayList<>();

    public Table table() {
      corners.add(new Corner());
      return corners.get(corners.size() - 1);
    }

    public List<Integer> departures() {
      return corners.stream().map(each -> each.departures).toList();
    }
  }

  static final class Corner implements Table {
    private final List<Consumer<String>> guests = new ArrayList<>();
    private int departures;

    @Override
    public Future<Void> sit(Consumer<String> listener) {
      guests.add(listener);
      return Future.succeededFuture();
    }

    @SuppressWarnings("unused") // the deployment names it
    private void standUp(Object listener) {
      departures += guests.remove(listener) ? 1 : 100;
    }
  }

  @Test
  void aChildLosesTheListenersThatWerePassedToIt() {
    deploy(SharedVerticle.ofPlain("cafe", new Cafe()).listenerRemoval(Corner.class, "standUp"));
    SharedObjects ann = connect(port);
    CafeView cafe = ann.existing(CafeView.class, "cafe");
    await(cafe.table());
    await(await(cafe.table()).sit(new Heard()::add));
    await(ann.close());
    until("she has left her table", () -> call("cafe", "departures").equals(List.of(0L, 1L)));
  }

  public static class Grumpy extends Club {
    @Override
    public void quit(Consumer<String> listener) {
      super.quit(listener);
      throw new IllegalStateException("a secret");
    }
  }

  @Test
  void aMethodThatThrowsOrDoesNotFitIsReported() {
    deploy(SharedVerticle.ofPlain("grumpy", new Grumpy()).listenerRemoval(Club.class, "quit"));
    deploy(SharedVerticle.ofPlain("unfit", new Club()).listenerRemoval(Corner.class, "standUp"));
    try (LogLines log = new LogLines("io.holdfast.object.reference.EndedListeners").quiet()) {
      SharedObjects client = connect(port);
      for (String name : List.of("grumpy", "grumpy", "unfit")) {
        await(client.existing(ClubView.class, name).join("ann", new Heard()::add));
      }
      await(client.close());
      until("all were tried", () -> call("grumpy", "gone").equals(List.of("ann", "ann")) && log.messages().size() == 2);
      assertThat(detail("grumpy", "ended_listeners")).isEqualTo(2L);
      assertThat(log.messages().toString()).contains("quit has thrown java.lang.IllegalStateException",
          "names no method of " + Club.class.getName()).doesNotContain("secret");
    }
    assertThatThrownBy(() -> SharedVerticle.ofPlain("club", new Club()).listenerRemoval(Club.class, "join"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("whose only parameter is a listener");
  }

  public static class Aloof {
    private final Set<Consumer<String>> listeners = Collections.newSetFromMap(new WeakHashMap<>());

    public void sign(Consumer<String> listener) {
      listeners.add(listener);
    }

    public int count() {
      System.gc();
      return new ArrayList<>(listeners).size();
    }

    void forget(Consumer<String> listener) {
      listeners.remove(listener);
    }
  }

  @Test
  void aClassThatHoldsListenersWeaklyKeepsThem() {
    deploy(SharedVerticle.ofPlain("aloof", new Aloof()).listenerRemoval(Aloof.class, "forget"));
    await(objects.existing(Signing.class, "aloof").sign(new Heard()::add));
    assertThat(call("aloof", "count")).isEqualTo(1L);
  }

  @Test
  @LongTest
  void listenersThatTheClassHasDroppedDoNotCountForTheLimit() {
    deploy(club("busy", "plain"));
    SharedObjects client = connect(port);
    ClubView club = client.existing(ClubView.class, "busy");
    Heard heard = new Heard();
    ListenersTest.inRounds(25_000, () -> club.join("ann", heard::add));
    await(club.dismiss());
    await(club.join("bob", heard::add));
    await(client.close());
    until("only his listener has ended", () -> call("busy", "gone").equals(List.of("bob")));
  }
}
