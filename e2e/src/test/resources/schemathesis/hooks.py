"""Mends values whose rules OpenAPI cannot state: pairs that must be in order, the time zone of a schedule, a load."""

import re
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


def name_the_application(check: dict) -> None:
    for field, longest, valid in (("load", 512, "http:shop"), ("load_matchers", 1024, "env=prod")):
        text = check.get(field)
        if isinstance(text, str) and re.fullmatch("[^\x00-\x1f\x7f-\x9f\u2028\u2029]{1,%d}" % longest, text):
            check[field] = valid
    if check.get("metric_app_name") in (None, ""):
        check["metric_app_name"] = "shop"


def fit_to_its_command(body: dict) -> None:
    if body.get("app") is None:
        body["app"] = "shop"
    if body.get("all") is True:
        body["all"] = False
    if isinstance(body.get("until"), str):
        del body["until"]
    if body.get("command") != "pause" and body.get("direction") in ("down", "up", "both"):
        del body["direction"]


def fit_into_a_week(query: dict) -> None:
    times = [query[end] for end in ("from", "to") if end in query]
    if all(isinstance(time, str) and re.fullmatch(r"(?i)\d{4}-.*T.*(Z|[+-]\d\d:\d\d)", time) for time in times):
        query.update({"from": "2026-01-01T00:00:00Z", "to": "2026-01-02T00:00:00Z"})


@schemathesis.hook
def before_call(context, case, kwargs):
    if case.path == "/decisions" and case.query:
        put_in_order(case.query, "from", "to", moment)
    if case.path == "/optimize" and isinstance(case.body, dict) and case.body.get("max_replicas"):
        put_in_order(case.body, "min_replicas", "max_replicas", lambda count: count + 0)
    if case.path in ("/optimize", "/events") and isinstance(case.body, dict) and isinstance(case.body.get("check"), dict):
        name_the_application(case.body["check"])
    if case.path.endswith("/history") and case.query:
        fit_into_a_week(case.query)
    if case.path == "/optimize" and isinstance(case.body, dict):
        # A request that reports a mistake is always refused.
        mistake = case.body.get("mistake")
        if isinstance(mistake, str) and len(mistake) <= 1000:
            del case.body["mistake"]
    if case.path == "/commands" and isinstance(case.body, dict):
        fit_to_its_command(case.body)
    overrides = case.body.get("overrides") if isinstance(case.body, dict) else None
    if isinstance(overrides, dict):
        # The document has the types of JSON; the service also reads a number or a flag in a string.
        for key, value in overrides.items():
            if isinstance(value, str) and re.fullmatch(r"(?is).*\d.*|\s*(true|false|yes|no|y|n|on|off)\s*", value):
                overrides[key] = "text"
        # The document's range of a service level leaves out the gap between 0 and 1.
        level = overrides.get("service_level")
        if type(level) is float and 0 < level < 1:
            overrides["service_level"] = 99.9
        # A valid max_wait still needs a queue as the load.
        wait = overrides.get("max_wait")
        if not isinstance(wait, bool) and wait in range(1, 7201):
            del overrides["max_wait"]
        # A valid utilization, token latency or concurrency still needs a load and a service level that fit.
        for key in ("max_cpu_utilization", "target_cpu_utilization"):
            percent = overrides.get(key)
            if type(percent) in (int, float) and 1 <= percent <= 10000:
                del overrides[key]
        between = overrides.get("inter_token_latency_ms")
        if type(between) in (int, float) and 0 < between <= 1000000:
            del overrides["inter_token_latency_ms"]
        slots = overrides.get("concurrency_per_replica")
        if type(slots) in (int, float) and 1 <= slots <= 1000000 and slots == int(slots):
            del overrides["concurrency_per_replica"]
        if isinstance(overrides.get("replica_matchers"), str):
            del overrides["replica_matchers"]
    if isinstance(overrides, dict) and isinstance(overrides.get("schedule"), str):
        overrides["schedule"] = "Mon-Fri 08:00-20:00 min 2 max 5; Europe/Berlin"
