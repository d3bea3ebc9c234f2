"""Many calls at a time, without waiting for each answer."""
from functools import partial
from typing import Any, List, Optional

from .calls import Answer
from .protocol import Call

MOST_TOGETHER = 100  # calls that are sent at once
MOST_UNSEEN = 500  # answers that have come, before the program receives them


class _Sent(Answer[Any]):
    """The answer of a call that was sent. Keeps its outcome."""

    def __init__(self, pipeline: "Pipeline", call: Call) -> None:
        super().__init__(lambda: pipeline._result(call))
        self.call = call

    def outcome(self) -> Any:
        try:
            value = self._get()
        except Exception as error:
            self._get = partial(_raise, error)
            raise
        self._get = lambda: value
        return value

    def result(self) -> Any:
        self._seen = True
        return self.outcome()


def _raise(error: Exception) -> Any:
    raise error


class Pipeline:
    """Sends calls without waiting for their answers.

        with manager.pipeline() as later:
            price = later(prices).get("apple")
            later(jobs).put("a job")
        print(price.result())

    Calls of one object run in their order. At the end, the block waits for all answers, and raises the first error that
    nobody has asked for. A pipeline can have any length: it forgets the answers that the program does not keep."""

    def __init__(self, line: Any) -> None:
        self.settings, self._line = line.settings, line
        self._unsent: List[Call] = []
        self._answers: List[_Sent] = []
        self._failed: List[_Sent] = []

    def __call__(self, proxy: Any) -> Any:
        """The same object; its methods return an Answer."""
        return proxy._with(_line=self)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._line, name)

    def call(self, prefix: str, op: str, rest: str, timeout: Optional[float] = None, life: int = 0) -> Answer[Any]:
        """What proxies call."""
        call = Call(prefix, op, rest, timeout, life)
        answer = _Sent(self, call)
        self._unsent.append(call)
        self._answers.append(answer)
        if len(self._unsent) >= MOST_TOGETHER:
            self._flush()
            if len(self._answers) - len(self._line.session.pending) > MOST_UNSEEN:
                self._look()
        return answer

    def release(self, prefix: str, op: str, rest: str, life: int, owned: bool) -> Answer[Any]:
        """As another call."""
        return self.call(prefix, op, rest, None, life)

    def _flush(self) -> None:
        unsent, self._unsent = self._unsent, []
        self._line.start_all(unsent)

    def _look(self) -> None:
        """Receives the answers that have come, so that nobody has to keep them."""
        waiting: List[_Sent] = []
        for answer in self._answers:
            if answer.call.done:
                self._receive(answer)
            else:
                waiting.append(answer)
        self._answers = waiting

    def _receive(self, answer: _Sent) -> None:
        if not answer._seen:
            try:
                answer.outcome()
            except Exception:
                self._failed.append(answer)

    def _result(self, call: Call) -> Any:
        if self._unsent:
            self._flush()
        return self._line.result(call)

    def __enter__(self) -> "Pipeline":
        return self

    def __exit__(self, *error: Any) -> None:
        self._flush()
        for answer in self._answers:
            self._receive(answer)
        self._answers = []
        for answer in self._failed:
            if not answer._seen and error[0] is None:
                answer.result()
