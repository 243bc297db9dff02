# SPDX-License-Identifier: GPL-2.0-or-later
"""The client of an application that stores the body of each POST, and lists them for GET."""
import http.client


class WebClient:
    PATH = "/"

    def __init__(self):
        self.connection = http.client.HTTPConnection("192.168.10.80", 8080, timeout=2)

    def _ask(self, method, body=None):
        try:
            self.connection.request(method, self.PATH, body)
            response = self.connection.getresponse()
            text = response.read()
        except (OSError, http.client.IncompleteRead) as error:
            self.connection.close()
            raise ConnectionError(error) from error
        assert response.status == 200, (response.status, text)
        return text

    def write(self, number):
        self._ask("POST", f"{number}\n")

    def stored(self):
        # The values of cmdrill are no numbers.
        return [int(word) for word in self._ask("GET").split() if not word.startswith(b"drill")]
