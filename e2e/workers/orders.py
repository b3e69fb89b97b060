"""A Celery application as the manual sets it up. Its task lets the test do the work.

Run as a program, it sends a task for each line that comes to a port.
"""

import os
import socketserver
import sys
import urllib.request

from celery import Celery

app = Celery("orders", broker=os.environ["BROKER_URL"])
app.conf.task_default_queue = "orders"
app.conf.task_send_sent_event = True
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def work(item: int) -> None:
    direct.open(f"{os.environ['WORK_URL']}/{item}").close()


task = app.task(name="work")(work)


class Sender(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            task.delay(int(line))
            self.wfile.write(b"\n")


if __name__ == "__main__":
    socketserver.ThreadingTCPServer.allow_reuse_address = True
    with socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Sender) as server:
        print("listening", flush=True)
        server.serve_forever()
