"""The protocol of a Holdfast bridge without any I/O: frames, the handshake, numbered calls and their repetition.

`sync` and `aio` move the bytes. See docs/bridge-protocol.md for the protocol itself."""
import base64
import contextlib
import hashlib
import hmac
import io
import json
import os
import re
import sys
import time
from collections import deque
from typing import Any, Deque, Dict, Generator, Iterable, Iterator, List, NamedTuple, Optional, Sequence, Tuple, Union

from .errors import (BY_CODE, BadArguments, Denied, Failed, HoldfastError, NoSuchObject, ObjectGone, Replaced, Timeout,
                     TooLarge, Unavailable, Unknown, add_attributes, error_of)
from .keys import is_of_private_host
from .lanes import Lanes
from .raised import as_raised
from .replacements import ENDING, Replacements
from .times import in_own_units
from .traces import API as TRACING, trace_fields
from .unreadable import Unopened
from .values import SHORTEST_TAIL, Opener, WithPickle, from_json, in_base64, pickle_in
from .versions import OF_CLIENT, require_recent_host

Address = Tuple[str, int]
DEFAULT_PORT = 7870
LONGEST_FRAME = 16 << 20  # until the host says what it takes
LONG_BYTES = 1 << 20  # a longer frame is converted without a further copy of the whole
MOST_BEHIND = 1_000  # answers that the host remembers because an earlier call still waits
MOST_OPEN = 1_000
HANDSHAKE_S = 10.0
MARK_S = 2.0  # how old the mark of the log may get while calls are made
TICK_S = 1.0  # how often a client looks at the time
GOODBYE_S = 2.0  # how long to try to end the session, so that the host releases at once what it holds
GOODBYE = "-3"  # the reply address

WRONG_PORT = ("this is the port for %s. holdfast.Manager needs the one that 'holdfast serve' prints as \"bridge\", "
              "7870 by default")
NO_SESSION = ". In a cluster, a session needs the leader, or that of partition 0; see 'holdfast cluster status'"

_scan: Any = getattr(json.JSONDecoder(), "scan_once")  # without a look for white space
_json = json.JSONEncoder(separators=(",", ":")).encode
_DONE = re.compile(rb'\0\0\0.{"type":"message","address":"(\d+)","headers":{},"body":{"result":null},"send":true}',
                   re.DOTALL).fullmatch  # the answer of most writes
PING = b'\x00\x00\x00\x0f{"type":"ping"}'


class Settings(NamedTuple):
    """How to reach a host, and how patient to be. Times are in seconds."""

    addresses: Tuple[Address, ...]
    key: bytes
    user: Optional[str] = None
    tls: Any = None  # an ssl.SSLContext
    lease: float = 10.0
    patience: float = 30.0
    instances: bool = False
    private: bool = False  # whether the host belongs to this program
    name: str = ""
    idle: Optional[float] = None  # how long the program promises to be silent at most

    @property
    def tick(self) -> float:
        """How often to look at the time."""
        return max(0.05, min(TICK_S, self.lease / 8, (self.idle or self.lease) / 4))

    def __str__(self) -> str:
        return ", ".join("%s:%d" % address for address in self.addresses)

    def __repr__(self) -> str:  # without the key
        return "Settings(%s)" % (self,)


def addresses_of(given: Union[str, Address, Sequence[Union[str, Address]]]) -> Tuple[Address, ...]:
    """Reads "host:7870", "host", ("host", 7870), or several of these in a list or with commas between them."""
    if isinstance(given, str) and "," in given:
        given = [one.strip() for one in given.split(",") if one.strip()]
    if isinstance(given, str):
        host, colon, port = given.rpartition(":")
        if not colon or given.endswith("]"):
            host, port = given, str(DEFAULT_PORT)
        if not port.isdigit():
            raise ValueError("an address is HOST:PORT, not '%s'" % given)
        return (host.strip("[]"), int(port)),
    if len(given) == 2 and isinstance(given[1], int):
        return (str(given[0]), given[1]),
    found = tuple(each for one in given for each in addresses_of(one))  # type: ignore[arg-type]
    if not found:
        raise ValueError("a manager needs at least one address")
    return found


