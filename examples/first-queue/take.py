import sys
from multiprocessing.managers import SyncManager
from pathlib import Path

host, port = sys.argv[1].split(":")
SyncManager.register("jobs")
manager = SyncManager((host, int(port)), Path("data/authkey").read_bytes().strip())
manager.connect()
print(manager.jobs().get())
