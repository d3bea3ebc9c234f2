"""The Pool of a multiprocessing client, which lives in a worker."""
# mypy: ignore-errors
import itertools
import threading
import weakref
from multiprocessing import pool

from .links import WORKERS, Link
from .pickles import dumps
from .stops import refuse_stops
from .tasks import Preparation

MOST_GROUPED = 128  # tasks that all threads of a pool have sent in groups
LONGEST_GROUPED = 16_384  # bytes of a task; with more, its own request costs little beside them


class Group:
    """Tasks of a map that share one request, which costs more than a short task. The host still gives each of them to
    whichever worker is free. A map has no result before its last task, so it loses nothing by the common answer."""

    def __init__(self, numbers: list, pickles: list, tell) -> None:
        """@param numbers: the job and index of each; @param tell: takes these and an outcome"""
        self.numbers, self.pickles, self.tell = numbers, pickles, tell

    def run(self, link):
        """Ends as the first task, whose place it has in the pool."""
        try:
            results = link().ask(WORKERS, "run_all", self.pickles)
        except Exception as error:
            for number in self.numbers[1:]:
                self.tell(number + ((False, error),))
            raise
        for place in range(1, len(results)):
            self.tell(self.numbers[place] + ((True, results[place]),))
        return results[0]


class Elsewhere:
    """Runs the tasks of one pool in the workers of the host. Each thread of the pool has a connection of its own."""

    def __init__(self, host, preparation):
        self.host, self.lock, self.links, self.over = host, threading.Lock(), {}, False
        self.preparation = preparation

    def __call__(self, function, args, named):
        if isinstance(function, Group):
            return function.run(self.link)
        return self.link().ask(WORKERS, "run", *self.preparation.of(function, args, named))

    def grouped(self, tasks, size: int, tell):
        """The tasks of a map, with a Group in place of several for as long as they are small."""
        for some in iter(lambda: list(itertools.islice(tasks, size)), []):
            pickles = list(itertools.takewhile(bool, map(self.small_pickle, some)))
            if len(pickles) < len(some):
                yield from itertools.chain(some, tasks)
            else:
                yield some[0][:2] + (Group([task[:2] for task in some], pickles, tell), (), {})

    def small_pickle(self, task: tuple) -> bytes:
        """Empty if the task needs a request of its own."""
        try:
            data = dumps(self.preparation.of(*task[2:]))
        except Exception:
            return b""  # it fails again there, and the caller gets the error
        return data if len(data) <= LONGEST_GROUPED else b""

    def link(self):
        thread = threading.get_ident()
        with self.lock:
            if self.over:
                raise ValueError("the pool was terminated")
            if thread not in self.links:
                self.links[thread] = Link(self.host)
            return self.links[thread]

    def close(self):
        """Gives up the tasks that still run; the host tells the workers."""
        with self.lock:
            self.over = True
            while self.links:
                self.links.popitem()[1].close()


class Pool(pool.ThreadPool):
    """multiprocessing's own Pool. Its tasks are run by all workers of the host; each of its threads waits for one."""

    runs_in_workers = True
    _state = None  # until it has begun: wrong options are refused earlier
    _group_size = 1  # with groups, more tasks may run at one time than the pool has threads

    def __init__(self, host, processes=None, initializer=None, initargs=(), maxtasksperchild=None):
        preparation = Preparation(initializer, initargs, maxtasksperchild)
        if processes is None:
            with Link(host) as link:
                workers = sum(worker["code"] for worker in link.ask(WORKERS, "offered")["workers"])
                processes = 2 * workers or 1  # while one task runs, the next waits in the host
                self._group_size = MOST_GROUPED // processes
        self._elsewhere = Elsewhere(host, preparation)
        pool.Pool.__init__(self, processes)
        weakref.finalize(self, self._elsewhere.close)

    def _setup_queues(self):
        super()._setup_queues()
        put, elsewhere = self._inqueue.put, self._elsewhere  # a reference to the pool itself would keep it alive
        self._quick_put = lambda task: put(task and (task[0], task[1], elsewhere, task[2:], {}))

    def _guarded_task_generation(self, job: int, function, iterable):
        tasks = super()._guarded_task_generation(job, function, iterable)
        if isinstance(self._cache.get(job), pool.IMapIterator):
            refuse_stops(self._cache[job])
        if self._group_size > 1 and isinstance(self._cache.get(job), pool.MapResult):
            return self._elsewhere.grouped(tasks, self._group_size, self._outqueue.put)
        return tasks

    def terminate(self):
        self._elsewhere.close()
        super().terminate()

    def join(self):
        super().join()
        self._elsewhere.close()