class Call:
    """A call that is under way, or was."""

    # what most calls never have is set for them all together
    number = 0
    sent = 0.0  # when it was last; 0 if it never was
    done = False  # whether it was answered
    abandoned = False  # whether the host should cancel it
    bound = False  # whether it was repeated, and so means the object that it was first sent to
    errand = False  # whether it is repeated, however long that takes, until it is answered or the session ends
    over = False  # whether the program has its outcome, or gave up
    stays_leased = False  # whether it has leased items that cannot be opened
    objects: Tuple[str, ...] = ()  # of a batch over several objects: their prefixes
    body: Any = None
    error: Optional[BaseException] = None
    wake: Any = None
    callback: Any = None
    claim: Any = None  # a list with one item, which belongs to the thread that runs the callback

    def __init__(self, prefix: str, op: str, rest: str, timeout: Optional[float], life: int = 0) -> None:
        """@param life: the incarnation of the object that has the name now; 0 if that is unknown"""
        if TRACING in sys.modules:
            rest += trace_fields()
        self.prefix, self.op, self.rest, self.life = prefix, op, rest, life
        self.created = time.monotonic()
        self.deadline = None if timeout is None else self.created + timeout

    @property
    def size(self) -> int:
        """About the bytes of its arguments."""
        return len(self.rest) + (len(self.rest.pickle) if isinstance(self.rest, WithPickle) else 0)

    @property
    def name(self) -> str:
        """Of the object."""
        return self.prefix[len(SEND):].partition('"')[0].replace("holdfast.object.", "", 1)

    @property
    def plain_name(self) -> str:
        """The same without the escapes of JSON."""
        address: str = _scan(self.prefix, len(SEND) - 1)[0]
        return address.replace("holdfast.object.", "", 1)

    def __str__(self) -> str:
        return "%s() on %s" % (self.op, self.prefix[len(SEND):].partition('"')[0])


SEND = '{"type":"send","address":"'
REPLY_TO = '","replyAddress":"'
INCARNATION = ',"incarnation":'  # a field of a call. Arguments do not contain this, because their quotes are escaped
# Another field. Its space tells it from a key of the same name among the arguments, which are written without spaces.
IDEMPOTENCY_KEY = ', "idempotency_key":'
SEVERAL = -1  # the life of a batch whose calls have the incarnations of their objects


def prefix_of(name: Optional[str]) -> str:
    """The beginning of the frames for this object; None for the host."""
    address = "holdfast.objects" if name is None else "holdfast.object." + _json(name)[1:-1]
    return SEND + address + REPLY_TO


def framed(*texts: str) -> bytes:
    if sum(map(len, texts)) <= LONG_BYTES:
        data = "".join(texts).encode()
        return len(data).to_bytes(4, "big") + data
    out = io.BytesIO()
    out.seek(4)
    length = sum(out.write(text[at:at + LONG_BYTES].encode())
                 for text in texts for at in range(0, len(text), LONG_BYTES))
    out.seek(0)
    out.write(min(length, 0xffff_ffff).to_bytes(4, "big"))  # the caller refuses a longer one
    return out.getvalue()


def _with_tail(text: str, tail: bytes) -> bytes:
    data = text.encode()
    length = min(len(data) + 1 + len(tail), 0xffff_ffff)  # the caller refuses a longer one
    return b"".join((length.to_bytes(4, "big"), data, b"\0", tail))


def cancel(call: Call) -> bytes:
    return framed('%sholdfast.cancel","body":{"call":%d}}' % (SEND, call.number))


def received(number: int) -> bytes:
    """Confirms that the program gets what this call took out of an object."""
    return framed('%sholdfast.received","body":{"call":%d}}' % (SEND, number))


def goodbye(floor: int) -> bytes:
    """Ends the session. The program has received the answers of all calls below the floor."""
    return framed('%sholdfast.auth%s%s","body":{"op":"close","floor":%d}}' % (SEND, REPLY_TO, GOODBYE, floor))


def _auth(number: int, body: Dict[str, Any]) -> bytes:
    return framed('%sholdfast.auth%s-%d","body":%s}' % (SEND, REPLY_TO, number, _json(body)))


