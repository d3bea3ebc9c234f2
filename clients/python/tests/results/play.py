"""Starts a host, asks it all questions, and prints a line for each answer: play.py CLASSES COMMAND_OF_HOLDFAST...

This process is the worker, too. It uses the client on PYTHONPATH. The host's log goes to the standard error."""
import base64
import contextlib
import hmac
import http.client
import json
import os
import subprocess
import sys
from typing import Any, Iterator

import holdfast
import shop

KEY = b"the-key-of-the-odd-results"
RESULTS = ("till/1/card", "till/1/cards", "till/1/card?tagged=true", *("shop/1/" + each for each in (
    "invoice", "invoice?tagged=true", "dump", "dump?tagged=true", "dumps", "wider", "wider?tagged=true", "widers",
    "row", "member", "parcel", "login")))


class Browser:
    def __init__(self, address: str) -> None:
        self._http = http.client.HTTPConnection(address.removeprefix("http://").partition("/")[0], timeout=60)
        self._cookie = ""
        challenge, nonce = self._post("session", '{"op": "hello"}')["challenge"], os.urandom(32)
        proof = hmac.digest(KEY, b"holdfast client 1" + base64.b64decode(challenge) + nonce, "sha256")
        self._post("session", json.dumps({"op": "prove", "challenge": challenge, "nonce": nonce, "proof": proof},
                                         default=lambda data: base64.b64encode(data).decode()))

    def _post(self, path: str, body: str) -> Any:
        self._http.request("POST", "/api/" + path, body, {"Cookie": self._cookie})
        response = self._http.getresponse()
        self._cookie = response.getheader("Set-Cookie", self._cookie).partition(";")[0]
        return json.load(response)

    def call(self, path: str, body: str = "") -> Any:
        result = self._post("actors/" + path, body).get("result", "refused")
        return "a pickle" if "$foreign" in repr(result) else result  # whose seal differs from host to host


def answers(browser: Browser, manager: Any) -> Iterator[tuple[str, Any]]:
    for path in RESULTS:
        yield path, browser.call(path)
    yield "till/1/scan", browser.call("till/1/scan", '[{"raw": "AQL/", "picture": {"data": "AQL/"}}]')
    for name, (_, given) in shop.FORMS.items():
        yield "form/" + name, browser.call("forms/1/echo_" + name, '[{"part": %s}]' % given)
    for number in 1, 2:
        manager.actor(shop.Customer, number).fill(number)
    for path, value in shop.SEARCHES.items():
        for operator in "=", "!=":
            found: Any = "TypeError"
            with contextlib.suppress(TypeError):
                found = [key for key, _ in manager.states(shop.Customer, where=[(path, operator, value)])]
            yield "search/" + path + operator, found


if __name__ == "__main__":
    with subprocess.Popen([*sys.argv[2:], "serve", "--in-memory", "--end-with-input", "--python", "off",
                           "--bridge", "127.0.0.1:0", "--http", "127.0.0.1:0", "--classpath", sys.argv[1],
                           "--actors", "Till$Code"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                          env=dict(os.environ, HOLDFAST_AUTHKEY=KEY.decode())) as host:
        at = json.loads(host.stdout.readline().removeprefix("READY "))
        with holdfast.Manager(at["bridge"], KEY) as connected:
            connected.run_actors(shop.Shop, shop.Customer, shop.Forms)
            for question, answer in answers(Browser(at["http"]), connected):
                print(question, json.dumps(answer))
