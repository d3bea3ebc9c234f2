"""Draws the inputs of all cells. The seed decides their shapes and sizes, too."""
import base64
import random
import string
from typing import Any

# These two have no common divisor, so a key never gets the value that it has, which Holdfast would not store again.
VALUES, KEYS = 7, 16
CUSTOMERS = 20
WORDS = ("the", "order", "of", "delivery", "it's", "invoice", "before", "noon")
ACCENTED = ("café", '"naïve"', "größer", "año", "façade\n")
SCRIPTS = ((), ("Łódź", "доставка"), ("東京", "📦"))  # which take a JVM's strings beyond Latin-1


class Shape:
    """The proportions that all large values of a run share."""

    def __init__(self, seed: int) -> None:
        self.draw = draw = random.Random(seed)
        self.rare, self.rare_share = ACCENTED + draw.choice(SCRIPTS), draw.uniform(0.03, 0.4)
        self.lines, self.parts, self.bundles = draw.randint(100, 300), draw.randint(1, 6), draw.uniform(0, 0.4)
        self.tags, self.name_length = draw.randint(0, 4), draw.randint(6, 30)
        self.words, self.counts = draw.randint(200, 2_000), draw.randint(5, 150)
        self.readings, self.bytes = draw.randint(50, 800), draw.randint(1_000, 12_000)
        self.locks, self.page, self.note_words = draw.randint(100, 300), draw.randint(50, 200), draw.randint(3, 40)

    def name(self, length: int) -> str:
        return "".join(self.draw.choices(string.ascii_lowercase, k=length))

    def text(self, words: int) -> str:
        return " ".join(self.draw.choice(self.rare if self.draw.random() < self.rare_share else WORDS)
                        for _ in range(words))

    def near(self, size: int) -> int:
        return round(size * self.draw.uniform(0.8, 1.2))

    def line(self) -> dict[str, Any]:
        draw = self.draw
        parts = draw.randint(1, self.parts) if draw.random() < self.bundles else 0
        return {"article": self.name(self.near(self.name_length)), "count": draw.randint(1, 20),
                "price": draw.randrange(100_000) / 100,
                "tags": [self.text(1) for _ in range(draw.randint(0, self.tags))],
                "parts": [{"article": self.name(self.name_length), "count": draw.randint(1, 9)} for _ in range(parts)]}

    def order(self) -> dict[str, Any]:
        """Each driver turns the attachment into its own type for bytes."""
        return {"customer": self.text(2), "note": self.text(self.near(self.words)),
                "lines": [self.line() for _ in range(self.near(self.lines))],
                "counts": {self.name(self.name_length): self.draw.randrange(10 ** self.draw.randint(1, 12))
                           for _ in range(self.near(self.counts))},
                "readings": [self.draw.gauss(20, 5) for _ in range(self.near(self.readings))],
                "attachment": base64.b64encode(self.draw.randbytes(self.near(self.bytes))).decode()}

    def baskets(self, customer: str) -> list[dict[str, Any]]:
        """The latest first."""
        return [{"customer": customer, "placed": placed, "cents": self.draw.randrange(100_000),
                 "note": self.text(self.near(self.note_words))}
                for placed in sorted(self.draw.sample(range(10 ** 9), self.page), reverse=True)]

    def inputs(self) -> dict[str, Any]:
        """By their sizes. 'kind' is the name of the methods that take the values."""
        pages = [self.baskets(self.name(10)) for _ in range(CUSTOMERS)]
        return {
            "small": {"kind": "text", "values": [self.name(self.draw.randint(6, 14)) for _ in range(VALUES)],
                      "keys": [f"s{number}" for number in range(KEYS)], "locks": [self.name(8)],
                      "pages": [page[:1] for page in pages]},
            "large": {"kind": "order", "values": [self.order() for _ in range(VALUES)],
                      "keys": [f"l{number}" for number in range(KEYS)],
                      "locks": [self.name(self.draw.randint(60, 200)) for _ in range(self.locks)], "pages": pages}}

    def __str__(self) -> str:
        return (f"An order has about {self.lines} lines, {self.bundles:.0%} of them with parts, {self.words:,} words, "
                f"a map of {self.counts} numbers, {self.readings} doubles and {self.bytes:,} bytes. The large input "
                f"of a lock is {self.locks} long names, and that of a search is a page of {self.page}.")
