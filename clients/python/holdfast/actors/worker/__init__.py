"""A worker that runs the methods of actors. It keeps nothing from one call to the next."""
import asyncio
import contextlib
import functools
import gc
import math
import os
import threading
import time
from concurrent import futures
from concurrent.futures import Future, ThreadPoolExecutor
from multiprocessing.managers import RemoteError
from typing import Any, Callable, ContextManager, Coroutine, Dict, Iterable, Iterator, List, Optional, Set, Tuple, Type

from ...actor_names import defined, defined_tasks
from ...backoff import backoff_pause
from ...errors import Denied, NoSuchObject, Unavailable
from ...outages import tell
from ...processes import finish_at_exit, forget
from ...protocol import Settings, addresses_of
from ...proxy import classes as proxy_classes
from ...witness import IDLE_S, Route, witnessed
from .. import Actor, Effects, Message, Take, migration
from .. import turns as actor_turns
from ..calls import Mismatch
from ..data.reading import Reader
from ..data.rules import rules_of
from ..fingerprints import fingerprint
from ..refusals import is_bug, is_refusal
from ..sends import by_type
from .crews import Crew
from .failure_log import FailureLog
from .host_reads import HostReads
from .known_schemas import KnownSchemas
from .lanes import Answer, Done, Lane, Watchdog
from .links import ENDING, REFUSALS, BridgeLink, Link, ListenerLink, declined, failed, is_of_ending, unreadable, worker
from .task_runner import TaskRunner

MOST_THREADS = 256  # for each type, beside those that wait in ask. The host gives a worker no more calls of one type
MOST_SHARES = 8  # with more types, they share the threads of so many
MOST_OWN_OBJECTS = 10_000  # whose names a worker remembers
LONGEST_PAUSE_S = 2.0  # between two attempts to reach the host
WARNINGS_S = 10.0  # how often a worker repeats its warnings, because a host keeps them only in memory
_AS_SENT_BY_USER = functools.partial(actor_turns.as_sent, as_user=True)
Connect = Callable[[Tuple[Any, ...]], Link]  # takes the classes
Witness = Callable[[str, str], ContextManager[None]]  # takes the id and the name of a worker


