"""Runs tasks while workers of another project are attached: use_ledger.py PYTHON_ENTRANCE BRIDGE KEYFILE

The test attaches the workers that have ledger.py when this program has said SENT."""
import collections
import functools
import multiprocessing
import sys
from multiprocessing.managers import RemoteError, SyncManager
from typing import Any, Callable

import holdfast
import ledger


def raised(function: Callable[..., Any], *args: Any, **named: Any) -> Exception:
    try:
        function(*args, **named)
    except Exception as error:
        return error
    raise AssertionError("%s has not failed" % function)


def use(pool: Any) -> None:
    assert pool.map(ledger.double, range(50), 1) == list(range(0, 100, 2))
    assert list(pool.imap(functools.partial(ledger.Entry.plus, ledger.Entry(1)), [1, 2])) == [2, 3]
    assert pool.apply(ledger.Entry(4).plus, (1,)) == 5
    values = [ledger.Pair(1, 2), ledger.Side.DEBIT, ledger.Lines([1, 2]), collections.OrderedDict(a=ledger.Entry)]
    back = pool.map(ledger.same, values)
    assert back == values and list(map(type, back)) == list(map(type, values)), back
    error = raised(pool.apply, ledger.overdraw, (7,))
    assert type(error) is ledger.Overdrawn and error.args == (7,), repr(error)
    assert isinstance(raised(pool.apply, ledger.import_late), ModuleNotFoundError)


def main(python: str, bridge: str, key_file: str) -> None:
    with open(key_file, "rb") as file:
        key = multiprocessing.current_process().authkey = file.read().strip()
    host, _, port = python.rpartition(":")
    stock = SyncManager((host, int(port)), key)
    stock.connect()
    with holdfast.Manager(bridge, key, instances=True) as own, own.Pool() as pool, stock.Pool() as foreign:
        waiting = [each.apply_async(ledger.double, (21,)) for each in (pool, foreign)]
        assert pool.apply(abs, (-1,)) == 1, "tasks that wait hold up no others"
        print("SENT", flush=True)
        assert [each.get() for each in waiting] == [42, 42]
        use(pool)
        use(foreign)
        error = raised(foreign.apply_async, abs, (1,), callback=ledger.same)
        assert isinstance(error, RemoteError) and "cannot import the callback" in str(error), repr(error)
        assert pool.apply(ledger.nested, (bridge, key)) == [2, 4], "an idle worker of another project is no help"
        for manager in own, stock, stock:
            with manager.Pool(1, ledger.begin, (10,)) as prepared:
                assert prepared.map(ledger.after_start, [1, 2]) == [11, 12]


if __name__ == "__main__":
    main(*sys.argv[1:])
