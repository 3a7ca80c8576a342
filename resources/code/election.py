# apt install python3-kazoo
import os
import threading

from kazoo.client import KazooClient

RUN_SECONDS = 1

servers = os.environ.get("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
zk = KazooClient(servers, command_retry={"max_tries": -1, "max_delay": 1})
zk.start()
election = zk.Election("/election", "me")
disconnected = threading.Event()
zk.add_listener(lambda state: disconnected.set() if state != "CONNECTED" else None)
done = False


def lead():
    """kazoo does not interrupt this function when the session expires, so it must watch the connection itself."""
    global done
    disconnected.clear()
    if zk.retry(zk.exists, "/election/" + election.lock.node):
        print("I lead")
        done = not disconnected.wait(RUN_SECONDS)
        print("I no longer lead")


while not done:
    election.run(lead)
zk.stop()
