"""Many calls at a time, without waiting for each answer."""
from functools import partial
from typing import Any, List, Optional, Set

from .calls import Answer, _Guarded, guard_of
from .errors import Cancelled, HoldfastError, Unknown
from .protocol import Call, takes

MOST_TOGETHER = 100  # calls that are sent at once
MOST_UNSEEN = 500  # answers that have come, before the program receives them


class _Sent(Answer[Any]):
    """The answer of a call that was sent. Keeps its outcome."""

    def __init__(self, pipeline: "Pipeline", call: Call) -> None:
        super().__init__(lambda: pipeline._result(call))
        self.call = call
        self.is_over = False  # whether it has its outcome

    def outcome(self) -> Any:
        try:
            value = self._get()
        except Exception as error:
            self.fail(error)
            raise
        self._get, self.is_over = lambda: value, True
        return value

    def fail(self, error: Exception) -> None:
        self._get, self.is_over = partial(_raise, error), True

    def result(self) -> Any:
        self._seen = True
        return self._shown(self.outcome())


def _raise(error: Exception) -> Any:
    raise error


def given_up(call: Call) -> HoldfastError:
    """What the answer of a call says that nobody has waited for to its end."""
    if not call.sent:
        return Cancelled("%s was cancelled before it was sent" % call)
    return Unknown("%s was given up, and may have run; what it took goes back" % call)


def can_be_given_up(call: Call) -> bool:
    """Whether a call is still under way, or has taken something that can go back."""
    return not call.done or call.body is not None and (
        "confirm" in call.body or call.op.startswith(("lease", "acquire")))


class Pipeline:
    """Sends calls without waiting for their answers.

        with manager.pipeline() as later:
            price = later(prices).get("apple")
            later(jobs).put("a job")
        print(price.result())

    Calls of one object run in their order. At the end, the block waits for all answers, and raises the first error that
    nobody has asked for. A pipeline can have any length: it forgets the answers that the program does not keep."""

    waits = False

    def __init__(self, line: Any) -> None:
        self.settings, self._line = line.settings, line
        self._unsent: List[Call] = []
        self._answers: List[_Sent] = []
        self._failed: List[_Sent] = []
        self._found: Set[str] = set()  # the names of objects that end when idle

    def __call__(self, proxy: Any) -> Any:
        """The same object; its methods return an Answer."""
        if proxy._asked is not None and proxy._asked.ends_when_idle() and proxy._at.name not in self._found:
            proxy._find_again()  # later it would be too late to make it again: other calls would overtake the first
            self._found.add(proxy._at.name)
        held = guard_of(proxy)
        return proxy._with(_line=self if held is None else _Guarded(self, held))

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

    def _finish(self, error: Optional[BaseException]) -> None:
        """Receives all answers. After an error nobody would use an item, so nothing waits for one."""
        self._flush()
        for answer in self._answers:
            if error is not None and takes(answer.call):
                if isinstance(error, KeyboardInterrupt) or not answer.call.sent:
                    self._give_up(answer)
                elif not answer.call.done:
                    self._line.cancel(answer.call)
        for answer in self._answers:
            self._receive(answer)

    def _give_up(self, answer: _Sent) -> None:
        if not answer._seen and not answer.is_over and can_be_given_up(answer.call):
            self._line.take_back(answer.call)
            answer.fail(given_up(answer.call))

    def __enter__(self) -> "Pipeline":
        return self

    def __exit__(self, *error: Any) -> None:
        try:
            self._finish(error[1])
        finally:  # also if the program is interrupted while it waits here
            self._unsent = []
            for answer in self._answers:
                self._give_up(answer)
            self._answers = []
        for answer in self._failed:
            if not answer._seen and error[0] is None:
                answer.result()
