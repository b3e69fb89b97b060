"""A WSGI application that holds its worker for as long as the request says, and hashes as often."""

import hashlib
import time
from urllib.parse import parse_qs
from wsgiref.types import StartResponse, WSGIEnvironment


def application(request: WSGIEnvironment, respond: StartResponse) -> list[bytes]:
    query = parse_qs(request.get("QUERY_STRING", ""))
    time.sleep(int(query.get("millis", ["0"])[0]) / 1000)
    if "rounds" in query:
        hashlib.pbkdf2_hmac("sha256", b"password", b"salt", int(query["rounds"][0]))
    respond("200 OK", [("Content-Type", "text/plain"), ("Content-Length", "3")])
    return [b"ok\n"]
