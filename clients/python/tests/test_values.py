"""What the client opens without being told to trust anybody."""
import argparse
import array
import datetime
import decimal
import ipaddress
import logging
import logging.handlers
import os
import pathlib
import pickle
import time
import types
import unittest
import urllib.parse
import zoneinfo

import holdfast
from holdfast.values import Opener

from .host import HOST, KEY


class Own:
    """A class of a program."""


class OpenerTest(unittest.TestCase):
    def opened(self, value):
        return Opener(lambda at: at, False).loads(pickle.dumps(value, 4))

    def test_classes_that_only_carry_data(self):
        record = self.opened(logging.LogRecord("shop", logging.INFO, "shop.py", 7, "sold %d", (3,), None))
        self.assertEqual(("shop", "sold 3"), (record.name, record.getMessage()))
        for value in (pathlib.PurePosixPath("/a/b"), types.SimpleNamespace(a=1), time.gmtime(0),
                      ipaddress.ip_network("10.0.0.0/8"), array.array("d", [1.5]), decimal.Decimal("1.10"),
                      datetime.datetime(2024, 2, 29)):
            with self.subTest(type(value)):
                self.assertEqual(value, self.opened(value))
        error = self.opened(FileNotFoundError(2, "no such file", "a"))
        self.assertEqual((FileNotFoundError, "a"), (type(error), error.filename))

    def test_more_of_them_through_a_queue(self) -> None:
        berlin = datetime.datetime(2024, 10, 27, 2, 30, fold=1, tzinfo=zoneinfo.ZoneInfo("Europe/Berlin"))
        with holdfast.Manager(HOST, KEY) as manager:
            jobs = manager.Queue()
            for value in (berlin, berlin.tzinfo, ..., argparse.Namespace(a=1), urllib.parse.urlsplit("a://b/c"),
                          os.stat("."), ConnectionResetError(1, "a"), decimal.Decimal("1.5").as_tuple()):
                with self.subTest(type(value)):
                    jobs.put(value)
                    self.assertEqual(repr(value), repr(jobs.get()))

    def test_getattr_finds_nothing_else(self) -> None:
        for value in zoneinfo.ZoneInfo.clear_cache, datetime.datetime.now, "text".format:
            with self.subTest(value), self.assertRaisesRegex(pickle.UnpicklingError, "builtins.getattr"):
                self.opened(value)

    def test_a_listener_gets_log_records_from_a_queue(self):
        with holdfast.Manager(HOST, KEY) as manager:
            records, said = manager.Queue(), []
            handler = logging.Handler()
            handler.emit = lambda record: said.append(record.getMessage())
            listener = logging.handlers.QueueListener(records, handler)
            listener.start()
            logging.handlers.QueueHandler(records).emit(
                logging.LogRecord("shop", logging.INFO, "shop.py", 7, "sold %d", (3,), None))
            listener.stop()
            self.assertEqual(["sold 3"], said)

    def test_an_item_that_nobody_can_open_is_set_aside(self):
        with holdfast.Manager(HOST, KEY) as manager:
            jobs = manager.Queue()
            jobs.put(Own())
            jobs.put(1)
            for _ in range(2):
                with self.assertRaises(pickle.UnpicklingError):
                    jobs.get()
            self.assertTrue(jobs.set_aside())
            self.assertEqual((1, 1), (jobs.get(), jobs.dead_letter_count()))

    def test_everything_else_is_named(self):
        for value, name in (Own(), "test_values.Own"), (os.system, "system"), (eval, "builtins.eval"):
            with self.subTest(name), self.assertRaisesRegex(pickle.UnpicklingError, name):
                self.opened(value)
