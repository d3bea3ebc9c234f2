"""Containers that do not fit a frame are read in pages."""
import asyncio
import os
import unittest

import holdfast
from holdfast import aio
from holdfast.pages import Pages

from .host import KEY
from .marks import run_by

HOST = os.environ.get("HOLDFAST_TEST_SHORT_FRAMES", "")
ENTRIES = {"%d%s" % (number, "k" * 1_000): "%d%s" % (number, "v" * 1_000) for number in range(150)}
KEYS = list(ENTRIES)


@run_by("LargeObjectsIT")
@unittest.skipUnless(HOST, "needs a host whose frames have 32 KiB")
class PagesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.m = holdfast.Manager(HOST, KEY).__enter__()
        self.addCleanup(self.m.__exit__, None, None, None)
        self.dict, self.list, self.set = self.m.named(self.id()).dict(), self.m.list(), self.m.set()
        for key, value in ENTRIES.items():
            self.dict[key] = value
            self.list.append(key)
            self.set.add(key)

    def test_all_of_a_container_comes(self) -> None:
        for keys in (self.dict, self.dict.keys(), self.dict.copy(), self.list, self.list.copy(), self.set):
            self.assertEqual(list(keys), KEYS)
        for keys in (self.dict, self.list):
            self.assertEqual(list(reversed(keys)), KEYS[::-1])
        self.assertEqual(self.dict.values(), list(ENTRIES.values()))
        self.assertEqual(self.dict.items(), list(ENTRIES.items()))
        self.assertEqual(self.dict.copy(), ENTRIES)
        self.assertEqual(self.set.copy(), set(KEYS))
        array = self.m.Array("d", [0.5, 1.5])
        array.repeat_in_place(5_000)
        self.assertEqual(array.tolist(), [0.5, 1.5] * 5_000)

    def test_slices_come(self) -> None:
        for part in (slice(None), slice(7, -9), slice(1, 999, 2), slice(-4, 2, -3)):
            self.assertEqual(self.list[part], KEYS[part])

    def test_tasks_read_in_pages_too(self) -> None:
        async def read() -> None:
            async with aio.Manager(HOST, KEY) as m:
                self.assertEqual(await m.named(self.id()).dict().copy(), ENTRIES)
                self.assertEqual(await m.named(self.id()).dict().keys(), KEYS)
        asyncio.run(read())

    def test_a_value_that_fits_no_frame_fails_but_its_key_comes(self) -> None:
        self.dict["long"] = []
        for key in KEYS:
            self.dict.at("long").append(key)
        self.assertRaises(holdfast.TooLarge, self.dict.copy)
        self.assertEqual(self.dict.keys(), KEYS + ["long"])

    def test_what_stays_comes_once_while_other_entries_go(self) -> None:
        pages, staying = Pages("dict", "items", (), holdfast.TooLarge("no")), dict(ENTRIES)
        for _, offset, _ in iter(pages.next_call, None):
            pages.answered(self.dict.range_before(offset, 10))
            for key in list(staying)[:3]:
                del self.dict[key], staying[key]
        self.assertEqual([entry for entry in pages.whole() if entry[0] in staying], list(staying.items()))
