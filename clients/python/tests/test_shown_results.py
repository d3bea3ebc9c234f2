"""A result has only what its annotation shows. Only Python programs with the shared key get all of it."""
import base64
import contextlib
import hmac
import http.client
import json
import os
import pathlib
import pickle
import secrets
import subprocess
import sys
import tempfile
import unittest
from typing import Any, Iterator, Optional
from unittest import mock

import holdfast
from holdfast import actor_names
from holdfast.private import command

from .host import PACKAGES, PYTHONPATH, starts_hosts
from .marks import is_installed, needs
from .programs import LATEST_S

RELEASE_0_5 = pathlib.Path(PACKAGES, "../../src/test/released/124251ae/files.tar.gz")
if is_installed("pydantic"):
    with mock.patch.dict(actor_names.defined):  # or later private hosts would run these
        from .profiles import ANN, CASES, SECRET, Person, Profile, Public, Unpaid


class HttpCase(unittest.TestCase):
    def setUp(self) -> None:
        self.stack = contextlib.ExitStack()
        self.addCleanup(self.stack.close)
        self.directory = self.stack.enter_context(tempfile.TemporaryDirectory())
        self.key = secrets.token_hex(16)
        users = pathlib.Path(self.directory, "users.json")
        users.touch(0o600)
        users.write_text(json.dumps({"users": {"ana": {"key": self.key[::-1], "permissions": [
            {"objects": ["profile/*"], "operations": ["*"]}]}}}))
        host = self.stack.enter_context(self.running([*command(), "serve", "--in-memory", "--users", users, *(
            part for each in ("--bridge", "--python", "--http") for part in (each, "127.0.0.1:0"))]))
        self.at = json.loads(host.stdout.readline().removeprefix("READY "))
        self.http = http.client.HTTPConnection(self.at["http"].removeprefix("http://").partition("/")[0],
                                               timeout=LATEST_S)
        self.addCleanup(self.http.close)
        self.cookie = ""
        self.sign_in()
        self.m = self.stack.enter_context(holdfast.Manager(self.at["bridge"], self.key.encode(), instances=True))

    @contextlib.contextmanager
    def running(self, line: Any, **environment: str) -> Iterator[Any]:
        with subprocess.Popen(line, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True,
                              env=dict(os.environ, HOLDFAST_AUTHKEY=self.key, **environment)) as process:
            try:
                yield process
            finally:
                process.terminate()

    @contextlib.contextmanager
    def worker(self, packages: str = PACKAGES) -> Iterator[None]:
        with self.running([sys.executable, packages + "/holdfast/worker.py", "tests.profiles", "--at",
                           self.at["python"], "--processes", "1"], PYTHONPATH=packages + os.pathsep + PYTHONPATH) as it:
            for _ in "objects", "functions":
                self.assertIn("READY", it.stdout.readline())
            yield

    def ask(self, path: str, body: Optional[str] = None, key: Optional[str] = None) -> Any:
        self.http.request("GET" if body is None else "POST", "/api/" + path, body, {
            "Cookie": self.cookie, **({"Idempotency-Key": key} if key else {})})
        response = self.http.getresponse()
        self.cookie = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
        return json.load(response)

    def sign_in(self) -> None:
        """With the shared key, because an idempotency key belongs to one user."""
        challenge, nonce = self.ask("session", '{"op": "hello"}')["challenge"], os.urandom(32)
        proof = hmac.digest(self.key.encode(), b"holdfast client 1" + base64.b64decode(challenge) + nonce, "sha256")
        self.ask("session", json.dumps({"op": "prove", "challenge": challenge, "nonce": nonce, "proof": proof},
                                       default=lambda data: base64.b64encode(data).decode()))


