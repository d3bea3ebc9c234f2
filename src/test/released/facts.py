#!/usr/bin/env python3
"""Makes calls on an object of each type, and prints the facts that a watcher sees, and then the object's state.

facts.py BRIDGE KEYFILE

Each line begins with the name of its scene. A scene whose type or operation the host lacks prints nothing. The output
of released versions is kept, so scenes never change: add new ones.
"""
import itertools
import json
import re
import sys

from values import bridge

LONG = 600_000
DIFFER = {"session", "call_id"}  # from run to run, as do dates and tokens
DATE_OR_TOKEN = r"\b\d{13,}\b"
BACK = ("put_back",)  # of the call before
JOB = {"object": "nobody", "op": "add", "args": [1]}
WORKER = "the secret of a worker"
HOLD = [("acquire",), ("release",), ("lease", LONG), ("renew", LONG), ("release",), ("lease", 1), "released",
        ("acquire",)]
PERMITS = [("acquire",), ("release",), ("lease", 2, LONG), ("renew", LONG), ("release",)]
DEAD = [("put", "a"), ("lease", LONG), ("release", 1), ("requeue_dead_letter", 1), ("lease", 1), "died", ("put", "b"),
        ("lease", LONG), ("release", 3), ("take_dead_letter",)]

# The name, the type, its options, and the steps: a call, or the name of a fact to wait for.
SCENES = [
    ("array", "array", {"typecode": "i"}, [("extend", [1, 2, 3]), ("set", 0, 7), ("pop",), ("reverse",)]),
    ("barrier", "barrier", {"parties": 1}, [("await",), ("abort",), ("reset",)]),
    ("bounded_semaphore", "bounded_semaphore", {"value": 2}, PERMITS),
    ("condition", "condition", {}, [("acquire",), ("signal",), ("await", 1), ("release",)]),
    ("counter", "counter", {"value": 5}, [("add", 1), ("set", 9), ("compare_and_set", 9, 3)]),
    ("dict", "dict", {}, [("set", "a", [1]), ("at", ["a"], "append", [2]), ("pop", "a"), ("set", "b", 2),
                          ("delete", "b"), ("clear",), ("increment", "n")]),
    ("dict_put_back", "dict", {}, [("set", "a", 1), ("pop", "a"), BACK]),
    ("dict_with_ttl", "dict", {}, [("put", "a", 1, LONG), ("put_many", {"b": 2, "c": 3}, LONG), ("persist", "b"),
                                   ("expire", "b", LONG), ("put", "d", 4, 1), "expired", ("set", "e", 5)]),
    ("event", "event", {}, [("set",), ("clear",), ("set",)]),
    ("expiry", "counter", {"ttl_ms": LONG}, [("add", 1), ("expire_after", LONG), ("never_expire",),
                                             ("expire_after", 1000 * LONG, True), ("add", 1)]),
    ("joinable_queue", "joinable_queue", {}, [("put", "a"), ("get",), ("task_done",), ("put", "b", None, LONG)]),
    ("latch", "latch", {"count": 3}, [("count_down",), ("count_down", 2)]),
    ("limiter", "limiter", {"limit": 5, "per_ms": 100 * LONG}, [("acquire", 2), ("try_acquire", 1)]),
    ("list", "list", {}, [("extend", [3, 1, 2]), ("sort",), ("insert", 0, [7]), ("at", [0], "append", [8]), ("pop",),
                          ("set", 1, 5), ("reverse",)]),
    ("list_put_back", "list", {}, [("append", 1), ("pop",), BACK]),
    ("lock", "lock", {}, HOLD),
    ("namespace", "namespace", {}, [("set", "a", 1), ("increment", "b"), ("delete", "a")]),
    ("options", "queue", {}, [("change_options", {"maxsize": 5})]),
    ("pool", "pool", {}, [("attach", WORKER, "w", ["score"]), ("leave", WORKER, 0)]),
    ("queue", "queue", {}, [("put_many", ["a", "b", "c"]), ("get",), ("lease", LONG), ("extend", 1, LONG),
                            ("acknowledge", 1), ("lease", LONG), ("release", 2), ("clear",), ("put", "d"),
                            ("lease", LONG), ("shutdown",)]),
    ("queue_put_back", "queue", {}, [("put", "a"), ("get",), BACK, ("lease", LONG), BACK, ("get",), ("put", "b"),
                                     ("set_aside",), ("take_dead_letter",), BACK]),
    ("queue_with_delays", "queue", {}, [("put", "a", None, LONG), ("put", "b", None, 1), "due", ("lease", LONG),
                                        ("release", 1, LONG), ("put", "c")]),
    ("queue_with_dead_letters", "queue", {"max_deliveries": 1}, DEAD),
    ("queue_with_jobs", "queue", {}, [("put_job", "a", "k", "g"), ("lease", LONG), ("release_untried", [1]),
                                      ("lease", LONG), ("fail", 2, "boom", False), ("take_dead_letter",), BACK,
                                      ("pause",)]),
    ("queue_with_keys", "queue", {}, [("put_unique", "a", "k", None, 0, LONG), ("get",), BACK, ("get",),
                                      ("put_unique", "b", "l"), ("set_aside",), ("take_dead_letter",), BACK]),
    ("rlock", "rlock", {}, [("acquire",), ("acquire",), ("release",), ("release",), ("lease", LONG)]),
    ("rwlock", "rwlock", {}, [("acquire_write",), ("downgrade",), ("release_read",), ("lease_read", LONG)]),
    ("schedule", "schedule", {}, [("after", "a", LONG, JOB), ("at", "b", 4_000_000_000_000, JOB),
                                  ("every", "c", LONG, JOB), ("cron", "d", "0 0 29 2 *", JOB), ("remove", "b")]),
    ("schedule_with_terms", "schedule", {}, [("every", "a", LONG, JOB), ("pause", "a"),
                                             ("after", "b", LONG, JOB, 5000)]),
    ("semaphore", "semaphore", {"value": 2}, PERMITS),
    ("set", "set", {}, [("add", 1), ("add", 2), ("discard", 1), ("pop",), ("add", 3)]),
    ("set_put_back", "set", {}, [("add", 1), ("pop",), BACK]),
    ("topic", "topic", {}, [("subscribe", "s"), ("publish_many", [1, 2]), ("acknowledge", "s", 1),
                            ("subscribe", "t"), ("unsubscribe", "t")]),
    ("value", "value", {}, [("set", 1), ("add", 2), ("get_and_set", "a")]),
]


