"""Calls of several objects that take effect together, or not at all."""
from typing import Any, Dict, List, Optional

from .calls import Answer, collecting
from .protocol import INCARNATION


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
        self._host = host
        self._objects: List[Any] = []  # of the calls
        self._results: Optional[List[Any]] = None
        self.calls: List[Dict[str, Any]] = []

    def __call__(self, proxy: Any) -> Any:
        """The same object, whose calls become parts of the batch."""
        return collecting(proxy, _Object(self, proxy))

    def must(self, result: Any, be: str, value: Any) -> Any:
        """Requires something of the result of a call, with one of == != < <= > >=. If it is not so, the batch changes
        nothing and fails: `together.must(together(alice).add(-5), ">=", 0)`"""
        if not isinstance(result, Part) or result.batch is not self:
            raise TypeError("pass what a call of the batch returned, not %r" % (result,))
        self.calls[result.number]["must"] = {"be": be, "value": value}
        return result

    def add(self, proxy: Any, op: str, args: List[Any]) -> Part:
        """Adds an operation by its own name."""
        if op.startswith(("acquire", "release")):
            raise TypeError("a batch over several objects can only look at locks; acquire the lock before, and release "
                            "it afterwards")
        call: Dict[str, Any] = {"op": op, "args": args}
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

    def _named(self) -> List[Dict[str, Any]]:
        """The calls, with the objects that they are for."""
        for call, proxy in zip(self.calls, self._objects):
            call["object"] = proxy._at.name
            if INCARNATION in proxy._tail:  # it means one object
                call["incarnation"] = proxy._at.incarnation
        return self.calls

    def __enter__(self) -> "Together":
        return self

    def __exit__(self, *error: Any) -> None:
        if error[0] is None and self.calls:
            self._results = self._host.batch(self._named())

    async def __aenter__(self) -> "Together":
        return self

    async def __aexit__(self, *error: Any) -> None:
        if error[0] is None and self.calls:
            for proxy in self._objects:
                await proxy  # which finds the object, if nobody has used it yet
            self._results = await self._host.batch(self._named())


class _Object:
    """Where the calls of one object go."""

    def __init__(self, batch: Together, proxy: Any) -> None:
        self._batch, self._proxy = batch, proxy

    def add(self, op: str, *args: Any) -> Part:
        """As Batch.add()."""
        return self._batch.add(self._proxy, op, list(args))
