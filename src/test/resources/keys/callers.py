"""Calls the keys of Bank with each Python client."""
import asyncio
import sys
from datetime import datetime, timezone
from decimal import Decimal
from multiprocessing.managers import BaseManager

import holdfast
import holdfast.aio

BRIDGE, LISTENER = (("127.0.0.1", int(address.split(":")[1])) for address in sys.argv[1:3])
KEY = sys.argv[3].encode()
ODD = " a/b%41*'ü\n"
OPENED = datetime(2026, 3, 1, 10, 0, tzinfo=timezone.utc)


def check(actor, key):
    account = actor("account", key + ODD)
    assert account.pay(10) == 10
    assert account.pay(amount=1) == 11
    assert account.pay(1, "tea") == 12
    assert account.pay(note_text="milk", amount=1) == 13
    try:
        account.pay(-99)
    except Exception as error:
        assert "only 13 left" in str(error), error
    else:
        raise AssertionError("pay(-99) has not failed")
    assert account.balance() == 13
    assert account.owner_name() == key + ODD
    account.open("8001", Decimal("19.90"), OPENED, "gold_plus")
    assert account.credit_line() == Decimal("19.90")
    assert account.opened_at() == OPENED
    for built_in in "counter", "queue":
        tally = actor(built_in, key)
        assert (tally.add("a"), tally.add(more="b"), tally.get()) == ("a", "ab", "ab")


class Standard(BaseManager):
    pass


for typeid in "account", "counter", "queue":
    Standard.register(typeid)
standard = Standard(LISTENER, KEY)
standard.connect()
check(lambda kind, key: getattr(standard, kind)(key), "standard")

with holdfast.Manager(BRIDGE, KEY) as m:
    check(m.actor, "package")
    assert m.state("account", "package" + ODD)["balance"] == 13


class Awaited:
    def __init__(self, loop, proxy):
        self.loop, self.proxy = loop, proxy

    def __getattr__(self, name):
        async def call(*arguments, **named):
            return await getattr(self.proxy, name)(*arguments, **named)
        return lambda *arguments, **named: asyncio.run_coroutine_threadsafe(
            call(*arguments, **named), self.loop).result()


async def main():
    loop = asyncio.get_running_loop()
    async with holdfast.aio.Manager(BRIDGE, KEY) as manager:
        await asyncio.to_thread(check, lambda kind, key: Awaited(loop, manager.actor(kind, key)), "aio")


asyncio.run(main())
print("all answers fit")
