# SPDX-License-Identifier: GPL-2.0-or-later
"""Posts records to shop.jsp on one kept-alive connection."""
from .web import WebClient


class Client(WebClient):
    PATH = "/shop/"
