"""Replaces @FILE on the command line with the words in that file, by the rules of the command holdfast."""
import codecs
import os
import re
from typing import Iterator, List, Set, Tuple

_MOST_BYTES = 16 << 20
_PATHS = ("--trust", "--certificate", "--certificate-key", "--authkey-file")
_NAMES = ("--name", "--user")  # their values may begin with @
_TOKEN = r"""(?s)#[^\r\n]*|(["'])((?:\\.|(?!\1)[^\\\r\n])*)(\1?)|([^\0- #"']+)"""
_ESCAPE = r"(?s)\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))"
_CONTROLS = dict(zip("abfnrtv", "\a\b\f\n\r\t\v"))


class BadOptionFile(ValueError):
    """The message says what to change in the file."""


def with_option_files(arguments: List[str]) -> List[str]:
    """@raises OSError, ValueError: if a file of options cannot be read"""
    words: List[str] = []
    expanded: Set[Tuple[str, str]] = set()  # a file may name itself
    rest = [(each, each) for each in reversed(arguments)]
    while rest:
        word, as_path = rest.pop()
        before = words[-1] if words else ""
        is_path = before in _PATHS or before not in _NAMES and (word[:1] == "@" or word.split("=")[0] in _PATHS)
        if is_path and word != as_path:
            escaped = re.sub("^(@|--[a-z-]+=)", "", word)
            if os.path.exists(escaped):
                raise BadOptionFile("'%s' keeps its backslashes, but %r exists, which is that path with them as "
                                    "escapes; rename that file, or write its name without escapes" % (as_path, escaped))
            word = as_path
        use = (word, before if before in _PATHS else "")
        if not re.match("@[^@]", word) or before in _NAMES or before in _PATHS and not os.path.exists(word[1:]):
            words.append(word)
        elif use not in expanded:
            expanded.add(use)
            rest += reversed(list(_split(_read(word[1:]))))
    return words


def _read(file: str) -> str:
    with open(file, "rb") as opened:
        content = opened.read(_MOST_BYTES + 1)
    if len(content) > _MOST_BYTES:
        raise ValueError("%r has more than %d bytes" % (file, _MOST_BYTES))
    is_wide = content[:2] in (codecs.BOM_LE, codecs.BOM_BE)
    encoding = "utf-16" if is_wide else "utf-8-sig"
    try:
        return content.decode(encoding)
    except UnicodeDecodeError:
        text = content.decode(encoding, "replace")
    for number, line in enumerate(re.split("\r\n?|\n", text), 1):
        if any("\ufffd" in word for word, _ in _split(line)):  # a comment may be in any encoding
            raise BadOptionFile("'@%s': line %d: this line has a character that is not in %s. Another encoding, such "
                                "as Latin-1, was used; save the text as UTF-8"
                                % (file, number, "UTF-16" if is_wide else "UTF-8"))
    return text


def _split(content: str) -> Iterator[Tuple[str, str]]:
    """Yields each word with its escapes replaced, and as a path, in which Windows' backslashes stay."""
    for quote, written, closing, bare in re.findall(_TOKEN, content):
        if bare:
            yield bare, bare
        elif quote:
            text = re.sub(_ESCAPE, lambda it: chr(int(it[1], 8)) if it[1] else _CONTROLS.get(it[2], it[2]), written)
            if written.startswith("/") or not re.search(r"(?<!\\)\\[\w.]", written):
                yield text, text
            else:  # the last backslash of a directory hides the closing quote
                yield text, written if closing else re.sub(quote + r"\s*$", "", written)
