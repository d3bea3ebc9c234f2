"""The worker that has objects."""
# mypy: ignore-errors
import contextlib
import io
import pickle
import threading
from multiprocessing import managers, process, reduction

from .base import Worker
from .calls import opened, raised, refused
from .containers import as_method, operations_of
from .garbage import Collector
from .links import WORKERS
from .pickles import Lacks, dumps, imported, passed_on
from .pools import Pool
from .threads import PER_CALLER, CallerThreads
from .turns import Blockers, Turns

IDLE_MS = 20_000  # a thread that has waited so long for a call ends, if another one waits, too
MOST_THREADS = 256  # that have objects of their own; when there are more objects, some share a thread
MAKE = ".make"  # the method by which the worker has one of these threads make an object


class Server(managers.Server):
    """CPython's manager server, without a port of its own."""

    def __init__(self, registry, authkey):
        self.registry, self.authkey, self.address = registry, process.AuthenticationString(authkey), None
        self.id_to_obj, self.id_to_refcount, self.id_to_local_proxy_obj = {"0": (None, ())}, {}, {}
        self.mutex, self.stop_event = threading.Lock(), threading.Event()

    def create(self, connection: object, typeid: str, /, *args: object, **named: object) -> tuple:
        ident, exposed = super().create(connection, typeid, *args, **named)
        made, allowed, _ = self.id_to_obj[ident]
        operations = operations_of(typeid, made, exposed)
        allowed.update(operations)
        return ident, (*exposed, *operations)


def own_id(ident):
    """What the server calls the object: before it may be the name of its thread, and after it the caller."""
    return ident.rpartition("/")[2].partition(PER_CALLER)[0]


def require_here(callbacks: tuple) -> None:
    """Callbacks run in the process that has the Pool. One that fails there would stop all results of the pool."""
    try:
        reduction.ForkingPickler(io.BytesIO()).dump(callbacks)
    except Lacks as lacks:
        raise ImportError("the worker that has this Pool cannot import the callback: it has no %s. Install that for "
                          "all workers, or use holdfast.Manager, whose callbacks run in the client"
                          % lacks.what) from None


class Line:
    """What the server takes for the connection of a client, who makes one call."""

    def __init__(self, taker, task, made=None, exposed=()):
        self.taker, self.task, self.of_pool = taker, task, isinstance(made, Pool)
        self.container = made if type(made) in (list, dict) and "repr" in exposed else None

    def recv(self):
        if self.task is None:
            raise EOFError  # the server leaves, and keeps nothing of the call alive
        # what is raised here, the server reports to the caller
        args, named = opened(self.task, passed_on if self.of_pool else pickle.loads)
        if self.of_pool and self.task["method"].endswith("_async"):
            require_here(args[3:] + (named.get("callback"), named.get("error_callback")))
        if self.container is not None:
            return own_id(self.task["object"]), *as_method(self.container, self.task["method"], args, named)
        return own_id(self.task["object"]), self.task["method"], args, named

    def send(self, message):
        kind, payload = message
        if kind == "#RETURN":
            outcome = {"pickle": dumps(payload)}
        elif kind == "#ERROR":
            outcome = {"error": raised(payload)}
        elif kind == "#PROXY":
            exposed, token = payload
            outcome = {"object": {"id": token.id + PER_CALLER, "typeid": token.typeid, "methods": list(exposed)}}
        else:
            outcome = {"error": refused(payload)}
        self.taker.answer(self.task, **outcome)
        self.task = None

    def close(self):
        pass


