package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Entries;
import io.holdfast.actor.Self;
import io.holdfast.cli.keys.Bank.Address;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands handle a key's entries, reminders, messages and tasks as they do an actor's. */
@LongTest
class KeyToolsTest {
  @TempDir
  static Path directory;
  @Closing
  private static BankHost host;
  private static volatile SharedVerticle next;

  public record Post(String text, long likes) {
  }

  public static class Mailer {
    public int send(String address) throws IOException {
      throw new IOException("nobody answers");
    }
  }

  @SharedType("greeting")
  public interface Greeting {
    Future<Void> greeted(String from, String to);
  }

  public static class Room {
    private final Self<Room> self;
    private final Entries<Long, Post> posts;
    private String topic = "";
    private Set<String> tags = Set.of();
    private long visits;

    Room(Self<Room> self) {
      this.self = self;
      posts = self.entries("posts", Long.class, Post.class);
    }

    public void post(long id, String text) {
      posts.put(id, new Post(text, 0));
    }

    public Future<Post> read(long id) {
      return posts.get(id);
    }

    public void rename(String title) {
      topic = title;
      tags = Set.of(title);
      visits++;
    }

    public void spoil() {
      rename("spoilt");
      post(1, "spoilt");
      self.cancelReminder("end");
    }

    public String summary() {
      return topic + tags + visits + self.reminder("end").isPresent();
    }

    public void plan() {
      self.remind("end", Duration.ofDays(1), Room::expire, "timeout");
    }

    public void mail() {
      self.task(Mailer.class, Mailer::send, "ann").pauses(Duration.ofHours(1), Duration.ofHours(1)).then(Room::mailed);
    }

    public void greet(String other) {
      self.send(Greeting.class, other, Greeting::greeted, "ann", "bob");
    }

    public Stream<Post> pinned() {
      return Stream.of(new Post("first", 1));
    }

    public Set<Post> distinct() {
      return Set.of();
    }

    void expire(String why) {
    }

    void mailed(int count) {
    }

    @Internal
    void greeted(String from, String to) {
      throw new IllegalStateException("the message fails, and is kept");
    }
  }

  @BeforeAll
  static void storeRooms() throws IOException {
    host = new BankHost(directory, "data");
    Stream.of("room", "waiting").forEach(name -> host.deploy(rooms(name)));
    call("waiting/a", "post", 1, "hello");
    call("waiting/a", "plan");
    call("waiting/a", "mail");
  }

  private static SharedVerticle rooms(String name) {
    return keys(name, Room.class, (key, self) -> new Room(self));
  }

  private static <T> SharedVerticle keys(String name, Class<T> type, BiFunction<String, Self<T>, T> factory) {
    return SharedVerticle.perKey(name, type, factory).withTasks(Mailer.class, new Mailer());
  }

  private static String call(String name, String method, Object... arguments) {
    return await(host.objects.call(name, method, arguments)).toString();
  }

  private static String refusalOf(Ended ended) {
    assertThat(ended.code()).as("%s", ended).isEqualTo(1);
    return ended.text();
  }

  // ---------------------------------------------------------------- preflight

  static SharedVerticle next() {
    return next;
  }

  private static Ended preflight(SharedVerticle changed) {
    next = changed;
    return host.run("preflight --factory " + KeyToolsTest.class.getName() + ".next");
  }

  /** It has none of the methods of a room. */
  public static class Bare {
    private String topic = "";
    private Set<String> tags = Set.of();
    private long visits;

    Bare(Self<?> self, String entries, Class<?> keys, Class<?> values) {
      self.entries(entries, keys, values);
    }
  }

  public static class Renamed extends Bare {
    Renamed(Self<?> self) {
      super(self, "posts", Long.class, Post.class);
    }

    @Internal
    @Formerly("expire")
    void end(String why) {
    }

    @Internal
    @Formerly("mailed")
    void sent(int count) {
    }

    @Internal
    @Formerly("greeted")
    void welcomed(String from, String to) {
    }
  }

  public static class Retyped extends Bare {
    Retyped(Self<?> self) {
      super(self, "posts", Long.class, Post.class);
    }

