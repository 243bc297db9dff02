# SPDX-License-Identifier: GPL-2.0-or-later
"""PUT requests on one kept-alive connection through the proxy, and the back end behind it."""
import http.client
import http.server
import threading


class BackEnd(http.server.BaseHTTPRequestHandler):
    records = set()

    def do_PUT(self):
        self.records.add(int(self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response_only(204)
        self.end_headers()


class Client:
    def __init__(self):
        server = http.server.HTTPServer(("192.168.10.100", 8080), BackEnd)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.connection = http.client.HTTPConnection("192.168.10.80", timeout=2)

    def write(self, number):
        try:
            self.connection.request("PUT", f"/records/{number}", str(number))
            response = self.connection.getresponse()
            response.read()
        except OSError as error:
            self.connection.close()
            raise ConnectionError(error) from error
        assert response.status == 204, response.status

    def stored(self):
        return BackEnd.records
