"""Calls a host through each of its listeners and clients."""
from __future__ import annotations

import functools
import hmac
import http.client
import json
import os
import socket
from base64 import b64decode, b64encode
from typing import Any, Callable, NamedTuple

import forms
import holdfast
import sources
from table import Case

KEY = "the key of the value cases"
TIMEOUT_S = 240


class Answer(NamedTuple):
    value: Any = None
    error: str = ""
    status: int = 0  # this and the following are only known over HTTP
    is_replay: bool = False
    warning: str = ""


class Frames:
    """A connection with JSON in frames, as the bridge and the Java callers have it."""

    def __init__(self, address: str) -> None:
        host, port = address.split(":")
        self.socket = socket.create_connection((host, int(port)), TIMEOUT_S)
        self.stream = self.socket.makefile("rb")

    def ask(self, **request: Any) -> Any:
        frame = json.dumps(request).encode()
        self.socket.sendall(len(frame).to_bytes(4, "big") + frame)
        return json.loads(self.stream.read(int.from_bytes(self.stream.read(4), "big")))


def sign_in(ask: Callable[[Any], Answer]) -> None:
    challenge, nonce = ask({"op": "hello"}).value["challenge"], os.urandom(32)
    proof = hmac.digest(KEY.encode(), b"holdfast client 1" + b64decode(challenge) + nonce, "sha256")
    answer = ask({"op": "prove", "challenge": challenge, "nonce": b64encode(nonce).decode(),
                  "proof": b64encode(proof).decode()})
    assert not answer.error, answer.error


@functools.cache
def argument(case: Case, listener: str) -> Any:
    """What is sent. The name of a listener may end with a spelling, as in http-numbers."""
    client, _, spelling = listener.partition("-")
    if client == "http":
        return forms.dumps(forms.plain(case, spelling))
    if client == "shell":
        return forms.word(forms.plain(case, "typed"))
    if client == case.language:
        return sources.value_of(case, spelling)
    return forms.data(case, spelling) if client == "python" else forms.tagged(forms.data(case, spelling))


class Listeners:
    """The connections of one thread."""

    def __init__(self, addresses: dict[str, str], manager: holdfast.Manager, classes: Any) -> None:
        self.addresses, self.manager, self.classes = addresses, manager, classes
        self.web = http.client.HTTPConnection(addresses["http"], timeout=TIMEOUT_S)
        self.cookie = ""
        self.java = Frames(addresses["callers"])
        self.frames = Frames(addresses["bridge"])
        sign_in(lambda body: self.http("/api/session", json.dumps(body)))
        sign_in(lambda body: self.bridge("holdfast.auth", body))

    def http(self, path: str, body: str | None = None, key: str | None = None) -> Answer:
        self.web.request("GET" if body is None else "POST", path, body and body.encode(),
                         {"Cookie": self.cookie, **({"Idempotency-Key": key} if key else {})})
        response = self.web.getresponse()
        self.cookie = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
        answer = json.load(response)
        if response.status != 200:
            return Answer(None, "{type}: {message}".format_map(answer["error"]), response.status)
        return Answer(answer.get("result", answer), "", 200, response.getheader("Idempotent-Replayed") == "true",
                      response.getheader("Warning", ""))

    def bridge(self, address: str, body: Any) -> Answer:
        answer = self.frames.ask(type="send", address=address, replyAddress="1", body=body)
        if answer["type"] == "err":
            return Answer(error=answer["message"])
        return Answer(answer["body"].get("result", answer["body"]))

    def call(self, listener: str, cases: list[Case], actor: str, operation: str, key: str,
             changed: Case | None = None) -> Answer:
        """Sends the value of each case. The changed case gets its other value."""
        client = listener.partition("-")[0]
        actor_type, has_classes = cases[0].actor_type, client == cases[0].language
        name = f"{actor_type}/{actor}"
        given = {case.field: argument(case, client + "-other" if case is changed else listener) for case in cases}
        if client == "http":
            body = ",".join(f'"{field}":{value}' for field, value in given.items())
            return self.http(f"/api/actors/{name}/{operation}", "{" + body + "}", key)
        if client == "bridge":
            return self.bridge("holdfast.object." + name, {"op": operation, "args": given, "idempotency_key": key})
        if client == "shell":
            return Answer(**self.java.ask(shell=["call", "--at", self.addresses["bridge"], "--idempotency-key", key,
                                                 name, operation, *map("=".join, given.items())]))
        if client == "java":
            return Answer(**self.java.ask(at=self.addresses["bridge"], type=actor_type, actor=actor, key=key,
                                          operation=operation, arguments=given, hasClasses=has_classes,
                                          other=listener.endswith("other")))
        if has_classes:
            given = {field: eval(expression, vars(self.classes)) for field, expression in given.items()}
        proxy = self.manager.actor(getattr(self.classes, actor_type) if has_classes else actor_type, actor)
        try:
            result = getattr(holdfast.idempotent(proxy, key), operation)(**given)
        except Exception as error:
            return Answer(error=f"{type(error).__name__}: {error}")
        if has_classes and operation == "keep":  # as the Java callers do
            return Answer(self.classes.compared(vars(result), self.classes.SAMPLES[actor_type]))
        return Answer(result)