def _proof(key: bytes, label: bytes, challenge: bytes, nonce: bytes) -> bytes:
    return hmac.new(key, label + challenge + nonce, hashlib.sha256).digest()


class Frames:
    """Cuts what a connection receives into frames."""

    def __init__(self) -> None:
        self.rest = bytearray()  # the beginning of the next frame
        self.needed = 0  # bytes of that frame, if its length has come
        self.longest = 2 * LONGEST_FRAME

    def feed(self, data: bytes) -> Iterable[Dict[str, Any]]:
        """@raises ValueError: when it is no frame"""
        done = None if self.rest else _DONE(data)
        if done is not None and data[3] == len(data) - 4:  # parsing takes a tenth of such a call's time
            return {"address": done[1].decode(), "body": {"result": None}},
        return self._cut(data)

    def _cut(self, data: Union[bytes, bytearray]) -> Iterator[Dict[str, Any]]:
        if self.rest:
            self.rest += data
            if len(self.rest) < self.needed:
                return
            data, self.rest, self.needed = self.rest, bytearray(), 0
        at, size = 0, len(data)
        try:
            while size - at >= 4:
                length = int.from_bytes(data[at:at + 4], "big")
                if length > self.longest:
                    raise ValueError(WRONG_PORT % "HTTP" if data[at:at + 4] == b"HTTP"
                                     else "a frame of %d bytes" % length)
                begin, end = at + 4, at + 4 + length
                if end > size:
                    self.needed = end - at
                    break
                at = end
                zero = data.find(0, begin, end) if length > SHORTEST_TAIL else -1
                try:
                    if zero >= 0:
                        text = data[begin:zero].decode()
                        tail = bytes(memoryview(data)[zero + 1:end])
                        data, at, size = data[end:], 0, size - end
                    elif length <= LONG_BYTES:
                        text = data[begin:end].decode()
                    else:  # so that it is in memory only twice
                        text = str(memoryview(data)[begin:end], "utf-8")
                        data, at, size = data[end:], 0, size - end
                    frame, read = _scan(text, 0)
                except (StopIteration, ValueError) as error:
                    raise ValueError(WRONG_PORT % "multiprocessing.managers" if data[begin:begin + 11] == b"#CHALLENGE#"
                                     else "a frame that is no JSON") from error
                del text
                if read == 0 or not isinstance(frame, dict):
                    raise ValueError("a frame that is no JSON object")
                if zero >= 0:
                    if not isinstance(frame.get("body"), dict):
                        raise ValueError("a frame with a tail that is no answer")
                    frame["body"]["pickle"] = tail
                    del tail
                yield frame
        finally:
            if at < size:
                self.rest += data[at:]


