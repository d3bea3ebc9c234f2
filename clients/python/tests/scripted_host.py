"""A host whose answers a test decides, one call at a time."""
import base64
import json
import queue
import time

from holdfast.protocol import framed
from holdfast.values import Opener

from .bad_host import KEY, BadHost

LATEST_S = 20


class ScriptedHost(BadHost):
    """Answers pings and `create`. Every other frame goes to the test, which answers it or does not."""

    def __init__(self):
        self.frames, self.wishes = queue.Queue(), []
        self.forgets = self.refuses = False  # sessions; clients
        super().__init__(self.told)

    def welcome(self, body):
        if self.refuses:
            raise ValueError("no")
        welcome = super().welcome(body)
        if "session" in welcome:
            self.wishes.append(body)
            welcome.update(resumed="resume" in body and not self.forgets, session="s%d" % len(self.wishes))
        return welcome

    def dismiss(self, connection, frame):
        told = Told(connection, frame)
        self.floor = told.body["floor"]
        told.answer()

    def told(self, connection, frame):
        if frame["type"] == "ping":
            connection.sendall(framed('{"type":"pong"}'))
        elif frame["address"] == "holdfast.objects" and frame["body"]["op"] == "create":
            told = Told(connection, frame)
            kind, name = told.args[:2]
            told.answer({"name": name or "~1", "type": kind, "incarnation": 7, "created": False})
        else:
            self.frames.put(Told(connection, frame))

    def next(self, op=None):
        """The next frame that is no ping, at the latest in LATEST_S."""
        told = self.frames.get(timeout=LATEST_S)
        if op is not None and told.op != op:
            raise AssertionError("%s came, not %s" % (told.frame, op))
        return told

    def quiet(self, seconds=0.3):
        """Fails if a frame comes."""
        time.sleep(seconds)
        if not self.frames.empty():
            raise AssertionError("%s came" % self.frames.get().frame)

    def drop_connections(self):
        for connection in list(self.open):  # not those that the client opens meanwhile
            try:
                connection.shutdown(2)
            except OSError:
                pass


class Told:
    """A frame that came."""

    def __init__(self, connection, frame):
        self.connection, self.frame, self.body = connection, frame, frame["body"]
        self.args = self.body.get("args", [])
        if isinstance(self.args, str):
            self.args = Opener(lambda reference: reference, instances=True).pickled(base64.b64decode(self.args))
        self.op = self.body.get("op", frame["address"].rpartition(".")[2])

    def answer(self, result=None, **more):
        self.connection.sendall(framed(json.dumps({
            "type": "message", "address": self.frame["replyAddress"], "headers": {}, "send": True,
            "body": dict(result=result, **more)})))

    def fail(self, code, message="as the test says", **fields):
        self.connection.sendall(framed(json.dumps({
            "type": "err", "address": self.frame["replyAddress"], "message": message,
            "error": {"code": code, "type": code, "message": message, **fields}})))


__all__ = ["KEY", "ScriptedHost"]
