"""Cases that are no scalar in a container. Their classes differ between the recording and later runs."""
from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Callable

from listeners import Listeners
from openapi import OpenApi
from outcomes import Outcomes

JAVA = """
@SharedType("java_singles") interface java_singles {
  record Receipt(%s) {}
  record Till(Means means) {}
  class Line { public long unitPrice; }
  record Money(@com.fasterxml.jackson.annotation.JsonValue BigDecimal amount) {}
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card")) interface Means {}
  record Card(Money net, @Default("30") int dueDays) implements Means {}
  record Sku(@com.fasterxml.jackson.annotation.JsonValue String code) {}
  record Stock(Map<Money, Long> prices, Map<Sku, Long> counts, Set<Sku> sold) {}
  @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
  @JsonSubTypes({@JsonSubTypes.Type(Door.class), @JsonSubTypes.Type(Locker.class)}) interface Place {}
  record Door(String street) implements Place {}
  record Locker(long box) implements Place {}
  Future<String> charge(Means means);
  Future<String> deliver(Place place);
  Future<Stock> echo(Stock stock);
  record Point(long lat, long lon) {
    @com.fasterxml.jackson.annotation.JsonCreator(mode = com.fasterxml.jackson.annotation.JsonCreator.Mode.DELEGATING)
    static Point of(List<Long> pair) { return new Point(pair.get(1), pair.get(0)); }
    @com.fasterxml.jackson.annotation.JsonValue List<Long> pair() { return List.of(lon, lat); }
  }
  Future<String> visit(Set<Point> points);
  Future<Receipt> pay(long cents);
  Future<Long> refund(@Default("1") long javacents);
  Future<Long> price(Line line);
  Future<Long> order(Set<BigDecimal> members, Map<Long, Long> entries, List<Long> items);
  class Code extends Actor<Till> implements java_singles {
    protected Till initial() { return new Till(null); }
    public Future<String> deliver(Place place) { return Future.succeededFuture(place.toString()); }
    public Future<String> visit(Set<Point> points) { return Future.succeededFuture(points.toString()); }
    public Future<Stock> echo(Stock stock) { return Future.succeededFuture(stock); }
    public Future<Receipt> pay(long cents) { return Future.succeededFuture(new Receipt(cents)); }
    public Future<String> charge(Means means) {
      setState(new Till(means));
      return Future.succeededFuture(((Card) means).net().amount() + " " + ((Card) means).dueDays());
    }
    public Future<Long> refund(long javacents) { return Future.succeededFuture(javacents); }
    public Future<Long> price(Line line) { return Future.succeededFuture(line.unitPrice); }
    public Future<Long> order(Set<BigDecimal> members, Map<Long, Long> entries, List<Long> items) {
      return Future.succeededFuture(items.get(0));
    }
  }
}"""
PYTHON = """
from pydantic import AliasChoices

@dataclass
class Receipt:
    %s

class Terms(BaseModel):
    days: int = 7

class Card(BaseModel):
    amount: Decimal = Field(validation_alias=AliasChoices("amount", "net"))
    due_days: int = 30

class Refund(BaseModel):
    why: str = "none"

class Booking(BaseModel):
    either: Union[Terms, Refund]

class Plan(BaseModel):
    pause: timedelta = timedelta(0)
    seats: dict[int, int] = {}

class python_singles(holdfast.Actor, type="python_singles"):
    terms: Optional[Terms] = None
    means: dict[str, Union[Card, Refund]] = {}

    def pay(self, cents: int) -> Receipt:
        return Receipt(cents)

    def refund(self, pythoncents: int = 1) -> int:
        return pythoncents

    def order(self, members: set[Decimal], entries: dict[int, int], items: list[int]) -> int:
        return items[0]

    def charge(self, means: dict[str, Card]) -> str:
        self.means = means
        return f"{means['card'].amount} {means['card'].due_days}"

    def book(self, booking: Booking) -> None:
        pass

    def plan(self, plan: Plan = Plan(), stages: dict[Stage, int] = {}, prices: dict[Decimal, int] = {}) -> None:
        pass

    def agree(self) -> None:
        self.terms = Terms()

    def given(self) -> list[str]:
        return sorted(self.terms.model_fields_set)
"""


def source(language: str, is_earlier: bool) -> str:
    if language == "java":
        return JAVA % ("long total" if is_earlier else '@Formerly("total") long amount')
    return PYTHON % ("total: int" if is_earlier else 'amount: Annotated[int, holdfast.Formerly("total")]')


