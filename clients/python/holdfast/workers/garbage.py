"""Frees objects that are part of a cycle, as each SQLite connection is. An idle process would never collect them."""
import gc
import threading
import time

SHORTEST_REST_S = 0.1
REST_FACTOR = 50  # the pause after a collection, as a multiple of the time that it took


class Collector:
    def __init__(self) -> None:
        self._is_due = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def collect_soon(self) -> None:
        self._is_due.set()

    def _run(self) -> None:
        while self._is_due.wait():
            time.sleep(SHORTEST_REST_S)  # threads that are ending may still have an object
            self._is_due.clear()
            began = time.thread_time()
            gc.collect()
            time.sleep(REST_FACTOR * (time.thread_time() - began))
