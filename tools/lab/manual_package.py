# SPDX-License-Identifier: GPL-2.0-or-later
"""Package files for tests that look at a failure, which the cluster must then leave as it is."""
import re

SETTINGS = {"recovery_policy": "manual", "failure_timeout": "no_timeout"}


def _without_restarts(service: str) -> str:
    if "service_restart " in service:
        return service
    return service.replace("\n", "\nservice_restart none\n", 1)


def made_manual(text: str) -> str:
    """Turns off each recovery that the package file does not mention."""
    head, *services = re.split(r"(?m)^(?=service_name )", text.rstrip("\n") + "\n")
    return "".join([head, *map(_without_restarts, services),
                    *(f"{key} {value}\n" for key, value in SETTINGS.items() if key not in text)])
