"""`holdfast worker --dev`: one process runs everything, has the terminal, and ends when a source file changes."""
import inspect
import logging
import os
import sys
import threading
import time
import traceback
from typing import Any, Callable, Dict, Iterator, NoReturn, Optional, Set

from .base import say
from .functions import Functions

LOOK_S = 0.25
FINISH_S = 2.0  # how long a reload waits for the calls that run


class OneProcess(Functions):
    """Shares its process with the objects and perhaps a debugger, so nothing that concerns a function ends it."""

    def __init__(self, objects: Any, functions: Dict[str, Any]) -> None:
        super().__init__(objects.host, objects.name, functions)  # type: ignore[no-untyped-call]
        self.objects = objects

    def run(self, attached: Callable[[], None]) -> None:
        has_objects = threading.Event()
        threading.Thread(target=self.objects.run, args=(has_objects.set,), daemon=True).start()
        has_objects.wait()
        super().run(attached)  # type: ignore[no-untyped-call]

    def hear(self, news: Dict[str, Any]) -> None:
        if news["type"] == "cancel_task":
            self.given_up.add(news["id"])

    def make_room(self) -> None:
        """maxtasksperchild has no effect."""

    def finish(self) -> None:
        super().finish()
        self.objects.finish()


class Sources:
    """Watches the files of the imported modules, without installed ones. The parent starts the next process."""

    def __init__(self) -> None:
        self.finish: Callable[[], None] = lambda: None
        self._times: Dict[str, Optional[int]] = {}
        self._installed: Set[str] = set()
        sys.dont_write_bytecode = True  # a cache misses a change within the same second
        threading.Thread(target=self._watch, daemon=True).start()

    def look(self, *more: str) -> Optional[str]:
        """Notes new modules, and these files. @return a file that has changed"""
        for file in {*_imported(), *more} - self._times.keys() - self._installed:
            if file.startswith(os.path.dirname(os.__file__)) or "-packages" + os.sep in file:
                self._installed.add(file)
            else:
                self._times[file] = _modified(file)
        return next((file for file, known in list(self._times.items()) if _modified(file) != known), None)

    def await_fix(self, error: Any) -> NoReturn:
        """A module whose import has failed is not among the others."""
        frames = traceback.extract_tb(error.__traceback__)
        self.look(*(each.filename for each in frames), *filter(None, [getattr(error, "filename", None)]))
        say("holdfast worker: starts again when you save a file")
        while True:
            threading.Event().wait()

    def _watch(self) -> None:
        while True:
            time.sleep(LOOK_S)
            changed = self.look()
            if changed and not _is_debugging():
                break
        say("holdfast worker: %s has changed; reloading" % changed)
        finishing = threading.Thread(target=self.finish, daemon=True)
        finishing.start()
        finishing.join(FINISH_S)
        os._exit(0)


def _imported() -> Iterator[str]:
    files = (inspect.getattr_static(module, "__file__", None) for module in list(sys.modules.values()))
    return (file for file in files if isinstance(file, str))


def _modified(file: str) -> Optional[int]:
    try:
        return os.stat(file).st_mtime_ns
    except OSError:
        return None


def _is_debugging() -> bool:
    return any(frame.f_globals.get("__name__") == "bdb"
               for top in sys._current_frames().values() for frame, _ in traceback.walk_stack(top))


def take_terminal(descriptor: int) -> None:
    """Makes it the standard input, and shows what the program prints at once."""
    os.dup2(descriptor, 0)
    os.close(descriptor)
    sys.stdout.reconfigure(line_buffering=True)  # type: ignore[union-attr]


def show_logs(of_actors: Optional[Callable[[logging.LogRecord], bool]]) -> None:
    """Call it after the import: it does nothing if the program has set up logging.

    @param of_actors: holdfast.log_filter, if the program has actors"""
    def with_actor(record: Any) -> bool:
        is_in_actor = of_actors and of_actors(record) and record.holdfast_object
        record.holdfast_turn = " [%s %s]" % (record.holdfast_object, record.holdfast_operation) if is_in_actor else ""
        return True
    handler = logging.StreamHandler()
    handler.addFilter(with_actor)
    logging.basicConfig(level=logging.INFO, handlers=[handler],
                        format="%(asctime)s %(levelname)s %(name)s%(holdfast_turn)s: %(message)s")


def skip_breakpoints() -> None:
    """For the other workers, where a prompt could get no input. PYTHONBREAKPOINT may name a remote debugger."""
    if not os.environ.get("PYTHONBREAKPOINT"):
        sys.breakpointhook = lambda *args, **named: say("holdfast worker: breakpoint() is skipped; use --dev to debug")


def end_with_parent() -> None:
    """In place of end_with_input(), because the input is the terminal."""
    parent = os.getppid()

    def wait() -> None:
        while os.getppid() == parent:
            time.sleep(LOOK_S)
        os._exit(0)
    threading.Thread(target=wait, daemon=True).start()
