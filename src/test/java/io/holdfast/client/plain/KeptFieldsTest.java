package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonDeserializeAs;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Formerly;
import io.holdfast.model.JavaValues;
import io.holdfast.model.RecordShape;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** A change keeps the stored fields that the class of its client does not know, or does not send. */
class KeptFieldsTest extends WithHost {
  record OldLine(String sku, int count) {
  }

  record NewLine(String sku, int count, String note) {
  }

  record OldCart(int total, List<OldLine> lines, Map<String, OldLine> saved) {
  }

  record NewCart(int total, List<NewLine> lines, Map<String, NewLine> saved, String coupon) {
  }

  private static final NewLine A = new NewLine("a", 1, "gift");
  private static final NewLine B = new NewLine("b", 1, "fragile");
  private static final NewLine MORE_OF_A = new NewLine("a", 2, "gift");

  private <V> ConcurrentMap<String, V> map(String name, Class<V> type) {
    return objects.blocking().map(name, String.class, type);
  }

  private static void changeInEachWay(ConcurrentMap<String, OldLine> old) {
    BiFunction<Object, OldLine, OldLine> add = (key, line) -> new OldLine(line.sku(), line.count() + 1);
    old.compute("k", add);
    old.computeIfPresent("k", add);
    old.merge("k", new OldLine("a", 1), (present, given) -> add.apply("k", present));
    old.replaceAll(add);
  }

  @Test
  void computeAndItsRelativesKeepANewFieldButPutDoesNot() {
    ConcurrentMap<String, NewLine> lines = map("lines", NewLine.class);
    ConcurrentMap<String, OldLine> old = map("lines", OldLine.class);
    lines.put("k", A);
    changeInEachWay(old);
    old.replace("k", old.get("k"), new OldLine("b", 5));
    assertThat(lines.get("k")).isEqualTo(new NewLine("b", 5, "gift"));
    old.put("k", new OldLine("c", 1));
    assertThat(lines.get("k").note()).isNull();
  }

  @Test
  void soTheyDoInASharedMapOfTheJdk() {
    Map<String, NewLine> lines = new ConcurrentHashMap<>(Map.of("k", A));
    ConcurrentMap<String, OldLine> old =
        objects.blocking().existing(ConcurrentMap.class, share(lines), String.class, OldLine.class);
    changeInEachWay(old);
    assertThat(lines.get("k")).isEqualTo(new NewLine("a", 5, "gift"));
    old.compute("k", (key, line) -> null);
    assertThat(lines).isEmpty();
  }

  private NewCart changed(OldLine... lines) {
    map("carts", NewCart.class).put("k", new NewCart(1, List.of(A, B), Map.of("a", A, "b", B), "SALE"));
    map("carts", OldCart.class).compute("k",
        (key, cart) -> new OldCart(2, List.of(lines), Map.of("a", new OldLine("a", 2))));
    return map("carts", NewCart.class).get("k");
  }

  @Test
  void nestedRecordsKeepTheirOwnFieldsAndWhatIsRemovedStaysRemoved() {
    assertThat(changed(new OldLine("a", 2), new OldLine("b", 1)))
        .isEqualTo(new NewCart(2, List.of(MORE_OF_A, B), Map.of("a", MORE_OF_A), "SALE"));
    assertThat(changed(new OldLine("b", 1)).lines()).containsExactly(B);
  }

  @Test
  void aChangeIsRefusedIfAnItemThatHasBothMovedAndChangedWouldLoseFields() {
    assertThatThrownBy(() -> changed(new OldLine("b", 2), new OldLine("a", 2)))
        .hasMessageContainingAll("would lose fields", "OldCart");
    assertThat(map("carts", NewCart.class).get("k").lines()).containsExactly(A, B);

    map("carts", NewCart.class).put("k", new NewCart(1, List.of(new NewLine("a", 1, null)), Map.of(), null));
    map("carts", OldCart.class).compute("k", (key, cart) -> new OldCart(2, List.of(new OldLine("c", 3)), Map.of()));
    assertThat(map("carts", NewCart.class).get("k").lines()).containsExactly(new NewLine("c", 3, null));
  }