    @Internal
    void expire(long why) {
    }

    @Internal
    void mailed(List<String> count) {
    }

    @Internal
    void greeted(String to, String from) {
    }
  }

  static final class Later {
    private Later() {
    }

    public static class Mailer {
      public void deliver(String address) {
      }
    }
  }

  public record Rated(String text, long likes, int stars) {
  }

  private static SharedVerticle bare(String name, String entries, Class<?> keys, Class<?> values) {
    return keys(name, Bare.class, (key, self) -> new Bare(self, entries, keys, values));
  }

  @Test
  void preflightAcceptsTheSameClassAndRenamedMethodsThatSaySo() {
    for (SharedVerticle fitting : List.of(rooms("waiting"),
        keys("waiting", Renamed.class, (key, self) -> new Renamed(self)))) {
      assertThat(succeeded(preflight(fitting)).text())
          .contains("1 state", "1 entry", "1 reminder", "1 continuation", "1 task", "Found no problems.");
    }
  }

  @Test
  void preflightFindsMethodsThatAreGoneOrTakeOtherArguments() {
    assertThat(refusalOf(preflight(bare("waiting", "posts", Long.class, Post.class))))
        .contains("the method 'expire' is gone", "@Formerly(\"expire\")", "the method 'mailed' is gone", "waiting/a");
    assertThat(refusalOf(preflight(keys("waiting", Retyped.class, (key, self) -> new Retyped(self)))))
        .contains("expire", "'mailed' could not take the result", "Found 2 problems");
  }

  @Test
  void preflightReadsMessagesByThePositionsOfTheirArguments() {
    host.deploy(rooms("greeting"));
    call("greeting/a", "greet", "b");
    until("the failure of the message", () -> host.run("failed").text().contains("greeted"));

    succeeded(preflight(keys("greeting", Renamed.class, (key, self) -> new Renamed(self))));
    assertThat(refusalOf(preflight(bare("greeting", "posts", Long.class, Post.class)))).contains("'greeted' is gone");
    assertThat(refusalOf(preflight(keys("greeting", Retyped.class, (key, self) -> new Retyped(self)))))
        .contains("has moved");
  }

  @Test
  void preflightFindsEntriesThatTheClassCannotTake() {
    assertThat(refusalOf(preflight(bare("waiting", "notes", Long.class, Post.class))))
        .contains("does not declare the entries 'posts'; declare them under that name with Self.entries");
    assertThat(refusalOf(preflight(bare("waiting", "posts", String.class, Post.class)))).contains("stored as numbers");
    assertThat(refusalOf(preflight(bare("waiting", "posts", Long.class, Rated.class)))).contains("stars", "posts[1]");
  }

  @Test
  void preflightChecksWaitingTasks() {
    SharedVerticle without = SharedVerticle.perKey("waiting", Room.class, (key, self) -> new Room(self));

    assertThat(succeeded(preflight(without)).text()).contains("no code for them was given");
    assertThat(refusalOf(preflight(without.withTasks(Later.Mailer.class, new Later.Mailer()))))
        .contains("the task 'send' is gone");
  }

  @Test
  void preflightChecksTheStatesForAUserWhoMayNotSeeWaitingCalls() {
    next = Bank.accounts("account");
    call("account/seen", "pay", 1);

    assertThat(succeeded(host.run("preflight --user ana --authkey-file ana --factory " + KeyToolsTest.class.getName()
        + ".next")).text()).contains("fit", "not everything was checked");
  }

  // ---------------------------------------------------------------- migrations and edits

  public record Starred(@Formerly("text") String body, long likes, @Default("3") int stars) {
  }

