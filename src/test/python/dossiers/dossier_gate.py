"""What both versions of the dossier share. Dossier.java explains them."""
import os
from dataclasses import dataclass
from typing import List

import holdfast


@dataclass
class Fee:
    text: str
    amount: int


def is_open() -> bool:
    return os.path.exists("gate")


def through(text: str, while_shut: Exception) -> str:
    if not is_open():
        raise while_shut
    with open("gate", "a") as gate:
        gate.write(text + "\n")
    return text + "-continued"


def noted(text: str) -> str:
    return through(text, ValueError("shut") if text.startswith("FAILED") else holdfast.Unavailable("shut"))


def texts_with(amount: int, *fees: Fee) -> List[str]:
    return [fee.text + ("" if fee.amount == amount else " in a wrong unit") for fee in fees]


@holdfast.task()
def errand(text: str) -> str:
    return through(text, holdfast.RetryAfter(3600))
