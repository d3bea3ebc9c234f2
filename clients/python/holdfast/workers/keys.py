"""The key of the host."""
# mypy: ignore-errors
import os
import re

SPACE = ("\t\n\v\f\r\x1c\x1d\x1e\x1f \u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200a"
         "\u2028\u2029\u205f\u3000")  # what the host takes for white space


def key_of(file):
    """The host's key: that of the file, else of HOLDFAST_AUTHKEY, else the one that a host here has made."""
    if file is None and "HOLDFAST_AUTHKEY" in os.environ:
        return trimmed(os.fsencode(os.environ["HOLDFAST_AUTHKEY"]))
    with open(file or "data/authkey", "rb") as content:
        return trimmed(content.read())


def trimmed(key: bytes) -> bytes:
    """The host's rule, as in keys.py. A byte order mark and white space around a text do not belong to it: editors add
    them. Random bytes may end like white space, so they lose only one line end."""
    try:
        text = key.decode("utf-8-sig").strip(SPACE)
        if not re.search("[\x00-\x1f\x7f-\x9f]", text):
            return text.encode()
    except UnicodeDecodeError:
        pass  # random bytes
    return re.sub(rb"\r?\n\Z", b"", key)
