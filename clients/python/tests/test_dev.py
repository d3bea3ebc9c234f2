"""`holdfast worker --dev`."""
import unittest
from concurrent.futures import ThreadPoolExecutor

import holdfast

from .attached import attached
from .host import starts_hosts
from .marks import release

MARKS = [release]
SHOP = '''
import logging, os
import holdfast
import prices

def pid():
    return os.getpid()

def debugged():
    breakpoint()
    return 1

class Till:
    def pid(self):
        return os.getpid()

class Basket(holdfast.Actor, type="basket"):
    total: int = 0

    def add(self, debugs=False):
        if debugs:
            breakpoint()
        self.total += prices.TEA
        logging.getLogger("shop").info("total %d", self.total)
        return self.total, os.getpid()
'''


@starts_hosts
class DevTest(unittest.TestCase):
    def setUp(self) -> None:
        private = holdfast.Manager()
        self.addCleanup(private.shutdown)
        self.host = private._host
        self.m = holdfast.Manager(self.host.bridge, self.host.key)
        self.addCleanup(self.m.shutdown)

    def test_one_process_debugs_logs_and_reloads(self) -> None:
        basket, pool = self.m.actor("basket", 1), self.m.find("workers")
        with attached(self.host, "", "--processes", "1") as usual:
            usual.until_ready()
            with self.m.Pool(1) as tasks:
                self.assertIsNone(tasks.apply(breakpoint))
            usual.until("use --dev")
        with ThreadPoolExecutor(1) as caller, attached(self.host, SHOP, "--dev") as worker:
            prices = worker.directory / "prices.py"
            self.assertIn("No module named 'prices'", worker.until("when you save a file"))
            prices.write_text("TEA = (")
            (worker.directory / "shop.py").touch()
            self.assertIn("SyntaxError", worker.until("when you save a file"))
            prices.write_text("TEA = 2")
            worker.until_ready()
            self.assertEqual([(2, pool.call("pid"))] * 2, [basket.add(), (2, self.m.Till().pid())])
            worker.until("INFO shop [basket/1 add]: total 2")

            for call, result in (lambda: pool.call("debugged"), 1), (lambda: basket.add(True)[0], 4):
                answer = caller.submit(call)
                worker.until("(Pdb) ")
                if result == 4:
                    prices.write_text("TEA = 5")
                print("p prices.TEA * 21\ncontinue", file=worker.process.stdin, flush=True)
                worker.until("42\n(Pdb) ")  # or that prompt would pass for the next breakpoint
                self.assertEqual(result, answer.result())
            worker.until("prices.py has changed")
            worker.until_ready()
            self.assertEqual(9, basket.add()[0])

    def test_a_worker_that_offers_nothing_says_so_once(self) -> None:
        for options in ("--processes", "2"), ("--dev",):
            with attached(self.host, "from os import getpid", *options) as worker:
                said = worker.until_ready()
                self.assertEqual(1, said.count("'shop' offers no actors, classes or functions"), said)
        for shop in "def tea(): pass", "import holdfast\nclass Cup(holdfast.Actor, type='cup'): pass":
            with attached(self.host, shop, "--processes", "1") as worker:
                self.assertNotIn("offers no", worker.until_ready())
        with attached(self.host, "__path__ = __import__('json').__path__", "--processes", "1") as package:
            package.until("import the modules of your actors in the __init__.py of the package. It has shop.decoder, ")
