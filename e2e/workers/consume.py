"""A worker of a RabbitMQ queue, which finishes its item when it is stopped.

Arguments: the broker's port, the seconds of an item, and the file that gets each finished item.
"""

import signal
import sys
import threading
import time

import pika


def main(port: int, seconds: float, path: str) -> None:
    stopped = threading.Event()
    signal.signal(signal.SIGINT, lambda _number, _frame: stopped.set())
    connection = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", port))
    channel = connection.channel()
    channel.basic_qos(prefetch_count=5)
    with open(path, "a", buffering=1, encoding="ascii") as finished:
        for method, _properties, body in channel.consume("orders", inactivity_timeout=0.2):
            if stopped.is_set():
                break
            if method:
                time.sleep(seconds)
                finished.write(f"{int.from_bytes(body, 'big')}\n")
                channel.basic_ack(method.delivery_tag)
    connection.close()


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]), sys.argv[3])
