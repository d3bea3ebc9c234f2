"""The client in a program whose sockets are those of gevent."""
import unittest

from .marks import needs, release
from .programs import said_by
from .scripted_host import KEY, ScriptedHost

PROGRAM = """
    from gevent import monkey
    monkey.patch_all()
    import sys
    import holdfast

    jobs = holdfast.Manager(("127.0.0.1", int(sys.argv[1])), %r).named("jobs").Queue()
    try:
        holdfast.within(jobs, 0.1).put(bytes(int(sys.argv[2])))
    except holdfast.Unknown as error:
        print(error)""" % KEY


@release
@needs("gevent")
class GeventTest(unittest.TestCase):
    def test_a_deadline_holds_though_the_host_does_not_answer(self) -> None:
        with ScriptedHost() as host:
            self.assertIn("was not answered before its deadline", said_by(PROGRAM, host.address[1], 8 << 20))
            self.assertEqual(8 << 20, len(host.next("put").args[0]))