class Session:
    """A client's session with a host, over one connection after another.

    Calls are numbered, so that they can be sent again after a broken connection and still run at most once. Not
    thread-safe, except `answered`."""

    def __init__(self, settings: Settings, opener: Opener) -> None:
        self.settings, self.opener = settings, opener
        self.unopened = Unopened(opener)
        self.replacements = Replacements()
        self.pending: Dict[int, Call] = {}  # the unanswered calls by number, the oldest first
        self.kept: Dict[int, Call] = {}  # those whose answer the program does not have yet, but the host can take back
        self.last = 0  # the number of the latest call
        self.floor = 1  # all calls below it are answered, except those in `behind`
        self.behind: List[int] = []
        self.behind_is_stale = False  # whether one of them may have ended
        self.open_field = ""  # `behind` as every call carries it; empty if it has to be written again
        self.lanes = Lanes(self.pending)
        self.unheard: Deque[Tuple[int, int]] = deque()  # these confirmations may be lost, sent after call number …
        self.id: Optional[str] = None
        self.ran_out = False  # whether the last one ended with its lease; otherwise its host has lost it
        self.begun = 0  # how many sessions this program has had: when one is lost, the next begins
        self.secret = b""
        self.awaits_welcome = False  # whether the host has greeted, and has not answered the proof
        self.lasting_trouble = ""  # why an attempt has failed, if waiting for the host would not help
        self.node = ""  # the id of the host in its cluster; empty if it has none
        self.mark: Optional[str] = None  # how far the host's log has reached, which the next handshake shows
        self.misses_leader = False  # whether its last pong said so
        self.led = 0.0  # the host reached a leader at this time
        self.ponged = 0.0  # when the host last said whether it does
        self.given_up: Optional[str] = None  # the id of a session whose holders were told that it is lost
        self.most_bytes = LONGEST_FRAME
        self.is_binary = False  # whether the host reads a pickle behind the JSON of a frame
        self.confirmed = 0.0  # the host had the session at this time, as far as we know
        self.doubted = False  # whether holders were told that the lease may have run out since then
        self.pinged = 0.0  # when the ping was sent that is not answered; 0 if there is none
        self.over = False  # whether the program ends it
        self.last_floor = 1  # which it says with its goodbye
        self.dismissed = False  # whether the host has answered the goodbye
        self.is_guest = False  # whether it serves proxies of a private host whose manager is in another process
        self.host_has_ended = False  # whether a private host has stopped listening: it never comes back

    @property
    def longest_answer(self) -> int:
        """What is longer than this is no frame of the host."""
        return max(2 * LONGEST_FRAME, self.most_bytes)

    @property
    def is_given_up(self) -> bool:
        """Whether the next connection must begin another session."""
        return self.id is not None and self.id == self.given_up

    # ---------------------------------------------------------------- calls

    def add(self, call: Call) -> bytes:
        """Gives the call its number. @return its frame"""
        self.last = call.number = self.last + 1
        self.pending[call.number] = call
        try:
            if self.lanes.counted:
                self.lanes.sent(call)
            if call.op in ENDING:
                self.replacements.called(call.plain_name, call.op)
            return self.frame(call)
        except BaseException:
            self.settle(call)
            raise

    def frame(self, call: Call) -> bytes:
        number, floor, pending, kept = call.number, self.floor, self.pending, self.kept
        if self.behind_is_stale:
            self.behind_is_stale, self.open_field = False, ""
            self.behind = [each for each in self.behind if each in pending or each in kept]
        while floor < self.last:
            if floor in pending or floor in kept:
                answers = self.last - floor + 1 - len(pending)  # that the host has to keep because of this one
                if answers <= MOST_BEHIND or len(self.behind) >= MOST_OPEN:
                    break
                self.behind_is_stale, self.open_field = True, ""  # another thread may just be reading its answer
                self.behind.append(floor)
            floor += 1
        self.floor = floor
        if not self.behind and call.deadline is None and type(call.rest) is str and len(call.rest) <= LONG_BYTES:
            digits = repr(number)
            data = (f'{call.prefix}{digits}","body":{{"op":"{call.op}{call.rest},'
                    f'"call":{digits},"floor":{digits if floor == number else floor}}}}}').encode()
            if len(data) <= self.most_bytes:
                return len(data).to_bytes(4, "big") + data
        extra = ""
        if self.behind and number >= floor:
            extra = self.open_field = self.open_field or ',"open":%s' % _json(self.behind)
        elif self.behind:
            older = [each for each in self.behind if each < number]
            extra = ',"open":%s' % _json(older) if older else ""
        if call.deadline is not None:
            extra += ',"timeout":%d' % max(0, (call.deadline - time.monotonic()) * 1000)
        head, rest = '%s%d","body":{"op":"%s' % (call.prefix, number, call.op), call.rest
        end = ',"call":%d,"floor":%d%s}}' % (number, min(floor, number), extra)
        if not isinstance(rest, WithPickle):
            data = framed(head, rest, end)
        elif self.is_binary:
            data = _with_tail(head + rest + end, rest.pickle)
        else:
            before, field, after = rest.partition('"args":"')
            data = framed(head, before, field, in_base64(rest.pickle), after, end)
        if len(data) - 4 > self.most_bytes:
            raise TooLarge("%s did not run: it takes %d bytes, and the host accepts %d at a time. Send less, or raise "
                           "the host's setting limits.bridge.frameBytes" % (call, len(data) - 4, self.most_bytes))
        return data

    def answered(self, frame: Dict[str, Any]) -> Optional[Call]:
        """The call that this frame answers; None if it is something else.

        @raises Unavailable: when the host ends the connection"""
        address = frame.get("address")
        if address is None:
            if frame.get("type") == "err":
                error = frame.get("error") or {}
                raise BY_CODE.get(str(error.get("code")), Unavailable)(str(frame.get("message")))
            self.mark = frame.get("mark", self.mark)
            self._pong(frame.get("leader") is False)
            return None
        try:
            call = self.pending.get(int(address))
        except ValueError:
            call = None
        if call is None:  # it was given up, or sent twice
            self.dismissed = self.dismissed or address == GOODBYE
            return None
        if frame.get("type") == "err":
            call.error = self._error(frame)
            if isinstance(call.error, ObjectGone) and call.error._expired:
                self.replacements.ends(call.plain_name)
            if call.bound and (isinstance(call.error, ObjectGone) and call.error._late
                               or call.life == SEVERAL and isinstance(call.error, (NoSuchObject, ObjectGone))):
                call.error = Replaced("%s was repeated, and its object is gone; it may have run before" % call)
            if type(call.error) is Failed and (call.life or "/" not in call.name):  # an actor has its own rules
                call.error = as_raised(call.error, self.opener)
        else:
            body = call.body = frame["body"]
            if "confirm" in body:
                self.kept[call.number] = call  # first, so that the floor stays below it
        del self.pending[call.number]
        if self.behind or self.lanes.counted:
            self._ended(call)
        while self.unheard and call.number > self.unheard[0][1]:
            self.unheard.popleft()
        if call.sent > self.confirmed:
            self.confirmed = call.sent
        return call

    def _pong(self, misses_leader: bool) -> None:
        if not misses_leader:
            self.led = max(self.led, self.pinged)
        self.misses_leader, self.ponged = misses_leader, time.monotonic()
        self.confirmed, self.pinged = max(self.confirmed, self.pinged), 0.0

    def settle(self, call: Call) -> None:
        """The program has the result of this call, or nobody wants it."""
        for calls in (self.pending, self.kept):
            if calls.get(call.number) is call:  # after the session was lost, another call has its number
                del calls[call.number]
        self._ended(call)

    def _ended(self, call: Call) -> None:
        if 0 < call.number < self.floor:
            self.behind_is_stale = True
        self.lanes.remove(call)

    def confirmation(self, call: Call) -> bytes:
        """What to send before the program gets this result; nothing if the host does not ask for it.

        @raises Unknown: when the session was lost, and so the host has taken the result back"""
        if self.kept.get(call.number) is not call:
            if "confirm" in call.body:
                raise Unknown("the session was lost before %s could return; its result went back" % call)
            return b""
        if self.over:
            raise Unavailable("this manager was closed before %s could return; its result goes back" % call)
        self.unheard.append((call.number, self.last))
        del self.kept[call.number]
        if self.behind:
            self._ended(call)
        return received(call.number)

    def unanswered(self) -> List[Call]:
        """The calls that wait, the oldest first."""
        return list(self.pending.values())

    def _error(self, frame: Dict[str, Any]) -> Any:
        error = frame.get("error") or {}
        arguments = from_json(error.get("arguments") or [])
        code, message = str(error.get("code")), str(error.get("message", frame.get("message")))
        made = error_of(code, str(error.get("type")), message, tuple(arguments), str(error.get("stack") or ""),
                        self.opener.instance(error.get("instance"), str(error.get("type"))))
        with contextlib.suppress(Exception):  # most errors have none, and the error itself has to arrive
            attributes = self.opener.loads(from_json(error["attributes"]))
            add_attributes(made, attributes)
            if isinstance(made, Failed):
                made.__dict__["_attributes"] = attributes  # also those whose names Failed uses itself
        if isinstance(made, Failed) and error.get("instance"):
            made.__dict__["_pickle"] = from_json(error["instance"])  # the class of an actor may know what is in it
        elif isinstance(made, HoldfastError) and "about" in error:
            made._about, made._late = error["about"], error.get("late") is True
            made._expired = error.get("expired") is True
        return made

    def value(self, body: Dict[str, Any]) -> Any:
        """The result in the body of an answer."""
        if "pickle" in body:
            return self.opener.pickled(pickle_in(body))
        result = body.get("result")
        return from_json(result) if type(result) is dict else result  # a large number

    def result(self, call: Call) -> Any:
        """The result of a call for the program. Some calls of a queue do without the items that cannot be opened."""
        try:
            return self.value(call.body)
        except Exception as error:
            return self.unopened.despite(call, error)

    def again(self, call: Call) -> bytes:
        """What to send for an unanswered call on another connection. If it was sent before, it may have run. So it must
        not reach another object, which now has the same name."""
        if call.sent and call.life:
            call.bound = True
            if call.life != SEVERAL and INCARNATION not in call.rest:
                call.rest += INCARNATION + str(call.life)
        return self.frame(call) + (cancel(call) if call.abandoned else b"")

    def end(self) -> None:
        """The program takes no more answers."""
        self.over, self.last_floor = True, min((*self.pending, *self.kept, self.last + 1))

    def take_over(self, ended: "Session") -> None:
        """This one will say the goodbye of that one."""
        self.id, self.secret, self.last = ended.id, ended.secret, ended.last_floor - 1
        self.unheard.extend(ended.unheard)

    def unheard_again(self) -> bytes:
        """The confirmations that may have been lost with the last connection."""
        return b"".join(received(number) for number, _ in list(self.unheard))

    # ---------------------------------------------------------------- connections

    def handshake(self) -> Generator[bytes, Dict[str, Any], bool]:
        """Gives the frames to send, and wants the answers. Ends with whether the earlier session goes on.

        @raises Denied: when one of the two has another key"""
        settings = self.settings
        hello = yield _auth(1, {"op": "hello"})
        challenge, nonce = base64.b64decode(self._checked(hello)["challenge"]), os.urandom(32)
        require_recent_host(str(hello["body"].get("server")))
        wish: Dict[str, Any] = {
            "op": "prove", "nonce": in_base64(nonce), "pickles": True, "confirms": True, "unset_notes": True,
            "lease": int(settings.lease * 1000),
            "language": "python", "version": OF_CLIENT, "mark": self.mark, "compares": True, "binary": True,
            "name": settings.name or f"{os.path.basename(sys.argv[0] or 'python')[:80]} {os.getpid()}",
            "proof": in_base64(_proof(settings.key, b"holdfast client 1", challenge, nonce))}
        if not settings.instances or settings.user is not None:  # a user gets no pickles of others
            wish["data_only"] = True
        if settings.idle is not None:
            wish["idle"] = int(settings.idle * 1000)
        if settings.user is not None:
            wish["user"] = settings.user
        if self.id is not None and not self.is_given_up:
            wish["resume"] = {"session": self.id,
                              "proof": in_base64(_proof(self.secret, b"holdfast resume 1", challenge, nonce))}
        asked = time.monotonic()
        self.awaits_welcome = True
        answer = yield _auth(2, wish)
        self.awaits_welcome = False
        welcome = self._checked(answer)
        if not hmac.compare_digest(base64.b64decode(welcome["proof"]),
                                   _proof(settings.key, b"holdfast server 1", challenge, nonce)):
            raise Denied("what listens at this address does not have the key: it is not your host")
        resumed = bool(welcome["resumed"])
        if resumed and self.is_given_up:
            raise Unavailable("the session was given up while the host resumed it")
        if not resumed:
            self.given_up = None
        self.led = self.ponged = asked
        self.id, self.secret = welcome["session"], base64.b64decode(welcome["secret"])
        self.mark = welcome.get("mark", self.mark)
        self.node, self.misses_leader = str(welcome.get("node") or ""), False
        self.ran_out = not resumed and asked - self.confirmed > self.settings.lease * 0.99
        self.most_bytes, self.is_binary = welcome["frame"], welcome.get("binary") is True
        self.lanes.grant(welcome["calls"], welcome["spare_calls"])
        self.confirmed, self.doubted, self.pinged = asked, False, 0.0
        return resumed

    def trouble_of(self, error: Exception) -> str:
        """Why an attempt to connect has failed."""
        has_greeted, self.awaits_welcome = self.awaits_welcome, False
        self.host_has_ended = self.settings.private and isinstance(error, ConnectionRefusedError)
        trouble = (str(error) or type(error).__name__) + (NO_SESSION if has_greeted else "")
        if isinstance(error, BadArguments) or is_tls_failure(error):
            self.lasting_trouble = trouble
        return trouble

    def time_left(self, since: float, wait: float, trouble: str) -> float:
        """No address has answered the first connection. @return how much longer to try

        @raises Unavailable: when the time is over, or waiting would not help"""
        if wait == 0 or self.lasting_trouble:
            raise Unavailable("no Holdfast host answers at %s: %s"
                              % (self.settings, self.lasting_trouble if wait else trouble))
        left = since + wait - time.monotonic()
        if left <= 0:
            raise Unavailable("no Holdfast host answered at %s within %g s. The last attempt failed: %s. Start the "
                              "host, check the address, or raise wait_for_host" % (self.settings, wait, trouble))
        return left

    @staticmethod
    def _checked(answer: Dict[str, Any]) -> Dict[str, Any]:
        if answer.get("type") == "err":
            error = answer.get("error") or {}
            message = in_own_units(str(error.get("message", answer.get("message"))))
            raise BY_CODE.get(str(error.get("code")), Unavailable)(message)
        body = answer.get("body")
        if not isinstance(body, dict):
            raise ValueError("what listens at this address is no Holdfast bridge")
        return body

    def connected(self, resumed: bool) -> List[Call]:
        """A handshake has ended. @return the calls that cannot go on at this host, each with its error"""
        return [] if resumed else self.renumbered()

    def renumbered(self) -> List[Call]:
        """The session was lost, and another has begun. Calls that were not sent go on in it.

        @return those that were sent: nobody can know whether they ran"""
        calls = self.unanswered()
        for state in (self.pending, self.kept, self.behind, self.unheard):
            state.clear()
        self.begun += 1
        self.last, self.floor = 0, 1
        lost = []
        for call in calls:
            if call.sent:
                call.error = Unknown("%s was sent before the session was lost; it may have run" % call)
                lost.append(call)
            elif not call.abandoned and call.op != "put_back":  # that means a call of the lost session
                self.last = call.number = self.last + 1
                self.pending[call.number] = call
                continue
            self.lanes.remove(call)
        return lost

    def may_have_ended(self) -> bool:
        """Whether the host may have ended the session, and released what it held."""
        return self.is_given_up or time.monotonic() > self.surely_until()

    def surely_until(self) -> float:
        """Until when a host that is silent surely keeps the session."""
        return self.confirmed + self.settings.lease * 0.99

    def should_ping(self, silence: float) -> bool:
        """Whether it is time to tell the host that this program lives.

        @param silence: after which a connection is dead"""
        now = time.monotonic()
        # also while answers come, because only a pong says whether the host reaches a leader, or brings a new mark
        period = max(0.5, min(4.0, self.settings.lease / 16)) if self.node else MARK_S
        is_due = bool(self.node or self.mark) and now - self.ponged >= period
        return not self.pinged and (is_due or now - self.confirmed >= min(silence, self.settings.idle or silence) / 3)

    def doubt(self) -> None:
        """Holders are told that they may have lost what they hold. So the session must not go on with it."""
        self.doubted, self.id = True, None

    def is_outage_news(self) -> bool:
        """Whether the program's log should have an outage. The private host of another manager may have been shut down,
        which matters only to a call."""
        if self.over or self.host_has_ended or not self.begun:
            return False
        is_borrowed = self.is_guest or not self.settings.private and is_of_private_host(self.settings.key)
        return not is_borrowed or any(not call.errand for call in self.unanswered())

    def overdue(self, call: Call, away_since: Optional[float]) -> Optional[HoldfastError]:
        """Why nobody should wait for this call any longer; None if there is still hope.

        @param away_since: when the connection broke; None while there is one"""
        if self.host_has_ended:
            why = "the private host at %s has ended. %s" % (self.settings, (
                "Shut its manager down only after all processes have finished with its objects" if self.is_guest else
                "Its JVM was killed or has crashed, and its objects are gone. Make a new manager"))
            return Unknown("%s may have run: %s" % (call, why)) if call.sent else Unavailable(
                "%s did not run: %s" % (call, why))
        if call.errand:
            return None
        now, patience = time.monotonic(), self.settings.patience
        if call.deadline is not None and now > call.deadline + (GRACE_S if away_since is None else 0):
            if call.sent:
                return Unknown("%s was not answered before its deadline; it may have run" % call)
            return too_late(call)
        if away_since is not None and now - max(away_since, call.created) > patience:
            if call.sent:
                return Unknown("%s may have run or not: the connection broke, and %s did not answer for %g s"
                               % (call, self.settings, patience))
            return Unavailable("%s did not run: %s did not answer for %g s" % (call, self.settings, patience))
        return None

    def crowded_out(self, call: Call) -> Optional[HoldfastError]:
        """Why this call should not wait for room at the host any longer; None if there is still hope."""
        now = time.monotonic()
        if call.deadline is not None and now >= call.deadline:
            return too_late(call)
        if now - call.created > self.settings.patience:
            return Unavailable("%s did not run: it waited for %g s behind %d calls that %s did not answer"
                               % (call, self.settings.patience, len(self.pending), self.settings))
        return None


