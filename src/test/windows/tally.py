"""What the workers of test_windows.py run."""
import time
from pathlib import Path

import holdfast


def await_file(name: str) -> None:
    while not Path(name).exists():
        time.sleep(0.02)


class Tally(holdfast.Actor, type="tally", version=1):
    count: int = 0

    def add(self) -> int:
        self.count += 1
        return self.count

    def add_when_told(self) -> int:
        Path("begun").touch()
        await_file("go")
        return self.add()
