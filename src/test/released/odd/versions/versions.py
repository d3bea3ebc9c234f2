"""Takes a stored patch through an upgrade and a rollback: versions.py ADDRESS store|read|upgrade|restart

Each step is a process, which is its own worker. It uses the client on PYTHONPATH."""
import os
import sys
from typing import Any, Optional

from pydantic import BaseModel

import holdfast

ADDRESS, STEP = sys.argv[1:]


class Patch(BaseModel):
    days: int = 7
    text: Optional[str] = None
    rate: int = 1


class First(holdfast.Actor, type="draft", strict=True):
    patch: Optional[Patch] = None
    earlier: holdfast.Entries[int, Patch]

    def keep(self, rate: int) -> None:
        self.patch = self.earlier[1] = Patch(rate=rate)

    @holdfast.reads
    def given(self) -> str:
        return given(self.patch, self.earlier[1])


def copied(version: int, patch: dict[str, Any]) -> dict[str, Any]:
    return {**patch}


class Second(First, type="draft", strict=True, version=2):
    earlier: holdfast.Entries[int, Patch] = holdfast.Entries.upgrade_with(copied).downgrade_with(copied)

    @classmethod
    def upgrade(cls, version: int, state: dict[str, Any]) -> dict[str, Any]:
        return {"patch": copied(version, state["patch"])}

    downgrade = upgrade


def given(*patches: Any) -> str:
    return str([each.model_dump(exclude_unset=True) for each in patches])


with holdfast.Manager(ADDRESS, os.environ["HOLDFAST_AUTHKEY"].encode()) as m:
    draft = m.actor("draft", 1)
    if STEP == "store":
        m.run_actors(First)
        draft.keep(1)
        print("stored:", draft.given())
    elif STEP == "read":
        print("read:", given(m.state(First, 1).patch, dict(m.states(First))["1"].patch,
                             dict(m.entries(First, 1, "earlier"))[1]))
    elif STEP == "upgrade":
        m.run_actors(Second)
        print("upgraded:", draft.given())
        m.host.begin_migration("draft", 1)
    else:
        while m.find("workers").describe()["workers"]:  # until the host has noticed the end of the step before
            pass
        m.run_actors(Second)
        draft.keep(2)
        print("after a restart in a rollback: version", m.host.actor_state("draft/1")["version"], draft.given())
