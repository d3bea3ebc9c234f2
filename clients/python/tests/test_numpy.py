"""Values of numpy are opened without being told to trust anybody."""
import pickle
import unittest
from typing import Any, List

import holdfast
from holdfast.values import Opener

from .holders import HolderCase
from .host import HOST, KEY
from .marks import is_installed, needs

if is_installed("numpy"):
    import numpy as np


def values() -> List[Any]:
    point = np.dtype([(("title", "x"), "f4"), ("tag", "U2"), ("pair", "i2", (2,))], align=True)
    grid = np.arange(24.0).reshape(2, 3, 4)
    return [np.mean([1, 2]), np.bool_(True), np.str_(""), np.str_("ü"), np.bytes_(b""), np.complex64(1j), np.uint8(7),
            np.datetime64("2024-02-29T12", "h"), np.timedelta64(3, "10ms"), np.dtype(">i4"), np.zeros(1, point)[0],
            grid, grid.T, grid.transpose(1, 0, 2), grid[::2], np.array(5), np.empty((0, 2)), np.arange(3, dtype=">i2"),
            np.zeros(2, point), np.array([1, "a", None, np.int8(2)], object), np.zeros(1, [("a", "O"), ("b", "i1")]),
            np.array(["2024-01-01"], "M8[D]"), {"a": [np.float32(1), np.float32(2)], "b": (grid, grid)}]


class Written:
    """Is pickled as the test says."""

    def __init__(self, *parts: Any) -> None:
        self.parts = parts

    def __reduce__(self) -> Any:
        return self.parts


def opened(value: Any, protocol: int = 4) -> Any:
    return Opener(lambda at: at, False).loads(pickle.dumps(value, protocol))


@needs("numpy")
class NumpyTest(unittest.TestCase):
    def test_they_come_back_as_they_were(self) -> None:
        for value in values():
            for protocol in 3, 4, 5:
                with self.subTest(repr(value), protocol=protocol):
                    self.assertEqual(repr(pickle.loads(pickle.dumps(value, protocol))), repr(opened(value, protocol)))

    def test_through_a_queue_also_beside_an_item_that_cannot_be_opened(self) -> None:
        with holdfast.Manager(HOST, KEY) as manager:
            jobs = manager.Queue()
            for value in values():
                jobs.put(value)
                self.assertEqual(repr(pickle.loads(pickle.dumps(value, 4))), repr(jobs.get()))
            jobs.put(np.arange(3))
            jobs.put(opened)
            array, function = jobs.peek_many(2)
            self.assertEqual(([0, 1, 2], holdfast.Unreadable), (array.tolist(), type(function)))

    def test_bytes_never_become_objects_and_lengths_are_checked(self) -> None:
        make, arguments, _ = np.zeros(1).__reduce__()
        scalar, objects = np.int8(1).__reduce__()[0], np.dtype("O")
        disguised = Written(np.dtype, ("O8", False, True), objects.__reduce__()[2][:-1] + (0,))
        for number, value in enumerate((
                Written(np.ndarray, ((1,), objects, bytes(8))), Written(scalar, (objects, bytes(8))),
                Written(make, arguments, (1, (1,), disguised, False, bytes(8))),
                Written(make, arguments, (1, (9,), objects, False, [1])),
                Written(make, arguments, (1, (1 << 40,), np.dtype("f8"), False, b"")), np.load)):
            with self.subTest(number), self.assertRaises(pickle.UnpicklingError):
                opened(value)


@needs("numpy")
class InActorsTest(HolderCase):
    def test_numbers_become_what_the_annotation_says(self) -> None:
        self.assert_kept((List[np.float32], [np.float32(0.1)]), (np.uint8, np.uint8(7)))
        self.assert_read(List[Any], [np.mean([1, 2]), np.int64(3), np.bool_(True)], [1.5, 3, True])
        self.assert_refused(Any, np.timedelta64(3, "ns"), "timedelta64")
        self.assert_refused(Any, np.zeros(2), "register_conversion")

    def test_a_result_has_the_numbers_of_other_languages(self) -> None:
        class Gauge(holdfast.Actor, type="gauge"):
            def means(self) -> List[float]:
                return [np.mean([1, 2])]
        self.assert_same([1.5], holdfast.ActorKit(Gauge, 1).actor.means())
