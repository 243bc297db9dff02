# SPDX-License-Identifier: GPL-2.0-or-later
"""Posts records through both containers of shop-images."""
from .web import WebClient


class Client(WebClient):
    PATH = "/cgi-bin/records"