def is_tls_failure(error: Optional[Exception]) -> bool:
    """A connection that only closes during the handshake is not one: a proxy does that while its host starts."""
    ssl = sys.modules.get("ssl")  # not every program needs it
    return ssl is not None and isinstance(error, ssl.SSLError) and not isinstance(
        error, (ssl.SSLEOFError, ssl.SSLZeroReturnError, ssl.SSLSyscallError))


def too_late(call: Call) -> HoldfastError:
    return Timeout("the deadline of %s passed before it could be sent" % call)


def advice(settings: Settings, node: str, misses_leader: bool) -> Generator[bytes, Dict[str, Any], bool]:
    """As Session.handshake, but only asks whether to move to this host. That has no effect there.

    @param node: the client's own host, which says that it misses the leader, or else is silent"""
    hello = yield _auth(1, {"op": "hello"})
    challenge, nonce = base64.b64decode(Session._checked(hello)["challenge"]), os.urandom(32)
    question: Dict[str, Any] = {"op": "advise", "nonce": in_base64(nonce), "node": node, "user": settings.user,
                                "proof": in_base64(_proof(settings.key, b"holdfast client 1", challenge, nonce))}
    if misses_leader:
        question["leader"] = False
    answer = Session._checked((yield _auth(2, question)))
    return answer.get("move") is True and hmac.compare_digest(
        base64.b64decode(answer["proof"]), _proof(settings.key, b"holdfast server 1", challenge, nonce))


