"""A kazoo client that reports its connection events, like Witness.java does for Curator. For each event, it prints a
line and creates a znode with the same name:

- session-N: the client established its Nth session.
- back-N: the client reconnected to an existing session for the Nth time.
- late: three consecutive responses each took more than 0.8 s.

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
sessions, reconnects, late, events = [], 0, 0, []
while True:
    while not connected.empty():
        session = connected.get()
        if session in sessions:
            reconnects += 1
            events.append("back-%d" % reconnects)
        else:
            sessions.append(session)
            events.append("session-%d" % len(sessions))
    try:
        while events:
            zk.ensure_path("/" + events[0])
            print(events.pop(0), flush=True)
        start = time.monotonic()
        zk.exists("/")
        late = late + 1 if time.monotonic() - start > 0.8 else 0
        events += ["late"] * (late == 3)
    except KazooException:
        pass  # The listener reports the reconnection.
    time.sleep(0.05)