class Objects(Worker):
    """Has objects. The methods of most run one at a time, and always on the same thread: such an object may own a
    database connection. The others are called as in CPython's own server, by as many threads as there are calls."""

    def __init__(self, host, name, registry, offered, alone):
        """@param alone: the typeids of the first kind"""
        super().__init__(host, name)
        self.registry, self.offered, self.alone, self.lock = registry, offered, alone, threading.Lock()
        self.server = Server(registry, host.authkey)
        self.idle, self.threads = 0, {}
        self.callers, self.collector = CallerThreads(), Collector()
        self.blockers = Blockers()
        self.turns = Turns(self.blockers, self.only_entry)

    def offer(self):
        plain = {"doc": "", "methods": {}}
        return [], dict(self.offered, Pool=plain, Barrier=plain), False

    def detached(self) -> None:
        """Nobody can call the objects any more, and they may hold files and locks that their successors need."""
        before, self.server = self.server, Server(self.registry, self.host.authkey)
        before.id_to_obj.clear()  # a method that still runs keeps that server
        self.callers.close()
        self.callers, self.turns = CallerThreads(), Turns(self.blockers, self.only_entry)
        self.collector.collect_soon()

    def only_entry(self, ident: str) -> object:
        """An instance that was returned twice is two objects of the host, and each has its own turns."""
        return self.server.id_to_obj.get(ident) if self.server.id_to_refcount.get(ident) == 1 else None

    def begin(self):
        self.idle, self.threads = 0, {}  # those with objects of their own, and how many they have
        self.hire()

    def hire(self):
        threading.Thread(target=self.serve, args=(self.id,), daemon=True).start()

    def hear(self, news):
        if news["type"] == "cancel_task":
            self.turns.give_up(news["id"])
        elif news["type"] == "forget_object":
            thread, ident = news["object"].rpartition("/")[0], own_id(news["object"])
            try:
                self.server.decref(None, ident)
            except (KeyError, AssertionError):
                return  # it is not there any more
            self.turns.forget(ident)
            self.collector.collect_soon()
            if thread and ident not in self.server.id_to_refcount:
                self.left(thread)

    def next(self, taker):
        """The next call, while another thread waits for the one after it. None if enough others wait."""
        while True:
            with self.lock:
                self.idle += 1
            try:
                tasks = taker.take(IDLE_MS)
            finally:
                with self.lock:
                    self.idle -= 1
                    alone = self.idle == 0
            for task in tasks:
                if "id" in task and task["type"] != "cancel_task":
                    if alone:
                        self.hire()
                    return task
                self.hear(task)
            if not tasks and not alone:
                return None

    def work(self, taker):
        while taker.thread:
            for task in taker.take(None):
                self.serve_own(taker, task)
                task = None  # keeps nothing alive while it waits
        while True:
            task = self.next(taker)
            if task is None:
                return
            elif task["type"] != "make_object":
                self.call(taker, task)
            elif task["typeid"] in self.alone:
                self.make_elsewhere(taker, task)
            else:
                self.make(taker, task)
            task = None

    def serve_own(self, taker, task):
        """On a thread with objects of its own."""
        if task["type"] == "forget_object":
            self.hear(task)
        elif task["method"] == MAKE:
            (made,), _ = opened(task)
            self.make(taker, made, taker.thread + "/")
            taker.answer(task, pickle=dumps(None))
        else:
            self.call(taker, task)

    def make_elsewhere(self, taker, task):
        """Has the thread make the object that will own it. That thread waits for the host, so the host tells it."""
        thread = self.thread()
        try:
            taker.link.ask(WORKERS, "invoke", "%d.%s/" % (self.number, thread), MAKE, [task])
        except (managers.RemoteError, ValueError, TypeError) as error:
            self.left(thread)
            taker.answer(task, error=raised(error))

    def thread(self):
        """The name of the thread that gets the next object: a new one, unless one is free or there are too many."""
        with self.lock:
            name = min(self.threads, key=self.threads.get, default=None)
            if name is None or self.threads[name] > 0 and len(self.threads) < MOST_THREADS:
                name = str(len(self.threads))
                self.threads[name] = 0
                threading.Thread(target=self.serve, args=(self.id, name), daemon=True).start()
            self.threads[name] += 1
            return name

    def left(self, thread):
        """An object of this thread is gone."""
        with self.lock:
            if thread in self.threads:  # otherwise it was attached before
                self.threads[thread] -= 1

    def make(self, taker, task, prefix=""):
        try:
            try:  # all workers offer these two, whatever their project
                args, named = opened(task, imported if task["typeid"] in ("Pool", "Barrier") else pickle.loads)
            except Lacks as lacks:
                if prefix or not self.declines:
                    raise lacks.__cause__ from None
                return self.decline(taker, task, lacks)
            ident, exposed = self.server.create(None, task["typeid"], *args, **named)
            ident = prefix + ident if prefix else ident + PER_CALLER
            taker.answer(task, object={"id": ident, "typeid": task["typeid"], "methods": list(exposed)})
        except BaseException as error:
            taker.answer(task, error=dict(raised(error), type="RemoteError"))
            if prefix:
                self.left(taker.thread)
        if taker.worker != self.id:
            self.collector.collect_soon()

    def call(self, taker, task):
        key, _, caller = task["object"].partition(PER_CALLER)[2].partition(".")
        method = type(self.server.id_to_obj.get(own_id(task["object"]), (None,))[0]), task["method"]
        # The host keeps the other calls back meanwhile, so the worker cannot see them.
        watched = self.blockers.watching(method) if taker.thread or key and not caller else contextlib.nullcontext()
        if key:
            self.callers.run(caller or key, lambda: self.call_in_turn(taker, task, key, method, watched))
        else:
            with watched:
                self.call_here(taker, task)
        if own_id(task["object"]) not in self.server.id_to_obj:  # it was forgotten while the method ran
            self.collector.collect_soon()

    def call_in_turn(self, taker: object, task: dict, key: str, method: tuple, watched: object) -> None:
        with self.turns.taken(key, task["id"], method, own_id(task["object"])) as is_wanted:
            if is_wanted:
                with watched:
                    self.call_here(taker, task)
            else:
                taker.answer(task, error=refused(is_wanted.reason))

    def call_here(self, taker, task):
        line = Line(taker, task, *self.server.id_to_obj.get(own_id(task["object"]), ())[:2])
        try:
            self.server.serve_client(line)
        except SystemExit as error:
            if line.task:
                line.send(("#ERROR", error))  # the method has called sys.exit()
