#!/usr/bin/env python3
"""Uses the classes and functions of hosted.py, which workers have: use_hosted.py HOST:PORT KEYFILE CASE [NUMBER]…

Ends with 0 when all is as it should be."""
import os
import pickle
import signal
import sys
import tempfile
import threading
import time
from multiprocessing import connection, current_process
from multiprocessing.managers import RemoteError, SyncManager, dispatch

import hosted


class Client(SyncManager):
    pass


for typeid in ("Accounts", "Cell", "get_jobs", "numbers", "set", "Unheard"):
    Client.register(typeid)


def raises(kind, function, *arguments):
    try:
        result = function(*arguments)
    except kind as error:
        return error
    raise AssertionError("%s%r gave %r" % (function, arguments, result))


def objects(client):
    """Each has one thread, and runs one method at a time."""
    accounts = client.Accounts("ann")
    threads = [threading.Thread(target=accounts.add, args=(1,)) for _ in range(20)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert accounts.sum() == 20
    assert str(accounts) == "Accounts of ann", str(accounts)
    assert client.Accounts(owner="bob").sum() == 0
    # two objects that know each other do not wait for each other's thread
    held = client.dict(accounts=accounts)
    assert held["accounts"].add(1) == 21


def errors(client):
    """Each is told, and the next call runs."""
    accounts = client.Accounts()
    assert raises(hosted.Refusal, accounts.refuse, 7).amount == 7
    assert "Awkward" in str(raises(RemoteError, accounts.fail_awkwardly))
    assert "pickle" in str(raises(RemoteError, accounts.unpicklable))
    assert "the method has left" in str(raises(RemoteError, accounts.leave))
    assert "takes" in str(raises(TypeError, accounts.add, 1, 2, 3))
    assert "_callmethod" not in str(raises(RemoteError, accounts._callmethod, "hidden"))
    assert "unexpected keyword" in str(raises(RemoteError, lambda: client.Accounts(wrong=1)))
    assert "cannot be opened here" in str(raises(Exception, accounts.add, hosted.Unopenable()))
    assert "cannot be opened here" in str(raises(Exception, client.Accounts, hosted.Unopenable()))
    assert accounts.add(5) == 5
    lost = raises(RemoteError, accounts.die)
    assert "Unknown" in str(lost), lost
    gone = str(raises(RemoteError, accounts.sum))
    while "Unknown" in gone:  # the host gave the call to another connection of that process, before it saw that end
        gone = str(raises(RemoteError, accounts.sum))
    assert "ObjectGone" in gone, gone
    assert "attach a worker" in str(raises(RemoteError, client.Unheard))
    assert "attach a worker" in str(raises(RemoteError, client.Unheard, 1))


def pool(client):
    """Every result arrives, whatever happens to the workers."""
    with client.Pool(4) as tasks:
        assert tasks.map(hosted.square, range(100)) == [n * n for n in range(100)]
        assert tasks.apply(hosted.die_once, (tempfile.mktemp(),)) == "the second attempt"
        assert "Unknown" in str(raises(RemoteError, tasks.apply, hosted.die))
        assert "the function has left" in str(raises(RemoteError, tasks.apply, hosted.leave))
        assert "pickle" in str(raises(TypeError, tasks.apply, hosted.unpicklable))
        assert "defined in the program that the client runs" in str(raises(RemoteError, tasks.apply, raises))
        assert "cannot be opened here" in str(raises(Exception, tasks.apply, hosted.square, (hosted.Unopenable(),)))
        raises(ZeroDivisionError, tasks.apply, divmod, (1, 0))
        seen = client.list()
        tasks.map_async(int, ["1", "2"], callback=seen.extend).wait()
        assert seen[:] == [1, 2], seen
    with client.Pool(2, hosted.greet, ("hello",)) as tasks:
        assert set(tasks.imap(hosted.greeting, range(5), 2)) == {"hello"}
    with client.Pool(1, maxtasksperchild=1) as tasks:
        assert len(set(tasks.map(hosted.process, range(6), 2))) == 3
    with client.Pool(1, hosted.greet, ("hello",), maxtasksperchild=2) as tasks:
        assert tasks.map(hosted.greeting, range(5), 1) == ["hello"] * 5
    assert "maxtasksperchild must be" in str(raises(RemoteError, client.Pool, 1, None, (), 0))


def groups(client):
    """The tasks of a map share requests if the pool has no limit. Each still runs, fails and is repeated alone."""
    with client.Pool() as tasks:
        assert tasks.map(hosted.square, range(500), 1) == [n * n for n in range(500)]
        assert sorted(tasks.map(hosted.meet, [client.Barrier(2)] * 2, 1)) == [0, 1]
        sizes = [1] * 30 + [100_000] + [1] * 30
        assert tasks.map(len, [bytes(size) for size in sizes], 1) == sizes
        loop = []
        loop.append(loop)
        assert all(each[0] is each[0][0] for each in tasks.map(list, [loop] * 3, 1))
        raises(ZeroDivisionError, tasks.starmap, divmod, [(1, n) for n in range(-30, 30)], 1)
        assert tasks.map(hosted.die_once, [tempfile.mktemp()] * 5, 1) == ["the second attempt"] * 5
        tasks.close()
        tasks.join()
    none, long = pickle.dumps(None), pickle.dumps((len, (bytes(16_384),), {}))
    with connection.Client(client.address, authkey=current_process().authkey) as line:
        dispatch(line, None, "accept_connection", ("MainProcess",))
        assert "at most 128" in str(raises(TypeError, dispatch, line, "workers", "run_all", ([none] * 129,)))
        assert "the pickle of" in str(raises(TypeError, dispatch, line, "workers", "run_all", ([none],)))
        assert "at most 16384" in str(raises(TypeError, dispatch, line, "workers", "run_all", ([long],)))
        raises(RemoteError, dispatch, line, "workers", "run_all", ([b"garbage"],))
        assert dispatch(line, "workers", "run_all", ([],)) == []


def lost(client, rounds):
    """Workers are killed in the middle of the work, and no result is missing or comes twice."""
    with client.Pool(3) as tasks:
        for _ in range(rounds):
            victim = tasks.apply(os.getpid)
            results = tasks.imap(hosted.slow_square, range(200))
            got = [next(results) for _ in range(10)]
            os.kill(victim, signal.SIGKILL)
            assert got + list(results) == [n * n for n in range(200)]


def nested(client):
    """Tasks that use pools occupy all workers, and their own tasks run all the same."""
    host, port = client.address
    with client.Pool(5) as tasks:
        assert tasks.starmap(hosted.nested, [(host, port, n) for n in range(5)], 1) == [0, 0, 1, 5, 14]
        assert tasks.map(hosted.square, range(5), 1) == [0, 1, 4, 9, 16]


def left_alone(cell):
    """Waits until it is the only Cell of its process. @return how many pieces of memory are in use"""
    deadline = time.monotonic() + 60
    while True:
        cells, pieces = cell.memory()
        if cells == 1:
            return pieces
        assert time.monotonic() < deadline, "the worker still has %d objects" % cells
        time.sleep(0.1)


def many(client, objects, callers):
    """So many objects, and callers that wait for an item, at the same time: the worker keeps nothing of them."""
    witness, jobs, got = client.Cell(), client.get_jobs(), []
    before = left_alone(witness)
    made = [client.Cell() for _ in range(objects)]
    waiting = [threading.Thread(target=lambda: got.append(jobs.get()), daemon=True) for _ in range(callers)]
    for thread in waiting:
        thread.start()
    assert witness.memory()[0] == 1 + objects
    for number in range(callers):
        jobs.put(number)
    for thread in waiting:
        thread.join()
    assert sorted(got) == list(range(callers))
    del made
    print("pieces of memory:", before, left_alone(witness))


def registered(client):
    """What a manager class has registered, as its own server would serve it."""
    jobs, same = client.get_jobs(), client.get_jobs()
    got = []
    waiting = threading.Thread(target=lambda: got.append(jobs.get()))
    waiting.start()
    same.put("a job")  # while another call of the same object waits
    waiting.join()
    assert got == ["a job"]
    numbers = client.numbers()
    assert [numbers._callmethod("__next__") for _ in range(3)] == [0, 1, 2]
    assert raises(StopIteration, numbers._callmethod, "__next__")
    accounts = client.Accounts("ann")
    assert raises(AttributeError, getattr, accounts, "refuse")
    assert str(client.set(owner="bob")) == "Accounts of bob"  # the host's type has no such argument
    assert sorted(client.set([2, 1])._getvalue()) == [1, 2]
    assert "expected at most 1 argument" in str(raises(RemoteError, client.dict, 1, 2))


if __name__ == "__main__":
    host, _, port = sys.argv[1].rpartition(":")
    with open(sys.argv[2], "rb") as file:
        key = current_process().authkey = file.read().strip()
    manager = Client((host, int(port)), key)
    manager.connect()
    globals()[sys.argv[3]](manager, *map(int, sys.argv[4:]))
