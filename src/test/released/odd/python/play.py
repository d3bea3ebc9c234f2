"""Calls every actor of the table, and prints what happened as JSON: play.py ADDRESS KEY MODULE...

This process is the worker, too."""
import importlib
import json
import os
import sys
from typing import Any, Callable, Dict

import holdfast
from table import rows

CALLS = 3  # the first sees the defaults, and the others a stored state


def answer(call: Callable[[], Any]) -> str:
    """An error counts by its class, because its wording may improve."""
    try:
        result = call()
    except Exception as error:
        return "raises " + type(error).__name__
    return result if isinstance(result, str) else repr(result)


def play(manager: Any, key: str) -> Dict[str, Any]:
    starts = {name: answer(lambda: holdfast.ActorKit(each.kind, key) and "") for name, each in rows.items()}
    manager.run_actors(*(each.kind for name, each in rows.items() if not starts[name]))
    played = {}
    for name, each in rows.items():
        if starts[name]:
            played[name] = {"verdict": each.verdict, "answers": [starts[name] + " at the start"], "state": None}
        else:
            actor = manager.actor(each.kind, key)
            answers = [answer(lambda: each.call(actor)) for _ in range(CALLS)]
            played[name] = {"verdict": each.verdict, "answers": answers, "state": answer(actor.look)}
            if key != "recorded":
                played[name].update(recorded_state=answer(manager.actor(each.kind, "recorded").look))
    return played


if __name__ == "__main__":
    for module in sys.argv[3:]:
        importlib.import_module(module)
    with holdfast.Manager(sys.argv[1], os.environ["HOLDFAST_AUTHKEY"].encode(), instances=True) as connected:
        print(json.dumps(play(connected, sys.argv[2]), indent=1))
