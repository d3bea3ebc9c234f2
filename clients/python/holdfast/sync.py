"""One connection for all threads of a process.

No thread of its own reads it: of the threads that wait for answers, one reads for all. Only while somebody must hear of
something without waiting, a background thread takes part. That includes all the time at a host of a cluster, if the
program knows others."""
import contextlib
import itertools
import os
import random
import socket
import sys
import threading
import time
import weakref
from collections import deque
from typing import Any, Callable, Deque, Iterator, List, Optional, Tuple

from .backoff import backoff_pause
from .errors import Denied, HoldfastError, NotOwner, Timeout, Unavailable, Unknown
from .keeper import Keeper
from .listeners import Listeners
from .lookout import POLL_S, Lookout
from .outages import tell
from .processes import Spread, close_at_exit, connections
from .protocol import (GOODBYE_S, HANDSHAKE_S, MARK_S, PING, Call, Frames, Session, Settings, cancel, goodbye,
                       prefix_of, undo_of)
from .streams import QUIET_S, Plain, converse, readable, stream_of
from .values import Opener

READ_BYTES = 65_536  # the memory for more is mapped anew for each call, which takes 20 µs
ONE_READ = (READ_BYTES,)
MOST_HELD = 32_768  # bytes of calls that wait for a common write
TELLING: List[bytes] = []  # as Connection.pause: a callback runs
CONNECT_S = 5.0
LONGEST_PAUSE_S = 1.0  # between two attempts to reach a host
LASTS_S = 2.0  # after so long, an outage is worth a line in the program's log
ROOM_S = 0.02  # how often a thread that waits for room looks for it, and at its deadline
AT_ONCE = (False,)  # an argument of acquire
CANCEL_S = 1.0  # how long an interrupted call waits to hear whether it has run


Orphan = Tuple[int, str, str, str, int]  # the process, the prefix of a lock, what releases it, and how often


def retry_pause(tick: float, earlier: int) -> float:
    """Before the next attempt to reach a host. It is random, so that not all clients of a host return at once."""
    return backoff_pause(0.02, min(LONGEST_PAUSE_S, tick), earlier) * random.uniform(0.5, 1)


