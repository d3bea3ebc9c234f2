#!/usr/bin/env python3
"""Stores or checks a strict Python actor whose pydantic models have unset fields, which are stored with a note.

unset_fields.py write|check BRIDGE KEYFILE

It needs the Python client and pydantic. Version 0.6 and later ones wrote this, so this file only grows.
"""
import sys
from typing import Optional

import holdfast
import pydantic


class Address(pydantic.BaseModel):
    city: str = "Oslo"
    street: Optional[str] = None


class Patch(pydantic.BaseModel):
    text: Optional[str] = None
    days: int = 14
    addresses: list[Address] = []


PATCHES = [Patch(), Patch(text=None), Patch(days=14), Patch(text="moved", addresses=[Address(street="Storgata")])]


def shown(patches: list[Patch]) -> str:
    return repr([(patch.model_dump(), patch.model_dump(exclude_unset=True)) for patch in patches])


class Draft(holdfast.Actor, type="draft", strict=True):
    patches: holdfast.Entries[int, Patch]
    latest: Optional[Patch] = None

    def add(self, number: int, patch: Patch) -> None:
        self.patches[number] = patch
        self.latest = patch.model_copy(deep=True)

    @holdfast.reads
    def show(self) -> str:
        assert self.latest is not None
        return shown([*self.patches.values(), self.latest])


if __name__ == "__main__":
    what, bridge_address, key_file = sys.argv[1:]
    with open(key_file, "rb") as file, holdfast.Manager(bridge_address, file.read().strip()) as manager:
        manager.run_actors(Draft)
        draft = manager.actor(Draft, "offer")
        if what == "write":
            for place, each in enumerate(PATCHES):
                draft.add(place, each)
        assert draft.show() == shown([*PATCHES, PATCHES[-1]]), draft.show()
    print("all models are", "there" if what == "check" else "written")