  record SortedCart(int total, List<OldLine> lines) {
    SortedCart {
      lines = lines.stream().sorted(Comparator.comparing(OldLine::sku)).toList();
    }
  }

  record SortedNewCart(int total, List<NewLine> lines) {
    SortedNewCart {
      lines = lines.stream().sorted(Comparator.comparing(NewLine::sku)).toList();
    }
  }

  @Test
  void aClassThatSortsItsItemsIsRefusedOnlyIfItChangesThemAndTheyHaveUnknownFields() {
    map("sorted", NewCart.class).put("k", new NewCart(1, List.of(B, A), Map.of(), null));
    ConcurrentMap<String, SortedCart> old = map("sorted", SortedCart.class);
    old.compute("k", (key, cart) -> new SortedCart(2, cart.lines()));
    assertThatThrownBy(() -> old.compute("k", (key, cart) -> new SortedCart(3, cart.lines().subList(0, 1))))
        .hasMessageContaining("would lose fields");
    assertThat(map("sorted", NewCart.class).get("k")).isEqualTo(new NewCart(2, List.of(B, A), Map.of(), null));

    map("sorted", OldCart.class).put("k", new OldCart(1, List.of(new OldLine("b", 1), new OldLine("a", 1)), Map.of()));
    assertThat(map("sorted", SortedNewCart.class).compute("k", (key, cart) -> new SortedNewCart(2, List.of(A))).lines())
        .containsExactly(A);
  }

  sealed interface Parcel {
  }

  record Packed(@Formerly("kilos") int weight) implements Parcel {
  }

  record Sent(int weight) implements Parcel {
  }

  @Test
  void aFormerNameAndTheFieldsOfAnotherClassAreNotKept() {
    ConcurrentMap<String, Value> stored = map("parcels", Value.class);
    stored.put("k", DictValue.of("type", "packed", "kilos", 1, "shelf", 4));
    map("parcels", Parcel.class).compute("k", (key, parcel) -> new Packed(2));
    assertThat(stored.get("k")).isEqualTo(DictValue.of("type", "packed", "weight", 2, "shelf", 4));
    map("parcels", Parcel.class).compute("k", (key, parcel) -> new Sent(2));
    assertThat(stored.get("k")).isEqualTo(DictValue.of("type", "sent", "weight", 2));
  }

  // ---------------------------------------------------------------- hidden properties

  public static class Owner {
    public String name;
    public int pin;
  }

  public static class Account {
    @JsonIgnoreProperties("pin")
    public Owner owner;
  }

  record Bank(Account account) {
  }

  private static final DictValue WITH_PIN = DictValue.of("owner", DictValue.of("name", "Ann", "pin", 4711));

  @Test
  void aHiddenPropertyIsNotSentButStatesEntriesAndFactsStoreIt() {
    Bank bank = new Bank(JavaValues.toJava(WITH_PIN, Account.class));
    map("new-accounts", Account.class).put("k", bank.account());
    assertThat(map("new-accounts", Value.class).get("k")).isEqualTo(DictValue.of("owner", DictValue.of("name", "Ann")));
    StateModel strict = StateModel.ofActor(Bank.class, Bank.class);
    assertThat(List.of(strict.requireStorable(strict.write(() -> bank, strict.write(() -> new Bank(null)))).parts(),
        StateModel.toValue(bank), EntryModel.of(Bank.class).toValue(bank), new RecordShape(Bank.class).toValue(bank)))
        .allMatch(DictValue.of("account", WITH_PIN)::equals);
  }

  @Test
  void aDictThatHasAHiddenPropertyStillFindsAndKeepsIt() {
    map("old-accounts", Value.class).put("k", WITH_PIN);
    SharedDict<String, Account> accounts = objects.dict("old-accounts", String.class, Account.class);
    Account read = await(accounts.get("k"));
    assertThat(await(accounts.compareAndSet("k", read, read))).isTrue();
    assertThat(map("old-accounts", Value.class).get("k")).isEqualTo(WITH_PIN);
  }

  record Holder(String name, int pin) {
  }

