# apt install python3-kazoo
import os
import time

from kazoo.client import KazooClient

RUN_SECONDS = 1

servers = os.environ.get("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
zk = KazooClient(servers, command_retry={"max_tries": -1, "max_delay": 1})
zk.start()
zk.retry(zk.ensure_path, "/config")


@zk.DataWatch("/config")
def changed(value, stat):
    if stat:
        print("version", stat.version, value.decode())


zk.retry(zk.set, "/config", b"blue")
time.sleep(RUN_SECONDS)
zk.stop()