# What these removed can be put back, as long as the host is not told that we have the answer.
TAKING = frozenset(("get", "get_nowait", "get_many", "drain", "pop", "pop_or", "popitem", "take_dead_letter"))
GRACE_S = 2.0  # the host answers at the deadline; its answer may take a while


def takes(call: Call) -> bool:
    """Whether the call may wait for something that then is the program's."""
    return call.op in TAKING or call.op.startswith(("lease", "acquire"))


def _permits_of(call: Call) -> str:
    """The arguments that release what a call has acquired. Only a semaphore has an argument before those of a lock."""
    count = {"acquire": 2, "lease": 3}.get(call.op)
    given = call.rest.partition('"args":[')[2].partition("]")[0].split(",") if count else []
    return ',"args":[%s]' % given[0] if len(given) == count else ""


def undo_of(call: Call, session: Session) -> Optional[Tuple[str, str]]:
    """The operation that undoes one whose result nobody gets: what was taken goes back. None if there is none."""
    holder = call.rest.partition(',"holder":')
    rest = '"' + _permits_of(call) + "".join(holder[1:])
    if call.op in ("acquire", "acquire_read", "acquire_write"):
        return (call.op.replace("acquire", "release"), rest) if (call.body or {}).get("result") is True else None
    if call.stays_leased:
        return None
    if call.op.startswith("lease") and "confirm" not in (call.body or ()):  # put_back counts no delivery
        try:
            lease = session.value(call.body)
        except Exception:
            return None  # it goes back when its time is over
        if isinstance(lease, dict):
            return ("release", '","args":[%d]' % lease["id"]) if "id" in lease else (
                call.op.replace("lease", "release"), rest)
        return None
    if call.op in TAKING or "confirm" in (call.body or ()):
        return "put_back", '","args":[%d]' % call.number
    return None
