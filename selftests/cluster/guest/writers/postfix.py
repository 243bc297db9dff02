# SPDX-License-Identifier: GPL-2.0-or-later
"""Sends mail in one SMTP session, and is the relay's next hop.

The next hop defers all mail while /run/defer exists, so that a failover meets a filled queue.
"""
import os
import smtplib
import socketserver
import threading
import time

RELAY, DELIVERY_S = "192.168.10.80", 60


class NextHop(socketserver.StreamRequestHandler):
    records = set()

    def _receive(self):
        self.wfile.write(b"354 go on\r\n")
        numbers = []
        for line in self.rfile:
            if line.startswith(b"record "):
                numbers.append(int(line.split()[1]))
            elif line == b".\r\n":
                self.records.update(numbers)
                return

    def handle(self):
        self.wfile.write(b"220 next-hop\r\n")
        for line in self.rfile:
            answer = b"250 ok"
            if line.startswith(b"RCPT") and self.client_address[0] != RELAY:
                answer = b"550 unknown sender address"
            elif line.startswith(b"RCPT") and os.path.exists("/run/defer"):
                answer = b"450 later"
            elif line.startswith(b"DATA"):
                self._receive()
            self.wfile.write(answer + b"\r\n")


class Client:
    PAUSE_S = 0.2

    def __init__(self):
        server = socketserver.ThreadingTCPServer(("192.168.10.100", 25), NextHop)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.session, self.sent = None, set()

    def write(self, number):
        try:
            if not self.session:
                self.session = smtplib.SMTP(RELAY, local_hostname="client.example.com", timeout=2)
                self.session.sock.settimeout(300)
            self.session.sendmail("alice@example.com", "bob@example.org", f"\nrecord {number}\n")
        except smtplib.SMTPRecipientsRefused:
            raise
        except OSError as error:
            # RFC 5321 tells a client to repeat after a code from 400 to 499.
            if getattr(error, "smtp_code", 0) >= 500:
                raise
            self.session = None
            raise ConnectionError(error) from error
        self.sent.add(number)

    def stored(self):
        deadline = time.monotonic() + DELIVERY_S
        while self.sent - NextHop.records and time.monotonic() < deadline:
            time.sleep(0.2)
        return NextHop.records
