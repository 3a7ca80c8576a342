"""A workload of large writes, for which a server time-slices both the writes and their watch events."""

import struct

from wire import EPHEMERAL, Session, create, multi, number, set_data, text, watch

CREATE, GET_DATA, SET_DATA, SYNC, MULTI, ADD_WATCH, CLOSE = 1, 4, 5, 9, 14, 106, -11
PARTS = 1000  # a server time-slices a multi with more than 512 operations
WATCHERS = 5  # per server


def send(session, op, body):
    session.frame(struct.pack(">ii", 1, op) + body)


def events_before_response(session):
    """Returns the number of events that arrive before the next response, which must not be an error."""
    count = 0
    while True:
        xid, _, error = struct.unpack(">iqi", session.read()[:16])
        if xid != -1:
            assert error == 0, error
            return count
        count += 1


def long_writes(ports):
    """One client per server creates many ephemerals, updates them and closes its session, while watchers on all servers
    keep reading. Returns the set of event counts that the watchers received, and the expected count."""
    Session(ports[0]).ask("create", CREATE, create("/long"))
    watchers = {Session(port): 0 for port in ports for _ in range(WATCHERS)}

    def request_from_all(op, body):
        for each in watchers:
            send(each, op, body)
        for each in watchers:
            watchers[each] += events_before_response(each)

    request_from_all(SYNC, text("/"))
    request_from_all(ADD_WATCH, number("/long", 1))
    paths = ["/long/%d" % each for each in range(PARTS)]
    for port in ports:
        writer = Session(port)
        for op, body in ((MULTI, multi(*[(CREATE, create(path, flags=EPHEMERAL)) for path in paths])),
                         (MULTI, multi(*[(SET_DATA, set_data(path, b"x")) for path in paths])), (CLOSE, b"")):
            send(writer, op, body)
            request_from_all(GET_DATA, watch("/"))
            events_before_response(writer)
            request_from_all(SYNC, text("/"))
    return set(watchers.values()), 3 * PARTS * len(ports)