class Singles:
    def __init__(self, language: str, host: Listeners, api: OpenApi, outcomes: Outcomes) -> None:
        self.language, self.host, self.api, self.outcomes = language, host, api, outcomes
        self.actor = f"/api/actors/{language}_singles/see/"
        self.unused: list[tuple[str, str]] = []

    def expect(self, check: str, given: str, expected: Any, actual: Any) -> None:
        self.outcomes.expect(self.language + "/singles", check, "http", given, expected, actual)

    def check(self) -> Callable[[Path], None]:
        """Returns the check of the log, which runs last."""
        self.renamed_result()
        self.order()
        body = '{"means": {"card": {"net": 12345678901234567.890}}}'
        answer = self.host.http(self.actor + "charge", body)
        self.expect("a a wrapped or aliased decimal", body, "12345678901234567.890 30", answer.error or answer.value)
        self.edit_of_member()
        self.stray_input(f"refund?{self.language}cents=5", "", self.language + "cents")
        if self.language == "java":
            self.stray_input("price", '{"line": {"unit_price": 5}}', "unit_price")
            answer = self.host.http(self.actor + "deliver", '[{"box": 7}]')
            self.expect("a a deduced subtype", '{"box": 7}', "Locker[box=7]", answer.error or answer.value)
            self.wrapped_keys()
        else:
            self.stray_input("book", '{"booking": {"either": {"days": "five"}}}', "booking.either")
            self.stray_input("plan", '{"plan": {"seats": {"7": 5, "07": 2}}}', "plan.seats")
            self.stray_input("plan", '{"stages": {"open": 5, "OPEN": 2}}', "'stages'")
            self.stray_input("plan", '{"prices": {"1.5": 5, "1.50": 2}}', "'prices'")
            self.stray_input("charge", '{"means": {"card": {"net": 5, "amount": 2}}}', "'amount' twice")
            self.repeat("plan", '[{"pause": 90.5}]', '[{"pause": "PT1M30.5S"}]')
            self.unset_field()
        return self.warnings

    def repeat(self, operation: str, *bodies: str) -> None:
        answer = [self.host.http(self.actor + operation, body, operation + self.outcomes.label) for body in bodies][-1]
        self.expect("b another spelling", bodies[-1], True, answer.error or answer.is_replay)

    def wrapped_keys(self) -> None:
        body = '[{"prices": {"1.50": 1}, "counts": {"tea": 2, "[1": 3}, "sold": ["tea"]}]'
        shown = self.host.http(self.actor + "echo", body).value
        answer = self.host.http(self.actor + "echo", json.dumps([shown]))
        self.expect("a a result can be sent back", body, shown, answer.error or answer.value)
        self.repeat("echo", body, json.dumps([shown]))
        answer = self.host.http(self.actor + "visit", "[[[11, 48]]]")
        self.expect("a a list as a @JsonValue", "[11, 48]", "[Point[lat=48, lon=11]]", answer.error or answer.value)

    def edit_of_member(self) -> None:
        for name, is_known in ("dueDays" if self.language == "java" else "due_days", True), ("due", False):
            answer = self.host.java.ask(shell=["state", "--at", self.host.addresses["bridge"],
                                               self.language + "_singles/see", "--set", f"means.card.{name}=777"])
            self.expect("a an edit in a union", f"{name}: {answer}", is_known, "error" not in answer)
        self.expect("a an edit in a union", "the state", 1, json.dumps(
            self.host.http(self.actor + "state").value["state"]).count("777"))

    def renamed_result(self) -> None:
        answer = self.host.http(self.actor + "pay", "[5]", "before the rename")
        if not self.outcomes.records:
            fits = self.api.fits(answer.value, self.api.schema(self.language + "_singles", "pay", "result"))
            self.expect("d replay after a rename", "pay [5]", {"replay": True, "fits": True, "result": {"amount": 5}},
                        {"replay": answer.is_replay, "fits": fits, "result": answer.error or answer.value})

    def order(self) -> None:
        for body, due in (('[["1.5", "2"], {"7": 1, "8": 2}, [1, 2]]', "200"),
                          ('{"items": [1, 2], "entries": {"8": 2, "7": 1}, "members": [2, "1.50"]}', "a replay"),
                          ('[["1.5", "2"], {"7": 1, "8": 2}, [2, 1]]', "400"),
                          ('[["1.5", "2"], {"7": 2, "8": 1}, [1, 2]]', "400")):
            answer = self.host.http(self.actor + "order", body, self.outcomes.label)
            self.expect("b order", body, due, "a replay" if answer.is_replay else str(answer.status))

    def stray_input(self, route: str, body: str, name: str) -> None:
        """The 5 must be used, or the answer or the log must name it."""
        answer = self.host.http(self.actor + route, body)
        if answer.value != 5 and name not in answer.error + answer.warning:
            self.unused.append((f"{route} {body}", name))

    def warnings(self, log: Path) -> None:
        for given, name in self.unused:
            due = "a warning that names " + name
            self.expect("a unused input", given, due, due if name in log.read_text("utf-8") else "none")

    def unset_field(self) -> None:
        """A default that is not stored would change with the class."""
        actor = "/api/actors/python_singles/terms/"
        self.host.http(actor + "agree", "")
        stored = self.host.http(actor + "state?tagged=true").value["state"]["terms"]
        self.expect("d an unset field is stored", "Terms()", 7, stored.get("days"))
        self.expect("a an unset field stays unset", "Terms()", [], self.host.http(actor + "given", "").value)
