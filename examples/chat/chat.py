"""A client of the chat: python3 chat.py ADDRESS ROOM NAME"""
import sys

import holdfast

address, topic, name = sys.argv[1:]
with holdfast.Manager(address) as manager:
    room = manager.find("lobby").open(topic)
    room.join(lambda message: print(message, flush=True))
    room.say(f"{name} has joined")
    for line in sys.stdin:
        room.say(f"{name}: {line.rstrip()}")
