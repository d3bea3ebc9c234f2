#!/usr/bin/env python3
"""The smallest Python programs with the I/O of other benchmarks, against CPython, rounds in turn: floor_bench.py

They keep nothing, check nothing and survive nothing. Their ratios show how much of a gap is Holdfast's own."""
import asyncio
import base64
import json
import multiprocessing
import os
import pickle
import selectors
import socket
import statistics
import sys
import tempfile
from multiprocessing import connection
from multiprocessing.managers import dispatch
from typing import Any, Dict, List

from client_bench import CHUNK, HERE, IN_FLIGHT, TASKS, add, compare, doing
from cold_bench import first_operations
from manager_bench import Server, set_items
from work import Office, trivial

ROUNDS, CALLS, WORKERS = 15, 1920, 4


def serve_fixed_answers(key: bytes) -> None:
    """A manager server without objects, on one thread."""
    listener, ready = socket.create_server(("127.0.0.1", 0), backlog=128), selectors.DefaultSelector()
    ready.register(listener, selectors.EVENT_READ)
    print("READY 127.0.0.1:%d" % listener.getsockname()[1], flush=True)
    results = {"create": ("1", ("__len__", "__setitem__", "put", "get")), "__len__": 1}
    while True:
        for event, _ in ready.select():
            if event.fileobj is listener:
                accepted = listener.accept()[0]
                accepted.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                client = connection.Connection(os.dup(accepted.fileno()))
                connection.deliver_challenge(client, key)
                connection.answer_challenge(client, key)
                accepted.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)  # or Nagle's algorithm waits 40 ms
                ready.register(accepted, selectors.EVENT_READ, client)
                continue
            try:
                event.data.send(("#RETURN", results.get(event.data.recv()[1])))
            except (EOFError, OSError):
                ready.unregister(event.fileobj).fileobj.close()


def echo(peer: socket.socket) -> None:
    while data := peer.recv(1 << 16):
        peer.sendall(data)


class Calls(asyncio.Protocol):
    """Sends calls as JSON with pickled arguments, and takes their echoes for answers."""

    def __init__(self) -> None:
        self.waiting: Dict[int, asyncio.Future[Any]] = {}
        self.unsent: List[bytes] = []
        self.unread, self.number = b"", 0

    def connection_made(self, transport: Any) -> None:
        self.transport = transport

    def call(self, *arguments: Any) -> "asyncio.Future[Any]":
        loop = asyncio.get_running_loop()
        if not self.unsent:
            loop.call_soon(self.flush)
        self.number += 1
        self.unsent.append(b'{"call":%d,"args":"%s"}\n' % (self.number, base64.b64encode(pickle.dumps(arguments))))
        self.waiting[self.number] = loop.create_future()
        return self.waiting[self.number]

    def flush(self) -> None:
        self.transport.write(b"".join(self.unsent))
        self.unsent.clear()

    def data_received(self, data: bytes) -> None:
        *frames, self.unread = (self.unread + data).split(b"\n")
        for frame in frames:
            self.waiting.pop(json.loads(frame)["call"]).set_result(None)

    async def work(self) -> None:
        async def one() -> None:
            for i in range(CALLS // IN_FLIGHT):
                await self.call(i, i)
        await asyncio.gather(*[one() for _ in range(IN_FLIGHT)])


def work(relay: connection.Connection) -> None:
    while True:
        function, chunk = relay.recv()
        relay.send([function(item) for item in chunk])


def pass_on(client: connection.Connection, workers: List[connection.Connection]) -> None:
    """Stands where the host does, and looks into nothing."""
    ready, sent = selectors.DefaultSelector(), 0
    for each in [client, *workers]:
        ready.register(each, selectors.EVENT_READ, each)
    while True:
        for event, _ in ready.select():
            sent += event.data is client
            (workers[sent % len(workers)] if event.data is client else client).send_bytes(event.data.recv_bytes())


def map_through(relay: connection.Connection) -> None:
    for first in range(0, TASKS, CHUNK):
        relay.send((trivial, list(range(first, first + CHUNK))))
    for _ in range(0, TASKS, CHUNK):
        relay.recv()


def start(target: Any, *arguments: Any) -> None:
    multiprocessing.Process(target=target, args=arguments, daemon=True).start()


def compare_asyncio(theirs: Server) -> None:
    own, other = socket.socketpair()
    start(echo, other)
    loop = asyncio.new_event_loop()
    calls = loop.run_until_complete(loop.create_connection(Calls, sock=own))[1]
    compare("asyncio, 64 in flight, to an echo", doing(CALLS, lambda: loop.run_until_complete(calls.work())),
            doing(CALLS, set_items, theirs.manager.dict(), CALLS, 0), ROUNDS, 4)


def compare_pools() -> None:
    (own, other), pipes = multiprocessing.Pipe(), [multiprocessing.Pipe() for _ in range(WORKERS)]
    start(pass_on, other, [pipe[0] for pipe in pipes])
    for pipe in pipes:
        start(work, pipe[1])
    with multiprocessing.Pool(WORKERS) as theirs:
        compare("1,000 trivial tasks through a relay", doing(1, map_through, own),
                doing(1, theirs.map, trivial, range(TASKS), CHUNK), ROUNDS, 0.5)


def answer_methods(relay: connection.Connection) -> None:
    while True:
        relay.send(("#RETURN", relay.recv()[2][0]))


def over_tcp() -> List[connection.Connection]:
    with connection.Listener(("127.0.0.1", 0)) as listener:
        return [connection.Client(listener.address), listener.accept()]


def compare_methods(theirs: Server) -> None:
    (own, other), (near, far) = over_tcp(), over_tcp()
    start(pass_on, other, [near])
    start(answer_methods, far)

    def call() -> None:
        for i in range(CALLS):
            dispatch(own, "1", "add", (i,))
    compare("a method through a relay", doing(CALLS, call), doing(CALLS, add, theirs.manager.Account(), CALLS, 0),
            ROUNDS, 0.8)


def main() -> None:
    with tempfile.NamedTemporaryFile() as key_file:
        key = multiprocessing.current_process().authkey = os.urandom(32).hex().encode()
        key_file.write(key)
        key_file.flush()
        servers = [Server("floor", [sys.executable, __file__, key_file.name], key),
                   Server("CPython", [sys.executable, os.path.join(HERE, "work.py"), "--authkey-file", key_file.name],
                          key, Office)]
        try:
            print("%-42s %12s %12s %8s" % ("for one operation, median", "floor", "CPython", "ratio"))
            rounds = [[dict(first_operations(server, False)) for server in servers] for _ in range(3)]
            for what in rounds[0][0]:
                floor, theirs = (statistics.median(one[side][what] for one in rounds) for side in (0, 1))
                print("%-42s %9.1f us %9.1f us %7.2fx" % (what, floor * 1e6, theirs * 1e6, theirs / floor))
            compare_asyncio(servers[1])
            compare_methods(servers[1])
            compare_pools()
        finally:
            for server in servers:
                server.stop()


if __name__ == "__main__":
    if sys.argv[1:]:
        with open(sys.argv[1], "rb") as file:
            serve_fixed_answers(file.read())
    else:
        main()
