"""The Python side of `holdfast preflight MODULE`: reads stored values as the module's workers would, and runs nothing.

The command pages through the host and writes the report. Each line that it sends names a method of `NewCode`."""
import base64
import contextlib
import importlib
import json
import os
import pickle
import sys
from typing import Any, Dict, List, Type

from ..actor_names import defined_tasks
from ..values import PROTOCOL, from_json
from . import Actor, turns
from .data.described import is_described
from .data.reading import Reader
from .data.rules import rules_of
from .entries import declared
from .trials import Data, Trials, objecting, reason_of
from .worker import classes_of
from .worker.links import unpickled


class NewCode:
    def __init__(self, classes: List[Type[Actor]]) -> None:
        self._classes = {kind._type: kind for kind in classes}
        self._tasks = turns.by_any_name(defined_tasks.values())
        self._schemas: Dict[str, List[Data]] = {}

    def declared(self) -> Data:
        return {"declared": [{
            "name": name, "is_java": False, "has_actors": True, "version": kind._version,
            "schema": turns.described(kind, defined_tasks.values())["rules"].get("schema"),
            "text_keys": {entries: form.keys is str for entries, form in declared(kind).items()},
            "sends_changes": kind._holdfast_changes_to is not None} for name, kind in self._classes.items()]}

    def remember(self, type: str, schemas: bytes) -> None:
        self._schemas[type] = pickle.loads(schemas)

    def read(self, samples: List[Data]) -> Data:
        return {"trials": [self._trial(each) for each in samples]}

    def _trial(self, sample: Data) -> Data:
        kind = self._classes[sample["type"]]
        trials = Trials(Reader(kind, lambda: self._schemas[kind._type]))
        try:
            with rules_of(kind).collecting() as risks:
                value = unpickled(sample["value"], tuple(self._classes.values()))
        except Exception as error:  # whatever a class does
            return objecting("stuck", reason_of(error))
        if sample["reader"] in ("state", "entry"):
            trial = trials.of(sample["name"], sample["version"], value)
        else:
            trial = trials.of_call(sample["name"], value, sample["names"], sample["slot"],
                                   self._tasks if sample["reader"] == "task" else None)
        trial["objections"] += objecting("loss", *risks)["objections"]
        if trial["objections"] and _has_unopened(value):
            return objecting("unchecked", "they contain proxies, or instances that only the shared key with which "
                             "they were stored can open")
        return trial


def _has_unopened(data: Any) -> bool:
    """The command describes what it cannot pickle as a host would."""
    if type(data) is dict:
        return (is_described(data) or data.keys() == {"type", "name", "incarnation"}
                or _has_unopened(list(data.values())))
    with contextlib.suppress(RecursionError):  # a pickle may have cycles
        return type(data) in (list, tuple) and any(map(_has_unopened, data))
    return False


def main(module: str) -> None:
    # The module may print, or read its input.
    with open(os.dup(0), "rb") as requests, open(os.dup(1), "w") as answers, open(os.devnull) as nothing:
        os.dup2(nothing.fileno(), 0)
        os.dup2(2, 1)
        sys.stdout = sys.stderr
        sys.path.insert(0, os.getcwd())
        importlib.import_module(module)
        code = NewCode(classes_of(module))
        for line in requests:
            method, args = from_json(json.loads(line))
            answer = pickle.dumps(getattr(code, method)(*args), PROTOCOL)
            print(base64.b64encode(answer).decode(), file=answers, flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
