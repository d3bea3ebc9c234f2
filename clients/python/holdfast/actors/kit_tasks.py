"""Runs tasks for the test kit, in its time."""
import asyncio
import contextvars
import copy
import functools
import inspect
import random
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, Callable, Coroutine, Dict, List, Optional, Tuple
from urllib.parse import unquote

from ..backoff import backoff_pause
from ..errors import Unavailable, Unknown
from . import split
from .calls import Mismatch
from .letters import Letter
from .tasks import Task, attempting, is_final, result_sent

End = Tuple[Letter, Any]  # a task, and its result unless it has an error


class KitTasks:
    """The tasks that have not ended. `Letter.times` counts their failed attempts."""

    def __init__(self, wake: Callable[[], None]) -> None:
        """@param wake: hears that the test has completed a Future of a stub"""
        self.stubs: Dict[str, Tuple[Task[Any, Any], Callable[..., Any]]] = {}
        self.open: Dict[Letter, int] = {}  # when each may begin
        self._running: Dict[Letter, Tuple["Future[Any]", int]] = {}  # and their time limits
        self._wake = wake

    def remove(self, letter: Letter) -> None:
        del self.open[letter]
        self._running.pop(letter, None)

    def restart(self) -> None:
        """The attempts that run begin again, with the same numbers."""
        self._running.clear()

    def next_ms(self, now_ms: int) -> List[int]:
        """When pauses end, and attempts have taken too long."""
        return [at_ms for at_ms in (*self.open.values(), *(limit for _, limit in self._running.values()))
                if at_ms > now_ms]

    def run(self, now_ms: int) -> List[End]:
        """Does what is due. @return the tasks that have ended"""
        ended: List[End] = []
        for letter, (future, limit_ms) in list(self._running.items()):
            if future.done() or limit_ms <= now_ms:
                del self._running[letter]
                ended += self._settle(letter, future, now_ms)
        places = [each.message.object for each in self._running]
        for letter in [each for each, at_ms in self.open.items() if at_ms <= now_ms and each not in self._running]:
            begun = self._begin(letter, places.count(letter.message.object))
            if begun is not None and begun.done():
                ended += self._settle(letter, begun, now_ms)
            elif begun is not None:
                self._running[letter] = begun, now_ms + letter.planned("task")["timeout_ms"]
                places.append(letter.message.object)
                begun.add_done_callback(functools.partial(self._completed, letter))
        return ended

    def _completed(self, letter: Letter, future: "Future[Any]") -> None:
        if letter in self._running and self._running[letter][0] is future:
            self._wake()

    def _begin(self, letter: Letter, running: int) -> "Optional[Future[Any]]":
        """None if it has to wait."""
        name = letter.planned("task")["function"]
        if name not in self.stubs:
            letter.error = Unavailable("the kit has no code for the task '%s'; give it some, with kit.stub(%s, "
                                       "function)" % (name, name))
            return None
        task, stub = self.stubs[name]
        if running >= task.at_once:
            return None
        try:
            args, named = task.method.received(*split(copy.deepcopy(letter.message.args)))
        except Mismatch as unfit:
            letter.error = Unavailable(str(unfit))
            return None
        letter.error = letter.error if letter.times else None
        type, _, key = letter.actor.partition("/")
        done: "Future[Any]" = Future()
        try:
            with attempting({"type": type, "key": unquote(key), "method": name,
                             "task": {"id": letter.planned("id"), "number": letter.times + 1}}):
                result = stub(*args, **named)
                result = awaited(result) if inspect.iscoroutine(result) else result
            if isinstance(result, Future):
                return result
            done.set_result(result)
        except Exception as error:
            done.set_exception(error)
        return done

    def _settle(self, letter: Letter, future: "Future[Any]", now_ms: int) -> List[End]:
        terms, result = letter.planned("task"), None
        try:
            if not future.done():
                raise Unknown("%s.%s has not ended within %d ms, its time limit, and may still take effect; check "
                              "what it calls, or raise the limit" % (*letter.message[:2], terms["timeout_ms"]))
            result = future.result()
            result = result_sent(self.stubs[terms["function"]][0], result) if letter.wants_result() else None
            letter.error = None
        except Exception as error:
            letter.error, letter.times = error, letter.times + 1
            if letter.times < terms["attempts"] and not is_final(error):
                full_ms = int(backoff_pause(terms["first_pause_ms"], terms["longest_pause_ms"], letter.times - 1))
                jitter = random.Random("%s %d" % (letter.planned("id"), letter.times))
                self.open[letter] = now_ms + full_ms - jitter.randint(0, full_ms // 4)
                return []
        del self.open[letter]
        return [(letter, result)]


def awaited(code: Coroutine[Any, Any, Any]) -> Any:
    """On another thread, because the test may have an event loop of its own."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(contextvars.copy_context().run, asyncio.run, code).result()