@starts_hosts
@needs("pydantic")
class ShownTest(HttpCase):
    def over_http(self, actor: str, name: str, query: str = "") -> Any:
        answer = self.ask("actors/%s/get_%s%s" % (actor, name, query), "", name)
        self.assertIn("result", answer)
        return answer["result"]

    def from_python(self, actor: str, name: str) -> Any:
        return getattr(holdfast.idempotent(self.m.actor(*actor.split("/")), name), "get_" + name)()

    def assert_shown_without_a_worker(self, actor: str, name: str) -> None:
        got, wanted = self.over_http(actor, name), CASES[name][2]
        self.assertNotIn(SECRET, repr([got, self.over_http(actor, name, "?tagged=true")]))
        if name in ("undeclared", "cycle"):
            self.assertIn("withheld", repr(got))
        else:
            self.assertEqual(json.dumps(wanted).replace(', "number": "2", "codes": [7]', ""), json.dumps(got))

    def test_every_caller_gets_its_own_form_whoever_comes_first(self) -> None:
        self.stack.enter_context(self.worker())
        for name, (_, value, wanted) in CASES.items():
            with self.subTest(name):
                self.assertEqual([wanted] * 2, [self.over_http("profile/1", name) for _ in ("first", "repeat")])
                tagged = self.over_http("profile/2", name, "?tagged=true")
                self.assertNotIn(SECRET, repr(tagged))
                if not name.startswith("time") and not name.endswith("_map"):  # these have tags
                    self.assertEqual(wanted, tagged)
                if name.startswith(("subclass", "excluded", "private", "login", "dataclass")):
                    self.assertEqual(value, self.from_python("profile/1", name))
                self.assertEqual(value, self.from_python("profile/3", name))
                self.assert_shown_without_a_worker("profile/3", name)
        self.assertIsInstance(self.ask("actors/profile/1/share", "")["result"]["$foreign"]["parts"], list)

    def test_a_user_gets_the_annotated_class(self) -> None:
        self.stack.enter_context(self.worker())
        wanted = {name: value for name, (_, value, _) in CASES.items() if name.startswith(("model", "time"))}
        wanted.update(subclass=Public(**ANN), subclass_list=[Public(**ANN), None], dataclass=Person(**ANN),
                      dataclass_map={1: (2, Person(**ANN))})
        for instances in False, True:
            with holdfast.Manager(self.at["bridge"], self.key[::-1].encode(), user="ana", instances=instances) as m:
                for name, value in wanted.items():
                    with self.subTest(name, instances=instances):
                        self.assertEqual(value, getattr(m.actor(Profile, 1), "get_" + name)())
                self.assertEqual(Person(**ANN), m.actor(Profile, 1).get_cycle())

    def test_a_user_on_the_bridge_sees_no_more_than_over_http(self) -> None:
        self.stack.enter_context(self.worker())
        m = self.stack.enter_context(holdfast.Manager(self.at["bridge"], self.key[::-1].encode(), user="ana"))
        for name in CASES:
            with self.subTest(name):
                call = getattr(holdfast.idempotent(m.actor("profile", 1), name), "get_" + name)
                self.assertNotIn(SECRET.encode(), pickle.dumps([call(), call()]))
        for kind, actor in (holdfast.Failed, m.actor("profile", 1)), (Unpaid, m.actor(Profile, 1)):
            with self.assertRaises(kind) as raised:
                actor.demand()
            self.assertEqual(("EUR", 250), (raised.exception.currency, raised.exception.cents))
            self.assertNotIn(SECRET, repr(vars(raised.exception)))
        with self.assertRaises(Unpaid) as own:
            self.m.actor(Profile, 1).demand()
        self.assertEqual(250, own.exception.cents)

    def test_nor_does_a_client_in_another_language_that_has_the_shared_key(self) -> None:
        self.stack.enter_context(self.worker())
        auth = holdfast.protocol._auth
        with mock.patch.object(holdfast.protocol, "_auth", lambda number, body: auth(number, {
                name: part for name, part in body.items() if name != "pickles"})), \
                holdfast.Manager(self.at["bridge"], self.key.encode()) as m:
            for name in CASES:
                with self.subTest(name):
                    self.assertNotIn(SECRET.encode(), pickle.dumps(getattr(m.actor("profile", 1), "get_" + name)()))

    def test_states_entries_errors_and_the_document_agree(self) -> None:
        self.stack.enter_context(self.worker())
        self.ask("actors/profile/1/keep", "")
        self.assertEqual({"owner": ANN}, self.ask("actors/profile/1/state")["state"])
        self.assertEqual(ANN, self.ask("actors/profile/1/entries?name=guests")["entries"][0]["value"])
        error = self.ask("actors/profile/1/refuse", "")["error"]
        self.assertEqual((["no entry"], False), (error["arguments"], SECRET in repr(error)))
        schema = self.ask("openapi.json")["components"]["schemas"]["profile.Excluding"]
        self.assertEqual((["name"], True), (schema["required"], schema["properties"]["passWord"].get("writeOnly")))

    def early_package(self) -> pathlib.Path:
        subprocess.run(["tar", "-xzf", RELEASE_0_5, "-C", self.directory, "./clients/python/holdfast"], check=True)
        return pathlib.Path(self.directory, "clients/python")

    def test_a_client_of_0_5_is_refused_with_the_version_that_it_needs(self) -> None:
        program = "import holdfast\nholdfast.Manager(%r, authkey=%r)" % (self.at["bridge"], self.key.encode())
        ended = subprocess.run([sys.executable, "-c", program], cwd=self.early_package(), capture_output=True,
                               text=True)
        self.assertRegex(ended.stderr, "Denied.*upgrade it to Holdfast 0.9 or later")

    def test_a_worker_that_knows_no_http_leaks_no_instance_and_its_answers_are_shown_after_its_upgrade(self) -> None:
        # With these two fields, the package of 0.5 passes for such a worker, as somebody might write it.
        package = self.early_package() / "holdfast"
        for name, old, new in (("protocol.py", '"op": "prove",', '"op": "prove", "version": "0.9",'),
                               ("actors/worker.py", '"offer_actor", name, crew.id, offer',
                                '"offer_actor", name, crew.id, dict(offer, rejoins=False)')):
            (package / name).write_text((package / name).read_text().replace(old, new))
        with self.worker(self.directory + "/clients/python"):
            for name, (_, _, wanted) in CASES.items():
                with self.subTest(name):
                    got = self.over_http("profile/1", name)
                    if not name.startswith("checked"):  # it sends such a dataclass as a dict, and marks no field
                        self.assertTrue(got == wanted or "withheld" in repr(got) and SECRET not in repr(got), got)
            for name in "model", "dataclass", "time":
                self.assertEqual(CASES[name][2], self.over_http("profile/1", name))
        with self.worker():
            for name in CASES:
                with self.subTest(name):
                    self.assert_shown_without_a_worker("profile/1", name)
