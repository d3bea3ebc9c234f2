# generate.py writes holdfast/worker.py from this file and holdfast/workers. Run it after you change either.
"""Runs your Python classes and functions for the clients of a Holdfast host.

    python3 worker.py staff --at 127.0.0.1:7871 --authkey-file data/authkey

offers the public classes and functions of the module staff: clients of the host create the classes by name. Each object
has a thread of its own, so its methods run one at a time. With

    python3 worker.py server:Office --at 127.0.0.1:7871 --authkey-file data/authkey

the worker offers what the manager class Office of the module server has registered; its objects run as in CPython's own
manager server. Either way the worker also runs the tasks of every m.Pool() of the host, and the actions of barriers.
It runs the actors of the module, too: the classes that extend holdfast.Actor. With

    python3 worker.py shop --at db-1:7870,db-2:7870 --trust ca.pem --user shop --authkey-file shop.key

it runs only these and their tasks, over the bridge, which has TLS and users.
@FILE stands for the options in that file.

This one file needs Python 3.8 or later and nothing else. A worker is an ordinary client of the host: it
asks the host's object "workers" for calls, in a loop. The methods are called by CPython's own manager server.
"""
# mypy: ignore-errors
# ruff: noqa: F403, F405
import argparse
import importlib
import importlib.machinery
import os
import pickle
import queue
import signal
import sys
import threading
import traceback


# The modules of the folder workers: the line of this file at which each begins, and its source.
_MODULES = {}


class _Carried:
    """Imports those as the package holdfast_worker. The name "workers" stays free for the modules of the program."""

    program = os.path.abspath(__file__)

    def find_spec(self, name: str, *_: object) -> object:
        return importlib.machinery.ModuleSpec(name, self, is_package="." not in name) if name in _MODULES else None

    def create_module(self, spec: object) -> None:
        """The usual one will do."""

    def exec_module(self, module: object) -> None:
        line, source = _MODULES[module.__name__]
        exec(compile("\n" * (line - 1) + source, self.program, "exec"), vars(module))  # tracebacks show these lines


if __package__ == "holdfast":
    from .workers import *
else:
    _namesake = sys.modules.pop(__name__) if __name__ == "holdfast_worker" else None  # a copy may have that name
    sys.meta_path.insert(0, _Carried())
    from holdfast_worker import *
    if _namesake:
        sys.modules[__name__] = _namesake


def give_up(error: Exception) -> None:
    os._exit(UNUSABLE)


def actors_of(module: str, name: str, host: Host, bridge):
    """The installed client may be older than this file. @param bridge: the options for it, if it is used"""
    client = importlib.import_module("holdfast.actor_worker")
    if bridge and hasattr(client, "over_bridge"):
        return client.over_bridge(module, name, host.authkey, **bridge)
    if bridge and (bridge.keys() - {"idle"} != {"at", "user"} or "," in bridge["at"]):
        raise ValueError("the package holdfast of %s is too old for these options; upgrade it" % sys.executable)
    return client.of_module(module, name, host, bridge and bridge["user"])


def start_actors(spec: str, name: str, host: Host, bridge, failed=give_up):
    """The worker for the actors of the module, when it is attached; None if there are none."""
    module, actors = spec.partition(":")[0], None
    try:
        if "holdfast.actors" in sys.modules:
            actors = actors_of(module, name, host, bridge)
        if actors is not None:
            actors.start()
        elif bridge:
            raise ValueError("over the bridge it runs only actors, and no class of %s extends holdfast.Actor. For "
                             "other code, give the address of one Python listener, without --user or --trust" % module)
    except Exception as error:
        say("holdfast worker %s ends: %s: %s" % (name, type(error).__name__, error))
        failed(error)
    return actors


def tell_if_empty(spec: str, *offers: object) -> None:
    if not any(offers):
        say("holdfast worker: " + without_offers(spec))


def run_only_actors(actors, name: str) -> None:
    stops = queue.SimpleQueue()
    handle_here(signal.SIGTERM, lambda: stops.put(None))
    say("READY " + name, to=1)
    stops.get()
    actors.leave()
    sys.stdout.flush()
    os._exit(0)


