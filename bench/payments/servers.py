"""Starts Holdfast and PostgreSQL on loopback, with their data on one disk. They end with the given stack."""
import contextlib
import glob
import json
import os
import re
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple, Optional

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
JAVA_ACTORS = ["--classpath", str(ROOT / "target/bench"), "--actors", "io.holdfast.bench.payments.AccountActor",
               "--actors", "io.holdfast.bench.payments.MerchantActor"]


class Server(NamedTuple):
    address: list[str]  # the arguments of its client
    pids: list[int]
    start_again: Optional[Callable[[], int]] = None  # of a single server: waits until it is ready, and gives its pid
    collections: Optional[Path] = None  # the log of the first host's garbage collector
    processes: tuple[Any, ...] = ()  # of an application, which may take requests on its input

    def kill_and_start(self) -> float:
        """Returns the seconds of the start."""
        assert self.start_again
        for stat in list(self._read("stat")):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(stat.split()[0]), signal.SIGKILL)
        os.waitpid(self.pids[0], 0)
        time.sleep(1)  # PostgreSQL refuses to start while a child still has its shared memory
        began = time.monotonic()
        self.pids[:] = [self.start_again()]
        return time.monotonic() - began

    def processor_s(self) -> float:
        return sum(int(ticks) for stat in self._read("stat")
                   for ticks in stat.rsplit(")", 1)[1].split()[11:15]) / os.sysconf("SC_CLK_TCK")

    def thread_ns(self) -> Counter[str]:
        """The processor time of the first process, by the names of its threads. Threads that have ended are missing."""
        times: Counter[str] = Counter()
        for thread in Path("/proc/%d/task" % self.pids[0]).iterdir():
            with contextlib.suppress(OSError):
                kind = (thread / "comm").read_text().rstrip("\n#-0123456789")
                times[kind] += int((thread / "schedstat").read_text().split()[0])
        return times

    def allocated_bytes(self) -> int:
        """What the first host has allocated up to its latest collection."""
        assert self.collections
        sizes = [(int(before), int(after)) for before, after
                 in re.findall(r"(\d+)M->(\d+)M", self.collections.read_text())] or [(0, 0)]
        return (sum(before - after for before, after in sizes) + sizes[-1][1]) << 20

    def written_bytes(self) -> int:
        """To files and sockets."""
        return sum(int(io.split("wchar:")[1].split()[0]) for io in self._read("io"))

    def _read(self, file: str) -> Iterator[str]:
        pids = list(self.pids)
        for pid in pids:
            for children in glob.glob("/proc/%d/task/*/children" % pid):
                with contextlib.suppress(OSError):  # it has ended
                    pids += map(int, Path(children).read_text().split())
            with contextlib.suppress(OSError):
                yield Path("/proc/%d/%s" % (pid, file)).read_text()


def start(stack: contextlib.ExitStack, command: list[Any], stop: int = signal.SIGKILL, **options: Any) -> Any:
    process = stack.enter_context(subprocess.Popen(list(map(str, command)), stdin=subprocess.PIPE,
                                                   stdout=subprocess.PIPE, text=True, **options))
    stack.callback(process.send_signal, stop)
    return process