def line(scene, what, fact):
    parts = {name: "*" if name in DIFFER else part for name, part in fact["parts"].items()}
    return " ".join([scene, what, fact["fact"], re.sub(DATE_OR_TOKEN, "*", json.dumps(parts))])


def play(call, ids, scene, kind, options, steps):
    name = "watched_" + scene
    try:
        call("", "create", kind, name, options)
    except RuntimeError:
        return []
    first = call(name, "facts", 0)["next"]
    facts = []

    def read(wait):
        page = call(name, "facts", first + len(facts), 1000, wait)
        assert page["gap"] is None and (page["facts"] or not wait), (scene, page, facts)
        facts.extend(page["facts"])
        return [fact["fact"] for fact in page["facts"]]

    latest = None
    for step in steps:
        if isinstance(step, str):
            while step not in read(60_000):
                pass
        else:
            read(0)
            arguments = [latest] if step is BACK else step[1:]
            latest = next(ids)
            call(name, step[0], *arguments, call=latest, floor=1)
    read(0)
    gap = call(name, "facts", 0)["gap"]
    last = first + len(facts) - 1
    assert [fact["number"] for fact in facts] == list(range(first, last + 1)), (scene, facts)
    assert gap["number"] == last == call(name, "describe")["facts"], (scene, gap, last)
    return [line(scene, "sees", fact) for fact in facts] + [line(scene, "state", fact) for fact in gap["state"]]


if __name__ == "__main__":
    with open(sys.argv[2], "rb") as file:
        connection = bridge(sys.argv[1], file.read().strip())
    numbers = itertools.count(1)
    for each in SCENES:
        try:
            sys.stdout.writelines(seen + "\n" for seen in play(connection, numbers, *each))
        except RuntimeError as refusal:
            if "NoSuchOperation" not in str(refusal):
                raise
