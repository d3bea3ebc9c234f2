"""The core, without a host."""
import base64
import datetime
import decimal
import json
import pickle
import pickletools
import subprocess
import sys
import tracemalloc
import unittest
from types import SimpleNamespace

import holdfast
from holdfast import errors, protocol, values
from holdfast.protocol import Call, Session, Settings, addresses_of, framed, prefix_of
from holdfast.proxy import Proxy
from holdfast.times import in_ms, patience_of, wait_of

from . import cases


def session():
    return Session(Settings((("h", 1),), b"k"), values.Opener(lambda at: at, False))


def calls(at, count):
    made = [Call(prefix_of("c"), "add", '"', None) for _ in range(count)]
    return made, [at.add(call) for call in made]


def answer(call, result=1):
    return {"type": "message", "address": str(call.number), "body": {"result": result}}


class ProtocolTest(unittest.TestCase):
    def test_frames_arrive_in_any_pieces(self):
        data = b"".join(framed('{"n":%d}' % number) for number in range(20))
        for size in (1, 3, 4, 7, 50, len(data)):
            frames, got = protocol.Frames(), []
            for at in range(0, len(data), size):
                got += frames.feed(data[at:at + size])
            self.assertEqual([{"n": number} for number in range(20)], got)

    def test_a_long_pickle_follows_the_json_if_the_host_reads_that(self):
        given = (b'\0,"incarnation":1,"holder":"x"\xff' * 100,)
        at = session()
        call = Call(prefix_of("c"), "set", '","args":' + values.encoded(given), None, life=9)
        self.assertEqual(given, pickle.loads(base64.b64decode(json.loads(at.add(call)[4:])["body"]["args"])))

        at.is_binary, call.sent = True, 1.0
        frame = at.again(call)
        text, _, tail = frame[4:].partition(b"\0")
        self.assertEqual((len(frame) - 4, given), (int.from_bytes(frame[:4], "big"), pickle.loads(tail)))
        self.assertEqual({"op": "set", "args": "", "incarnation": 9, "call": 1, "floor": 1}, json.loads(text)["body"])

    def test_long_arguments_differ_as_json(self):
        for one, other in (("a" * 600, "b" * 600), (b"a" * 600, b"b" * 600)):
            self.assertNotEqual(values.as_json((one,)), values.as_json((other,)))
            self.assertGreater(len(values.as_json((one,))), 600)

    def test_the_tail_of_an_answer_is_its_pickle(self):
        value = b"\0}" * 1_000
        frame = b'{"address":"1","body":{"pickle":""}}\0' + pickle.dumps(value, 4)
        data = (len(frame).to_bytes(4, "big") + frame) * 3
        for size in 7, 2_500, len(data):
            frames = protocol.Frames()
            got = [each for at in range(0, len(data), size) for each in frames.feed(data[at:at + size])]
            self.assertEqual([value] * 3, [session().value(each["body"]) for each in got])

    def test_long_frames_and_empty_answers_are_read_as_others_are(self):
        long, done = "\u20ac" * protocol.LONG_BYTES, framed(
            '{"type":"message","address":"7","headers":{},"body":{"result":null},"send":true}')
        data = done + framed('{"address":"8","body":"', long, '"}') + done
        for pieces in [data], [done, data[len(done):-len(done)], done], [data[:9], data[9:-9], data[-9:]]:
            frames = protocol.Frames()
            self.assertEqual([("7", {"result": None}), ("8", long), ("7", {"result": None})],
                             [(each["address"], each["body"]) for piece in pieces for each in frames.feed(piece)])

    def test_a_long_value_is_in_memory_only_twice_at_a_time(self):
        value = bytes(6 << 20)
        data = pickle.dumps((value,), 4)
        for is_binary, text in ((False, b'{"address":"1","body":{"pickle":"%s"}}' % base64.b64encode(data)),
                                (True, b'{"address":"1","body":{"pickle":""}}\0' + data)):
            with self.subTest(is_binary=is_binary):
                self.check_memory(value, len(text).to_bytes(4, "big") + text, is_binary)

    def check_memory(self, value, answer, is_binary):
        at, frames = session(), protocol.Frames()
        at.is_binary = is_binary
        line = SimpleNamespace(call=lambda prefix, op, rest, *_: len(at.add(Call(prefix, op, rest, None))))
        tracemalloc.stop()
        tracemalloc.start()
        self.addCleanup(tracemalloc.stop)
        size = Proxy(line, values.Reference("value", "v", 1))._call("set", value)
        at.pending[1].rest = ""
        call, = [at.answered(frame) for begin in range(0, len(answer), 65_536)
                 for frame in frames.feed(answer[begin:begin + 65_536])]
        self.assertEqual((value,), at.result(call))
        self.assertLess(tracemalloc.get_traced_memory()[1], (2.6 if is_binary else 3) * size)  # base64 is a third copy

    def test_what_is_no_frame_is_refused(self):
        for data in (b"\xff\xff\xff\xff", framed("[]"), framed("{"), framed(""), b"\x00\x00\x00\x01\xff"):
            with self.assertRaises(ValueError):
                list(protocol.Frames().feed(data))

    def test_the_floor_is_the_lowest_unanswered_call(self):
        at = session()
        (one, two, three), _ = calls(at, 3)
        at.answered(answer(two))
        self.assertIn(b'"call":4,"floor":1}', calls(at, 1)[1][0])
        at.answered(answer(one))
        self.assertIn(b'"call":5,"floor":3}', calls(at, 1)[1][0])

    def test_a_call_that_waits_for_long_is_left_behind_as_open(self):
        at = session()
        (waiting,), _ = calls(at, 1)
        for _ in range(protocol.MOST_BEHIND + 1):
            (call,), (frame,) = calls(at, 1)
            at.answered(answer(call))
        (_,), (frame,) = calls(at, 1)
        self.assertIn(b',"floor":%d,"open":[1]}' % (protocol.MOST_BEHIND + 3), frame)
        self.assertIn(b'"call":1,"floor":1}', at.frame(waiting))  # as it was sent first
        at.answered(answer(waiting))
        self.assertNotIn(b"open", calls(at, 1)[1][0])

    def test_a_second_answer_is_nobodys(self):
        at = session()
        (call,), _ = calls(at, 1)
        self.assertIs(call, at.answered(answer(call)))
        self.assertIsNone(at.answered(answer(call)))

    def test_after_a_lost_session_only_unsent_calls_go_on(self):
        at = session()
        (sent, unsent), _ = calls(at, 2)
        sent.sent = 1.0
        self.assertEqual([sent], at.renumbered())
        self.assertIsInstance(sent.error, holdfast.Unknown)
        self.assertEqual((1, [unsent]), (unsent.number, at.unanswered()))

    def test_a_call_that_is_too_long_does_not_run(self):
        at = session()
        at.most_bytes = 100
        with self.assertRaisesRegex(holdfast.TooLarge, "did not run.*limits.bridge.frameBytes"):
            at.add(Call(prefix_of("c"), "put", '","args":"%s"' % ("x" * 100), None))
        self.assertFalse(at.pending)

    def test_addresses(self):
        self.assertEqual((("h", 7870),), addresses_of("h"))
        self.assertEqual((("::1", 5),), addresses_of("[::1]:5"))
        self.assertEqual((("a", 1), ("::1", 5), ("b", 7870)), addresses_of("a:1,[::1]:5, b"))
        self.assertEqual((("a", 1), ("b", 2)), addresses_of(["a:1", ("b", 2)]))
        for wrong in ("h:x", []):
            with self.assertRaises(ValueError):
                addresses_of(wrong)

    def test_no_settings_show_the_key(self):
        self.assertNotIn("secret", repr(Settings((("h", 1),), b"secret")))

    def test_times(self):
        self.assertEqual((None, 0, 1, 1500), (in_ms(None), in_ms(0), in_ms(0.0001), in_ms(1.5)))
        self.assertEqual((0, None, 20), (wait_of(False, 5), wait_of(True, None), wait_of(True, 0.02)))
        self.assertEqual((0, None, None, 0), (patience_of(False, None), patience_of(True, None), patience_of(True, -1),
                                              patience_of(True, -5)))
        with self.assertRaises(ValueError):
            wait_of(True, -1)

    # ---------------------------------------------------------------- values

    def test_simple_arguments_are_json(self):
        self.assertEqual('["a",1,null,true]', values.encoded(("a", 1, None, True)))
        for other in (1.5, 2 ** 53, "é", b"x", (1,), [1], "\ud800"):
            self.assertRegex(values.encoded((other,)), '^"[A-Za-z0-9+/=]+"$')

    def test_only_data_is_opened(self):
        opener = values.Opener(lambda at: at, False)
        for value in ({1: {2.5, (None, b"x")}}, datetime.datetime(2026, 1, 31, tzinfo=datetime.timezone.utc),
                      decimal.Decimal("1.5"), frozenset((1,)), bytearray(b"a"), 1j, range(3)):
            self.assertEqual(value, opener.loads(pickle.dumps(value, 4)))
        for dangerous in (subprocess.Popen, sys.exit, eval, getattr, print):
            data = pickle.dumps(dangerous, 4)
            self.assertIn("STACK_GLOBAL", [op.name for op, _, _ in pickletools.genops(data)])
            with self.assertRaisesRegex(pickle.UnpicklingError, "instances=True"):
                opener.loads(data)
        with self.assertRaises(pickle.UnpicklingError):
            opener.loads(b"\x80\x04\x8c\x08builtins\x8c\x0cint.__class__\x93.")
        self.assertIs(sys.exit, values.Opener(lambda at: at, True).loads(pickle.dumps(sys.exit, 4)))

    def test_errors_are_also_pythons_own(self):
        error = errors.error_of("Failed", "KeyError", "'a'", ("a",), "")
        self.assertEqual((KeyError, ("a",), None), (type(error), error.args, error.__cause__))
        error = errors.error_of("Failed", "ValueError", "no", ("no",), "line 1\nline 2")
        self.assertIn("line 2", str(error.__cause__))
        error = errors.error_of("Failed", "com.example.NoMoney", "only 4", ("only 4", 5), "")
        self.assertEqual(("com.example.NoMoney", ("only 4", 5)), (error.type, error.arguments))
        self.assertIsInstance(errors.error_of("Failed", "SystemExit", "1", (1,), ""), holdfast.Failed)
        self.assertIsInstance(errors.error_of("Failed", "UnicodeDecodeError", "x", ("x",), ""), holdfast.Failed)

    def test_only_the_fields_of_an_error_say_what_it_is_about(self):
        def read(message, **fields):
            error = session()._error({"error": dict(fields, code="ObjectGone", message=message)})
            return error._about, error._late, error._expired

        self.assertEqual(("a", True, False), read("other words", about="a", late=True))
        self.assertEqual(("a", False, True), read("other words", about="a", expired=True))
        self.assertEqual((None, False, False), read("the object 'a' has expired: 'a' is gone; ask for the name again"))

    def test_every_error_of_the_host_has_a_class(self):
        import json
        described = json.loads((cases.CONTRACT.parent / "types.json").read_text(encoding="utf-8"))["errors"]
        self.assertEqual({error["name"] for error in described}, set(errors.BY_CODE) | {"Failed"})

    def test_generated_files_are_fresh(self):
        subprocess.run([sys.executable, str(cases.CONTRACT.parent / "python" / "generate.py"), "--check"], check=True)
