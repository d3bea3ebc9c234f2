"""Calls the employee through Vert.x's TCP bridge, whose frames are a length and JSON: raise.py PORT"""

import json
import socket
import struct
import sys

with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=30) as bridge:
    call = {"op": "raise", "args": [10]}
    frame = json.dumps({"type": "send", "address": "holdfast.object.bob", "replyAddress": "1", "body": call}).encode()
    bridge.sendall(struct.pack("!i", len(frame)) + frame)

    replies = bridge.makefile("rb")
    (length,) = struct.unpack("!i", replies.read(4))
    print("python raises him to", json.loads(replies.read(length))["body"]["result"])