def directory(stack: contextlib.ExitStack) -> Path:
    """Not below target/, which PostgreSQL's own user may be unable to reach. And /tmp is often in memory."""
    return Path(stack.enter_context(tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp"))))


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def _ready(process: Any) -> str:
    line: str = process.stdout.readline()
    if not line.startswith("READY "):
        sys.exit("%s did not start; see target/bench-payments.log" % " ".join(process.args))
    return line[len("READY "):]


def _log(stack: contextlib.ExitStack) -> Any:
    return stack.enter_context((ROOT / "target/bench-payments.log").open("a"))


def holdfast(stack: contextlib.ExitStack, hosts: int = 1, actors: Optional[list[str]] = JAVA_ACTORS,
             heap: str = "1g", build: Path = ROOT, partitions: int = 1) -> Server:
    """Without actors, one worker process runs those in Python. The address is the leader's."""
    data, key = directory(stack), secrets.token_hex()
    env = dict(os.environ, HOLDFAST_AUTHKEY=key, PYTHONPATH=str(build / "clients/python"),
               HOLDFAST_JAVA_OPTS=f"-Xmx{heap} -Xlog:gc:file={data}/gc-%p {os.environ.get('HOLDFAST_JAVA_OPTS', '')}")
    members = ["127.0.0.1:%d" % free_port() for _ in range(hosts)]
    (data / "secret").write_text(secrets.token_hex())
    processes = []
    for number, member in enumerate(members):
        cluster = [] if hosts == partitions == 1 else [
            "--cluster", member, "--join", ",".join(members), "--expect", hosts, "--cluster-secret-file",
            data / "secret", "--cluster-event-bus-port", free_port(), "--cluster-log-port", free_port(),
            "--partitions", partitions]
        processes.append(start(stack, [build / "holdfast", "serve", "--data", data / str(number), "--http", "off",
                                       "--bridge", "127.0.0.1:0", "--python", "127.0.0.1:0", *(actors or []), *cluster],
                               env=env, stderr=_log(stack)))
    bridges = [json.loads(_ready(process))["bridge"] for process in processes]
    leader = bridges[0]
    if hosts > 1:
        status = subprocess.check_output([build / "holdfast", "cluster", "status", "--at", leader], env=env, text=True)
        leader = next(bridges[members.index(line.split()[1])] for line in status.splitlines() if " owner " in line)
    if actors is None:
        processes.append(start(stack, [build / "holdfast", "worker", "payment_actors", "--bridge", "--at", leader,
                                       "--processes", 1], signal.SIGTERM, env=env, cwd=HERE, stderr=_log(stack)))
        _ready(processes[-1])

    def start_again() -> int:
        command = list(processes[0].args)
        command[command.index("--bridge") + 1] = leader
        process = start(stack, command, env=env, stderr=_log(stack))
        _ready(process)
        return int(process.pid)

    return Server(["holdfast", leader, key], [process.pid for process in processes], start_again,
                  data / f"gc-{processes[0].pid}")


def java(*groups: str, own: str = "") -> list[str]:
    """The command with these groups of conf/jvm.options, which give way to own options as they do in the launcher."""
    lines = [line.split() for line in (ROOT / "conf/jvm.options").read_text().splitlines() if line.strip()]
    return ["java", f"-Dlogback.configurationFile={ROOT}/conf/logback.xml", *(
        words[1] for words in lines if words[0] in groups and not any(word in own for word in words[2:])), *own.split()]


def application(stack: contextlib.ExitStack, program: list[str], hosts: int, **settings: Any) -> Server:
    """Runs a Java program that takes the config of its HostVerticle. The address has the key and all bridges."""
    data, key = directory(stack), secrets.token_hex()
    (data / "key").write_text(key)
    (data / "secret").write_text(secrets.token_hex())
    pages = Path("/sys/kernel/mm/transparent_hugepage/enabled")
    command = java("all", "serve", *(["madvise"] if pages.exists() and "[madvise]" in pages.read_text() else []),
                   own="-Xmx1g " + os.environ.get("HOLDFAST_JAVA_OPTS", ""))
    bridges = {"127.0.0.1:%d" % free_port(): "127.0.0.1:%d" % free_port() for _ in range(hosts)}
    processes = []
    for number, (member, bridge) in enumerate(bridges.items()):
        config: dict[str, Any] = {"data": str(data / str(number)), "authkeyFile": str(data / "key"), "bridge": bridge,
                                  "python": "off", "http": {"address": "off"}, **settings}
        if hosts > 1:
            config["cluster"] = {"address": member, "join": list(bridges), "expect": hosts,
                                 "secretFile": str(data / "secret")}
        processes.append(start(stack, [*command, *program, json.dumps(config)], stderr=_log(stack)))
    for process in processes:
        _ready(process)
    return Server([key, json.dumps(bridges)], [process.pid for process in processes], processes=tuple(processes))


def floor(stack: contextlib.ExitStack) -> Server:
    process = start(stack, ["node", HERE / "floor.mjs", directory(stack) / "log"], stderr=_log(stack))
    return Server(["floor", _ready(process).strip()], [process.pid])


def has_postgres() -> bool:
    return bool(glob.glob("/usr/lib/postgresql/*/bin/initdb") or shutil.which("initdb"))


def postgres_programs() -> Path:
    found = [*sorted(glob.glob("/usr/lib/postgresql/*/bin/initdb"), reverse=True), shutil.which("initdb")]
    return Path(found[0] or sys.exit("PostgreSQL is missing: install postgresql from Debian or conda-forge")).parent


def postgres(stack: contextlib.ExitStack, standbys: int = 0, tables: Path = HERE / "tables.sql",
             for_node: bool = True) -> Server:
    """With standbys, a commit waits until one of them has it on disk."""
    programs, data, password = postgres_programs(), directory(stack), secrets.token_hex()
    modules = ROOT / "target/bench-node"
    if for_node and not (modules / "node_modules/pg").exists():
        subprocess.check_call(["npm", "install", "--silent", "--no-audit", "--no-fund", "--prefix", modules, "pg@8"])
    options: dict[str, Any] = {"cwd": data, "stderr": _log(stack)}
    if os.getuid() == 0:  # PostgreSQL does not run as root
        options["user"] = "nobody"
        shutil.chown(data, "nobody")
    pids: list[int] = []
    ports: dict[str, int] = {}

    def run(program: str, *arguments: Any, **more: Any) -> str:
        return str(subprocess.check_output([programs / program, *arguments], text=True, **options, **more))

    def serve(name: str, *settings: str) -> str:
        port = ports.setdefault(name, free_port())
        server = start(stack, [programs / "postgres", "-D", name, "-h", "127.0.0.1", "-p", port, "-k", "",
                               "--shared_buffers=256MB", *settings], signal.SIGQUIT, **options)
        pids.append(server.pid)
        url = "postgresql://bench:%s@127.0.0.1:%d/postgres" % (password, port)
        while subprocess.call([programs / "pg_isready", "-q", "-d", url]):
            if server.poll() is not None:
                sys.exit("PostgreSQL did not start; see target/bench-payments.log")
            time.sleep(0.1)
        return url

    def start_again() -> int:
        serve("primary")
        return pids[-1]

    (data / "password").write_text(password)
    method = "scram-sha-256" if for_node else "md5"  # pgbench connects in each round, and SCRAM would take much of it
    run("initdb", "-D", "primary", "-U", "bench", "--pwfile=password", "-A", method, "--no-locale", "--no-sync")
    primary = serve("primary", *(["--synchronous_standby_names=ANY 1 (*)"] if standbys else []))
    for number in range(standbys):
        run("pg_basebackup", "-d", primary, "-D", "standby%d" % number, "--write-recovery-conf", "--checkpoint=fast")
        serve("standby%d" % number)
    run("psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", primary, input=tables.read_text())
    return Server(["postgres", primary, str(modules)], pids, start_again)