  @Test
  void aMigrationTriesAndConvertsEntries() {
    String running = host.deploy(rooms("moved"));
    call("moved/a", "post", 1, "hello");
    call("moved/a", "post", 2, "again");
    await(host.vertx.undeploy(running));

    running = host.deploy(bare("moved", "notes", Long.class, Post.class));
    assertThat(refusalOf(host.run("migrate moved/ --dry-run"))).contains("does not declare the entries 'posts'");
    await(host.vertx.undeploy(running));

    running = host.deploy(bare("moved", "posts", Long.class, Rated.class));
    assertThat(refusalOf(host.run("migrate moved/ --dry-run"))).contains("stars");
    assertThat(refusalOf(host.run("migrate moved/"))).contains("2 entries would be declined");
    await(host.vertx.undeploy(running));

    host.deploy(bare("moved", "posts", Long.class, Starred.class));
    assertThat(host.out("migrate moved/ --dry-run")).contains("2 entries");
    assertThat(host.out("state moved/a --entries posts")).doesNotContain("stars");
    host.out("migrate moved/");
    assertThat(host.out("state moved/a --entries posts")).contains("\"body\":\"again\"", "\"stars\":3");
  }

  public static class Board extends Formed {
    private final Entries<Long, String> notes;

    Board(Self<?> self) {
      notes = self.entries("notes", Long.class, String.class).upgradeWith((version, old) -> old + " of " + version);
    }

    public void note(String text) {
      notes.put(1L, text);
    }
  }

  @StateVersion(2)
  public static class SecondBoard extends Board {
    SecondBoard(Self<?> self) {
      super(self);
    }

    @Override
    public Post upgrade(long version, Map<String, Object> parts) {
      return new Post((String) parts.get("text"), 0);
    }
  }

  @Test
  void aMigrationUpgradesEntriesOnceFromTheVersionOfTheirClass() {
    String first = host.deploy(keys("board", Board.class, (key, self) -> new Board(self)));
    call("board/a", "note", "hello");
    SharedVerticle second = keys("board", SecondBoard.class, (key, self) -> new SecondBoard(self));
    assertThat(succeeded(preflight(second)).text()).contains("hello of 1");
    await(host.vertx.undeploy(first));
    host.deploy(second);
    host.out("migrate board/");
    host.out("migrate board/");

    assertThat(host.out("state board/a --entries notes")).contains("\"hello of 1\"");
  }

  @Test
  void theClassChecksAnEditedEntry() {
    call("room/edited", "post", 1, "hello");
    String edit = "state room/edited --entries posts --key 1 ";
    host.out(edit + "--set text=12 --set likes=7");

    assertThat(refusalOf(host.run(edit + "--set likes=many"))).contains("likes");
    assertThat(refusalOf(host.run(edit + "--set lykes=8"))).contains("lykes");
    assertThat(refusalOf(host.run(edit + "--replace {\"text\":\"a\",\"likes\":1,\"more\":2}"))).contains("more");
    assertThat(call("room/edited", "read", 1)).contains("'12'", "7");
  }

  // ---------------------------------------------------------------- reverts

  private static String revertFromNow(String name) {
    Instant start = Instant.now().plusMillis(1);
    until("a later millisecond", () -> System.currentTimeMillis() > start.toEpochMilli() + 1);
    return "revert " + name + " --time " + start + " --yes";
  }

  private static String spoil(String name) {
    call(name, "rename", "tea");
    call(name, "post", 1, "hello");
    call(name, "plan");
    String revert = revertFromNow(name);
    call(name, "spoil");
    return revert;
  }

  @Test
  void aRevertBringsBackEntriesAndReminders() {
    host.out(spoil("room/whole"));

    assertThat(call("room/whole", "summary")).contains("tea[tea]1true");
    assertThat(call("room/whole", "read", 1)).contains("hello");
  }

  @Test
  void aRevertBringsBackADroppedKey() {
    call("room/dropped", "post", 1, "hello");
    call("room/dropped", "plan");
    String revert = revertFromNow("room/dropped");
    await(host.objects.drop("room/dropped"));
    host.out(revert + " --deleted");

    assertThat(call("room/dropped", "summary")).contains("true");
    assertThat(call("room/dropped", "read", 1)).contains("hello");
  }

  @Test
  void aRevertTakesOnlyTheNamedParts() {
    String revert = spoil("room/parts");

    host.out(revert + " --only topic --only tags");
    assertThat(call("room/parts", "summary")).contains("tea[tea]2false");
    assertThat(call("room/parts", "read", 1)).contains("spoilt");
    host.out(revert + " --only posts --only reminder:end");
    assertThat(call("room/parts", "summary")).contains("tea[tea]2true");
    assertThat(call("room/parts", "read", 1)).contains("hello");
    assertThat(refusalOf(host.run(revert + " --only post"))).contains("topic", "the entries posts");
  }

