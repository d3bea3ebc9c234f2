"""Runs all rows as a worker and a client of the version on PYTHONPATH: past.py READY_LINE v1|v2 store|change|answer

Each row gets its own process, because the schema of a class has all tasks of its worker."""
import contextlib
import gc
import hmac
import importlib
import json
import multiprocessing
import os
import sys
import time
import urllib.request
from base64 import b64decode, b64encode
from pathlib import Path
from typing import Any, Callable, Dict, Iterator, List, Tuple

import holdfast
import holdfast.actors.worker  # once for all processes
import pydantic

READY, VERSION, STEP = sys.argv[1:]
ADDRESSES = json.loads(READY.removeprefix("READY "))
KEY = Path("key").read_bytes()
WAITING = {"message", "reminder", "task", "outcome", "continuation", "any"}
HELD_BACK = "held back"
answers: Dict[str, str] = {}
http = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(), urllib.request.ProxyHandler({}))


def heard(place: str, describe: Callable[..., str], *values: Any) -> str:
    """Until the last step, this makes the call wait."""
    if STEP != "answer":
        raise holdfast.Unavailable(HELD_BACK)
    text = describe(*values)
    if place != "gate":
        answers[place] = text
    return text


def standard() -> str:
    return "basic"


def make(kind: Any, *values: Any) -> Any:
    """Takes the fields by position, also for a model. A model leaves a field unset in place of None."""
    if not issubclass(kind, pydantic.BaseModel):
        return kind(*values)
    if "inner" in kind.model_fields:
        return kind(inner=kind.model_fields["inner"].annotation(*values))
    given = zip(kind.model_fields, values, strict=False)
    return kind(**{name: value for name, value in given if value is not None})


def ask(question: str, call: Callable[[], Any]) -> None:
    try:
        answer = call()
        answers[question] = answer if isinstance(answer, str) else repr(answer)
    except Exception as error:
        answers[question] = "fails: %r" % error


def used(entry: Any) -> Any:
    """An entry that cannot be read raises its error only when it is used."""
    getattr(entry, "anything", None)
    return entry


def post(path: str, **body: Any) -> Any:
    with http.open("http://%s/api/%s" % (ADDRESSES["http"], path), json.dumps(body).encode()) as answer:
        return json.load(answer)


def sign_in() -> None:
    challenge, nonce = post("session", op="hello")["challenge"], os.urandom(32)
    proof = hmac.digest(KEY, b"holdfast client 1" + b64decode(challenge) + nonce, "sha256")
    post("session", op="prove", challenge=challenge, nonce=b64encode(nonce).decode(), proof=b64encode(proof).decode())


class Row:
    def __init__(self, name: str, manager: Any) -> None:
        self.name, self.manager, self.code = name, manager, importlib.import_module(name)
        self.changes = manager.named(name + "_changes").Queue()
        manager.run_actors(self.code.Keeper, self.code.Calls)

    def store(self) -> None:
        self.keep("idle", 1)
        for place in ["entry", *WAITING]:
            self.manager.actor(self.code.Calls, place).write()
        self.until(lambda: {place for place, error in self.errors() if HELD_BACK in error} == WAITING)

    def change(self) -> None:
        self.keep("new", 2)

    def keep(self, key: str, changes_then: int) -> None:
        self.manager.actor(self.code.Keeper, key).write()
        self.until(lambda: self.changes.qsize() == changes_then)

    def answer(self) -> None:
        m, code, keepers = self.manager, self.code, self.name + "_state"
        arguments = m.state(keepers, "idle").values()
        ask("typed", lambda: code.show_state(m.state(code.Keeper, "idle")))
        ask("stream", lambda: code.show_state(list(m.states(code.Keeper))[0].state))
        ask("entries", lambda: used(dict(m.entries(code.Calls, "entry", "items"))["one"]))
        for name, kind in ("find", code.Keeper), ("raw", keepers):
            for sign, word, value in ("=", "new", code.WRITTEN), (">=", "old", code.EXPECTED), ("=", "null", None):
                ask(name + sign + word, lambda: [each.key for each in m.states(kind, [(code.PATH, sign, value)])])
        ask("change", lambda: code.show_state(holdfast.ActorState.of(code.Keeper, self.changes.get_nowait()).state))
        ask("state", lambda: m.actor(code.Keeper, "idle").read())
        ask("entry", lambda: m.actor(code.Calls, "entry").read())
        ask("call", lambda: getattr(m.actor(self.name, "call"), code.FIRST_OPERATION)(*arguments))
        ask("rewritten", lambda: m.actor(code.Keeper, "idle").write() or m.state(keepers, "idle"))
        m.actor(code.Calls, "new_any").write()
        for place, _ in self.errors():  # some have failed for good under the release
            self.retry(place)
        self.until(self.have_all_calls_ended)

    def retry(self, place: str) -> None:
        with contextlib.suppress(holdfast.Unavailable):  # the actor is busy
            self.manager.host.retry_messages(self.name + "/" + place)

    def have_all_calls_ended(self) -> bool:
        for place, error in self.errors():
            if HELD_BACK in error or "no worker has the actor type" in error:
                self.retry(place)
            else:
                answers.setdefault(place, "fails: " + error)
        return answers.keys() >= {"new_any", *WAITING}

    def errors(self) -> Iterator[Tuple[str, str]]:
        """Uses HTTP, because a manager would unpickle the arguments of the calls, whose classes may be gone."""
        page: Dict[str, Any] = {"next": ""}
        while page["next"] is not None:
            page = post("host/failed_messages", prefix=self.name + "/", after=page["next"])["result"]
            yield from ((call["actor"].split("/")[1], call["error"]) for call in page["messages"] if call["error"])

    def until(self, condition: Callable[[], bool]) -> None:
        end = time.monotonic() + 120
        while not condition():
            assert time.monotonic() < end, "%s is stuck with %s and %s" % (self.name, [*answers], [*self.errors()])
            time.sleep(0.05)


def play(name: str) -> List[str]:
    with holdfast.Manager(ADDRESSES["bridge"], KEY) as manager:
        getattr(Row(name, manager), STEP)()
    return ["%s %s %s\n" % (name, question, answer.replace("\n", " ")) for question, answer in answers.items()]


if __name__ == "__main__":
    sys.path.append(VERSION)
    pydantic.create_model("Loaded", once=(int, 0))  # pydantic imports most of itself at the first model
    sign_in()
    gc.freeze()
    with multiprocessing.get_context("fork").Pool(8, maxtasksperchild=1) as pool, open("answers", "w") as out:
        for lines in pool.imap_unordered(play, Path("rows").read_text().split()):
            out.writelines(lines)
