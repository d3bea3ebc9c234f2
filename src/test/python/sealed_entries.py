"""Stores an entry whose key and value name classes, and reads all such entries through both entrances.

Arguments: the addresses of the python entrance and the bridge, the key, and the number of the new entry.
"""
import argparse
import sys
import uuid
from multiprocessing.managers import DictProxy, SyncManager

import holdfast


def main(python: str, bridge: str, key: bytes, number: int) -> None:
    host, port = python.split(":")
    SyncManager.register("stock", proxytype=DictProxy)
    manager = SyncManager((host, int(port)), authkey=key)
    manager.connect()
    stock = manager.stock()  # type: ignore[attr-defined]
    stock[uuid.SafeUUID.safe, number] = argparse.Namespace(number=number)
    with holdfast.Manager(bridge, authkey=key, instances=True) as own:
        for entries in stock, own.named("stock").dict():
            print(*[entries[uuid.SafeUUID.safe, each].number for each in range(number + 1)])


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], sys.argv[3].encode(), int(sys.argv[4]))
