"""Version 1, in euros."""
from typing import List

from dossier_gate import Fee, errand, is_open, noted, texts_with

import holdfast


class Dossier(holdfast.Actor, type="dossier"):
    text: str = ""
    amount: int = 0
    fees: holdfast.Entries[int, Fee]

    def fill(self, label: str) -> str:
        if is_open():
            return "ran again"
        self.text, self.amount = "STATE-" + label, 5
        self.fees[1] = Fee("ENTRIES-" + label, 5)
        self.remind("due", 0).note("REMINDERS-" + label)
        self.request(Dossier, "slow", then=self.note).note("MESSAGES-" + label)
        self.request(Dossier, "bad", then=self.note).note("FAILED_MESSAGES-" + label)
        self.task(errand, then=self.note)("TASKS-" + label)
        return "ANSWERS-" + label

    @holdfast.internal(False)
    def note(self, text: str) -> str:
        return noted(text)

    @holdfast.reads
    def texts(self) -> List[str]:
        return texts_with(5, Fee(self.text, self.amount), *self.fees.values())

    def end(self) -> None:
        self.delete()
