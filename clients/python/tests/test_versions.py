"""What a program hears from a host that is older than its client."""
import unittest

import holdfast

from .scripted_host import KEY, ScriptedHost

LACKS = "limiter has no parameter 'limit'; it takes [permits]"


class VersionsTest(unittest.TestCase):
    def refusal(self, version: str, message: str) -> str:
        with ScriptedHost() as host:
            welcome = host.welcome
            host.welcome = lambda body: dict(welcome(body), server="holdfast/" + version)
            host.frames.put = lambda told: told.fail("BadArguments", message)
            with holdfast.Manager(host.address, KEY) as manager, self.assertRaises(holdfast.BadArguments) as refused:
                manager.Limiter().available()
        return str(refused.exception)

    def test_an_older_host_that_lacks_a_name_is_called_too_old(self) -> None:
        self.assertEqual("%s. If the name is right, the host is too old: it has version 0.1.0, and this client %s. "
                         "Upgrade the host" % (LACKS, holdfast.__version__), self.refusal("0.1.0", LACKS))

    def test_so_is_one_that_cannot_return_a_child(self) -> None:
        self.assertIn("upgrade the host", holdfast.versions.explained_failure(
            "it has no public getters or fields; make it a record, or add getters. The operation has run"))

    def test_other_refusals_stay_as_they_are(self) -> None:
        for version, message in (holdfast.__version__, LACKS), ("development", LACKS), ("0.1.0", "it is negative"):
            self.assertEqual(message, self.refusal(version, message))
