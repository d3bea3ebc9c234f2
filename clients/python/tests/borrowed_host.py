"""Stands in for `holdfast serve`. The host runs in the JVM of the tests until this process ends; see HostLender.java.

    python borrowed_host.py SOCKET serve ARGUMENT...
"""
import json
import os
import select
import signal
import socket
import sys

END_WITH_INPUT = "--end-with-input"  # would halt that JVM


def main(path: str, *arguments: str) -> None:
    with socket.socket(socket.AF_UNIX) as lender:
        lender.connect(path)
        lender.sendall(json.dumps({
            "directory": os.getcwd(), "arguments": [each for each in arguments if each != END_WITH_INPUT],
            "environment": {name: value for name, value in os.environ.items() if name.startswith("HOLDFAST_")},
        }).encode() + b"\n")
        signal.signal(signal.SIGTERM, lambda *_: lender.shutdown(socket.SHUT_WR))  # it hangs up once the host is down
        watched = [lender, sys.stdin] if END_WITH_INPUT in arguments else [lender]
        while select.select(watched, [], [])[0] == [lender] and (said := lender.recv(65_536)):
            os.write(sys.stdout.fileno(), said)


if __name__ == "__main__":
    main(*sys.argv[1:])
