# apt install python3-kazoo
import os

from kazoo.client import KazooClient

servers = os.environ.get("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
zk = KazooClient(servers, command_retry={"max_tries": -1, "max_delay": 1})
zk.start()
lock = zk.Lock("/lock", "me")
own = None
while own is None:  # if the session has expired, acquire the lock again
    with lock:
        own = zk.retry(zk.exists, "/lock/" + lock.node)
        if own:
            # The lock can be lost at any time. Send this fencing token with each write so that storage can reject stale ones.
            print("the lock is mine, token", hex(own.czxid))
zk.stop()