class ActorWorker:
    """Runs methods on the threads of a crew, each of which has a lane. Async methods share an event loop."""

    def __init__(self, connect: Connect, name: str, classes: Iterable[Type[Actor]],
                 witness: Optional[Witness] = None, connect_first: Optional[Connect] = None) -> None:
        """The host takes its calls from a worker when the session ends that has attached it.

        @param witness: keeps that session in another process
        @param connect_first: makes the link that has that session otherwise"""
        self._witness, self._connect_first, self._is_leaving = witness, connect_first, False
        self._connect, self._name, self._pid = connect, name, os.getpid()
        self._classes = {kind._type: kind for kind in classes}
        self.tasks = dict(defined_tasks)
        self._schemas = KnownSchemas()
        self._runner = TaskRunner(name, self.tasks, self._link, lambda turn, link: Reader(
            self._classes[turn["type"]],
            self._schemas.of(turn, functools.partial(link.call, "actor_schemas", self._crew.id))))
        self._offers = {name: {**actor_turns.described(kind, self.tasks.values()), **migration.identity(kind)}
                        for name, kind in self._classes.items()}
        kind: Any  # mypy takes the class for unhashable
        for kind in self._classes.values():
            self._offers[kind._type]["rules"]["fingerprint"] = fingerprint(kind)
        for offer in self._offers.values() if self.tasks else ():
            offer["rules"]["task_terms"] = {its: each.terms for its, each in self._runner.tasks.items()}
            offer["rules"]["task_rates"] = {its: each._rate.offered() for its, each in self._runner.tasks.items()}
        self._most_threads = MOST_THREADS * min(len(self._classes) or 1, MOST_SHARES)
        self._lock = threading.Lock()
        self._failures = FailureLog()
        self._links: Set[Link] = set()
        self._own_objects: Set[str] = set()  # not built in. They may be busy, so each is asked for its type only once
        self._crew = Crew(name, self._most_threads, self._serve)
        self._told: Dict[Any, Tuple[int, float]] = {}  # by class: how many warnings the host has got, and when
        self._closed = threading.Event()
        self._watchdog = Watchdog()
        self._trouble = "the host has not answered"
        self._loop: Optional[asyncio.AbstractEventLoop] = None

    def start(self, timeout: Optional[float] = None) -> None:
        """Returns when the host knows the classes. Raises why the host refuses them."""
        attached: "Future[None]" = Future()
        threading.Thread(target=self._attend, args=(attached,), name="holdfast-actors", daemon=True).start()
        threading.Thread(target=self._watchdog.watch, args=(self._closed,), name="holdfast-actor-watchdog",
                         daemon=True).start()
        try:
            if not futures.wait([attached], timeout).done:
                raise futures.TimeoutError("the actors could not attach within %g s: %s; check the host, and that it "
                                           "has the pool 'workers'" % (timeout or 0, self._trouble))
            attached.result()
        except BaseException:
            self.close()
            raise

    def retire(self, wait_ms: Optional[int]) -> None:
        """Takes no more calls, and waits so long for those that run."""
        self._is_leaving = True
        until = time.monotonic() + (math.inf if wait_ms is None else wait_ms / 1_000)
        while not self._crew.over.is_set():
            try:
                with self._link() as link:
                    link.call("leave", self._crew.id, wait_ms and max(0, int((until - time.monotonic()) * 1_000)))
                return
            except Denied as error:
                return tell("the worker %s cannot finish its calls and tasks before it stops: %s", self._name, error)
            except Exception:  # the host may be back before the lease ends, and a task would run twice
                if not self._runner.is_busy() or time.monotonic() >= until:
                    return
                self._crew.over.wait(0.2)

    def leave(self, grace_s: Optional[float] = None) -> None:
        """Finishes the calls and tasks that run, and closes. Without a limit, a supervisor has to end the process."""
        try:
            if grace_s is None or grace_s > 0:
                self.retire(None if grace_s is None else int(grace_s * 1_000))
        finally:
            self.close()

    def close(self) -> None:
        """Other workers get the calls that still run."""
        if self._pid != os.getpid() or self._closed.is_set():
            return
        self._closed.set()
        self._crew.end()
        self._watchdog.wake()
        for link in list(self._links):
            link.close()
        self._runner.close()
        if self._loop is not None:
            self._loop.call_soon_threadsafe(self._loop.stop)

    @contextlib.contextmanager
    def _link(self, connect: Optional[Connect] = None) -> Iterator[Link]:
        link = (connect or self._connect)(tuple(self._classes.values()))
        self._links.add(link)
        try:
            if self._closed.is_set():
                raise EOFError
            yield link
        finally:
            self._links.discard(link)
            link.close()

    @contextlib.contextmanager
    def _attached(self, crew: Crew) -> Iterator[Link]:
        with self._link(self._connect_first) as link:
            if self._witness is None:
                link.call("attach", crew.id, self._name)
                yield link
            else:
                with self._witness(crew.id, self._name):
                    yield link

    def _attend(self, attached: "Future[None]") -> None:
        """Attaches, and does so again whenever the host was away."""
        pauses = 0
        while not self._closed.is_set() and not self._is_leaving:
            crew = self._crew = Crew(self._name, self._most_threads, self._serve)
            self._told = {}
            try:
                with self._attached(crew) as link:
                    for name, offer in self._offers.items():
                        link.call("offer_actor", name, crew.id,
                                  dict(offer, rejoins=attached.done(), answers_stopped=True))
                    link.call("take", crew.id, [], 0, 0)  # a user may lack this permission
                    crew.count()
                    if not attached.done():
                        attached.set_result(None)
                    if pauses:
                        tell("the actors of the worker %s are attached now", self._name)
                    pauses = 0
                    if self.tasks:
                        self._runner.serve(link, crew.id)
                    while True:
                        link.call("take", crew.id, [], 0, None)
            except Exception as error:
                if not attached.done() and isinstance(error, REFUSALS):
                    return attached.set_exception(error)
                self._trouble = str(error).strip() or "the connection has ended"
                if not pauses and not self._closed.is_set() and threading.main_thread().is_alive():
                    tell("the actors of the worker %s are not attached, and try again: %s", self._name, self._trouble)
            finally:
                crew.end()
            self._closed.wait(backoff_pause(0.1, LONGEST_PAUSE_S, pauses))
            pauses += 1

    def _serve(self, crew: Crew) -> None:
        """After any trouble it begins a new session, so that the host hands out again what the old one had taken."""
        if crew.threads >= MOST_THREADS:
            worker.allow_many_connections()
        pause = 0.0
        while not crew.over.wait(pause):
            try:
                with self._link() as link, self._watchdog.watching(Lane(crew, link, self._watchdog.wake)) as lane:
                    return lane.work(self._answer)
            except (OSError, EOFError, LookupError, RemoteError):
                pass  # the host is away or has forgotten the worker, which _attend() reports
            except Exception as error:
                if not crew.over.is_set():
                    tell("the worker %s cannot take a call of an actor: %r", self._name, error)
            pause = 0.2

    def _answer(self, lane: Lane, task: Dict[str, Any]) -> Done:
        link = lane.link
        turn: Dict[str, Any] = dict(task["turn"], data_only=True) if link.is_of_user else task["turn"]
        reads = HostReads(lane, task)
        sent: Take = _AS_SENT_BY_USER if link.is_of_user else actor_turns.as_sent
        others = self._schemas.of(turn, lane.schemas)
        messages: List[Dict[str, Any]] = []
        try:
            try:
                kind, (args, named) = self._classes[turn["type"]], link.arguments(task)
                outcome = migration.outcome_of(kind, turn, args, others, lambda: actor_turns.run(
                    kind, turn, args, named, reads.ask, sent, self._finish, False, reads.fetch, others, lane))
            finally:
                reads.end()
            effects = outcome.effects
            if effects and "plans" in effects:
                self._require_plans_run(turn, effects["plans"])
            answer = link.result(outcome.result)
            answer["effects"] = effects
            if outcome.messages:
                messages = [{"object": name, "op": op, "args": given} for name, op, given in (
                    outcome.messages if all(answer["effects"]["to_actors"])
                    else self._for_their_types(outcome, reads.describe))]
            if warnings := self._warnings_due(kind):
                answer["warnings"] = warnings
        except actor_turns.Unfit as unfit:
            answer = declined(str(unfit), unfit.what)
        except Mismatch as mismatch:  # another worker may have the version of the class that the caller has
            answer = unreadable(mismatch.why)
            if not turn.get("waits_for_code"):
                answer.update(failed(link, TypeError(str(mismatch)), **answer["verdict"]))
        except BaseException as error:  # sys.exit() too: the caller has to know
            answer = declined(ENDING) if is_of_ending(error) else self._failure(link, turn, reads, error)
        if reads.troubles:
            raise reads.troubles[0]
        return Done(answer, messages, functools.partial(self._failure, link, turn, reads) if messages else None)

    def _failure(self, link: Link, turn: Dict[str, Any], reads: HostReads, error: BaseException) -> Answer:
        kind: Any = self._classes[turn["type"]]
        is_notice = turn["method"] == actor_turns.REFUSED  # which is never tried again
        has_no_caller = is_notice or turn.get("waits_for_code") or actor_turns.is_internal(kind, turn["method"])
        if has_no_caller and not reads.troubles and not isinstance(error, Unavailable):  # which only lets it wait
            self._failures.raised(turn, error)
        return failed(link, error, keeps_code=not is_notice or reads.lacks_entries(),
                      only_public=bool(turn.get("shown")),
                      unfit="call" if is_bug(kind, error) else None,  # which leaves the idempotency key free
                      fingerprint=None if is_refusal(kind, error) else fingerprint(kind))

    def _warnings_due(self, kind: Type[Actor]) -> List[str]:
        warnings = rules_of(kind).warnings()
        if not warnings:
            return warnings
        count, when = self._told.get(kind, (0, 0.0))
        if len(warnings) == count and time.monotonic() - when < WARNINGS_S:
            return []
        self._told[kind] = len(warnings), time.monotonic()
        return warnings

    def _require_plans_run(self, turn: Dict[str, Any], plans: List[Dict[str, Any]]) -> None:
        for name in {each["task"]["function"] for each in plans if "task" in each} - self.tasks.keys():
            raise RuntimeError("%s.%s had no effect: the task '%s' was defined after the worker had begun; define or "
                               "import it before, at the top of a module" % (turn["type"], turn["method"], name))

    def _for_their_types(self, outcome: actor_turns.Outcome, describe: Callable[[str], Any]) -> Iterator[Message]:
        """The messages. This asks the host, so it is not done in the method, which may run on the event loop."""
        replies: Dict[str, Dict[str, Any]] = {}

        def type_of(name: str) -> Optional[str]:
            if name not in replies and name not in self._own_objects:
                with contextlib.suppress(Denied):  # then its user has to name the type
                    replies[name] = describe(name)
            reply = replies.get(name, {})
            if reply.get("code") == NoSuchObject.__name__:
                raise NoSuchObject(name)
            details = reply.get("result") or {}
            found: Optional[str] = None if "reminders" in details else details.get("type")  # an actor may be a "queue"
            if not reply.get("code") and found not in proxy_classes and len(self._own_objects) < MOST_OWN_OBJECTS:
                self._own_objects.add(name)
            return found

        for message, to_actor in zip(outcome.messages, (outcome.effects or {})["to_actors"]):
            is_open = not to_actor and isinstance(message.args, dict)
            of_proxy = by_type(message.object, message.op, message.args, type_of) if is_open else None
            yield Message(message.object, *of_proxy) if of_proxy else message

    def _finish(self, method: Coroutine[Any, Any, Any], effects: Effects) -> Any:
        with self._lock:
            if self._loop is None:
                self._loop = asyncio.new_event_loop()
                threading.Thread(target=_run, args=(self._loop,), name="holdfast-actor-loop", daemon=True).start()
        loop = self._loop
        with ThreadPoolExecutor(1) as asker:  # has a thread only if the method asks
            effects.wait = lambda get: loop.run_in_executor(asker, get)
            result, error = asyncio.run_coroutine_threadsafe(_caught(method), loop).result()
        if error is not None:
            raise error
        return result


