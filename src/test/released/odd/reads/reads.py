"""Reads actors in every way that a release has, and prints each answer: reads.py ADDRESS 5|6

This process is the worker, too. It uses the client on PYTHONPATH. With 5, it asks only what version 0.5 could."""
import os
import re
import sys
from typing import Any, Callable, Iterator

import holdfast

ADDRESS, MINOR = sys.argv[1:]
TYPE = "fare" + MINOR
ALL = TYPE + "/"
INDEXED = {"indexes": [("town", "price")]} if MINOR == "6" else {}


class Euros(holdfast.Actor, type=TYPE, strict=True, **INDEXED):
    town: str = ""
    price: int = 0
    open: bool = True
    earlier: holdfast.Entries[int, int]

    def keep(self, town: str, price: int) -> None:
        self.town = town
        self.price = self.earlier[price] = price


class Cents(Euros, type=TYPE, strict=True, version=2, **INDEXED):
    earlier: holdfast.Entries[int, int] = holdfast.Entries.upgrade_with(
        lambda version, price: price * 100).downgrade_with(lambda version, price: price // 100)

    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {**state, "price": state["price"] * 100}

    @classmethod
    def downgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {**state, "price": state["price"] // 100}


def say(question: Any, ask: Callable[[], Any]) -> None:
    """Leaves out the numbers of states, which differ from run to run, and what a search has cost."""
    try:
        print(question, re.sub(r", '(number|read|index|key)': (\d+|'\w+'|\[.*?\])", "", str(ask())))
    except Exception as refusal:
        print(question, type(refusal).__name__)


def pages(ask: Callable[[str], Any]) -> Iterator[Any]:
    after = ""
    while after is not None:
        page = ask(after)
        after = page["next"]
        yield [(each["key"], each["version"], each["state"]["price"]) for each in page["states"]], after


def search(m: Any, where: list[str]) -> None:
    say(("unsorted", where), lambda: list(pages(lambda after: m.host.actor_states(ALL, where, after, 2))))
    if MINOR == "6":
        for order in [], ["-price"]:
            say((order, where), lambda: list(pages(lambda after: m.host.search_states(ALL, where, order, after, 3))))
        say(("totals", where), lambda: m.host.total_states(ALL, where, ["price"]))


def read_as(m: Any, reader: Any) -> None:
    for asked in (("actor_state", [ALL + "1"]), ("actor_state", {"actor": ALL + "5"}),
                  ("actor_entries", [ALL + "1", "earlier"]), ("actor_entries", {"name": "earlier", "actor": ALL + "5"}),
                  ("actor_states", {"limit": 1, "prefix": ALL}), ("actor_states", [ALL, ["price>4"], "", 1]),
                  ("search_states", [ALL, ["price>4"], ["price"], "", 1]), ("total_states", [ALL, [], ["price"]]),
                  ("drop", [ALL + "1"]), ("actor_states", [])):
        say((reader, asked), lambda: m.host.read_as(reader, *asked))


def connect() -> Any:
    return holdfast.Manager(ADDRESS, os.environ["HOLDFAST_AUTHKEY"].encode())


with connect() as m:
    m.run_actors(Euros)
    for number in 1, 2, 3, 4:
        m.actor(TYPE, number).keep("Rom" if number % 2 else "Ulm", number)  # Ulm is last: an index saves no page
    for where in [], ["town=Ulm"], ["price>2"], ["town=Bern"], ["city=Ulm"], ["city?=null"], ["open<true"], ["price"]:
        search(m, where)
    for given in (TYPE,), (ALL + "3",), ("nothing/",), (ALL + "*",), (ALL, [], "9:"), (ALL, [], "x"), (ALL, [], "", 0):
        say(given, lambda: len(m.host.actor_states(*given)["states"]))
    say("typed", lambda: (m.state(Euros, 2).price, list(m.entries(Euros, 2, "earlier")),
                          [key for key, _ in m.states(Euros, where={"town": "Rom"})]))

with connect() as m:
    if MINOR == "6":
        while m.find("workers").describe()["workers"]:  # until the host has noticed the end of the first worker
            pass
        m.run_actors(Cents)
        m.actor(TYPE, 5).keep("Ulm", 500)
        for where in [], ["town=Ulm", "price>100"]:
            search(m, where)
        for reader in {"versions": [1]}, {"versions": [2], "fields": ["price"]}, {"versions": [2], "upgrades": True}:
            read_as(m, reader)
        for kind in Euros, Cents:
            say(kind.__name__, lambda: ([each.price for _, each in m.states(kind, where=["price>2"])],
                                        [each.price for _, each in holdfast.search(m, kind).order_by("-price")]))
