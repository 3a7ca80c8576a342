"""kazoo clients with the timeouts and retries that these tests need."""

import logging
import sys
import time

from harness import require

try:
    from kazoo.client import KazooClient
    from kazoo.exceptions import ConnectionLoss, NodeExistsError, OperationTimeoutError, SessionExpiredError
    from kazoo.retry import KazooRetry
except ImportError:
    sys.exit("python3-kazoo is missing: apt-get install python3-kazoo")

# These tests break connections on purpose, so suppress kazoo's warnings.
logging.getLogger("kazoo").setLevel(logging.CRITICAL)

RETRY = dict(max_tries=-1, delay=0.05, backoff=1.2, max_delay=0.5)


def client(hosts, timeout=10.0, start=True):
    """Returns a client that reconnects automatically. The client is already connected unless `start` is false."""
    zk = KazooClient(hosts=hosts, timeout=timeout, connection_retry=KazooRetry(**RETRY),
                       command_retry=KazooRetry(deadline=40, ignore_expire=False, **RETRY))
    if start:
        zk.start(timeout=30)
    return zk


def stop(*clients):
    for each in clients:
        each.stop()
        each.close()


def round_trip_time(zk):
    """Returns the duration of one read, in seconds."""
    begin = time.monotonic()
    zk.exists("/")
    return time.monotonic() - begin


def found(zk, path):
    """Returns whether the znode exists, or None while the connection is down. Raises an error if the session has
    expired."""
    try:
        return zk.exists(path) is not None
    except (ConnectionLoss, OperationTimeoutError):
        return None


def fresh(zk):
    """Returns the client once its server has applied all committed writes, as in fresh(zk).get(path). Reads are local,
    so they can otherwise miss the write of another client."""
    zk.sync("/")
    return zk


def wait_for_quorum(zk):
    """Waits until the client reaches the leader after a fault. A successful read does not show that, because a server
    keeps serving reads until it notices the fault. Raises an error if the session has expired."""
    def synced():
        try:
            return fresh(zk)
        except (ConnectionLoss, OperationTimeoutError):
            return None
    require(synced, "the client reaches the leader")


def write(zk, path, data):
    """Creates a znode and retries until the write is acknowledged. NodeExistsError counts as success, because an
    attempt whose response was lost may have taken effect."""
    end = time.monotonic() + 40
    while True:
        try:
            zk.create(path, data)
            return
        except NodeExistsError:
            return
        except (ConnectionLoss, OperationTimeoutError):
            if time.monotonic() > end:
                raise
            time.sleep(0.05)
