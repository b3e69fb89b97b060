"""Mends values whose rules OpenAPI cannot state: pairs that must be in order, and the time zone of a schedule."""

from datetime import datetime

import schemathesis


def moment(text):
    return datetime.fromisoformat(text.upper().replace("Z", "+00:00"))


def put_in_order(values, low, high, key):
    try:
        first, last = key(values[low]), key(values[high])
    except (AttributeError, KeyError, TypeError, ValueError):
        return  # One of them is missing or meant to be wrong.
    if first > last:
        values[low], values[high] = values[high], values[low]
    elif first == last and low == "from":
        del values[high]


@schemathesis.hook
def before_call(context, case, kwargs):
    if case.path == "/decisions" and case.query:
        put_in_order(case.query, "from", "to", moment)
    if case.path == "/optimize" and isinstance(case.body, dict) and case.body.get("max_replicas"):
        put_in_order(case.body, "min_replicas", "max_replicas", lambda count: count + 0)
    overrides = case.body.get("overrides") if isinstance(case.body, dict) else None
    if isinstance(overrides, dict) and isinstance(overrides.get("schedule"), str):
        overrides["schedule"] = "Mon-Fri 08:00-20:00 min 2 max 5; Europe/Berlin"
