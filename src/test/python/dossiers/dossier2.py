"""Version 2, in cents and with renamed operations."""
from typing import Any, Dict, List

from dossier_gate import Fee, noted, texts_with

import holdfast


def in_cents(version: int, old: Dict[str, Any]) -> Dict[str, Any]:
    return dict(old, amount=100 * old["amount"])


class Dossier(holdfast.Actor, type="dossier", version=2):
    text: str = ""
    amount: int = 0
    fees: holdfast.Entries[int, Fee] = holdfast.Entries.upgrade_with(in_cents)

    @classmethod
    def upgrade(cls, version: int, state: Dict[str, Any]) -> Dict[str, Any]:
        return in_cents(version, state)

    @holdfast.Formerly("fill")
    def load(self, label: str) -> str:
        return "ran again"

    @holdfast.Formerly("note")
    def jot(self, text: str) -> str:
        return noted(text)

    @holdfast.reads
    def texts(self) -> List[str]:
        return texts_with(500, Fee(self.text, self.amount), *self.fees.values())

    def end(self) -> None:
        self.delete()
