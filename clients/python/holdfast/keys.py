"""Where a program has its key from, and what belongs to it."""
import hashlib
import hmac
import os
import re
from typing import Dict, Sequence, Tuple, Union

# What the host takes for white space. That of str.strip() also has spaces that do not break a line.
_SPACE = ("\t\n\v\f\r\x1c\x1d\x1e\x1f \u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200a"
          "\u2028\u2029\u205f\u3000")
_SALT_LENGTH = 16
private_keys: Dict[Tuple[str, int], bytes] = {}  # of the hosts that this process has started or inherited, by address


def given_key(given: Union[None, bytes, str]) -> bytes:
    """The key that was given, or the one that this machine has for its host, with all that is around it."""
    if given is not None:
        return given.encode() if isinstance(given, str) else bytes(given)
    if "HOLDFAST_AUTHKEY" in os.environ:
        return os.fsencode(os.environ["HOLDFAST_AUTHKEY"])
    try:
        with open("data/authkey", "rb") as file:
            return file.read()
    except OSError as error:
        raise ValueError("authkey is missing: give the host's key, which is in its file data/authkey, or set "
                         "HOLDFAST_AUTHKEY") from error


def key_of(given: Union[None, bytes, str]) -> bytes:
    """The key that was given, or the one that this machine has for its host."""
    return trimmed(given_key(given))


def trimmed(key: bytes) -> bytes:
    """The host's rule, which workers have, too. A byte order mark and white space around a text do not belong to it:
    editors add them. Random bytes may end like white space, so they lose only one line end."""
    try:
        text = key.decode("utf-8-sig").strip(_SPACE)
        if not re.search("[\x00-\x1f\x7f-\x9f]", text):
            return text.encode()
    except UnicodeDecodeError:
        pass  # random bytes
    return re.sub(rb"\r?\n\Z", b"", key)


def key_of_program() -> bytes:
    """What the keys of private hosts come from. Processes that multiprocessing starts can make it, too."""
    from multiprocessing import process
    secret = bytes(process.current_process().authkey)
    return hmac.new(secret, b"holdfast private host", hashlib.sha256).hexdigest().encode()


def key_of_private_host(salt: bytes = b"") -> bytes:
    """The key of one private host, which opens no other. It begins with its salt, which is random unless given."""
    salt = salt or os.urandom(_SALT_LENGTH // 2).hex().encode()
    return salt + hmac.new(key_of_program(), salt, hashlib.sha256).hexdigest().encode()


def key_for(addresses: Sequence[Tuple[str, int]], given: bytes) -> bytes:
    """The program's own key stands for that of each of its private hosts."""
    own = private_keys.get(addresses[0])
    return own if own is not None and hmac.compare_digest(given, key_of_program()) else given


def salt_of(key: bytes) -> bytes:
    """The part of a private host's key that is no secret. From it, this program's processes can make the rest."""
    return key[:_SALT_LENGTH]


def is_of_private_host(key: bytes) -> bool:
    """Whether this program has made the key."""
    return hmac.compare_digest(key, key_of_private_host(salt_of(key)))