  public static class Wallet {
    @JsonIgnoreProperties("pin")
    public Owner bean = new Owner();
    @JsonIgnoreProperties("pin")
    public List<Holder> records = List.of(new Holder("Ann", 4711));
    @JsonIncludeProperties("name")
    public Map<String, Integer> entries = Map.of("pin", 4711);
    @JsonIgnoreProperties("pin")
    public JsonObject json = JsonObject.of("pin", 4711);
    @JsonIgnoreProperties("hibernateLazyInitializer")
    public Owner whole = new Owner();
  }

  public static class Pocket {
    public Wallet wallet() {
      return new Wallet();
    }
  }

  @Test
  void aPutWarnsOnceOfEachPropertyThatLosesAHiddenPartButAResultDoesNot() {
    try (LogLines log = new LogLines("io.holdfast.model.binding.HiddenProperties")) {
      map("results", Value.class).put("k", await(objects.call(share(new Pocket()), "wallet")));
      map("results", Wallet.class).get("k");
      assertThat(log.messages()).noneMatch(line -> line.contains("Wallet"));
      map("wallets", Wallet.class).put("k", new Wallet());
      await(objects.queue("wallets-in-line", Wallet.class).put(new Wallet()));
      assertThat(log.messages()).noneMatch(line -> line.contains("4711")).filteredOn(line -> line.contains("Wallet"))
          .map(line -> line.replaceAll(".*Wallet\\.(\\w+).*", "$1"))
          .containsExactlyInAnyOrder("bean", "records", "entries", "json");
    }
  }

  @Test
  void aBeanWithoutEqualsReplacesWhatAnotherVersionOfItsClassHasStored() {
    map("owners", Value.class).put("k", DictValue.of("name", "Ann", "city", "Oslo"));
    ConcurrentMap<String, Owner> owners = map("owners", Owner.class);
    assertThat(owners.replace("k", new Owner(), new Owner())).isFalse();
    assertThat(owners.replace("k", owners.get("k"), new Owner())).isTrue();
  }

  @Test
  void aDataObjectThatWasStoredByItsGettersIsStillFound() {
    map("rooms", Value.class).put("k", DictValue.of("bedCount", 2));
    SharedDict<String, Room> rooms = objects.dict("rooms", String.class, Room.class);
    assertThat(await(rooms.removeIf("k", await(rooms.get("k"))))).isTrue();
    map("rooms", Value.class).put("k", DictValue.of("bedCount", 0));
    assertThat(map("rooms", Object.class).remove("k", new Room())).isTrue();
  }

  public static class Room {
    public int bedCount;
    private String cachedLabel;

    Room() {
    }

    Room(JsonObject json) {
      bedCount = json.getInteger("beds");
    }

    public JsonObject toJson() {
      return JsonObject.of("beds", bedCount);
    }
  }

  @Test
  void anEditOfAStateAsABeanKeepsTheOtherFields() {
    DictValue stored = DictValue.of("name", "Ann", "pin", 1, "city", "Oslo");
    assertThat(StateModel.edit(stored, Owner.class, StateModel.toJava(stored, Owner.class), owner -> {
      owner.pin = 2;
      return owner;
    })).isEqualTo(DictValue.of("name", "Ann", "pin", 2, "city", "Oslo"));
  }

  public static class AnyOwner extends Owner {
    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    public Object extra;
  }

  public static class Form {
    @JsonDeserializeAs(AnyOwner.class)
    public Owner owner;
  }

  @Test
  void theClassAsWhichAPropertyIsReadCannotLetACallerNameAClass() {
    assertThat(detail(share(new Builder()), "left_out").toString()).contains("submit");
  }

  public static class Builder {
    public void submit(Form form) {
    }

    public int getSize() {
      return 0;
    }

    public Builder reset() {
      return this;
    }

    public void configure(DeploymentOptions options) {
    }
  }

  @Test
  void aClassThatTakesADataObjectIsNotSimpleSoItsFluentMethodsStillReturnReferences() {
    assertThat(await(objects.call(share(new Builder()), "reset"))).isInstanceOf(RefValue.class);
  }
}