class Connection:
    """Calls a host, for all threads of this process. After a fork, the child has a connection of its own."""

    waits = True  # whether call() returns the result, as that of a pipeline does not

    def __init__(self, settings: Settings, opener: Opener, is_spare: bool = False) -> None:
        """@param is_spare: whether it is made for a signal handler, which should start no thread"""
        self.settings, self.opener, self.is_spare = settings, opener, is_spare
        self.closed = False
        self.on_lost: List[Callable[[], None]] = []  # called when what the session held is lost
        self.ident = os.urandom(8).hex()  # by which a pickled proxy finds it again
        self.manager: Callable[[], Any] = lambda: None  # a weak reference
        self.registry: Any = None  # the class of that manager
        self.has_hosted = False  # whether that manager has asked for an object of a worker
        self.spread = Spread()
        self.guests: Any = weakref.WeakValueDictionary()  # unpickled proxies, which may be of another manager
        self.listeners = Listeners(self)
        self._begin()
        connections.add(self)

    def _begin(self) -> None:
        self.session = Session(self.settings, self.opener)
        self.frames = Frames()
        self.stream: Optional[Plain] = None
        self.sending: Any = threading.RLock()  # guards the session's numbers, and what is written
        self.reading: Any = threading.RLock()  # who has it reads for all
        # Not None while the thread that reads is between two frames: in a callback, or in recv(), which fills the list
        self.pause: Optional[List[bytes]] = None
        self.is_stalled = False  # whether a signal handler waits for other threads, and so keeps them from reading
        self.spare: Optional[Connection] = None  # for calls that interrupt another one
        self.waiting: Deque[Call] = deque()  # of those who would read next
        self.dropped: Deque[Tuple[int, str]] = deque()  # objects whose last proxy has gone
        self.orphans: Deque[Orphan] = deque()  # what threads held when they ended
        self.away_since: Optional[float] = time.monotonic()  # the host has answered nothing since then
        self.tick = self.poll = self.settings.tick  # the second is that of the background thread
        self.lookout: Optional[Lookout] = None
        self.heard = 0.0
        self.probing = False  # whether calls are held back until the host has answered a ping
        self.pinging = False  # whether the background thread keeps the promise of `idle`
        self.owing = False  # whether a confirmation could not be sent
        self.attempts = 0
        self.lasted = False  # whether the program's log has the outage
        self.turn = 0  # which address is next
        self.refusal: Optional[HoldfastError] = None
        self.trouble = ""
        self.leaving = False  # whether a closed connection still says goodbye
        self.keeper = Keeper(self)
        # With this cycle, a connection whose last proxy ends with the process is still there to end its session.
        self.itself: Optional[Connection] = self
        self.told: Deque[Callable[[], None]] = deque()  # callbacks that are due

    def __del__(self) -> None:
        if self.settings.private and self.stream is not None:  # to forget such a manager is a proper way to end it
            self.stream.close()

    def forked(self) -> None:
        """In a child: the connection is the parent's. It is closed here without a word to the host."""
        stream = self.stream
        self.keeper.silence()
        self._begin()
        self.session.is_guest = self.settings.private
        self.on_lost = []
        self.listeners = Listeners(self, self.listeners.on_notice)
        if stream is not None:
            stream.close()

    # ---------------------------------------------------------------- calls

    def call(self, prefix: str, op: str, rest: str, timeout: Optional[float] = None, life: int = 0) -> Any:
        """Calls an operation and waits for its result."""
        if self.is_stalled and ',"holder":' not in rest or self._is_interrupted():
            return self._spare_for(rest).call(prefix, op, rest, timeout, life)
        call = Call(prefix, op, rest, timeout, life)
        try:
            self._start(call)
            return self._result(call)
        except BaseException:
            self._abandon(call)
            raise

    def start(self, prefix: str, op: str, rest: str, timeout: Optional[float] = None,
              callback: Optional[Callable[[Call], None]] = None, hold: bool = False) -> Call:
        """Sends a call, or leaves it to the thread that connects again.

        @param hold: whether it may wait for the next write, or for flush()"""
        self._refuse_if_interrupted()
        call = Call(prefix, op, rest, timeout)
        if callback is not None:
            call.claim, call.callback = [None], callback
            if not self.keeper.count(promises=1):
                self.keeper.count(promises=-1)
                raise RuntimeError("%s did not run: its answer needs a thread, and Python starts no more. Make this "
                                   "call before the main thread ends" % call)
        try:
            self._start(call, hold)
        except BaseException:
            if callback is not None:
                self.keeper.count(promises=-1)
            raise
        return call

    def _start(self, call: Call, hold: bool = False, may_drop: bool = True) -> None:
        if self.closed:
            raise Unavailable("this manager is closed")
        session = self.session
        if len(session.pending) >= session.lanes.most_calls and not call.errand:
            self._make_room(call)
        quiet = call.created - self.heard > QUIET_S
        if quiet:
            self._catch_up()
        with self.sending:
            frame = session.add(call)
            stream = self.stream
            if stream is not None and (not quiet and not self.probing or self._answers(stream, call.created)):
                try:
                    call.sent = call.created
                    if hold and len(stream.held) + len(frame) < MOST_HELD:
                        stream.held += frame
                    elif session.mark and call.created - session.ponged > MARK_S and not session.pinged:
                        session.pinged = call.created  # no thread of ours may be there to fetch a new mark
                        self._send(stream, PING + frame)
                    else:
                        self._send(stream, frame)
                except BaseException:  # a signal; it may not have been sent
                    stream.end()
                    raise
        if self.dropped and may_drop:
            self._drop()

    def flush(self) -> None:
        """Sends the calls that were held."""
        with self.sending:
            stream = self.stream
            if stream is not None and stream.held:
                self._send(stream, b"")

    def _catch_up(self) -> None:
        """Reads what has come while nobody waited, perhaps the end of the connection."""
        def read() -> None:
            if self.stream is not None and readable(self.stream.socket):
                self._read(self.stream)
        self._while_reading(read)

    def _answers(self, stream: Plain, now: float) -> bool:
        """Whether the host still seems to be there. After a long silence, calls wait until it has answered a ping. So
        they have not been sent if it has gone, and can go to the next host."""
        if not self.probing and now - self.heard > self._silence():
            self.session.pinged = now  # first, for the thread that reads
            self.probing = True
            self._send(stream, PING)
        return not self.probing

    def _go_on(self, stream: Plain) -> None:
        """The host has answered the ping."""
        with self.sending, _whole(stream):
            self.probing, now = False, time.monotonic()
            for call in self.session.unanswered():
                if not call.sent:
                    call.sent = now
                    self._send(stream, self.session.frame(call))

    def start_all(self, calls: List[Call]) -> None:
        """Sends several calls at once."""
        self._refuse_if_interrupted()
        if self.closed:
            raise Unavailable("this manager is closed")
        if len(self.session.pending) + len(calls) > self.session.lanes.most_calls:
            self._catch_up()
            if len(self.session.pending) + len(calls) > self.session.lanes.most_calls:
                self._start_each(calls)
                return
        now = time.monotonic()
        if now - self.heard > QUIET_S:
            self._catch_up()
        with self.sending:
            frames = b"".join(map(self.session.add, calls))
            if self.stream is not None and self._answers(self.stream, now):
                for call in calls:
                    call.sent = now
                self._send(self.stream, frames)

    def _start_each(self, calls: List[Call]) -> None:
        """Sends each call when there is room for it."""
        for at, call in enumerate(calls):
            try:
                self._start(call, hold=True, may_drop=False)  # a drop must not overtake the remaining calls
            except Timeout as error:
                call.error, call.done = error, True
            except BaseException:
                for unsent in calls[at:]:
                    if not unsent.sent:  # nobody must wait for its answer
                        self.session.settle(unsent)
                        unsent.error, unsent.done = Unavailable("%s did not run: it could not be sent" % unsent), True
                self.flush()
                raise
        self.flush()

    def _make_room(self, call: Call) -> None:
        """Blocks until the host has room for this call."""
        def step() -> None:
            stream = self.stream
            if self.session.lanes.has_room(call):
                return  # the thread that read before has made it
            has_time = call.deadline is None or call.deadline - time.monotonic() > self.tick  # a read may take a tick
            if has_time or stream is None or self.told or self.probing or readable(stream.socket, ROOM_S):
                self._step(call.deadline)
            elif not self._quiet():
                self._broken(stream)
        while not self.session.lanes.has_room(call):
            why = self.session.crowded_out(call)
            if why is not None:
                raise why
            self.flush()
            self._while_reading(step, ROOM_S)
        if self.closed:
            raise Unavailable("this manager is closed")

    def _send(self, stream: Plain, data: bytes) -> bool:
        """Writes all of it. If that is impossible, the thread that reads finds out, and sends the call again."""
        whole = False
        try:
            if stream.held:
                data, stream.held = stream.held + data, b""
            try:
                sent = stream.send(data)
            except BlockingIOError:
                sent = 0
            while sent < len(data):
                sent += self._send_slowly(stream, memoryview(data)[sent:])  # no copies of a long frame
            whole = True
        except OSError:
            pass
        finally:
            if not whole:
                stream.end()
        return whole

    def _send_slowly(self, stream: Plain, data: memoryview) -> int:
        """The host may read nothing because we do not, so somebody has to read."""
        self._catch_up()
        if self.stream is not stream:
            raise ConnectionError
        try:
            sent = stream.send(data)
            self.heard = time.monotonic()  # it reads: a long frame may take longer than a host may be silent
            return sent
        except BlockingIOError:
            if time.monotonic() - self.heard > self._silence():
                raise ConnectionError from None
            return 0

    def result(self, call: Call) -> Any:
        """Waits for the result of a call that was started."""
        self._refuse_if_interrupted()
        try:
            return self._result(call)
        except BaseException:
            self._abandon(call)
            raise

    def _result(self, call: Call) -> Any:
        if not call.done and not self._read_for(call, None):
            self._wait(call, None)
        session = self.session
        if call.error is not None:
            session.settle(call)
            call.over = True
            error, call.error = call.error, None
            try:
                raise error
            finally:
                del error  # whose traceback has this frame: it should end when it was handled
        value = session.result(call)  # if it cannot be opened here, the call is undone
        if "confirm" in call.body:
            self._confirm(call)
        return value

    def _confirm(self, call: Call) -> None:
        """Tells the host that the program has what this call took. Otherwise the host would put it back if the program
        died now."""
        with self.sending:
            data = self.session.confirmation(call)
            if data and (self.stream is None or not self._send(self.stream, data)) and not self.owing:
                self.keeper.count(promises=1)  # until there is a connection
                self.owing = True

    # ---------------------------------------------------------------- calls within calls

    def _is_interrupted(self) -> bool:
        """Whether this thread is in the middle of a frame. Then the caller is a signal handler, a finalizer or a
        handler of the log, and the connection cannot go on before it has returned."""
        if self.sending._is_owned() or self.keeper.lock._is_owned():
            return True
        if not self.reading._is_owned() or self.pause is TELLING:
            return False
        return self.pause != [] or self.stream is None or not self.stream.waits

    @contextlib.contextmanager
    def leaving_to_others(self) -> Iterator[None]:
        """For a wait for other threads. If it has interrupted the thread that reads, they use the spare connection."""
        self.is_stalled = self.reading._is_owned() or self._is_interrupted()
        try:
            yield
        finally:
            self.is_stalled = False

    def _refuse_if_interrupted(self) -> None:
        if self._is_interrupted():
            raise RuntimeError("this call did not run: a signal handler or finalizer has interrupted another call of "
                               "the manager. There, use no lock, pipeline or pool; set an Event, and act on it outside")

    def _spare_for(self, rest: str) -> "Connection":
        """Another connection. It has a session of its own, so it is of no use for locks."""
        if self.closed:
            raise Unavailable("this manager is closed")
        if ',"holder":' in rest:
            self._refuse_if_interrupted()
        if self.spare is None:
            self.spare = Connection(self.settings._replace(idle=None), self.opener, is_spare=True)
        return self.spare

    def _end_pause(self, pause: Optional[List[bytes]]) -> None:
        """A signal handler has read in place of its thread, perhaps the answer for which that goes on to wait."""
        if pause is not TELLING and not self.session.pinged:
            self._ping_now()

    # ---------------------------------------------------------------- who reads

    def _wait(self, call: Call, until: Optional[float]) -> None:
        while not call.done:
            if not self._read_for(call, until):
                wake = call.wake = threading.Lock()
                wake.acquire()
                self.waiting.append(call)
                if not call.done and not self._read_for(call, until):  # who read may have gone before it saw this call
                    wake.acquire(timeout=self.tick)
                    self._look(call)
            if until is not None and time.monotonic() > until:
                return

    def _read_for(self, call: Call, until: Optional[float]) -> bool:
        """Reads for all threads until this call is answered. @return false if another thread reads"""
        taken: List[bool] = []
        pause = None
        try:
            taken.extend(map(self.reading.acquire, AT_ONCE))  # as _take does
            if not taken[0]:
                return False
            pause, self.pause = self.pause, None
            while not call.done:
                if self.stream is None or self.told or self.probing:
                    self._step(call.deadline)
                else:  # as _step would
                    self._read(self.stream)
                    if self.told:
                        self._tell()
                if not call.done:
                    self._look(call)
                if until is not None and time.monotonic() > until:
                    break
            if pause is not None:
                self._end_pause(pause)
            return True
        finally:
            if True in taken:
                self.pause = pause
                self.reading.release()
                if self.waiting:
                    self._next()

    def _while_reading(self, work: Callable[[], None], timeout: float = 0) -> bool:
        """Does this as the thread that reads. @return false if another thread does not make room for it in time"""
        taken: List[bool] = []
        pause = None
        try:
            if not _take(self.reading, taken, timeout):
                return False
            pause, self.pause = self.pause, None
            work()
            if pause is not None:
                self._end_pause(pause)
            return True
        finally:
            if True in taken:
                self.pause = pause
                self.reading.release()
                if self.waiting:
                    self._next()

    def _next(self) -> None:
        """Another thread that waits has to read now."""
        while self.waiting:
            try:
                call = self.waiting.popleft()
            except IndexError:
                return
            if not call.done:
                _release(call.wake)
                if not call.over:  # else perhaps nobody waits for it
                    return

    def _look(self, call: Call) -> None:
        """@raises HoldfastError: when it is no use to wait any longer"""
        if not call.done and (call.deadline is not None or self.away_since is not None):
            why: Optional[HoldfastError] = self.refusal or self.session.overdue(call, self.away_since)
            if why is not None:
                self.session.settle(call)
                call.over = True
                raise type(why)(*why.args)  # one for each thread

    def _step(self, deadline: Optional[float] = None) -> None:
        """Reads once, or tries to connect. By the thread that has `reading`."""
        if self.told:
            self._tell()
            return
        stream = self.stream
        if stream is None:
            self._connect(deadline)
        elif self.probing and not self.session.pinged and not self.session.is_given_up:
            self._go_on(stream)
        else:
            self._read(stream)
        if self.told:
            self._tell()

    def _tell(self) -> None:
        while self.told:
            try:
                told = self.told.popleft()
                self.pause = TELLING
                told()
            except Exception:  # a callback's own; the thread is needed by others
                sys.excepthook(*sys.exc_info())
            finally:
                self.pause = None

    def _read(self, stream: Plain) -> None:
        whole = False  # what was received and not handled is lost, for example by a KeyboardInterrupt
        try:
            got: List[bytes] = []
            try:
                self.pause = got
                got.extend(map(stream.recv, ONE_READ))  # in one step: no signal handler runs between the two
            except (BlockingIOError, TimeoutError):
                self.pause = None
                whole = self._quiet()
                return
            except OSError:
                return
            finally:
                self.pause = None
            data = got[0]
            if data:
                self.heard = time.monotonic()
                for frame in self.frames.feed(data):
                    call = self.session.answered(frame)
                    if call is not None:
                        self._answered(call)
                    if self.away_since is not None:
                        self._is_back()
                whole = True
        except (ValueError, KeyError, TypeError, HoldfastError) as error:
            self.trouble = str(error)
        finally:
            if not whole:
                self._broken(stream)

    def _answered(self, call: Call) -> None:
        call.done = True
        if call.wake is not None:
            _release(call.wake)
        if call.callback is not None:
            self.told.append(lambda: self._called_back(call))

    def _called_back(self, call: Call) -> None:
        try:
            call.claim.pop()
        except IndexError:
            return  # it was told already
        try:
            call.callback(call)
        finally:
            self.keeper.count(promises=-1)

    def _quiet(self) -> bool:
        """Nothing came for a while. @return whether the connection still looks alive"""
        self._ping()
        return time.monotonic() - max(self.heard, self.session.pinged) < self._silence()

    def _ping(self) -> None:
        if self.session.should_ping(self._silence()):
            self._ping_now()

    def _ping_now(self) -> None:
        """Unless something else is being sent."""
        taken: List[bool] = []
        try:
            if not self.sending._is_owned() and _take(self.sending, taken) and self.stream is not None:
                self.session.pinged = time.monotonic()
                self._send(self.stream, PING)
        finally:
            if True in taken:
                self.sending.release()

    def _silence(self) -> float:
        """After so long without a sign of life the connection is given up."""
        return max(4 * self.tick, self.settings.lease / 2)

    # ---------------------------------------------------------------- connections

    def open(self, wait: float = 0) -> None:
        """Connects for the first time. @param wait: how long to try again while no address answers

        @raises HoldfastError: when no address answers, or the key is wrong"""
        since = time.monotonic()
        with self.reading:
            for earlier in itertools.count():
                self.away_since = time.monotonic()  # the wait is not part of a later outage
                for _ in self.settings.addresses:
                    if self.stream is None:
                        self.attempts = 0
                        self._connect()
                    if self.refusal is not None:
                        raise self.refusal
                if self.stream is not None:
                    return
                time.sleep(min(self.session.time_left(since, wait, self.trouble), retry_pause(self.tick, earlier)))

    def _is_back(self) -> None:
        """The host answers, also after an outage."""
        if self.lasted:
            tell("%s answers again", self.settings)
        self.away_since, self.attempts, self.lasted = None, 0, False

    def _broken(self, stream: Plain) -> None:
        if self.stream is stream:
            self.probing = False
            if self.away_since is None:
                self.away_since = time.monotonic()
            self.stream = None
            self.frames = Frames()
            stream.end()
            stream.close()

    def give_up_session(self, ident: str) -> None:
        """Continues in another session. The cluster ends this one when its lease has passed."""
        self.session.given_up, self.trouble = ident, "it reaches no leader"
        self._leave_given_up()

    def _leave_given_up(self) -> None:
        stream = self.stream
        if stream is not None and self.session.is_given_up:
            self.probing = True  # further calls wait for the next session
            stream.end()

    def _connect(self, deadline: Optional[float] = None) -> None:
        """Tries one address, after a pause if others have failed. @param deadline: of the call that waits for it"""
        if self.attempts >= len(self.settings.addresses):
            time.sleep(retry_pause(self.tick, self.attempts - 1))
        if self.closed and not self.leaving:
            return
        self.attempts += 1
        if not self.lasted and time.monotonic() - (self.away_since or 0) > LASTS_S and self.session.is_outage_news():
            self.lasted = True
            tell("%s does not answer (%s); calls wait for up to %g s", self.settings, self.trouble or "no connection",
                 self.settings.patience)
        if self.keeper.holds > 0 and self.session.id is not None and self.session.may_have_ended():
            self.session.doubt()
            self.told.extend(self.on_lost)
        had_session = self.session.id is not None
        address = self.settings.addresses[self.turn % len(self.settings.addresses)]
        self.turn += 1
        made = None
        longest = HANDSHAKE_S if deadline is None else min(HANDSHAKE_S, max(self.tick, deadline - time.monotonic()))
        try:
            made = socket.create_connection(address, min(CONNECT_S, longest))
            if self.settings.tls is not None:
                made = self.settings.tls.wrap_socket(made, server_hostname=address[0])
            made.settimeout(min(longest, max(self.settings.patience, self.tick)))
            resumed = converse(made, self.session.handshake())
        except Denied as error:
            self.refusal = error
            if made is not None:
                made.close()
            return
        except (OSError, EOFError, ValueError, KeyError, TypeError, HoldfastError) as error:
            self.trouble = self.session.trouble_of(error)
            if made is not None:
                made.close()
            return
        except BaseException:
            if made is not None:
                made.close()
            raise
        self.lookout = None if self.is_spare or self.closed else Lookout.of(self.session, address)
        self.poll = self.tick if self.lookout is None else min(self.tick, POLL_S)
        self._connected(stream_of(made, self.tick, self.settings.tls is not None), resumed)
        close_at_exit()
        if not resumed and self.session.begun > 1 and not self.closed:
            tell("%s no longer has the session of this program; what the program held is lost", self.settings)
            if had_session:  # otherwise they know it already
                self.told.extend(self.on_lost)
        if self.closed and not self.leaving and self.stream is not None:  # meanwhile, by another thread
            self._broken(self.stream)

    def _connected(self, stream: Plain, resumed: bool) -> None:
        lost: List[Call] = []
        with self.sending, _whole(stream):
            lost = self.session.connected(resumed)
            self.heard = time.monotonic()
            self.refusal, self.session.host_has_ended = None, False
            self.frames.longest = self.session.longest_answer
            self.stream = stream
            # that it answers counts, not that it has accepted the connection
            self._send(stream, PING + self.session.unheard_again())
            for call in self.session.unanswered():
                if not call.done:
                    frame = self.session.again(call)
                    call.sent = time.monotonic()
                    self._send(stream, frame)
            owed, self.owing = self.owing, False
        for call in lost:
            self._answered(call)
        if owed:
            self.keeper.count(promises=-1)
        if self.settings.idle is not None and not self.pinging:
            self.pinging = True
            self.keeper.count(holds=1)
        self.keeper.watches = self.lookout is not None
        if self.keeper.watches:
            self.keeper.count()

    # ---------------------------------------------------------------- calls that nobody waits for any longer

    def _abandon(self, call: Call) -> None:
        """Nobody gets the result: the program was interrupted, or cannot open it. If the call takes effect all the
        same, that is undone. Waits for a moment, and leaves the rest to the background."""
        if call.over:
            return
        call.over = call.errand = True
        with self.sending:
            if not call.done and not call.sent:
                self.session.settle(call)
                return
        until = time.monotonic() + CANCEL_S
        if not call.done:
            self.cancel(call)
            self._wait_or_leave(call, until, self._undo_late)
        if call.done:
            undoing = self._undo(call)
            if undoing is not None:
                self._wait_or_leave(undoing, until, lambda _: self.session.settle(call))

    def take_back(self, call: Call) -> None:
        """As _abandon, but leaves all to the background: for many calls at once."""
        if call.over:
            return
        with self.sending:
            if not call.done and not call.sent:
                call.over = True
                self.session.settle(call)
                return
        self.cancel(call)
        self.see_through(call, self._undo_late)

    def _wait_or_leave(self, call: Call, until: float, told: Callable[[Call], None]) -> None:
        """Waits for the answer of a call, and leaves it to the background if it comes too late."""
        try:
            self._wait(call, until)
        except HoldfastError:
            return  # the host no longer lets this program in
        except BaseException:
            self.see_through(call, told)
            raise
        if not call.done:
            self.see_through(call, told)

    def cancel(self, call: Call) -> None:
        """Asks the host to cancel a call. The call itself says whether that was in time."""
        call.abandoned = True  # if there is no connection now, the next one hears of it
        if self._is_interrupted():
            if self.stream is not None:
                self.stream.end()
            return
        with self.sending:
            if self.stream is not None and not call.done:
                self._send(self.stream, cancel(call))

    def _undo(self, call: Call) -> Optional[Call]:
        """Begins to undo a call that was answered. @return the call that does it, if there is something to undo"""
        undone = None if call.error is not None or self.closed else undo_of(call, self.session)
        if undone is None:
            self.session.settle(call)
            return None
        undoing = Call(call.prefix, undone[0], undone[1], None, call.life)
        undoing.errand = True
        with self.sending:
            frame = self.session.add(undoing)
            if self.stream is not None and not self.probing:
                undoing.sent = undoing.created
                self._send(self.stream, frame)
        return undoing

    def _undo_late(self, call: Call) -> None:
        undoing = self._undo(call)
        if undoing is not None:
            self.see_through(undoing, lambda _: self.session.settle(call))

    def see_through(self, call: Call, told: Callable[[Call], None]) -> None:
        """Has a call repeated in the background until it is answered, or its session ends."""
        self.keeper.count(promises=1)
        call.errand = call.over = True
        call.claim, call.callback = [None], told
        if call.done:  # perhaps before it had the callback
            self.told.append(lambda: self._called_back(call))

    def release(self, prefix: str, op: str, rest: str, life: int, owned: bool) -> None:
        """Gives back a lock. If the host does not answer, that goes on in the background.

        @raises NotOwner: when the program had lost it before"""
        self._refuse_if_interrupted()
        session, call = self.session, Call(prefix, op, rest, None, life)
        call.errand = True
        ident, late = session.id, session.id is None or session.may_have_ended()
        self._start(call)
        self._wait_or_leave(call, call.created + self.settings.patience, lambda call: None)
        if call.done and call.error is not None:
            if not owned or session.id == ident:
                raise call.error
            if late or not session.ran_out:
                raise NotOwner("%s: the program had lost it before, with its session" % call)

    def free_soon(self, orphan: "Orphan") -> None:
        """Releases what a thread held that has ended."""
        self.orphans.append(orphan)

    def _free(self) -> None:
        while self.orphans:
            pid, prefix, op, rest, count = self.orphans.popleft()
            if pid == os.getpid():
                self._free_one(prefix, op, rest, count)

    def _free_one(self, prefix: str, op: str, rest: str, count: int) -> None:
        def free(described: Call) -> None:
            if described.error is None and self.session.value(described.body)["options"].get("owned", True):
                tell("a thread ended while it held '%s', which is free again", described.name)
                for _ in range(count):
                    self.see_through(self.start(prefix, op, rest), lambda call: None)
            self.keeper.count(holds=-count)
        self.start(prefix, "describe", '"', None, free).errand = True

    def drop_soon(self, name: str) -> None:
        """Drops an object that nobody needs. May be called by the garbage collector, at any moment on any thread."""
        self.dropped.append((os.getpid(), name))

    def _drop(self) -> None:
        calls = []
        while self.dropped:
            try:
                pid, name = self.dropped.popleft()
            except IndexError:
                break  # another thread was faster
            if pid == os.getpid():
                calls.append(Call(prefix_of(name), "drop", '"', None))
        self.start_all(calls)

    # ---------------------------------------------------------------- for the background thread

    def attend(self) -> None:
        """Reads for callbacks, or only sees to it that the connection lives."""
        self._free()
        self._leave_given_up()  # another thread may have been resuming it
        promised = self.keeper.promises > 0
        patience = self.poll if promised else 0

        def read() -> None:
            stream = self.stream
            if stream is None or self.told or self.probing or readable(
                    stream.socket, patience, *self.keeper.alarm[:1]):
                self._step()
            elif not self._quiet():
                self._broken(stream)
            if promised and self.away_since is not None:
                self._give_up()
        if not self._while_reading(read, patience) or self.session.node:
            self._ping()
        self._look_out()

    def _look_out(self) -> None:
        """Ends the connection if there is a better host. That wakes a thread that reads or writes, which goes there."""
        stream, lookout = self.stream, self.lookout
        if stream is None or lookout is None or self.closed:
            return
        better = lookout.better(self.heard)
        if better is not None:
            self.turn, self.trouble = self.settings.addresses.index(better), "it is cut off from its cluster"
            stream.end()
        elif not self.probing and lookout.should_ping():
            self._ping_now()

    def _give_up(self) -> None:
        """Of calls with a callback, those that have waited for too long."""
        for call in self.session.unanswered():
            if call.callback is not None:
                try:
                    self._look(call)
                except HoldfastError as error:
                    call.error = error
                    self._answered(call)

    # ---------------------------------------------------------------- the end

    def close(self) -> None:
        """Ends the session: the host releases all that it holds. Calls that still wait fail."""
        if self.closed:
            return
        self.closed = True
        if self.spare is not None:
            self.spare.close()
        interrupted = self._is_interrupted()
        with contextlib.nullcontext() if interrupted else self.sending:
            self.session.end()
        unanswered = self.session.unanswered()
        for call in unanswered:
            self.session.settle(call)
            call.error = (Unknown if call.sent else Unavailable)("%s: this manager was closed" % call)
            self._answered(call)
        if interrupted:
            self._leave_elsewhere()
            return
        if any(call.op in ("$events", "facts") for call in unanswered):
            self._ping_now()  # wakes a listener's thread, which would go on reading until its next tick
        until = time.monotonic() + min(GOODBYE_S, self.settings.patience)

        def leave() -> None:
            self.leaving = True
            session = self.session
            while (session.id is not None and not session.dismissed and not session.host_has_ended
                   and time.monotonic() < until):
                self._leave(until)
        try:
            self._while_reading(leave, GOODBYE_S)
        finally:
            self.leaving = False
        stream = self.stream
        if stream is not None:
            self._broken(stream)

    def _leave_elsewhere(self) -> None:
        """Has another connection take over the session, and end it."""
        other = Connection(self.settings._replace(idle=None), self.opener)
        other.session.take_over(self.session)
        other.close()
        if self.stream is not None:
            self.stream.end()

    def _leave(self, until: float) -> None:
        """Says goodbye, if necessary on a new connection: the host may not have heard it on the last one."""
        stream = self.stream
        if stream is None:
            self._connect()
            return
        with self.sending:
            self._send(stream, goodbye(self.session.last_floor))
        while self.stream is stream and not self.session.dismissed and time.monotonic() < until:
            self._read(stream)


@contextlib.contextmanager
def _whole(stream: Plain) -> Iterator[None]:
    """Ends the connection if a signal interrupts the program here: nobody could know what was sent."""
    try:
        yield
    except BaseException:
        stream.end()
        raise


def _take(lock: Any, taken: List[bool], timeout: float = 0) -> bool:
    """Acquires a lock if that is possible in time, and notes whether it has, in one step.

    A signal handler may raise an exception right after `acquire`. Then nobody would release the lock, and all others
    would wait for ever."""
    taken.extend(map(lock.acquire, (timeout > 0,), (timeout or -1,)))
    return taken[0]


def _release(wake: Any) -> None:
    try:
        wake.release()
    except RuntimeError:
        pass  # it was woken already
