"""One connection for all tasks of an event loop."""
import asyncio
import contextlib
import itertools
import math
import time
import weakref
from collections import deque
from typing import Any, Callable, Deque, Dict, Iterable, List, Optional, Tuple

from .actor_names import proxy_type
from .aio_batches import OpenBatches
from .aio_listeners import AsyncListeners
from .aio_proxies import classes
from .aio_proxy import pinned
from .bypassed import WITH_ASYNCIO, without_own_code
from .errors import Cancelled, Denied, HoldfastError, NotOwner, Unavailable, Unknown
from .lanes import SMALL_BYTES
from .lookout import POLL_S, Lookout
from .outages import tell
from .processes import Spread
from .protocol import (GOODBYE_S, HANDSHAKE_S, LONG_BYTES, PING, Address, Call, Frames, Session, Settings,
                       cancel, goodbye, is_tls_failure, prefix_of, too_late, undo_of)
from .sync import CONNECT_S, LASTS_S, retry_pause
from .streams import QUIET_S, readable
from .values import Opener, Reference

PROGRESS_BYTES = 1_000  # so much of a long frame is a sign of life: the whole may take longer than a host may be silent


class _Stream(asyncio.Protocol):
    """One TCP connection."""

    def __init__(self, connection: "Connection") -> None:
        self.connection, self.frames = connection, Frames()
        self.answers: Optional["asyncio.Queue[Any]"] = asyncio.Queue()  # of the handshake, and what went wrong with it
        self.transport: Any = None
        self.unsent = 0  # bytes, at the last tick

    def connection_made(self, transport: Any) -> None:
        self.transport = transport

    def data_received(self, data: bytes) -> None:
        try:
            if self.answers is None:
                if len(data) >= PROGRESS_BYTES:
                    self.connection.heard = time.monotonic()
                self.connection.received(self.frames.feed(data))
            else:
                for frame in self.frames.feed(data):
                    self.answers.put_nowait(frame)
        except (ValueError, KeyError, TypeError, HoldfastError) as error:
            self.connection.trouble = str(error)
            if self.answers is not None:
                self.answers.put_nowait(error)
            self.transport.abort()

    def pause_writing(self) -> None:
        self.connection.writable = False

    def resume_writing(self) -> None:
        self.connection.writable = True
        self.connection.go_on()

    def connection_lost(self, error: Optional[Exception]) -> None:
        if self.answers is not None:
            self.answers.put_nowait(error if is_tls_failure(error) else {})
        self.connection.broken(self)

    def hold_weakly(self, connection: "Connection") -> None:
        """Until the next call, only the program keeps the connection alive."""
        loop, transport = connection.loop, self.transport

        def close(_: object) -> None:
            transport.set_protocol(asyncio.Protocol())
            with contextlib.suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(transport.abort)
        self.connection = weakref.proxy(connection, close)


class _Keeper:
    """Stands for the background thread of holdfast.keeper: here, the loop does its work."""

    def __init__(self) -> None:
        self.on_tick: List[Callable[[], None]] = []
        self.tenures: Any = weakref.WeakSet()
        self.looks_at = math.inf

    def count(self, holds: int = 0) -> None:
        pass

    def look_at(self, when: float) -> None:
        if when < self.looks_at:
            self.looks_at = when
            asyncio.get_running_loop().call_later(when - time.monotonic(), self._look_now)

    def _look_now(self) -> None:
        self.looks_at = math.inf
        for look in self.on_tick:
            asyncio.get_running_loop().call_soon(look)


