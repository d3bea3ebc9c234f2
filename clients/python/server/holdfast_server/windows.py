"""Starts Java on Windows. It does not use holdfast.cmd, because cmd would interpret the & and % in arguments."""
import ctypes
import os
import re
import signal
import struct
import subprocess
import sys
from pathlib import Path
from typing import Dict, Iterator, List

HERE = Path(__file__).parent
USERS_OPTIONS = "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "HOLDFAST_JAVA_OPTS"


def run(java: str, arguments: List[str], environment: Dict[str, str]) -> int:
    """@return the command's exit code"""
    if _version(java) < 25:
        sys.stderr.write("holdfast: %s is too old: install the extra 'java' of this package, or Java 25 or later\n"
                         % java)
        return 2
    options = _options(java, arguments[0] if arguments else "")
    line = [*map(_quoted, [java, *options]), os.environ.get("HOLDFAST_JAVA_OPTS", ""),
            *map(_quoted, ["-jar", str(HERE / "holdfast-run.jar"), *arguments])]
    _take_children_along()
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Java gets Ctrl-C, too, and needs time to stop
    return subprocess.call(" ".join(line), env=environment, stdin=sys.stdin, stdout=sys.stdout, stderr=sys.stderr)


def _version(java: str) -> int:
    said = subprocess.run([java, "-fullversion"], stdin=subprocess.DEVNULL, capture_output=True).stderr  # starts no JVM
    found = re.search(rb'full version "(\d+)', said)
    return int(found[1]) if found else 0


def _options(java: str, command: str) -> Iterator[str]:
    """conf/jvm.options explains its format."""
    groups = {"all", command if command in ("serve", "demo", "journal", "preflight") else "short"}
    if command == "serve" and os.environ.get("HOLDFAST_PRIVATE"):
        groups.add("private")
    given = " ".join(os.environ.get(name, "") for name in USERS_OPTIONS)
    if Path(java).with_name("client").exists():
        given += " ClientVM"
    for words in map(str.split, (HERE / "conf/jvm.options").read_text("utf-8").splitlines()):
        if words and words[0] in groups and not any(word in given for word in words[2:]):
            yield words[1]
    if "-Dlogback.configurationFile=" not in given:
        yield "-Dlogback.configurationFile=%s" % (HERE / "conf/logback.xml")


def _quoted(argument: str) -> str:
    """Always in quotes. Otherwise java.exe would replace a pattern such as * with the names of files."""
    return '"%s"' % re.sub(r'(\\+)(?="|\Z)', r"\1\1", argument).replace('"', r'\"')


def _take_children_along() -> None:
    """Windows has no exec, so whoever kills this process means Java. A job ends its processes with its last handle."""
    kernel = ctypes.WinDLL("kernel32")
    kernel.CreateJobObjectW.restype = ctypes.c_void_p
    job, this_process = ctypes.c_void_p(kernel.CreateJobObjectW(None, None)), ctypes.c_void_p(-1)
    extended_limits, kill_on_close, breakaway_ok = 9, 0x2000, 0x800
    limits = ctypes.create_string_buffer(struct.calcsize("2qI2NIN2I6Q4N"))  # JOBOBJECT_EXTENDED_LIMIT_INFORMATION
    struct.pack_into("2qI", limits, 0, 0, 0, kill_on_close | breakaway_ok)
    kernel.SetInformationJobObject(job, extended_limits, limits, len(limits))
    kernel.AssignProcessToJobObject(job, this_process)