def run_for_development(about: tuple, name: str) -> None:
    """What started() spreads over several processes."""
    _, spec, _, at, authkey, _, bridge = about[:7]
    take_terminal(int(sys.argv.pop()))
    host, sources = Host(at, authkey), Sources()
    try:
        registry, classes, alone, functions = code_of(host, spec)
    except Exception as error:
        traceback.print_exc()
        sources.await_fix(error)
    sources.look()
    show_logs(getattr(sys.modules.get("holdfast.actors"), "log_filter", None))
    actors = start_actors(spec, name, host, bridge, sources.await_fix)
    if bridge:
        sources.finish = actors.leave
        run_only_actors(actors, name)
    tell_if_empty(spec, actors, classes, functions)
    worker = OneProcess(Objects(host, name, registry, classes, alone), functions)
    worker.objects.actors, sources.finish = actors, worker.finish
    threading.Thread(target=lend, args=(worker, lambda: start(("functions",) + about[1:])), daemon=True).start()
    worker.leave_on_signal()
    worker.run(lambda: say("READY " + name, to=1))


def started():
    """The main function of a process that supervise() has started."""
    about = kind, spec, title, at, authkey, sys.path[:], bridge, *more = pickle.load(sys.stdin.buffer)
    is_first, latches = more if len(more) == 2 else (False, {})
    handle_here(signal.SIGINT, lambda: None)  # Ctrl-C ends the parent, and that ends this process
    end_with_input(take_input())
    allow_many_connections()
    name = "%s-%d" % (title, os.getpid())
    sys.modules["__main__"] = Script("__main__")
    if kind == "dev":
        run_for_development(about, name)
    skip_breakpoints()
    attached = announcer(latches, kind, name)
    try:
        host = Host(at, authkey)
        registry, classes, alone, functions = code_of(host, spec) if spec else ({}, {}, (), {})
    except Exception:
        traceback.print_exc()
        os._exit(UNUSABLE)
    if bridge:
        run_only_actors(start_actors(spec, name, host, bridge), name)
    elif kind == "objects":
        worker = Objects(host, name, registry, classes, alone)
        worker.actors = start_actors(spec, name, host, None)
        if is_first:
            tell_if_empty(spec, worker.actors, classes, functions)
    else:
        worker = Functions(host, name, functions)
        threading.Thread(target=lend, args=(worker, lambda: start(about)), daemon=True).start()
    worker.leave_on_signal()
    worker.run(attached)


def attach(manager, at, processes=None):
    """Serves what a manager has registered, in place of manager.get_server().serve_forever().

    Pools run their tasks in so many other processes; None means one for each processor."""
    name, authkey = type(manager).__name__, trimmed(bytes(manager._authkey))
    functions = ("functions", None, name, at, authkey, sys.path, None)
    threading.Thread(target=supervise, args=([functions] * (processes or usable_processors()),), daemon=True).start()
    registry, classes = of_manager(type(manager))
    host = Host(at, authkey)
    Objects(host, "%s-%d" % (name, os.getpid()), with_pool(host, registry), classes, ()).run(lambda: None)


def bridge_of(options: argparse.Namespace, parser: argparse.ArgumentParser):
    """The options for the bridge that were given; None if the worker uses the Python listener."""
    files = {name: os.path.abspath(getattr(options, name)) for name in ("trust", "certificate", "certificate_key")
             if getattr(options, name) is not None}
    if files and len(files) < 3 and list(files) != ["trust"]:
        parser.error("--certificate and --certificate-key: give both, and --trust as well")
    if options.idle is not None and not 1 <= options.idle <= 86_400:
        parser.error("--idle: use a number of seconds from 1 to 86400")
    given = dict(files, **{name: getattr(options, name) for name in ("user", "idle") if getattr(options, name)})
    at = options.at or "127.0.0.1:7870"
    debugged = {"idle": 86_400} if options.dev else {}  # a debugger may stop the process for long
    return {**debugged, **given, "at": at} if given or options.bridge or "," in at else None


