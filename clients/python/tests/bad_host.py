"""A host that behaves badly, as a script says."""
import base64
import contextlib
import hashlib
import hmac
import json
import socket
import threading

from holdfast.protocol import Frames, framed

KEY = b"the key of the bad host"


def proof(label, challenge, nonce):
    return base64.b64encode(hmac.new(KEY, label + challenge + nonce, hashlib.sha256).digest()).decode()


class BadHost:
    """Accepts connections. `script(connection, frame)` answers each frame after the handshake."""

    def __init__(self, script, handshake=True):
        self.script, self.handshake, self.connections = script, handshake, 0
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = self.listener.getsockname()[:2]
        self.open = []
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                connection, _ = self.listener.accept()
            except OSError:
                return
            self.connections += 1
            self.open.append(connection)
            threading.Thread(target=self.serve, args=(connection,), daemon=True).start()

    def serve(self, connection):
        frames = Frames()
        try:
            while True:
                data = connection.recv(65536)
                if not data:
                    return
                for frame in frames.feed(data):
                    if frame.get("address") == "holdfast.auth" and frame["body"]["op"] == "close":
                        self.dismiss(connection, frame)
                        return
                    if frame.get("address") == "holdfast.auth" and self.handshake:
                        connection.sendall(answer(frame, self.welcome(frame["body"])))
                        self.greeted(connection, frame["body"])
                    else:
                        self.script(connection, frame)
        except (OSError, ValueError):
            pass
        finally:
            connection.close()

    def greeted(self, connection, body):
        """A step of the handshake has been answered."""

    def dismiss(self, connection, frame):
        """It leaves without a word."""

    def welcome(self, body):
        challenge = b"c" * 32
        if body["op"] == "hello":
            return {"challenge": base64.b64encode(challenge).decode(), "protocol": 1, "server": "bad"}
        return {"proof": proof(b"holdfast server 1", challenge, base64.b64decode(body["nonce"])), "session": "s",
                "secret": base64.b64encode(b"s" * 32).decode(), "lease": 1000, "resumed": "resume" in body,
                "cluster": False, "frame": 1 << 24, "calls": 4096, "spare_calls": 512}

    def close(self):
        with contextlib.suppress(OSError):
            self.listener.shutdown(socket.SHUT_RDWR)  # wakes the thread that accepts
        self.listener.close()
        for connection in self.open:
            connection.close()

    def vanish(self):
        """Closes its port and its connections, as the end of its process does."""
        self.listener.shutdown(socket.SHUT_RDWR)
        for connection in self.open:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()


def answer(frame, body):
    return framed(json.dumps({"type": "message", "address": frame.get("replyAddress"), "headers": {}, "body": body,
                              "send": True}))