  public static class Twins {
    private List<Address> first = List.of();
    private Address second = new Address();

    public void share() {
      first = List.of(second);
    }
  }

  @Test
  void aFieldThatSharesAnObjectGoesBackOnlyWithTheWholeKey() {
    host.deploy(SharedVerticle.perKey("twins", Twins.class, key -> new Twins()));
    call("twins/a", "share");
    host.out("state twins/a --replace {\"first\":[],\"second\":{\"zipCode\":\"1\"}}");
    String revert = revertFromNow("twins/a");
    call("twins/a", "share");
    String shared = host.out("state twins/a");

    for (String field : List.of("first", "second")) {
      assertThat(host.run(revert + " --only " + field).text()).contains(field + " shares an object");
    }
    assertThat(refusalOf(host.run(revert + " --only second.zipCode"))).contains("only as a whole");
    assertThat(host.out("state twins/a")).isEqualTo(shared);
  }

  public static class Formed implements StateForm<Post> {
    private Post post = new Post("", 0);

    public void set(String text, long likes) {
      post = new Post(text, likes);
    }

    @Override
    public Post state() {
      return post;
    }

    @Override
    public void restore(Post state) {
      post = state;
    }
  }

  @Test
  void aRevertTakesOneComponentOfAStateForm() {
    host.deploy(SharedVerticle.perKey("formed", Formed.class, key -> new Formed()));
    call("formed/a", "set", "old", 1);
    String revert = revertFromNow("formed/a");
    call("formed/a", "set", "new", 2);
    host.out(revert + " --only likes");

    assertThat(await(host.objects.state("formed/a", Post.class)).state()).isEqualTo(new Post("new", 1));
  }

  // ---------------------------------------------------------------- types and sizes

  @Test
  void typeScriptAndOpenApiHaveTheTypesOfSharedMethods() throws Exception {
    assertThat(succeeded(host.run("types room")).text())
        .contains("post(id: ", "text: string): Promise<", "): Promise<Post>", "pinned(): Promise<Post[]>",
            "summary(): Promise<string>")
        .doesNotContain("expire", "mailed", "greeted", "warning", "distinct(): Promise<Set");

    String api = host.request("/api/openapi.json", null).substring("200 ".length());
    JsonObject paths = new JsonObject(api).getJsonObject("paths");
    assertThat(paths.getJsonObject("/api/actors/room/{key}/post").encode()).contains("\"text\":{\"type\":\"string\"");
    assertThat(paths.getJsonObject("/api/actors/room/{key}/read").encode()).contains("Post");
    assertThat(api).doesNotContain("room/{key}/expire", "mailed", "greeted");
    assertThat(host.request("/api/actors/room/web/pinned", "[]")).endsWith("[{\"text\":\"first\",\"likes\":1}]}");
    assertThat(host.out("call --json  actor_classes")).doesNotContain("greeted", "visits");
  }

  private static String top() {
    return host.run("top --once").text();
  }

  @Test
  void aKeyIsReportedWhileItIsNearlyFull() {
    call("room/large", "rename", "x".repeat(300_000));
    assertThat(top()).doesNotContain("NEARLY FULL");

    call("room/large", "rename", "x".repeat(400_000));
    assertThat(top()).contains("NEARLY FULL", "room/large", "Self.entries");
    assertThat(failureOf(host.objects.call("room/large", "rename", "x".repeat(600_000)))).hasMessageContaining("limit");
    assertThat(top()).contains("NEARLY FULL");
    call("room/large", "rename", "x");
    assertThat(top()).doesNotContain("NEARLY FULL");

    call("room/large", "rename", "x".repeat(400_000));
    host.out("state room/large --set topic=short");
    assertThat(top()).doesNotContain("NEARLY FULL");

    call("room/large", "rename", "x".repeat(400_000));
    await(host.objects.drop("room/large"));
    assertThat(top()).doesNotContain("NEARLY FULL");
  }
}
