"""A thread for each caller, as in CPython's manager server. An RLock or a database connection depends on that."""
# mypy: ignore-errors
import queue
import threading

PER_CALLER = "@caller:"  # ends the id of an object. A stand-in adds its own key, and ".CALLER" if calls may overlap
MOST_IDLE_CALLERS = 256  # nobody says when a caller has ended, so the thread that was idle for longest ends


class CallerThreads:
    def __init__(self) -> None:
        self._lock, self._idle, self._most = threading.Lock(), {}, MOST_IDLE_CALLERS

    def run(self, caller: str, work: object) -> None:
        """Returns when the work is done. If the caller has given up a call that still runs, it gets a new thread."""
        with self._lock:
            jobs = self._idle.pop(caller, None)
        if jobs is None:
            jobs = queue.SimpleQueue()
            threading.Thread(target=self._serve, args=(jobs,), daemon=True).start()
        done = queue.SimpleQueue()
        jobs.put((work, done))
        error = done.get()
        with self._lock:
            if self._idle.setdefault(caller, jobs) is not jobs:
                jobs.put(None)
            self._trim()
        if error is not None:
            raise error

    def close(self) -> None:
        with self._lock:
            self._most = 0
            self._trim()

    def _trim(self) -> None:
        while len(self._idle) > self._most:
            self._idle.pop(next(iter(self._idle))).put(None)

    @staticmethod
    def _serve(jobs: queue.SimpleQueue) -> None:
        for work, done in iter(jobs.get, None):
            try:
                work()
                done.put(None)
            except BaseException as error:
                done.put(error)
            del work  # keeps nothing alive while it waits
