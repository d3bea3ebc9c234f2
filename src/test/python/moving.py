"""Two clients whose host gets into trouble: moving.py KEY HOSTS LOCK threads|asyncio

One holds the lock and is idle. The other makes a call at the first line of input. The second line releases the lock."""
import asyncio
import sys

import holdfast
from holdfast import aio

key, hosts, name, kind = sys.argv[1:]
addresses = hosts.split(",")


def threads() -> None:
    with holdfast.Manager(addresses, key) as idle, holdfast.Manager(addresses, key) as active, idle.named(name).Lock():
        calls = active.named("calls-of-" + name).Counter()
        calls.add(1)
        print("ready", flush=True)
        input()
        print("answered", calls.add(1), flush=True)
        input()


async def tasks() -> None:
    async with aio.Manager(addresses, key) as idle, aio.Manager(addresses, key) as active, idle.named(name).Lock():
        calls = active.named("calls-of-" + name).Counter()
        await calls.add(1)
        print("ready", flush=True)
        await asyncio.to_thread(input)
        print("answered", await calls.add(1), flush=True)
        await asyncio.to_thread(input)


if kind == "threads":
    threads()
else:
    asyncio.run(tasks())
print("released", flush=True)
