"""Calls of several objects that take effect together, or not at all."""
from typing import Any, Dict, List, Optional

from .actor_names import proxy_type
from .aio_batches import BatchLine
from .calls import Answer, collecting, guard_of, guarded, idempotent, in_one_form, refuse_key_in_batch
from .comparisons import leave_to_host
from .errors import HoldfastError, NoSuchObject, ObjectGone, Unknown
from .protocol import INCARNATION, SEVERAL
from .proxy import say_why
from .times import in_ms
from .values import Reference


class Part(Answer[Any]):
    """The result of a call in a batch. A later call of the batch takes it as an argument."""

    def __init__(self, batch: "Together", number: int) -> None:
        super().__init__(lambda: batch.result(number))
        self.batch, self.number = batch, number


class Together:
    """Runs calls of several objects together: all of them, or none. Nobody sees a part of it.

        with m.batch() as together:
            together(done).put(together(jobs).get())

    Nothing in a batch waits. With a manager for asyncio use `async with`."""

    def __init__(self, host: Any) -> None:
        self._host = host._with(_at=Reference("", "", SEVERAL))
        self._objects: List[Any] = []  # of the calls
        self._results: Optional[List[Any]] = None
        self.calls: List[Dict[str, Any]] = []

    def __call__(self, proxy: Any) -> Any:
        """The same object, whose calls become parts of the batch. If the proxy is guarded by a lock, the whole batch
        is."""
        self._guard_as(proxy)
        return collecting(proxy, _Object(self, proxy))

    def _with_idempotency_key(self, key: str) -> "Together":
        self._host = idempotent(self._host, key)
        return self

    def _guard_as(self, proxy: Any) -> None:
        held, before = guard_of(proxy), guard_of(self._host)
        if held is None:
            return
        if before is None:
            self._host = guarded(self._host, held)
        elif (before.lock._at.name, before.token) != (held.lock._at.name, held.token):
            raise ValueError("one lock guards a batch; pass proxies that are guarded by the same one")

    def must(self, result: Any, be: str, value: Any) -> Any:
        """Requires something of the result of a call, with one of == != < <= > >=. If it is not so, the batch changes
        nothing and fails: `together.must(together(alice).add(-5), ">=", 0)`"""
        if not isinstance(result, Part) or result.batch is not self:
            raise TypeError("pass what a call of the batch returned, not %r" % (result,))
        self.calls[result.number]["must"] = {"be": be, "value": in_ms(value) if result._is_time else value}
        return result

    def add(self, proxy: Any, op: str, args: List[Any], named: Optional[Dict[str, Any]] = None) -> Part:
        """Adds an operation by its own name."""
        if op.startswith(("acquire", "release")) and not hasattr(type(proxy), "_kind"):  # a class may have such methods
            raise TypeError("a batch over several objects can only look at locks; acquire the lock before, and release "
                            "it afterwards")
        refuse_key_in_batch(proxy)
        self._guard_as(proxy)
        call: Dict[str, Any] = {"op": op, "args": in_one_form(op, args, named or {})}
        for place, each in enumerate(args):
            if isinstance(each, Part):
                if each.batch is not self:
                    raise ValueError("this is the result of a call in another batch; ask for its result()")
                call.setdefault("use", []).append({"argument": place, "result": each.number})
                args[place] = None
        self._objects.append(proxy)
        self.calls.append(call)
        return Part(self, len(self.calls) - 1)

    def result(self, number: int) -> Any:
        """The result of the call with that number."""
        if self._results is None:
            raise RuntimeError("the batch has not run; it does at the end of its 'with' block")
        return self._results[number]

    def _lives(self) -> List[int]:
        """The incarnation for each call. The host takes one for each name: that of a proxy which means one object, else
        the latest that the program knows."""
        known = sorted((not _means_name(proxy), proxy._at.incarnation, proxy._at.name) for proxy in self._objects)
        of_name = {name: life for _, life, name in known}
        return [of_name[proxy._at.name] if _means_name(proxy) else proxy._at.incarnation for proxy in self._objects]

    def _named(self, lives: List[int]) -> List[Dict[str, Any]]:
        """The calls, with the objects that they are for. So a repeat cannot reach the next object of a name."""
        for call, proxy, life in zip(self.calls, self._objects, lives):
            leave_to_host(proxy._at, call["op"], tuple(call["args"]), "batch")
            call["object"] = proxy._at.name
            if life:
                call["incarnation"] = life
        return self.calls

    def _to_find(self, error: HoldfastError) -> List[Any]:
        """One of the objects is gone. @return the proxies that may have a next one, first those that can make it"""
        if isinstance(error, Unknown):
            raise error  # the batch may have run
        for proxy in self._objects:
            if INCARNATION not in proxy._tail and error._about == proxy._at.name:
                say_why(proxy._at, "batch", NoSuchObject())
        by_name = {id(proxy._at): proxy for proxy in self._objects if _means_name(proxy)}
        return sorted(by_name.values(), key=lambda proxy: not (proxy._asked and proxy._asked.type))

    def _ran(self, results: List[Any]) -> None:
        self._results = results
        for proxy in self._objects:
            if proxy._asked is not None:
                proxy._asked.begun = proxy._line.session.begun

    def __enter__(self) -> "Together":
        return self

    def __exit__(self, *error: Any) -> None:
        while error[0] is None and self.calls:
            lives = self._lives()
            try:
                return self._ran(self._host.batch(self._named(lives)))
            except (NoSuchObject, ObjectGone) as gone:
                for proxy in self._to_find(gone):
                    proxy._find_again()
                if self._lives() == lives:
                    raise

    async def __aenter__(self) -> "Together":
        return self

    async def __aexit__(self, *error: Any) -> None:
        while error[0] is None and self.calls:
            for proxy, call in zip(self._objects, self.calls):
                await proxy  # which finds the object, if nobody has used it yet
                if proxy_type(proxy._at) == "schedule":
                    await proxy._line.make(proxy._line.planned(call["op"], call["args"]))
            lives = self._lives()
            host = self._host._with(_line=BatchLine(self._host._line, tuple({each._prefix for each in self._objects})))
            try:
                return self._ran(await host.batch(self._named(lives)))
            except (NoSuchObject, ObjectGone) as gone:
                for proxy in self._to_find(gone):
                    await proxy._find_again()
                if self._lives() == lives:
                    raise


def _means_name(proxy: Any) -> bool:
    return INCARNATION not in proxy._tail and proxy._at.name[:1] != "~"


class _Object:
    """Where the calls of one object go."""

    def __init__(self, batch: Together, proxy: Any) -> None:
        self._batch, self._proxy = batch, proxy

    def add(self, op: str, /, *args: Any, **named: Any) -> Part:
        """As Batch.add()."""
        return self._batch.add(self._proxy, op, list(args), named)
