"""The program of the workshops' labs. Its instances share a lock, and each prints a line when it is its turn.

usage: python3 shared_lock.py CONNECT_STRING NAME"""

import logging
import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

SESSION_TIMEOUT = 10  # seconds
TURN = 1  # seconds
RETRY_FOREVER = {"max_tries": -1, "max_delay": 1}

if len(sys.argv) != 3:
    sys.exit(__doc__)
hosts, name = sys.argv[1:]

logging.disable(logging.WARNING)  # kazoo would report every connection attempt.
zk = KazooClient(hosts, timeout=SESSION_TIMEOUT, connection_retry=RETRY_FOREVER, command_retry=RETRY_FOREVER)
zk.add_listener(lambda state: print(name, "is", state, flush=True))
zk.start()

while True:
    try:
        with zk.Lock("/lock", name):
            print(name, "has the lock", flush=True)
            time.sleep(TURN)
    except KazooException as error:
        print(name, "starts over after", type(error).__name__, flush=True)