def _run(loop: asyncio.AbstractEventLoop) -> None:
    with contextlib.closing(loop):
        loop.run_forever()


async def _caught(method: Coroutine[Any, Any, Any]) -> Tuple[Any, Optional[BaseException]]:
    try:
        return await method, None
    except BaseException as error:  # SystemExit would end the loop of all actors
        return None, error


def classes_of(module: str) -> List[Type[Actor]]:
    return [kind for kind in defined.values() if (kind.__module__ + ".").startswith(module + ".")]


def of_module(module: str, name: str, host: Any, user: Optional[str]) -> Optional[ActorWorker]:
    """For `holdfast worker`: the classes that this module, or one inside it, has defined. None if there are none."""
    if user:
        return over_bridge(module, name, host.authkey, host.address, user)
    return _of_command(module, name, functools.partial(ListenerLink, host))


def over_bridge(module: str, name: str, key: bytes, at: Any, user: Optional[str] = None, idle: float = IDLE_S,
                **tls_files: str) -> Optional[ActorWorker]:
    """The same, with the command's options for the bridge."""
    route = Route(Settings(addresses_of(at), key, user, instances=user is None, name=name), **tls_files)
    settings = route.settings()  # a wrong file ends the command
    return _of_command(module, name, lambda classes: BridgeLink(settings, classes),
                       functools.partial(witnessed, route, idle))


