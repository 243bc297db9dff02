# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes to one open file with Samba's client library, and never asks for a flush."""
import contextlib

from samba import NTSTATUSError, credentials, ntstatus
from samba.dcerpc import security
from samba.samba3 import libsmb_samba_internal as libsmb
from samba.samba3 import param

RECORD_BYTES, FILE_OPEN_IF = 8, 3
NO_CONNECTION = {getattr(ntstatus, "NT_STATUS_" + name) for name in (
    "CONNECTION_DISCONNECTED", "CONNECTION_REFUSED", "CONNECTION_RESET", "HOST_UNREACHABLE",
    "IO_TIMEOUT")}


class Client:
    def __init__(self):
        self.settings = param.get_context()
        self.settings.load("/etc/samba/smb.conf")
        self.user = credentials.Credentials()
        self.user.guess(self.settings)
        self.user.parse_string("alice%secret")
        self.user.set_kerberos_state(credentials.DONT_USE_KERBEROS)
        self.share = self.file = None

    @contextlib.contextmanager
    def _opened(self):
        try:
            if not self.share:
                self.share = libsmb.Conn("192.168.10.80", "office", self.settings, self.user)
                self.file = self.share.create(
                    "records", CreateDisposition=FILE_OPEN_IF, ShareAccess=0,
                    DesiredAccess=security.SEC_FILE_READ_DATA | security.SEC_FILE_WRITE_DATA)
            yield
        except NTSTATUSError as error:
            if error.args[0] not in NO_CONNECTION:
                raise
            self.share = None
            raise ConnectionError(error) from error

    def write(self, number):
        with self._opened():
            self.share.write(self.file, b"%7d\n" % number, (number - 1) * RECORD_BYTES)

    def stored(self):
        with self._opened():
            return map(int, self.share.read(self.file, 0, 1 << 20).replace(b"\0", b" ").split())
