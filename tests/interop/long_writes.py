"""A load of writes that take turns in a server, and whose watch events do."""

import struct

from wire import EPHEMERAL, Session, create, multi, number, set_data, text, watch

CREATE, GET_DATA, SET_DATA, SYNC, MULTI, ADD_WATCH, CLOSE = 1, 4, 5, 9, 14, 106, -11
PARTS = 1000  # a server takes turns above 512
WATCHERS = 5  # at each server


def send(session, op, body):
    session.frame(struct.pack(">ii", 1, op) + body)


def events_before_answer(session):
    """The number of events that come before the next answer, which must not be an error."""
    count = 0
    while True:
        xid, _, error = struct.unpack(">iqi", session.read()[:16])
        if xid != -1:
            assert error == 0, error
            return count
        count += 1


def long_writes(ports):
    """A client of each server creates many ephemerals, changes them, and ends its session. Watchers at all servers read
    meanwhile. Returns the set of the numbers of events that the watchers have got, and the number that is due."""
    Session(ports[0]).ask("create", CREATE, create("/long"))
    watchers = {Session(port): 0 for port in ports for _ in range(WATCHERS)}

    def all_ask(op, body):
        for each in watchers:
            send(each, op, body)
        for each in watchers:
            watchers[each] += events_before_answer(each)

    all_ask(SYNC, text("/"))
    all_ask(ADD_WATCH, number("/long", 1))
    paths = ["/long/%d" % each for each in range(PARTS)]
    for port in ports:
        writer = Session(port)
        for op, body in ((MULTI, multi(*[(CREATE, create(path, flags=EPHEMERAL)) for path in paths])),
                         (MULTI, multi(*[(SET_DATA, set_data(path, b"x")) for path in paths])), (CLOSE, b"")):
            send(writer, op, body)
            all_ask(GET_DATA, watch("/"))
            events_before_answer(writer)
            all_ask(SYNC, text("/"))
    return set(watchers.values()), 3 * PARTS * len(ports)