def _of_command(module: str, name: str, connect: Connect, witness: Optional[Witness] = None) -> Optional[ActorWorker]:
    classes = classes_of(module)
    if not classes:
        return None
    made = ActorWorker(connect, name, classes, witness)
    # The records of large states set off full collections, which would go through all imported code each time.
    gc.collect()
    gc.freeze()
    return made


class InProgram:
    """The actors that a manager runs on threads of its own process."""

    def __init__(self, settings: Settings) -> None:
        self.pid = os.getpid()
        self.classes: Dict[str, Type[Actor]] = {}
        self.tasks: Dict[str, Any] = {}
        self._settings = settings
        self._lock = threading.Lock()
        self._worker: Optional[ActorWorker] = None
        self._replaced: Set[ActorWorker] = set()  # they finish their calls
        self.grace_s = 0.0

    def add(self, classes: Iterable[Type[Actor]]) -> None:
        """A class or task replaces an earlier one of its type or name, as when a notebook's cell runs again."""
        with self._lock:
            wanted = {**self.classes, **{kind._type: kind for kind in classes}}
            if wanted == self.classes and (self.tasks == defined_tasks or not wanted):
                return
            connect = functools.partial(BridgeLink, self._settings)
            new = ActorWorker(connect, "actors-%d" % self.pid, wanted.values(),
                              connect_first=functools.partial(connect, idle=self._settings.idle))
            new.start(self._settings.patience)
            old, self._worker, self.classes, self.tasks = self._worker, new, wanted, new.tasks
            if old is None:
                finish_at_exit(self.close)
            else:
                old.retire(0)
                self._replaced.add(old)
                threading.Thread(target=self._see_off, args=(old,), daemon=True).start()

    def _see_off(self, old: ActorWorker) -> None:
        old.leave()
        self._replaced.discard(old)

    def close(self) -> None:
        """Lets the calls and tasks finish, unless one of them calls this, which would wait for itself."""
        if self._worker is not None and self.pid == os.getpid():
            is_inside = threading.current_thread().name.startswith(("holdfast-actor", "holdfast-task"))
            until = time.monotonic() + (0 if is_inside else self.grace_s)
            for each in (self._worker, *self._replaced):
                each.leave(until - time.monotonic())
            forget(self.close)
