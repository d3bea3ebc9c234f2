"""Raises salaries, and checks that each raise has happened once: raise_salaries.py HOST:PORT,… KEYFILE

For each line of its input it says when 50 more have happened. It ends with its input."""
import os
import pathlib
import sys
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor

import holdfast
from payroll import Company, Employee

NAMES = ("ann", "cy", "dee")
answers: "dict[str, list[int]]" = {name: [] for name in NAMES}
progress = threading.Condition()
over = threading.Event()


def connect() -> holdfast.Manager:
    return holdfast.Manager(sys.argv[1].split(","), pathlib.Path(sys.argv[2]).read_bytes(), lease=60, patience=180)


def count() -> int:
    return sum(map(len, answers.values()))


def client(m: holdfast.Manager, name: str) -> None:
    while not over.is_set():
        try:
            salary = m.actor(Employee, name).raise_salary(1)
        except holdfast.Unavailable:  # it did not run
            continue
        except Exception:
            traceback.print_exc()
            os._exit(1)
        with progress:
            answers[name].append(salary)
            progress.notify()


with ThreadPoolExecutor(2 * len(NAMES)) as threads:
    for each in NAMES * 2:
        threads.submit(client, connect(), each)
    for _ in sys.stdin:
        with progress:
            wanted = count() + 50
            progress.wait_for(lambda: count() >= wanted)
        print("RAISED", flush=True)
    over.set()

with connect() as manager:
    for each, salaries in answers.items():
        assert sorted(salaries) == list(range(50_001, 50_001 + len(salaries))), each
        assert manager.actor(Employee, each).raise_salary(0) == 50_000 + len(salaries), each
        while manager.actor("employee", each).describe()["outbox"]:
            time.sleep(0.05)
    assert manager.actor(Company, "acme").booked() == count()
print("ONCE", count(), flush=True)
