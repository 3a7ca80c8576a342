"""A program on kazoo that tells what happens to it, as Witness.java does on Curator: a line on standard output, and a
znode of that name. "session-N": it has its Nth session; "back-N": it has come back with its session for the Nth time;
"late": three answers in a row took 0.8 s.

usage: witness.py HOSTS"""

import queue
import sys
import time

from kazoo.client import KazooState
from kazoo.exceptions import KazooException
from kazoo_clients import client

connected = queue.Queue()
zk = client(sys.argv[1], start=False)
zk.add_listener(lambda state: connected.put(zk.client_id[0]) if state == KazooState.CONNECTED else None)
zk.start(timeout=100)
sessions, returns, late, news = [], 0, 0, []
while True:
    while not connected.empty():
        session = connected.get()
        if session in sessions:
            returns += 1
            news.append("back-%d" % returns)
        else:
            sessions.append(session)
            news.append("session-%d" % len(sessions))
    try:
        while news:
            zk.ensure_path("/" + news[0])
            print(news.pop(0), flush=True)
        begin = time.monotonic()
        zk.exists("/")
        late = late + 1 if time.monotonic() - begin > 0.8 else 0
        news += ["late"] * (late == 3)
    except KazooException:
        pass  # the listener hears when it goes on
    time.sleep(0.05)
