#!/usr/bin/env python3
"""Transfers between accounts against PostgreSQL: each is one transaction that checks a balance and changes two.

bench/README.md has the method. The table goes to standard output, and each round to standard error.
"""
import abc
import argparse
import contextlib
import json
import re
import statistics
import subprocess
import sys
from typing import Any, NamedTuple

import payments
import servers

IN_FLIGHT = 64
CONNECTIONS = (4, 16, 64)
TRIAL_S = 2  # of each number of connections
EXPONENT = 1.5
OPENING_CENTS = 1_000_000_000  # so nobody is overdrawn
PARTS = {"one": ("one host", 1), "three": ("three voters", 3)}
LOADS = {"uniform": 5, "hot": 10}  # with their targets
SCRIPT = """\\set payer {payer} - 1
\\set other {other} - 1
\\set payee CASE WHEN :other < :payer THEN :other ELSE :other + 1 END
\\set amount random(1, 100)
SELECT transfer(:payer, :payee, :amount);
"""


class Round(NamedTuple):
    rate: float
    processor_us: float  # of the servers, for each transfer


class Bank(abc.ABC):
    """Servers and their client."""

    def __init__(self, server: servers.Server, accounts: int) -> None:
        self.server, self.accounts, self._acknowledged = server, accounts, 0

    @abc.abstractmethod
    def transfer(self, load: str, seconds: int, in_flight: int) -> tuple[int, float]:
        """Returns the number of transfers, and their rate."""

    @abc.abstractmethod
    def books(self) -> tuple[int, int]:
        """The sum of the balances, and the number of transfers that the accounts have counted."""

    def round(self, load: str, seconds: int, in_flight: int = IN_FLIGHT) -> Round:
        before = self.server.processor_s()
        count, rate = self.transfer(load, seconds, in_flight)
        self._acknowledged += count
        made = Round(rate, (self.server.processor_s() - before) * 1e6 / count)
        print(f"{type(self).__name__:10} {load:7} {in_flight:2} in flight: {rate:6.0f}/s, {made.processor_us:4.0f} µs",
              file=sys.stderr)
        return made

    def check_books(self) -> None:
        found, expected = self.books(), (self.accounts * OPENING_CENTS, self._acknowledged)
        if found != expected:
            sys.exit(f"{type(self).__name__} has {found} cents and transfers, and should have {expected}")


class Holdfast(Bank):
    def __init__(self, stack: contextlib.ExitStack, options: argparse.Namespace, hosts: int) -> None:
        java = ["-cp", options.classpath]
        exact = ["-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints"] if options.profile else []
        super().__init__(servers.application(stack, [*exact, *java, "io.holdfast.bench.transfers.TransferHost"], hosts),
                         options.accounts)
        self._client = servers.start(stack, [*servers.java("all"), "-Xmx512m", "-XX:+UseSerialGC", *java,
                                             "io.holdfast.bench.transfers.TransferClient", *self.server.address])
        self._leader = self.server.pids[self._answer()["leader"]]
        self._ask(accounts=self.accounts, cents=OPENING_CENTS, exponent=EXPONENT)

    def _answer(self) -> Any:
        return json.loads(self._client.stdout.readline() or sys.exit("the client of Holdfast has failed"))

    def _ask(self, **request: Any) -> Any:
        print(json.dumps(request), file=self._client.stdin, flush=True)
        return self._answer()

    def transfer(self, load: str, seconds: int, in_flight: int) -> tuple[int, float]:
        done = self._ask(hot=load == "hot", seconds=seconds, inFlight=in_flight)
        return done["calls"], done["calls"] / done["seconds"]

    def books(self) -> tuple[int, int]:
        books = self._ask()
        return books["cents"], books["sent"]

    def profile(self, load: str, seconds: int, name: str) -> None:
        file = servers.ROOT / f"target/transfers-{name}-{load}.jfr"
        jcmd = ["jcmd", str(self._leader)]
        subprocess.check_output([*jcmd, "JFR.start", "name=round", "settings=profile"])
        self.round(load, seconds)
        subprocess.check_output([*jcmd, "JFR.stop", "name=round", f"filename={file}"])
        print(f"  the leader's profile is {file.relative_to(servers.ROOT)}", flush=True)


