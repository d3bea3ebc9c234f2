"""TLS from files that may be renewed while the program runs."""
import logging
import os
import socket
import ssl
from typing import Any, Optional, Union

_Path = Union[str, "os.PathLike[str]"]


class TlsFiles:
    """Stands in for an SSLContext as the `tls` of a Manager, and reads its PEM files again for each connection.

    While they are unusable, as in the middle of a renewal, connections use the last usable ones."""

    def __init__(self, trust: _Path, certificate: Optional[_Path] = None, key: Optional[_Path] = None) -> None:
        """Raises OSError if the files cannot be used now."""
        self._trust, self._certificate, self._key = (
            None if each is None else os.path.abspath(each) for each in (trust, certificate, key))
        self._context = self._read()
        self._has_warned = False

    def wrap_socket(self, plain: socket.socket, **options: Any) -> ssl.SSLSocket:
        return self._renewed().wrap_socket(plain, **options)

    def wrap_bio(self, incoming: ssl.MemoryBIO, outgoing: ssl.MemoryBIO, **options: Any) -> ssl.SSLObject:
        return self._renewed().wrap_bio(incoming, outgoing, **options)

    def _renewed(self) -> ssl.SSLContext:
        try:
            self._context, self._has_warned = self._read(), False
        except OSError as error:
            if not self._has_warned:
                logging.getLogger("holdfast").warning("%s. This client keeps its previous TLS files", error)
            self._has_warned = True
        return self._context

    def _read(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.verify_flags |= getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", 0x80000)  # as Java, which needs no root
        files = "the trusted certificates in %s" % self._trust
        try:
            context.load_verify_locations(self._trust)
            if self._certificate is not None:
                files = "the certificate %s with the key %s" % (self._certificate, self._key or "in it")
                context.load_cert_chain(self._certificate, self._key, password="")
        except OSError as error:
            raise OSError("cannot use %s (%s); give a PEM file without a password" % (files, error)) from None
        return context
