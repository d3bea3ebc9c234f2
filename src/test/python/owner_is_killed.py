"""What Python programs take, hold and give up while the owner of a cluster is killed.

owner_is_killed.py KEY OWNER OTHER OTHERS_PYTHON_PORT. Prints "ready", reads a line when the owner is dead, and prints
"done" if all is well. A worker with the module staff is attached to the other host."""
import asyncio
import contextlib
import multiprocessing
import os
import signal
import sys
import threading
from multiprocessing.managers import BaseManager

import holdfast
import holdfast.aio

key, hosts, stock_port = sys.argv[1].encode(), sys.argv[2:4], int(sys.argv[4])
PATIENCE = 60


def connect(lease=PATIENCE):
    return holdfast.Manager(hosts, key, lease=lease, patience=PATIENCE)


def wait_until_killed():
    manager = connect()
    threading.Thread(target=manager.named("py-lock").Lock().acquire).start()
    manager.named("py-killed").Queue().get()


def wait_until_stopped():
    """Its host lives on, so only its silence tells that it is gone."""
    manager = holdfast.Manager(hosts[1], key, lease=1, idle=10)
    with manager.named("py-stopped").Lock():
        manager.named("py-unread").Queue().get()


def until_somebody_waits(proxy):
    while not proxy._call("describe")["waiting"]:
        pass


async def main():
    manager, idle = connect(), connect()
    killed, cancelled = manager.named("py-killed").Queue(), manager.named("py-cancelled").Queue()
    idle_items, lock = idle.named("py-idle").list(), manager.named("py-lock").Lock()
    BaseManager.register("Employee")
    stock = BaseManager(("127.0.0.1", stock_port), key)
    stock.connect()
    bob = stock.Employee("bob", 100)
    assert bob.raise_salary(10) == 110

    unread, hits = manager.named("py-unread").Queue(), manager.named("py-hits").Counter()
    stopped = multiprocessing.get_context("spawn").Process(target=wait_until_stopped, daemon=True)
    stopped.start()
    until_somebody_waits(unread)

    holds, ends = threading.Event(), threading.Event()
    threading.Thread(target=lambda: (manager.named("py-thread").Lock().acquire(), holds.set(), ends.wait())).start()
    holds.wait()
    async with holdfast.aio.Manager(hosts, key, lease=PATIENCE, patience=PATIENCE) as other:
        getting = asyncio.ensure_future(other.named("py-cancelled").Queue().get())
        await asyncio.to_thread(until_somebody_waits, cancelled)
        with lock:
            victim = multiprocessing.get_context("spawn").Process(target=wait_until_killed)
            victim.start()
            until_somebody_waits(killed)
            until_somebody_waits(lock)
            cancelled.put("on its way")  # the event loop stands, so the answer stays unread
            os.kill(stopped.pid, signal.SIGSTOP)
            unread.put("never read")
            brief, lost = manager.named("py-brief").Lock().lease(1), threading.Event()
            brief.on_lost(lambda why: lost.set())
            input("ready\n")
            victim.kill()
            victim.join()
            getting.cancel()
            ends.set()
        with contextlib.suppress(asyncio.CancelledError):
            await getting
        assert await asyncio.to_thread(cancelled.get, timeout=PATIENCE) == "on its way"

    with idle.pipeline() as later:
        for number in range(5000):
            later(idle_items).append(number)
    assert idle_items[:] == list(range(5000))
    killed.put("for the living")
    assert killed.get_nowait() == "for the living"
    for name in ("py-lock", "py-thread", "py-stopped"):
        assert idle.named(name).Lock().acquire(timeout=PATIENCE / 2), name
    assert unread.get(timeout=PATIENCE) == "never read"
    stopped.kill()
    assert lost.wait(PATIENCE)
    with contextlib.suppress(holdfast.StaleToken):
        holdfast.guarded(hits, brief).add(5)
    assert hits.get() == 0
    assert bob.raise_salary(10) == 121
    print("done", flush=True)


if __name__ == "__main__":
    asyncio.run(main())
