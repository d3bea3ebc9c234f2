"""Runs the actors of puppets.py for ActorContractTest.java, in a kit or as a worker.

Each line of the input is a JSON array: a method of Driver and its arguments. One line of output answers it."""
import json
import sys
from functools import partial
from typing import Any

import holdfast

from . import puppets


def refuse(kind: type[Exception], why: str, message: holdfast.Message) -> None:
    raise kind(why)


class Driver:
    def attach(self, address: str, key: str, version: int) -> None:
        self._manager = holdfast.Manager(address, key)
        self._manager.run_actors(*puppets.classes(version).values(), grace=0)

    def detach(self) -> None:
        self._manager.shutdown()

    def attempts(self) -> list[tuple[str, int, bool]]:
        return [(task.attempt.id, task.attempt.number, task.is_cancelled()) for task, _ in puppets.runs]

    def report(self, index: int, actions: Any) -> None:
        puppets.report(puppets.runs[index][0], actions)

    def finish(self, index: int, result: Any) -> None:
        puppets.runs[index][1].set_result(result)

    def forget_attempts(self) -> None:
        puppets.runs.clear()
        puppets.counts.clear()

    # ---------------------------------------------------------------- only with a kit

    def open_kit(self, actor: str) -> None:
        self._type, key = actor.split("/")
        self._classes = puppets.classes(1)
        self._queues: dict[str, list[Any]] = {}
        self._kit = holdfast.ActorKit(self._classes[self._type], key, *self._classes.values())
        for task in puppets.TASKS.values():
            self._kit.stub(task, puppets.begin)
        for queue in "jobs", "changes":
            self._kit.stub(queue, partial(refuse, holdfast.NoSuchObject, "no object is called '%s'" % queue))

    def call(self, actor: str, operation: str, actions: Any) -> Any:
        kind, key = actor.split("/")
        return getattr(self._kit.other(self._classes[kind], key), operation)(actions)

    def call_with_key(self, key: str, operation: str, actions: Any) -> Any:
        return getattr(self._kit.idempotent(key), operation)(actions)

    def is_deleted(self) -> bool:
        return self._kit.is_deleted()

    def outbox(self) -> int:
        return sum(each.waits and not each.reminder and each.actor.startswith(self._type + "/")
                   for each in self._kit.failed)

    def failed(self) -> list[dict[str, Any]]:
        return [{"from": each.actor, "to": each.message.object, "op": each.message.op, "args": each.message.args,
                 "waits": each.waits, "reminder": each.reminder or "", "times": each.times,
                 "error": puppets.shown(each.error) if each.error else "",
                 "stack": each.stack if at < 10 else ""}  # thousands of stacks would take seconds to format
                for at, each in enumerate(self._kit.failed)]

    def retry(self, index: int) -> None:
        self._kit.retry(self._kit.failed[index])

    def discard(self, index: int) -> None:
        self._kit.discard(self._kit.failed[index])

    def mend(self, notes: list[Any]) -> None:
        self._kit.mend(lambda actor: setattr(actor, "notes", notes))

    def create_queue(self, name: str) -> None:
        items = self._queues[name] = []
        self._kit.stub(name, lambda call: items.extend(call.args) if call.op == "put" else len(items))

    def shut_down_queue(self, name: str) -> None:
        self._kit.stub(name, partial(refuse, RuntimeError, "the queue is shut down"))

    def items(self, queue: str) -> list[Any]:
        return self._queues[queue]

    def restart(self, version: int) -> None:
        self._classes = puppets.classes(version)
        for task in puppets.TASKS.values():
            self._kit.stub(task, puppets.begin)
        self._kit.restart(*self._classes.values())

    def advance(self, ms: int) -> None:
        self._kit.advance(ms * puppets.MILLISECOND)


def main() -> None:
    driver = Driver()
    for line in sys.stdin.buffer:
        method, *args = json.loads(line)
        try:
            answer = {"result": getattr(driver, method)(*args)}
        except Exception as error:
            answer = {"error": puppets.shown(error)}
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
