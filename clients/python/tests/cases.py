"""Runs the cases of clients/contract, whose README says what they mean."""
import json
import math
import pathlib
import socket
import threading
import time

import holdfast
from holdfast.protocol import prefix_of
from holdfast.values import Reference, encoded, encoded_named, from_json

CONTRACT = pathlib.Path(__file__).resolve().parents[2] / "contract"
PATIENCE_S = 10
KINDS = {"null": type(None), "bool": bool, "integer": int, "float": float, "text": str, "bytes": bytes, "list": list,
         "tuple": tuple, "dict": dict, "set": set, "frozenset": frozenset, "ref": Reference}


def all_cases():
    """(file, number, case) of each."""
    for file in sorted(CONTRACT.glob("*.json")):
        for number, case in enumerate(json.loads(file.read_text(encoding="utf-8"))["cases"]):
            yield file.stem, number, case


def bears_broken_connections(case):
    return not case.get("lossless") and not any("timeout" in step or "lose" in step for step in case["steps"])


class Relay:
    """Leads one client to the host, until it fails."""

    def __init__(self, host):
        name, _, port = host.rpartition(":")
        self.host, self.ends, self.deaf, self.lost = (name, int(port)), [], False, False
        self.server = socket.create_server(("127.0.0.1", 0))
        self.address = "127.0.0.1:%d" % self.server.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while not self.lost:
            try:
                near = self.server.accept()[0]
                far = socket.create_connection(self.host)
            except OSError:
                return
            self.ends += near, far
            threading.Thread(target=self.pass_on, args=(near, far, False), daemon=True).start()
            threading.Thread(target=self.pass_on, args=(far, near, True), daemon=True).start()

    def pass_on(self, source, sink, is_answer):
        try:
            data = source.recv(1 << 16)
            while data:
                if not (is_answer and self.deaf):
                    sink.sendall(data)
                data = source.recv(1 << 16)
        except OSError:
            pass
        self.end(source, sink)

    def lose(self):
        self.lost = True
        self.end(self.server, *self.ends)

    @staticmethod
    def end(*sockets):
        for each in sockets:
            try:
                each.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass  # it has ended
            each.close()


