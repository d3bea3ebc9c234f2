"""What threads and asyncio share when they follow the answers of an actor's reading operation."""
import functools
import io
import operator
import pickle
from typing import Any, Callable, Optional

from .actor_names import class_at, proxy_type
from .errors import HoldfastError, Timeout
from .state_calls import WAIT_S, Following
from .times import Time

WAIT_WITHOUT_STATE_S = 1.0


def is_question(actor: Any = None, question: Any = None) -> bool:
    """Whether the first arguments of `follow` or `until` are a proxy and a function, and not a type and a key."""
    return hasattr(type(actor), "_kind") and not isinstance(actor, type) and callable(question)


class _ReadOnly:
    """The proxy that a question gets."""

    def __init__(self, call: Callable[..., Any]) -> None:
        self._call = call

    def __getattr__(self, operation: str) -> Callable[..., Any]:
        if operation.startswith("_"):
            raise AttributeError(operation)
        return functools.partial(self._call, operation)


class Asking(Following):
    """Asks an actor the same question after each of its changes. The number of the state is read before the question,
    and the next round waits for another number. So no change can pass unnoticed between an answer and the wait."""

    def __init__(self, host: Any, actor: Any, question: Any, timeout: Optional[Time]) -> None:
        if proxy_type(actor._at):
            raise TypeError("'%s' is no actor; pass what m.actor() returns" % actor._at.name)
        super().__init__(host, actor._at.name, timeout)
        self._actor, self._kind = actor, actor._kind or class_at(self.name)
        name = getattr(question, "__name__", "")
        is_method = getattr(self._kind, name, None) is question  # it must run in the actor, not here
        self._question = operator.methodcaller(name) if is_method else question
        self._has_called = False
        self._last: Any = None
        self._error: Optional[HoldfastError] = None

    def put(self, call: Callable[..., Any]) -> Any:
        """Runs the question. @param call: gets the name and the arguments of each operation that the question calls"""
        return self._question(_ReadOnly(call))

    def check(self, operation: str) -> Any:
        """Precedes each call, because a deployment can make an operation write. For asyncio, it gives an awaitable."""
        self._has_called = True
        return self.in_time(self.host).require_reading(self.name, operation)

    def method(self, operation: str) -> Any:
        return getattr(self.in_time(self._actor), operation)

    def is_new_answer(self, number: int, answer: Any) -> bool:
        """@param number: of the state, before the question was asked"""
        if not self._has_called:
            raise TypeError("the question for '%s' must call an operation of the proxy that it is given; write it as "
                            "lambda auction: auction.highest()" % self.name)
        before, self._last = self._last, _comparable(answer)
        is_new = bool(before != self._last)
        self._seen, self._failures, self._error = number, 0, None
        # The number 0 comes again after a deletion, so it does not prove that a new answer still holds.
        self._wait_s = WAIT_WITHOUT_STATE_S if is_new and not number else WAIT_S
        return is_new

    def pause_after(self, error: HoldfastError) -> float:
        pause = super().pause_after(error)
        self._wait_s, self._error = 0.0, error
        return pause

    def too_late(self) -> Timeout:
        return Timeout("no answer of '%s' has met the condition in time%s; wait longer, or look at its state"
                       % (self.name, "" if self._error is None else " (%s)" % self._error))


def _comparable(answer: Any) -> Any:
    """A pickle is a copy, which the program cannot change. It also compares arrays, and classes without __eq__."""
    file = io.BytesIO()
    pickler = pickle.Pickler(file)
    pickler.fast = True  # or it would matter which equal parts are the same object
    try:
        pickler.dump(answer)
    except (pickle.PicklingError, AttributeError, TypeError, ValueError, RecursionError):
        return [answer]
    return file.getvalue()