class Connection:
    """Calls a host, for all tasks of one event loop."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        own = weakref.proxy(self)  # without a cycle, a private host ends soon after its last proxy
        self.session = Session(settings, Opener(lambda at: own._proxy(at), settings.instances))
        self.spread = Spread()
        self.closed = False
        self.stream: Optional[_Stream] = None
        self.out: List[bytes] = []
        self.writable = True
        self.probing = False  # whether calls are held back until the host has answered a ping
        self.lanes = self.session.lanes  # has the calls that the host has no room for yet
        self.loop: Any = None
        self.dropped: Deque[str] = deque()
        self.keeper = _Keeper()
        self.listeners = AsyncListeners(self)
        self.batches = OpenBatches(own)
        self.offered: Tuple[str, ...] = ()  # the classes of workers, if the manager has asked for them
        self.proxy_types: Dict[str, Any] = {}  # that the manager has registered
        self.unmade: Dict[str, Callable[[], Any]] = {}  # makes each named object that was only asked for
        self.turns: Dict[str, List[Any]] = {}  # of the objects whose calls wait for a comparison
        self.on_lost: List[Callable[[], None]] = []  # called when what the session held is lost
        self.away_since: Optional[float] = time.monotonic()
        self.heard = 0.0
        self.trouble = ""
        self.lasted = False  # whether the program's log has the outage
        self.turn = self.attempts = 0
        self.tick = settings.tick
        self.connecting: Optional["asyncio.Task[None]"] = None

    def _proxy(self, at: Reference) -> Any:
        return pinned(self.as_registered(classes.get(proxy_type(at), classes[""])(self, at), proxy_type(at)))

    def as_registered(self, proxy: Any, typeid: str) -> Any:
        """Makes a new proxy refuse what only its registered proxy type can do."""
        return without_own_code(proxy, self.proxy_types.get(typeid.removeprefix("worker:")), WITH_ASYNCIO)

    def at(self, addresses: Tuple[Address, ...], key: bytes) -> None:
        """Says where the host is, if that was not known before."""
        self.settings = self.session.settings = self.settings._replace(addresses=addresses, key=key)

    async def open(self, wait: float = 0) -> None:
        """Connects for the first time. @param wait: how long to try again while no address answers

        @raises HoldfastError: when no address answers, or the key is wrong"""
        if self.loop is not None:
            raise RuntimeError("this manager is connected already; call shutdown() first, or make another Manager")
        self.loop = asyncio.get_running_loop()
        since = time.monotonic()
        for earlier in itertools.count():
            self.away_since = time.monotonic()
            for address in self.settings.addresses:
                if self.stream is None:
                    await self._connect(address)
            if self.stream is not None:
                break
            await asyncio.sleep(min(self.session.time_left(since, wait, self.trouble), retry_pause(self.tick, earlier)))
            if self.closed:
                raise Unavailable("this manager was closed while it waited for its host; connect it again")
        self._tick()

    # ---------------------------------------------------------------- calls

    async def call(self, prefix: str, op: str, rest: str, timeout: Optional[float] = None, life: int = 0) -> Any:
        """Calls an operation and waits for its result."""
        call = Call(prefix, op, rest, timeout, life)
        self.post(call)
        return await self.outcome(call)

    async def outcome(self, call: Call) -> Any:
        """Waits for the result of a call that was posted."""
        try:
            await call.wake
        except asyncio.CancelledError:
            self._abandon(call)
            raise
        return self.received_by_program(call)

    def received_by_program(self, call: Call) -> Any:
        """The result of a call that was answered, or its error."""
        session = self.session
        if call.error is not None:
            session.settle(call)
            error, call.error = call.error, None
            try:
                raise error
            finally:
                del error  # whose traceback has this frame: it should end when it was handled
        try:
            value = session.result(call)
        except BaseException:  # it cannot be opened here
            self._undo(call)
            raise
        if "confirm" in call.body:
            confirmation = session.confirmation(call)
            if confirmation and self.stream is not None:
                self._write(confirmation)
                self._flush()  # now, because the program may keep the loop busy
        return value

    def post(self, call: Call) -> None:
        """Sends a call in its turn."""
        if self.loop is not asyncio.get_running_loop():
            raise RuntimeError(
                "this manager is not connected: use 'async with', or await connect()" if self.loop is None else
                "this manager belongs to another event loop, the one in which it was connected; make a Manager in each "
                "loop, or run the whole program with one asyncio.run()")
        call.wake = self.loop.create_future()
        if self.dropped:
            self._drop()
        is_held = (call.objects or self.batches.queues) and self.batches.holds_back(call)
        if not is_held and not self.listeners.holds_back(call):
            self.enqueue(call)
        if call.deadline is not None and not call.sent:
            self._watch_deadline(call, call.deadline)

    def pass_on(self, call: Call) -> None:
        """Sends a call for which no earlier batch is in the way any more."""
        if call.errand:
            self._start(call)
        elif call.deadline is not None and time.monotonic() >= call.deadline:
            raise too_late(call)
        elif not self.listeners.holds_back(call):
            self.enqueue(call)

    def _watch_deadline(self, call: Call, deadline: float) -> None:
        """Until the call is sent, the host cannot do that."""
        def expire() -> None:
            if not call.sent and not call.done:
                self._end(call, too_late(call))
                self.go_on()
        timer = self.loop.call_later(deadline - time.monotonic(), expire)
        call.wake.add_done_callback(lambda _: timer.cancel())

    def enqueue(self, call: Call) -> None:
        """Sends a posted call as soon as the host has room for it."""
        lanes = self.lanes
        if (lanes.counted or not self.writable or len(self.session.pending) >= lanes.most_calls
                or call.size > SMALL_BYTES):
            lanes.add(call)
            self.go_on(call)
        else:
            self._start(call)

    def planned(self, op: str, args: Any) -> List[str]:
        """For a call of a schedule: the objects of its jobs that the program has only asked for so far."""
        if op == "batch":
            return [name for each in args[0] for name in self.planned(each.get("op"), each.get("args", ()))]
        job = args[2] if op in ("at", "after", "every", "cron") and len(args) > 2 else None
        name = job.get("object") if isinstance(job, dict) else None
        return [name] if isinstance(name, str) and name in self.unmade else []

    async def make(self, names: List[str]) -> None:
        """A job names its object, so that must be there."""
        for name in names:
            if name in self.unmade:
                with contextlib.suppress(HoldfastError):  # the program may call an object that only others may make
                    await self.unmade[name]()

    def go_on(self, fresh: Optional[Call] = None) -> None:
        """Sends the calls that the host has room for now.

        @param fresh: a call that has not waited. Its caller is still there to get an error"""
        while self.writable and (call := self.lanes.take()) is not None:
            try:
                if call is not fresh and call.deadline is not None and time.monotonic() >= call.deadline:
                    raise too_late(call)
                self._start(call)
            except Exception as error:
                if fresh is not None and call is fresh:
                    self.session.settle(call)
                    raise
                self._end(call, error)

    def _end(self, call: Call, error: Exception) -> None:
        self.session.settle(call)
        call.error = error
        self._answered(call)

    def _start(self, call: Call) -> None:
        if self.closed:
            raise Unavailable("this manager is closed")
        frame = self.session.add(call)
        if self.stream is not None:
            self.stream.connection = self  # nothing else may refer to the task that waits
        quiet = call.created - self.heard > QUIET_S
        if self.stream is not None and (not quiet and not self.probing or self._answers(self.stream, call.created)):
            call.sent = call.created
            self._write(frame)

    def _answers(self, stream: _Stream, now: float) -> bool:
        """Whether the host still seems to be there. If the program has kept the loop busy, calls wait until it has
        answered a ping. So they have not been sent if it has gone, and can go to the next host."""
        quiet = now - self.heard
        if not self.probing and (quiet > self._silence() or readable(stream.transport.get_extra_info("socket"))):
            self.probing, self.session.pinged = True, now
            self._write(PING)
        return not self.probing

    def _silence(self) -> float:
        """After so long without a sign of life the connection is given up."""
        return max(4 * self.tick, self.settings.lease / 2)

    def _write(self, frame: bytes) -> None:
        """Frames of one turn of the loop go out together."""
        if not self.out:
            self.loop.call_soon(self._flush)
        self.out.append(frame)

    def _flush(self) -> None:
        out, self.out = self.out, []
        if self.stream is not None:
            data = b"".join(out)
            self.stream.transport.write(data if len(data) <= LONG_BYTES else memoryview(data))  # which it slices

    def received(self, frames: Iterable[Dict[str, Any]]) -> None:
        """What came after the handshake."""
        answered, frame = self.session.answered, None
        for frame in frames:
            call = answered(frame)
            if call is not None:
                if call.callback is None and call.wake is not None and not call.wake.done():  # nearly always
                    call.done = True
                    call.wake.set_result(None)
                else:
                    self._answered(call)
        if frame is None:
            return  # a part of one is no sign of life
        if self.lanes.waiting:
            self.go_on()
        self.heard, self.away_since, self.attempts = time.monotonic(), None, 0
        if self.probing and not self.session.pinged and not self.session.is_given_up:
            self.probing = False
            for call in self.session.unanswered():
                if not call.sent:
                    call.sent = self.heard
                    self._write(self.session.frame(call))
        if self.lasted:
            self.lasted = False
            tell("%s answers again", self.settings)

    def _answered(self, call: Call) -> None:
        call.done = True
        if call.callback is not None:
            call.callback()
        elif call.wake is not None and not call.wake.done():
            call.wake.set_result(None)
        elif call.abandoned:
            self._undo(call)

    def _abandon(self, call: Call) -> None:
        """The task was cancelled."""
        call.abandoned = call.errand = True
        if call.done:
            self._undo(call)
        elif not call.sent:
            self._end(call, Cancelled("%s was cancelled before it was sent" % call))
        elif self.stream is not None:
            self._write(cancel(call))

    async def has_run(self, call: Call) -> bool:
        """Waits for the end of an abandoned call. False if it was cancelled in time, or the host does not answer."""
        if not call.done:
            call.wake = self.loop.create_future()
            await asyncio.wait([call.wake], timeout=self.settings.patience)
        return call.done and call.error is None

    def cancel(self, call: Call) -> None:
        """Asks the host to cancel a call that was sent. The call itself says whether that was in time."""
        call.abandoned = True  # if there is no connection now, the next one hears of it
        if self.stream is not None:
            self._write(cancel(call))

    def _undo(self, call: Call) -> None:
        """Has the host take back what a call did. That is repeated until it has happened, or the session has ended."""
        undone = None if call.error is not None or self.closed else undo_of(call, self.session)
        if undone is None:
            self.session.settle(call)
        else:
            self._see_through(Call(call.prefix, undone[0], undone[1], None, call.life),
                              lambda: self.session.settle(call))

    def _see_through(self, call: Call, told: Any = None) -> None:
        call.errand, call.callback = True, told
        self._start(call)

    async def release(self, prefix: str, op: str, rest: str, life: int, owned: bool,
                      refused: Callable[[], None]) -> None:
        """Gives back a lock. If the host does not answer, that goes on when the task does.

        @param refused: runs after a failure, before any task gets a later answer
        @raises NotOwner: when the program had lost it before"""
        session, call = self.session, Call(prefix, op, rest, None, life)
        ident, late = session.id, session.may_have_ended()
        call.wake = self.loop.create_future()
        call.wake.add_done_callback(lambda _: None if call.error is None else refused())
        call.errand = True
        if not self.batches.holds_back(call):
            self._start(call)
        await asyncio.wait([call.wake], timeout=self.settings.patience)
        if call.error is not None:
            if not owned or session.id == ident:
                raise call.error
            if late or not session.ran_out:
                raise NotOwner("%s: the program had lost it before, with its session" % call)

    def free(self, prefix: str, op: str, rest: str, count: int) -> None:
        """Releases what a task held that has ended."""
        def free() -> None:
            if described.error is None and self.session.value(described.body)["options"].get("owned", True):
                tell("a task ended while it held '%s', which is free again. Acquire and release a lock in one task, "
                     "or use 'async with'", described.name)
                for _ in range(count):
                    self._see_through(Call(prefix, op, rest, None))
        described = Call(prefix, "describe", '"', None)
        self._see_through(described, free)

    def start(self, prefix: str, op: str, rest: str, timeout: Optional[float],
              callback: Callable[[Call], None]) -> None:
        """Sends a call, and calls back with its answer."""
        call = Call(prefix, op, rest, timeout)
        self._see_through(call, lambda: callback(call))

    def drop_soon(self, name: str) -> None:
        """Drops an object that nobody needs. May be called by the garbage collector."""
        self.dropped.append(name)

    def _drop(self) -> None:
        while self.dropped:
            call = Call(prefix_of(self.dropped.popleft()), "drop", '"', None)
            if self.lanes.would_overtake(call):
                self.enqueue(call)
            else:
                self._start(call)

    # ---------------------------------------------------------------- connections

    async def _connect(self, address: Address) -> None:
        """Tries this address. @raises Denied: when the key is wrong"""
        stream = _Stream(self)
        had_session = self.session.id is not None
        try:
            await asyncio.wait_for(self.loop.create_connection(
                lambda: stream, address[0], address[1], ssl=self.settings.tls), CONNECT_S)
            resumed = await asyncio.wait_for(self._introduce(stream), min(HANDSHAKE_S, self.settings.patience + 1))
        except Denied:
            self._abort(stream)
            raise
        except (OSError, EOFError, ValueError, KeyError, TypeError, HoldfastError, asyncio.TimeoutError) as error:
            self.trouble = self.session.trouble_of(error)
            self._abort(stream)
            return
        except asyncio.CancelledError:
            self._abort(stream)
            raise
        lost = self.session.connected(resumed)
        self.heard = time.monotonic()
        self.stream, self.out = stream, []
        self.writable = True
        if stream.transport.is_closing():  # right after the welcome, while it was nobody's
            self.loop.call_soon(self.broken, stream)
        # that it answers counts, not that it has accepted the connection
        self._write(PING + self.session.unheard_again())
        for call in self.session.unanswered():
            self._write(self.session.again(call))
            call.sent = self.heard
        for call in lost:
            self._answered(call)
        self.go_on()
        self._leave_given_up()  # that may have happened since the handshake
        lookout = Lookout.of(self.session, address)
        if lookout is not None:
            self._look_out(stream, lookout)
        if had_session and not resumed and not self.closed:
            self.trouble = "the session was lost"
            tell("%s no longer has the session of this program; what the program held is lost", self.settings)
            for told in self.on_lost:
                self.loop.call_soon(told)

    def give_up_session(self, ident: str) -> None:
        """Continues in another session. The cluster ends this one when its lease has passed. Any thread may call it."""
        self.session.given_up, self.trouble = ident, "it reaches no leader"
        if self.stream is not None and not self.closed:
            self.probing = True  # further calls wait for the next session
            self.loop.call_soon_threadsafe(self._leave_given_up)

    def _leave_given_up(self) -> None:
        if self.stream is not None and self.session.is_given_up:
            self._abort(self.stream)

    def _look_out(self, stream: _Stream, lookout: Lookout) -> None:
        """Ends the connection if there is a better host, at which the next one begins."""
        if self.stream is not stream or self.closed:
            return
        better = lookout.better(self.heard)
        if better is not None:
            self.turn, self.trouble = self.settings.addresses.index(better) - 1, "it is cut off from its cluster"
            stream.transport.abort()
            return
        if lookout.should_ping():
            self.session.pinged = time.monotonic()
            self._write(PING)
        self.loop.call_later(POLL_S, self._look_out, stream, lookout)

    @staticmethod
    def _abort(stream: _Stream) -> None:
        if stream.transport is not None:
            stream.transport.abort()

    async def _introduce(self, stream: _Stream) -> bool:
        steps = self.session.handshake()
        answers = stream.answers
        assert answers is not None
        try:
            stream.transport.write(next(steps))
            while True:
                answer = await answers.get()
                if isinstance(answer, Exception):
                    raise answer
                if not answer:
                    raise EOFError("it closed the connection")
                stream.transport.write(steps.send(answer))
        except StopIteration as done:
            stream.answers, stream.frames.longest = None, self.session.longest_answer
            return bool(done.value)

    def broken(self, stream: _Stream) -> None:
        """The connection has ended."""
        if self.stream is stream:
            self.stream, self.probing = None, False
            if self.away_since is None:
                self.away_since = time.monotonic()
            self.writable = True
            if not self.closed:
                self.connecting = self.loop.create_task(self._reconnect())

    async def _reconnect(self) -> None:
        while self.stream is None and not self.closed:
            if self.attempts >= len(self.settings.addresses):
                await asyncio.sleep(retry_pause(self.tick, self.attempts))
            self.attempts += 1
            self.turn += 1
            try:
                await self._connect(self.settings.addresses[self.turn % len(self.settings.addresses)])
            except Denied as error:
                words = error.args
                self._fail(lambda call: Denied(*words))

    def _fail(self, why: Any) -> None:
        for call in self.session.unanswered():
            error = why(call)
            if error is not None:
                self._end(call, error)

    def _tick(self) -> None:
        if self.closed:
            return
        now, session = time.monotonic(), self.session
        if (self.away_since is not None and not self.lasted and now - self.away_since > LASTS_S
                and session.is_outage_news()):
            self.lasted = True
            tell("%s does not answer (%s); calls wait for up to %g s", self.settings, self.trouble or "no connection",
                 self.settings.patience)
        while self.lanes.waiting:
            oldest = next(iter(self.lanes.waiting))
            error = session.crowded_out(oldest)
            if error is None:
                break
            self._end(oldest, error)
        self.listeners.expire()
        for call in self.batches.unsent():
            if (error := session.overdue(call, self.away_since)) is not None:
                self._end(call, error)
        self._fail(lambda call: session.overdue(call, self.away_since))
        self.go_on()
        silence = self._silence()
        if self.stream is not None:
            before, self.stream.unsent = self.stream.unsent, self.stream.transport.get_write_buffer_size()
            if self.stream.unsent <= before - PROGRESS_BYTES:  # the host reads, and a ping waits behind the rest
                self.heard = now
            if now - max(self.heard, session.pinged) > silence:
                self.stream.transport.abort()
            elif session.should_ping(silence):
                session.pinged = now
                self._write(PING)
        for look in self.keeper.on_tick:
            self.loop.call_soon(look)  # what a program's own function raises must not end this
        if self.settings.private and self.stream is not None and not session.pending:
            self.stream.hold_weakly(self)
            own = weakref.ref(self)
            self.loop.call_later(self.tick, lambda: alive._tick() if (alive := own()) else None)
        else:
            self.loop.call_later(self.tick, self._tick)

    async def close(self) -> None:
        """Ends the session: the host releases all that it holds. Calls that still wait fail."""
        try:
            until = time.monotonic() + min(GOODBYE_S, self.settings.patience)
            while self.batches.unsent() and self.stream is not None and time.monotonic() < until:
                await asyncio.sleep(0.002)
            if not self.closed:
                await self.listeners.send_all(min(GOODBYE_S, self.settings.patience))
        finally:
            await self._close()

    async def _close(self) -> None:
        if self.closed:
            return
        self.closed = True
        self.session.end()
        if self.connecting is not None:
            self.connecting.cancel()
            await asyncio.wait([self.connecting])
        self._fail(lambda call: (Unknown if call.sent else Unavailable)("%s: this manager was closed" % call))
        self.writable = True
        self.go_on()  # which tells the calls that have not been sent
        until = time.monotonic() + min(GOODBYE_S, self.settings.patience)
        while self.session.id is not None and not self.session.dismissed and time.monotonic() < until:
            await self._leave(until)
        if self.stream is not None:
            self._abort(self.stream)
            await asyncio.sleep(0)  # the loop may end now, and has to close the socket before

    async def _leave(self, until: float) -> None:
        """Says goodbye, if necessary on a new connection: the host may not have heard it on the last one."""
        stream = self.stream
        if stream is None:
            self.turn += 1
            try:
                await self._connect(self.settings.addresses[self.turn % len(self.settings.addresses)])
            except Denied:
                self.session.id = None  # it is out of reach
            await asyncio.sleep(0.01)
            return
        self._write(goodbye(self.session.last_floor))
        while self.stream is stream and not self.session.dismissed and time.monotonic() < until:
            await asyncio.sleep(0.002)