class Run:
    """One case.

    @param connect: gives a client of the host at an address. It has the methods of holdfast.sync.Connection that are
        used here"""

    def __init__(self, file, number, case, connect, host, prefix):
        self.file, self.case, self.connect, self.host = file, case, connect, host
        self.relays = {step["lose"]: Relay(host) for step in case["steps"] if "lose" in step}
        self.prefix = "%s-%s-%d-" % (prefix, file, number)
        self.clients, self.started, self.saved, self.step = {}, {}, {}, None

    def __call__(self):
        try:
            if self.case.get("type", self.file) != "host":
                self.make("it", self.case.get("type", self.file), self.case.get("options", {}))
            for alias, what in self.case.get("objects", {}).items():
                self.make(alias, what["type"], what.get("options", {}))
            for self.step in self.case["steps"]:
                self.take(self.step)
        except Exception as error:
            raise AssertionError("%s: '%s', %s: %r" % (self.file, self.case["name"], json.dumps(self.step), error)
                                 ) from error
        finally:
            for client in self.clients.values():
                client.close()

    # ---------------------------------------------------------------- calls

    def client(self, name):
        if name not in self.clients:
            self.clients[name] = self.connect(self.relays[name].address if name in self.relays else self.host)
        return self.clients[name]

    def name(self, alias):
        return self.value(alias) if isinstance(alias, dict) else None if alias == "host" else self.prefix + alias

    def make(self, alias, type_, options):
        made = self.client("me")
        made.result(self.send("me", None, "create", [type_, self.name(alias), options]))

    def send(self, by, name, op, args=None, timeout=None, incarnation=None, guard=None,
             told=None):
        client, _, holder = by.partition("/")
        if isinstance(args, dict):
            rest = '","args":' + encoded_named((), {key: self.value(each) for key, each in args.items()})
        else:
            rest = '","args":' + encoded(tuple(self.value(each) for each in args or ()))
        rest += ',"holder":%s' % json.dumps(holder)
        if incarnation is not None:
            rest += ',"incarnation":%d' % self.value(incarnation)
        if guard is not None:
            guard = self.value(guard)
            rest += ',"guard":{"lock":%s,"token":%d}' % (json.dumps(guard["lock"]), guard["token"])
        return self.client(client).start(prefix_of(name), op, rest, timeout and timeout / 1000, told)

    def take(self, step):
        if "call" in step:
            by = step.get("by", "me")
            on = step.get("on", "host" if self.case.get("type", self.file) == "host" else "it")

            def send(told=None):
                return self.send(by, self.name(on), step["call"], step.get("args"), step.get("timeout"),
                                 step.get("incarnation"), step.get("guard"), told)
            client = self.client(by.partition("/")[0])
            if "start" in step:
                # nobody waits for it now, so the client has to look after it by itself
                self.started[step["start"]] = client, send(lambda call: None), self.name(on)
            elif step.get("until"):
                self.until(step, lambda: self.outcome(client, send()))
            else:
                self.require(step, self.outcome(client, send()))
        elif "await" in step:
            self.require(step, self.outcome(*self.started[step["await"]][:2]))
        elif "waiting" in step:
            for call in step["waiting"] if isinstance(step["waiting"], list) else [step["waiting"]]:
                client, pending, name = self.started[call]
                client.result(client.start(prefix_of(name), "describe", '"', None))  # earlier answers have come by then
                assert not pending.done, "'%s' does not wait" % call
        elif "parked" in step:
            name = self.name(step.get("on", "it"))
            self.until({"result": {"$has": {"waiting": step["parked"]}}},
                       lambda: self.outcome(self.client("me"), self.send("me", name, "describe")))
        elif "cancel" in step:
            client, pending, _ = self.started[step["cancel"]]
            client.cancel(pending)
        elif "deafen" in step:
            self.relays[step["deafen"]].deaf = True
        elif "lose" in step:
            self.relays[step["lose"]].lose()
        else:
            self.client(step["close"]).close()

    # ---------------------------------------------------------------- answers

    @staticmethod
    def outcome(client, call):
        try:
            return client.result(call), None
        except Exception as error:
            return None, error

    def until(self, step, ask):
        end = time.monotonic() + PATIENCE_S
        while True:
            outcome = ask()
            try:
                return self.require(step, outcome)
            except AssertionError:
                if time.monotonic() > end:
                    raise

    def require(self, step, outcome):
        result, error = outcome
        if "error" in step:
            assert error is not None and self.is_expected(step["error"], error), "got %r" % (outcome,)
            return
        if error is not None:
            raise AssertionError("it failed: %r" % error) from error
        assert "result" not in step or self.matches(step["result"], result), "got %r" % (result,)
        for variable, path in step.get("save", {}).items():
            part = result
            for key in path:
                part = part[key]
            self.saved[variable] = part

    def is_expected(self, wanted, error):
        wanted = wanted if isinstance(wanted, dict) else {"code": wanted}
        own = isinstance(error, holdfast.HoldfastError) and not isinstance(error, holdfast.Failed)
        message = error.message if isinstance(error, holdfast.Failed) else str(error)
        if isinstance(error.__cause__, holdfast.RemoteTraceback):
            message = error.__cause__.stack.partition(": ")[2]
        type_ = error.type if isinstance(error, holdfast.Failed) else type(error).__name__
        arguments = error.arguments if isinstance(error, holdfast.Failed) else error.args
        return (wanted["code"] == (type_ if own else "Failed")
                and wanted.get("type", type_) == type_
                and wanted.get("message", message) == message
                and all(each in message for each in self.texts(wanted.get("says", [])))
                and ("arguments" not in wanted or self.in_order(wanted["arguments"], arguments)))

    @staticmethod
    def texts(says):
        return says if isinstance(says, list) else [says]

    # ---------------------------------------------------------------- values

    def value(self, given):
        """What a value of the case stands for."""
        if isinstance(given, dict):
            if len(given) == 1:
                (tag, inner), = given.items()
                if tag == "$var":
                    return self.saved[inner]
                if tag == "$name":
                    return self.name(inner)
                if tag == "$call":
                    return self.started[inner][1].number
                if tag == "$dict":
                    return {self.value(key): self.value(each) for key, each in inner}
                if tag in ("$tuple", "$set", "$frozenset"):
                    return {"$tuple": tuple, "$set": set, "$frozenset": frozenset}[tag](map(self.value, inner))
                if tag.startswith("$") and not tag.startswith("$$"):
                    return from_json(given)
            return {key[1:] if key.startswith("$$") else key: self.value(each) for key, each in given.items()}
        return [self.value(each) for each in given] if isinstance(given, list) else given

    def in_order(self, wanted, items):
        return len(wanted) == len(items) and all(map(self.matches, wanted, items))

    def matches(self, wanted, got):
        if isinstance(wanted, dict) and len(wanted) == 1:
            (tag, inner), = wanted.items()
            if tag == "$any":
                return inner == "value" or type(got) is KINDS[inner]
            if tag == "$above":
                return type(got) is int and got > self.value(inner)
            if tag == "$between":
                return type(got) is int and inner[0] <= got <= inner[1]
            if tag == "$has":
                return isinstance(got, dict) and all(
                    key in got and self.matches(each, got[key]) for key, each in inner.items())
            if tag == "$says":
                return isinstance(got, str) and all(each in got for each in self.texts(inner))
            if tag == "$unordered":
                left = list(got)
                for each in inner:
                    found = next((one for one in left if self.matches(each, one)), None)
                    if found is None and not self.matches(each, None):
                        return False
                    left.remove(found)
                return not left
            if tag == "$not":
                return not self.matches(inner, got)
            if tag == "$tuple":
                return type(got) is tuple and self.in_order(inner, got)
        if isinstance(wanted, list):
            return type(got) is list and self.in_order(wanted, got)
        if isinstance(wanted, dict) and not any(key[:1] == "$" and key[:2] != "$$" for key in wanted):
            return type(got) is dict and list(got) == [key[1:] if key[:2] == "$$" else key for key in wanted] and all(
                self.matches(each, got[key[1:] if key[:2] == "$$" else key]) for key, each in wanted.items())
        return same(self.value(wanted), got)


def same(one, other):
    """Whether they are of one kind and equal: 1, 1.0 and true are three things, and so are 0.0 and -0.0."""
    if type(one) is not type(other):
        return False
    if isinstance(one, float):
        return one == other and math.copysign(1, one) == math.copysign(1, other) or one != one and other != other
    if isinstance(one, (list, tuple)):
        return len(one) == len(other) and all(map(same, one, other))
    if isinstance(one, dict):
        return len(one) == len(other) and all(
            same(*keys) and same(one[keys[0]], other[keys[1]]) for keys in zip(one, other))
    if isinstance(one, Reference):
        return (one.type, one.name, one.incarnation) == (other.type, other.name, other.incarnation)
    return one == other


def in_parallel(runs, threads=8):
    """The failures."""
    left, failures, lock = list(runs), [], threading.Lock()

    def work():
        while True:
            with lock:
                if not left:
                    return
                run = left.pop()
            try:
                run()
            except AssertionError as error:
                failures.append(str(error))
    workers = [threading.Thread(target=work) for _ in range(threads)]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    return failures
