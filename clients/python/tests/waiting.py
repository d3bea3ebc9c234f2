"""Classes whose methods wait: for another caller, or for something else in the middle of an update."""
import asyncio
import collections
import contextlib
import ctypes
import functools
import queue
import threading
import time
import weakref
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, Callable, Iterator

WORK_S = 0.5  # long enough for the worker to try a proof


def logged(method: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(method)
    def run(self: Any, *args: Any, **named: Any) -> Any:
        return method(self, *args, **named)
    return run


class Mailbox:
    """Each method `by_…` waits for a call of `post`. It tells `begun`, a shared queue, that it has the turn."""

    def __init__(self) -> None:
        self.letter: Any = None
        self.changed, self.event, self.permits = threading.Condition(), threading.Event(), threading.Semaphore(0)
        self.letters, self.simple, self.future = queue.Queue(), queue.SimpleQueue(), Future()
        self.lock, self.locks, self.both = threading.Lock(), collections.defaultdict(threading.Lock), None
        self.lock.acquire()
        self.locks["a"].acquire()

    def post(self, letter: str) -> None:
        with self.changed:
            self.letter = letter
            self.changed.notify_all()
        for signal in self.event.set, self.permits.release, self.lock.release, self.locks["a"].release:
            signal()
        for send in self.letters.put, self.simple.put, self.future.set_result:
            send(letter)
        if self.both:
            self.both.wait()

    def by(self, way: str, begun: Any) -> Any:
        self.both = threading.Barrier(2) if way == "barrier" else None
        begun.put(None)
        return getattr(self, "by_" + way)() and self.letter

    def by_condition(self) -> Any:
        with self.changed:
            return self.changed.wait_for(lambda: self.letter)

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        with self.changed:
            yield

    @logged
    def by_decorated_method(self) -> Any:
        with self._locked():
            return self.letter or self.changed.wait()

    def by_event(self) -> Any:
        return self.event.wait()

    def by_semaphore(self) -> Any:
        return self.permits.acquire()

    def by_queue(self) -> Any:
        return all(self.letters.get(block=True) for _ in range(1))

    def by_loop(self) -> Any:
        for letter in iter(self.letters.get, None):
            return letter

    def by_simple_queue(self) -> Any:
        return self.simple.get()

    def by_future(self) -> Any:
        return self.future.result()

    def by_barrier(self) -> Any:
        return self.both.wait() + 1

    def by_lock(self, name: str = "a") -> Any:
        return self.locks[name].acquire(blocking=True)

    def by_with(self) -> Any:
        with self.lock:
            return True

    def by_thread_that_waits_too(self) -> Any:
        done = threading.Event()
        threading.Thread(target=lambda: (self.letters.get(), done.set()), daemon=True).start()
        return done.wait()


class Inbox:
    def __init__(self) -> None:
        self.letters: "queue.Queue[Any]" = queue.Queue()

    def receive(self, begun: Any) -> Any:
        begun.put(None)
        with contextlib.suppress(queue.Empty):
            return self.letters.get(timeout=20)

    def post(self, letter: str) -> None:
        self.letters.put(letter)


class Buffer:
    def __init__(self) -> None:
        self.items, self.lock = queue.Queue(1), threading.RLock()

    def put(self, item: Any) -> None:
        self.items.put(item)

    def get(self) -> Any:
        return self.items.get()

    def enter(self, begun: Any) -> bool:
        begun.put(None)
        return self.lock.acquire()

    def leave(self) -> None:
        self.lock.release()


BELLS: "queue.Queue[threading.Event]" = queue.Queue()


class Account:
    """Each method `by_…` waits for something that is no call of this object, so it must keep its turn."""

    _concurrent_ = False  # for the waits with a timeout

    def __init__(self) -> None:
        self.balance, self.done = 0, threading.Event()

    def add(self, way: str = "", begun: Any = None) -> int:
        balance = self.balance
        if way:
            begun.put(None)
            getattr(self, "by_" + way)()
        self.balance = balance + 1
        return self.balance

    def by_sleep(self) -> None:
        time.sleep(WORK_S)

    def by_timeout(self) -> None:
        self.done.wait(WORK_S)

    def by_timeout_of_lock(self) -> None:
        lock = threading.Lock()
        lock.acquire()
        lock.acquire(timeout=WORK_S)

    def by_timer(self) -> None:
        threading.Timer(WORK_S, self.done.set).start()
        self.done.wait()

    def by_lock(self) -> None:
        lock = threading.Lock()
        lock.acquire()
        threading.Timer(WORK_S, lock.release).start()
        lock.acquire()

    def by_join(self) -> None:
        thread = threading.Thread(target=time.sleep, args=(WORK_S,))
        thread.start()
        thread.join()

    def by_executor(self) -> None:
        with ThreadPoolExecutor(1) as executor:
            executor.submit(time.sleep, WORK_S).result()

    def by_two_threads(self) -> None:
        first = threading.Event()
        threading.Thread(target=lambda: (first.wait(), self.done.set())).start()
        threading.Timer(WORK_S, first.set).start()
        self.done.wait()

    def by_weak_reference(self) -> None:
        weak = weakref.proxy(self)
        threading.Timer(WORK_S, lambda: weak.done.set()).start()
        self.done.wait()

    def by_event_loop(self) -> None:
        loop = asyncio.new_event_loop()
        thread = threading.Thread(target=loop.run_forever)
        thread.start()
        asyncio.run_coroutine_threadsafe(asyncio.sleep(WORK_S), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()

    def by_native_callback(self) -> None:
        """Only the C library knows the callback, which it calls when the thread ends."""
        libc, key = ctypes.CDLL(None), ctypes.c_uint()
        self.callback = ctypes.CFUNCTYPE(None, ctypes.c_void_p)(lambda value: self.done.set())
        libc.pthread_key_create(ctypes.byref(key), self.callback)
        threading.Thread(target=lambda: (libc.pthread_setspecific(key, ctypes.c_void_p(1)), time.sleep(WORK_S))).start()
        self.done.wait()

    def by_other_object(self) -> None:
        BELLS.put(self.done)
        self.done.wait()

    def ring(self) -> None:
        BELLS.get().set()

    def by_child(self) -> None:
        self.done.wait()

    def child(self) -> threading.Event:
        return self.done


def ways_of(kind: type) -> list[str]:
    return [name[3:] for name in vars(kind) if name.startswith("by_")]
