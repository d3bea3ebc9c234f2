"""A client of the chat: python3 chat.py ADDRESS ROOM NAME"""
import sys
import time

import holdfast

address, topic, name = sys.argv[1:]


def show(message):
    print(message, flush=True)


def join(manager):
    while True:
        try:
            room = manager.find("lobby").open(topic)
            room.join(show)
            return room.say(f"{name} has joined")
        except (holdfast.Outage, holdfast.ObjectGone):  # the host is away again
            time.sleep(1)


with holdfast.Manager(address) as manager:
    manager.on_listener_notice(lambda notice: notice.kind == "ended" and join(manager))
    join(manager)
    for line in sys.stdin:
        manager.find("lobby").open(topic).say(f"{name}: {line.rstrip()}")