class PostgreSQL(Bank):
    def __init__(self, stack: contextlib.ExitStack, accounts: int, hosts: int) -> None:
        super().__init__(servers.postgres(stack, hosts - 1, servers.HERE / "transfers.sql", for_node=False), accounts)
        self._run("psql", "-X", text=f"INSERT INTO account SELECT generate_series(0, {accounts - 1}), "
                                     f"{OPENING_CENTS}, 0; VACUUM ANALYZE account; CHECKPOINT;")

    def _run(self, program: str, *arguments: str, text: str) -> str:
        return subprocess.check_output([servers.postgres_programs() / program, *arguments, self.server.address[1]],
                                       input=text, text=True)

    def transfer(self, load: str, seconds: int, in_flight: int) -> tuple[int, float]:
        draw = f"random_zipfian(1, %d, {EXPONENT})" if load == "hot" else "random(1, %d)"
        report = self._run("pgbench", "--no-vacuum", "--protocol=prepared", f"--client={in_flight}", "--file=-",
                           f"--time={seconds}",
                           text=SCRIPT.format(payer=draw % self.accounts, other=draw % (self.accounts - 1)))
        return int(re.findall(r"actually processed: (\d+)", report)[0]), float(re.findall(r"tps = (\S+)", report)[-1])

    def books(self) -> tuple[int, int]:
        cents, sent = self._run("psql", "-XAt", text="SELECT sum(cents), sum(sent) FROM account").split("|")
        return int(cents), int(sent)


def measure(stack: contextlib.ExitStack, options: argparse.Namespace, part: str) -> None:
    setup, hosts = PARTS[part]
    ours = Holdfast(stack, options, hosts)
    theirs = PostgreSQL(stack, options.accounts, hosts) if servers.has_postgres() else None
    for load in LOADS:
        ours.round(load, options.warm_up)
    for load, target in LOADS.items():
        sides: list[tuple[Bank, int]] = [(ours, IN_FLIGHT)]
        if theirs:
            sides.append((theirs, CONNECTIONS[0] if options.quick else max(
                CONNECTIONS, key=lambda count: theirs.round(load, TRIAL_S, count).rate)))
        turns = [[bank.round(load, options.seconds, count) for bank, count in sides] for _ in range(options.rounds)]
        one, *other = (Round(*map(statistics.median, zip(*own))) for own in zip(*turns))
        if theirs:
            ratios = [mine.rate / yours.rate for mine, yours in turns]
            print(f"| {load} transfers, {setup} | PostgreSQL, {sides[1][1]} connections | {one.rate:,.0f}/s | "
                  f"{other[0].rate:,.0f}/s | {statistics.median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f}) "
                  f"| {target} |")
        else:
            print(f"| {load} transfers, {setup} | | {one.rate:,.0f}/s | | | |")
        print("  each costs the servers", "; against ".join(f"{side.processor_us:.0f} µs" for side in (one, *other)),
              flush=True)
        if options.profile:
            ours.profile(load, options.warm_up, part)
    for bank in filter(None, (ours, theirs)):
        bank.check_books()
    print(f"The totals are right on {setup}.", flush=True)


def floor(stack: contextlib.ExitStack, options: argparse.Namespace) -> None:
    side = payments.Side(stack, "floor", servers.floor(stack), options.accounts)
    rate = statistics.median(side.round(seconds=options.seconds).rate for _ in range(options.rounds))
    print(f"The floor is {rate:,.0f}/s.", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--classpath", required=True, help="of the benchmarks, Holdfast and its libraries")
    parser.add_argument("--parts", default=",".join(PARTS), help="default: %(default)s")
    parser.add_argument("--profile", action="store_true", help="records one more round of each row with JFR")
    parser.add_argument("--quick", action="store_true", help="only shows that the benchmark works")
    options = parser.parse_args()
    options.accounts, options.warm_up, options.rounds, options.seconds = (
        (2_000, 1, 1, 1) if options.quick else (100_000, 15, 3, 4))
    if not set(options.parts.split(",")) <= set(PARTS):
        parser.error(f"the parts must be among {','.join(PARTS)}")
    if not servers.has_postgres():
        print("PostgreSQL is missing, so Holdfast runs alone: install postgresql from Debian or conda-forge")
    with contextlib.ExitStack() as stack:
        floor(stack, options)
    for part in options.parts.split(","):
        with contextlib.ExitStack() as stack:
            measure(stack, options, part)


if __name__ == "__main__":
    main()
