"""Complete programs for what the guides to actors describe. A comment behind a print says what it prints."""
ORDERS = '''\
from dataclasses import dataclass
from decimal import Decimal

import holdfast


@dataclass
class Receipt:
    id: str


@holdfast.task(timeout=4, attempts=5)
def charge(order: str, price: Decimal) -> Receipt:
    key = "charge-" + order  # give it to the payment service, which then charges this order only once
    if price > 100:
        raise holdfast.DoNotRetry("declined")
    return Receipt(key)


@holdfast.task(attempts=100)
async def refund(order: str) -> None:
    """Gives back what this order was charged, and has the bank refuse a charge that arrives later."""


class Event(holdfast.Actor, type="event", version=1):
    sold: dict[int, str] = {}

    @holdfast.internal
    def reserve(self, order: str, seats: list[int]) -> Decimal:
        if not seats or len(set(seats)) < len(seats) or not all(0 <= seat < 500 for seat in seats):
            raise ValueError("choose different seats from 0 to 499")
        if self.sold.keys() & seats:
            raise ValueError("sold")
        self.sold.update(dict.fromkeys(seats, order))
        return Decimal(40) * len(seats)

    @holdfast.internal
    def release(self, order: str) -> None:
        self.sold = {seat: holder for seat, holder in self.sold.items() if holder != order}


class AlreadyPlaced(Exception):
    pass


class Order(holdfast.Actor, type="order", version=1, refusals=[AlreadyPlaced]):
    event: str = ""
    status: str = "new"
    note: str = ""

    def place(self, event: str, seats: list[int]) -> None:
        if self.status != "new":
            raise AlreadyPlaced("this order is placed already")
        self.event, self.status = event, "reserving"
        self.request(Event, event, then=self.reserved, or_else=self.cancelled).reserve(self.key, seats)

    @holdfast.internal
    def reserved(self, price: Decimal) -> None:
        self.status = "paying"
        self.task(charge, then=self.charged, or_else=self.cancelled)(self.key, price)

    @holdfast.internal
    def charged(self, receipt: Receipt) -> None:
        self.status, self.note = "confirmed", receipt.id

    @holdfast.internal
    def cancelled(self, error: Exception) -> None:
        self.send(Event, self.event).release(self.key)
        if self.status == "paying":  # an attempt that has failed may yet have charged
            self.task(refund)(self.key)
        self.status, self.note = "cancelled", str(error)


def bank_is_down(order: str, price: Decimal) -> Receipt:
    raise ConnectionError("the bank is down")


kit = holdfast.ActorKit(Order, "42", Event)
kit.stub(charge, bank_is_down)
kit.actor.place("jazz", [1, 2])
print(kit.state.status)                       # paying
kit.stub(charge, charge)                      # from now on, the function itself runs
print(kit.restart().advance(1).state.status)  # confirmed


import os
from urllib.error import HTTPError
from urllib.request import Request, build_opener

client = build_opener()


@holdfast.task(rate=30, per=60, key="tenant")
def deliver(tenant: str, mail_id: str, text: str) -> None:
    request = Request(os.environ["MAIL_URL"], text.encode(), {"Idempotency-Key": mail_id})
    try:
        client.open(request, timeout=30).close()
    except HTTPError as error:
        if error.code != 429:
            raise
        after = error.headers.get("Retry-After", "")  # may be a date, or missing
        raise holdfast.Throttled(int(after) if after.isdecimal() else 5)


def admit(m: holdfast.Manager, customer: str) -> bool:
    return m.named("calls-" + customer, idle_ttl=600).Limiter(5, per=60).try_acquire()["acquired"]
'''
STATES = '''\
from dataclasses import dataclass
from decimal import Decimal
from typing import Optional

import holdfast


class Order(holdfast.Actor, type="order", version=1, changes_to="order-changes"):
    status: str = "PAYING"
    total: Decimal = Decimal(0)

    def place(self, total: Decimal) -> None:
        if total < 0:
            raise ValueError("the total cannot be negative")
        self.total = total


m = holdfast.Manager()
changes = m.named("order-changes").Queue()
m.actor(Order, "42").place(Decimal("120.00"))

order = m.state(Order, "42")
print(order.total if order else "no state")  # 120.00

m.mend(Order, "42", {"status": "CANCELLED"})

outcome = m.until(Order, "42", lambda order: order.status != "PAYING", timeout=30)
print(outcome.status)                     # CANCELLED
for now in m.follow(Order, "42"):
    print(now.status if now else "gone")  # CANCELLED
    break

@dataclass
class Bid:
    amount: int
    accepted: bool


class Auction(holdfast.Actor, type="auction", version=1, changes_to="bid-changes"):
    bids: holdfast.Entries[str, Bid]

    def bid(self, bidder: str, amount: int) -> None:
        self.bids[bidder] = Bid(amount, accepted=amount >= 5)

    @holdfast.reads
    def bid_of(self, bidder: str) -> Optional[Bid]:
        return self.bids.get(bidder)

    @holdfast.reads
    def highest(self) -> int:
        return max((bid.amount for bid in self.bids.values() if bid.accepted), default=0)


bid_changes = m.named("bid-changes").Queue()
auction = m.actor(Auction, "7")
auction.bid("ann", 5)

for bidder, bid in m.entries(Auction, "7", "bids", from_="a", before="n"):
    print(bidder, bid)  # ann Bid(amount=5, accepted=True)

accepted = m.until(auction, lambda a: a.bid_of("ann"), lambda bid: bid and bid.accepted, timeout=30)
print(accepted)      # Bid(amount=5, accepted=True)
prices = m.follow(auction, lambda a: a.highest())
print(next(prices))  # 5
auction.bid("bo", 8)
print(next(prices))  # 8

def upsert(change: holdfast.ActorState[Optional[Order]]) -> None:
    print(change.key, change.state.status if change.state else "deleted")  # 42 PAYING


for job in changes.consume():
    with job:
        upsert(holdfast.ActorState.of(Order, job.item))

for bids in holdfast.ActorState.of(Auction, bid_changes.get()).changed:
    for put in bids["put"]:
        print(put["key"], put["value"])  # ann {'amount': 5, 'accepted': True}
'''
BEFORE_SEARCH = '''\
from datetime import datetime
from decimal import Decimal
from typing import Optional

import holdfast


class Order(holdfast.Actor, type="order", version=1, indexes=[("customer", "placed"), ("status",)]):
    customer: str = ""
    status: str = "open"
    total: Decimal = Decimal(0)
    placed: Optional[datetime] = None

    def place(self, customer: str, total: Decimal) -> None:
        if total < 0:
            raise ValueError("the total cannot be negative")
        self.customer, self.total, self.placed = customer, total, self.now()


m = holdfast.Manager()  # a private host in memory, which runs this class without a worker
for number, customer in enumerate(["ann", "bob", "ann", "ann"], 1):
    m.actor(Order, number).place(customer, Decimal("19.90"))

present = m.state(Order, "2")
placed = m.until(Order, "2", lambda order: order.placed is not None, timeout=30)
print(placed.customer)  # bob
'''
AFTER_SEARCH = '''\
print(anns.count())                        # 3
unpaid = holdfast.search(m, Order, {"status": "open"}).totals("total")
print(unpaid.count, unpaid.sums["total"])  # 4 79.60

kit = holdfast.ActorKit(Order, "42")
kit.actor.place("ann", Decimal("5.00"))
print(holdfast.search(kit, Order, {"customer": "ann"}).count())  # 1
'''
RENAMED = '''\
from dataclasses import dataclass
from datetime import timedelta
from typing import Annotated, Any

import holdfast


@dataclass
class Mail:
    recipient: Annotated[str, holdfast.Formerly("to")]
    language: str = "en"


class Order(holdfast.Actor, type="order"):
    fees: int = 0

    @holdfast.Formerly("charged")
    def paid(self, receipt: str, fee: int = 0) -> None:
        self.fees += fee
'''
FIRST_RELEASE = '''\
class Subscription(holdfast.Actor, type="subscription"):
    cents: int = 0

    def renew(self) -> None:
        self.remind("due", timedelta(days=90)).charge(12)
        # Release 2: self.remind("due", timedelta(days=90)).charge_cents(1250)

    def charge(self, euros: int) -> None:
        self.charge_cents(euros * 100)

    def charge_cents(self, cents: int) -> None:  # new
        self.cents += cents
'''
RENTAL = '''\
import holdfast


class Rental(holdfast.Actor, type="rental", version=1):
    customer: str = ""
    cents: int = 0

    def start(self, customer: str) -> None:
        self.customer, self.cents = customer, 500  # was 5000
        self.send("account", customer).charge(self.cents)

    def correct_price(self) -> None:  # new
        if self.cents == 5000:
            self.cents = 500
            self.send("account", self.customer).charge(-4500)
'''
REPAIR = '''\
for found in holdfast.search(m, Rental, {"cents": 5000}):
    m.actor(Rental, found.key).correct_price()
'''
RECIPES = '''\
import json
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import Optional

import holdfast


@holdfast.task
def quote(supplier: str) -> int:
    return fetch_price(supplier)


class Tender(holdfast.Actor, type="tender", version=1):
    opened: bool = False
    waiting: set[str] = set()
    quotes: dict[str, int] = {}

    def open(self, suppliers: set[str]) -> None:
        if self.opened:
            return
        self.opened, self.waiting = True, suppliers
        for supplier in suppliers:
            self.task(quote, name=supplier, then=partial(self.quoted, supplier),
                      or_else=partial(self.settle, supplier))(supplier)
        self.remind("deadline", 20).finish()
        if not suppliers:
            self.finish()

    @holdfast.reads
    def prices(self) -> Optional[dict[str, int]]:  # None until the tender has closed
        return self.quotes if self.opened and not self.waiting else None

    @holdfast.internal
    def quoted(self, supplier: str, cents: int) -> None:
        self.quotes[supplier] = cents
        self.settle(supplier)

    @holdfast.internal
    def settle(self, supplier: str) -> None:
        self.waiting.remove(supplier)
        if not self.waiting:
            self.finish()

    @holdfast.internal
    def finish(self) -> None:
        self.cancel_reminder("deadline")
        for supplier in self.waiting:
            self.cancel_task(supplier)
        self.waiting.clear()
        self.send("closed-tenders").put(self.key)  # the next step, which happens once


@dataclass
class Reply:
    status: str = "idle"
    text: str = ""


@holdfast.task(timeout=300, attempts=3)
def answer(question: str) -> None:
    task = holdfast.TaskContext.current()
    task.report(Chat).begin()  # drops the text of an earlier attempt
    for part in model(question):
        if task.is_cancelled():
            return
        task.report(Chat).append(part)


class Chat(holdfast.Actor, type="chat", version=1):
    latest: Reply = Reply()

    def prompt(self, question: str) -> None:
        self.task(answer, name="answer",  # cancels the previous answer
                  then=partial(self.end, "done"), or_else=partial(self.end, "failed"))(question)
        self.begin()

    @holdfast.reads
    def reply(self) -> Reply:
        return self.latest

    @holdfast.internal
    def begin(self) -> None:
        self.latest = Reply("writing")

    @holdfast.internal
    def append(self, part: str) -> None:
        self.latest.text += part

    @holdfast.internal
    def end(self, status: str) -> None:
        self.latest.status = status


class Expense(holdfast.Actor, type="expense", version=1):
    status: str = "new"

    def submit(self) -> None:
        if self.status == "new":
            self.status = "pending"
            self.remind("deadline", timedelta(days=3)).end("expired")

    def decide(self, approved: bool) -> str:
        return self.end("approved" if approved else "rejected")

    @holdfast.internal
    def end(self, status: str) -> str:
        if self.status == "pending":
            self.status = status
            self.cancel_reminder("deadline")
            if status == "approved":
                self.send("payouts").put(self.key)
        return self.status


class Address(holdfast.Actor, type="address", version=1):
    owner: Optional[str] = None

    @holdfast.internal
    def claim(self, user: str) -> None:
        if self.owner not in (None, user):
            raise ValueError("this address is taken")
        self.owner = user

    @holdfast.internal
    def release(self, user: str) -> None:
        if self.owner == user:
            self.delete()


class User(holdfast.Actor, type="user", version=1):
    email: Optional[str] = None
    wanted: Optional[str] = None  # None unless a change is under way

    def change_email(self, email: str) -> None:
        if self.wanted is not None:
            raise ValueError("another change is under way")
        if email.lower() != self.email:
            self.wanted = email.lower()
            self.request(Address, self.wanted, then=partial(self.settle, True),
                         or_else=partial(self.settle, False)).claim(self.key)

    @holdfast.internal
    def settle(self, claimed: bool) -> None:
        self.email, unused = (self.wanted, self.email) if claimed else (self.email, self.wanted)
        self.wanted = None
        if unused is not None:
            self.send(Address, unused).release(self.key)


class BadAmount(ValueError):
    pass


class Account(holdfast.Actor, type="account", version=1, refusals=[BadAmount]):
    opened: bool = False
    cents: int = 0

    def open(self) -> None:
        self.opened = True

    def transfer(self, to: str, cents: int) -> None:
        if not 0 < cents <= self.cents:
            raise BadAmount("the amount must be positive, and at most the balance")
        self.cents -= cents  # committed together with the request
        self.request(Account, to, or_else=partial(self.refund, cents)).credit(cents)

    @holdfast.internal
    def credit(self, cents: int) -> None:
        if not self.opened:
            raise ValueError("there is no such account")
        self.cents += cents

    @holdfast.internal
    def refund(self, cents: int, error: Exception) -> None:
        if isinstance(error, holdfast.Unknown):
            raise ValueError("was it credited?")
        self.cents += cents


@dataclass
class Payment:
    day: date
    amount: Decimal


class Subscription(holdfast.Actor, type="subscription", version=1):
    plan: str = "free"
    payments: holdfast.Entries[str, Payment]

    def pay(self, plan: str, invoice: str, payment: Payment) -> None:
        if payment.amount <= 0:
            raise ValueError("the amount must be positive")
        self.plan, self.payments[invoice] = plan, payment
'''
RECIPE_CLIENTS = {
    "tender": '''\
tender = m.actor(Tender, "42")
tender.open({"acme", "globex"})
prices = m.until(tender, lambda t: t.prices(), lambda prices: prices is not None)
''',
    "chat": '''\
chat = m.actor(Chat, "ann")
chat.prompt("Why?")
for reply in m.follow(chat, lambda c: c.reply()):
    show(reply.text)  # the whole text so far
    if reply.status != "writing":
        break
''',
    "expense": '''\
expense = m.actor(Expense, "42")
expense.submit()
status = expense.decide(True)
''',
    "user": '''\
user = m.actor(User, "ann")
user.change_email("Ann@example.org")
email = m.until(User, "ann", lambda now: now.wanted is None).email  # the old address if the new one is taken
''',
    "account": '''\
account = m.actor(Account, "ann")
holdfast.idempotent(account, "transfer-81").transfer("bob", 2_500)
''',
    "report": '''\
report = directory / "payments.jsonl"
with report.open("w") as out:
    for key, subscription in m.states(Subscription):
        for invoice, payment in m.entries(Subscription, key, "payments"):
            row = {"plan": subscription.plan, "day": str(payment.day), "amount": str(payment.amount)}
            print(json.dumps(row), file=out)
''',
}
