"""A client and worker that outlives a restore: restored.py HOST:PORT KEY. See RestoredSessionsTest."""
import queue
import sys

import holdfast


class Visits(holdfast.Actor, type="visits"):
    count: int = 0

    def add(self) -> int:
        self.count += 1
        return self.count


with holdfast.Manager(sys.argv[1], sys.argv[2].encode(), lease=600, patience=600) as manager:
    manager.run_actors(Visits)
    visits = manager.actor(Visits, "home")
    later = manager.named("python later").Lock()
    with manager.named("python earlier").Lock():
        assert visits.add() == 1
        print("HOLDS", flush=True)
        input()
    assert visits.add() == 2
    losses: "queue.Queue[str]" = queue.Queue()
    later.lease(600).on_lost(losses.put)
    print("EXCHANGED", flush=True)

    assert losses.get() == "session_ended"
    with later:
        assert visits.add() == 2
