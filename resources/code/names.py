# apt install python3-kazoo
import os

from kazoo.client import KazooClient

servers = os.environ.get("ZOOKEEPER_HOSTS", "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
zk = KazooClient(servers, command_retry={"max_tries": -1, "max_delay": 1})
zk.start()
# A retry can leave an unused znode behind. The name is still unique.
path = zk.retry(zk.create, "/names/order-", sequence=True, makepath=True)
print("my name is", path.rpartition("/")[2])
zk.stop()