def processes_for(options: argparse.Namespace, authkey: bytes, path: list, bridge) -> list:
    """What started() gets in each process."""
    at = bridge["at"].split(",")[0] if bridge else options.at or "127.0.0.1:7871"
    about = (options.code, options.name or options.code, at, authkey, path, bridge)
    # what a manager class returns may be one object for all clients, so one process has it
    count = usable_processors() if options.processes is None else options.processes
    kinds = ["objects"] * (1 if ":" in options.code else count) + ["functions"] * (0 if bridge else count)
    kinds = ["dev"] if options.dev else kinds
    latches = latches_for(kinds)
    return [(kind,) + about + (number == 0, latches) for number, kind in enumerate(kinds)]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("code", metavar="MODULE[:MANAGER]", help="what to offer")
    parser.add_argument("--at", metavar="HOST:PORT", help="the host's Python listener (default: 127.0.0.1:7871), or "
                        "its bridge (with --bridge, default: 127.0.0.1:7870), or several bridges, separated by commas")
    parser.add_argument("--bridge", action="store_true", help="connect to the bridge, and run only the actors and "
                        "their tasks. Implied by --user, --trust, --idle, and the address of a bridge in --at")
    parser.add_argument("--user", metavar="NAME", help="connect as this user; the key must be the user's")
    parser.add_argument("--trust", metavar="FILE", help="use TLS and trust the certificates in this PEM file")
    parser.add_argument("--certificate", metavar="FILE", help="the client certificate chain, a PEM file")
    parser.add_argument("--certificate-key", metavar="FILE", help="the private key of the certificate, a PEM file")
    parser.add_argument("--authkey-file", metavar="FILE",
                        help="the host's key (default: the variable HOLDFAST_AUTHKEY, else data/authkey)")
    parser.add_argument("--name", help="as others see these workers (default: the code)")
    parser.add_argument("--processes", metavar="N", type=int,
                        help="how many run functions, and how many have objects (default: one for each processor)")
    parser.add_argument("--grace", metavar="SECONDS", type=float, default=30,
                        help="how long calls may still run after SIGTERM or Ctrl-C (default: %(default)s)")
    parser.add_argument("--idle", metavar="SECONDS", type=float,
                        help="a process that is frozen for so long loses its calls to the others (default: 15)")
    parser.add_argument("--dev", action="store_true", help="run everything in one process that has the terminal for "
                        "breakpoint(), shows logs, and reloads when a source file changes")
    parser.add_argument("--end-with-input", action="store_true", help=argparse.SUPPRESS)
    try:
        options = parser.parse_args(with_option_files(sys.argv[1:]))
    except BadOptionFile as error:
        parser.error(str(error))
    except (OSError, ValueError) as error:
        parser.error("cannot read a file of options: %s; check the name after the @" % error)
    if sys.version_info < (3, 8):  # or its processes would fail, and be replaced, without end
        parser.exit(UNUSABLE, "holdfast worker: this is Python %d.%d; use 3.8 or later\n" % sys.version_info[:2])
    if options.dev and (options.processes is not None or os.name != "posix"):
        parser.error("--dev has one process, and needs Linux or macOS; leave out --processes, or --dev")
    try:
        authkey = key_of(options.authkey_file)
    except OSError as error:
        parser.error("--authkey-file: %s" % error)
    if options.end_with_input:
        (end_with_parent if options.dev else end_with_input)()
    path = [os.getcwd()] + sys.path[1:]
    module = options.code.split(":")[0].split(".")[0]
    if not module or module not in sys.modules and importlib.machinery.PathFinder.find_spec(module, path) is None:
        parser.exit(UNUSABLE, "holdfast worker: there is no module '%s' in this directory or on the PYTHONPATH\n"
                    % module)
    bridge, stop = bridge_of(options, parser), Stop(options.grace, options.end_with_input)
    at_bridge = watch_for_bridge(options.at) if options.at and not bridge else None
    supervise(processes_for(options, authkey, path, bridge), stop, at_bridge)
    if stop.deadline is None:
        say("holdfast worker: %s is a bridge, so this worker runs only actors and their tasks" % options.at)
        options.bridge = True
        supervise(processes_for(options, authkey, path, bridge_of(options, parser)), stop)


if __name__ == "__main__":
    if sys.argv[1:2] == [STARTED]:
        started()
    main()
