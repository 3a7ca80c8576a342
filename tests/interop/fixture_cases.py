"""pytest tests that observe each method of the `zookeeper` fixture through kazoo. test_pytest_plugin.py runs them."""

import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from kazoo.exceptions import ConnectionLoss

from harness import DEADLINE, four_letter_word, require
from kazoo_clients import client, round_trip_time, stop, write
from quorumscope import QuorumscopeError


@pytest.fixture
def zk(zookeeper):
    started = client(zookeeper.hosts)
    yield started
    stop(started)


@pytest.fixture
def other(zookeeper, zk):
    started = client(zookeeper.hosts)
    yield started
    stop(started)


def word(zookeeper, server, text):
    return four_letter_word(int(zookeeper.hosts.split(",")[server - 1].split(":")[1]), text, DEADLINE)


def test_expires_all_sessions(zookeeper, zk, other):
    ids = {zk.client_id[0], other.client_id[0]}
    assert {session.id for session in zookeeper.sessions} == ids
    zookeeper.expire_sessions()
    assert ids.isdisjoint(session.id for session in zookeeper.sessions)
    zookeeper.wait_for_client(2)


def test_expiry_waits_for_slow_client(zookeeper, zk):
    """kazoo reconnects only after its listeners have returned."""
    zk.add_listener(lambda state: time.sleep(1) if state == "SUSPENDED" else None)
    start = time.monotonic()
    zookeeper.expire_sessions()
    assert time.monotonic() - start >= 1


def test_rejects_invalid_path(zookeeper, zk):
    with pytest.raises(QuorumscopeError, match="(?i)path"):
        zookeeper.wait_for_no_znode("/services/")


def test_expires_one_session(zookeeper, zk, other):
    zk.create("/kept", ephemeral=True)
    other.create("/lost", ephemeral=True)
    session = other.client_id[0]
    zookeeper.expire_sessions(session)
    zk.sync("/")
    assert zk.exists("/kept") and not zk.exists("/lost")
    with pytest.raises(QuorumscopeError, match="reach nobody"):
        zookeeper.expire_sessions(session)


def test_drops_connections(zookeeper, zk):
    states = []
    zk.add_listener(states.append)
    zookeeper.drop_connections()
    require(lambda: len(states) == 2, "the client has reconnected")
    assert states == ["SUSPENDED", "CONNECTED"]


def test_drops_write_response(zookeeper, zk, other):
    zookeeper.drop_next_write_response(zk.client_id[0])
    other.create("/other")
    with pytest.raises(ConnectionLoss):
        zk.create("/order")
    zookeeper.wait_for_znode("/order")


def test_isolates_and_delays_one_client(zookeeper, zk, other):
    zookeeper.isolate_clients(zk.client_id[0])
    pending = zk.create_async("/late")
    other.create("/early")
    zookeeper.wait_for_no_znode("/late")
    zookeeper.heal()
    pending.get(timeout=DEADLINE)
    delay = 0.2
    zookeeper.delay_clients(delay, zk.client_id[0])
    assert round_trip_time(zk) >= delay


def test_expires_isolated_client(zookeeper, zk):
    zk.create("/lost", ephemeral=True)
    zookeeper.isolate_clients()
    zookeeper.expire_sessions()
    zookeeper.wait_for_no_znode("/lost")
    zookeeper.heal()
    zookeeper.wait_for_client()


def test_kills_and_restarts_servers(zookeeper, zk):
    old = zookeeper.kill_leader()
    with pytest.raises(ConnectionError):
        word(zookeeper, old, "srvr")
    new = zookeeper.wait_for_leader()
    assert "Mode: leader" in word(zookeeper, new, "srvr")
    zookeeper.stop(new)
    assert zookeeper.leader is None
    zookeeper.restart(old, new)
    zookeeper.wait_for_server(old)
    assert "Mode: " in word(zookeeper, old, "srvr")
    write(zk, "/after", b"")


def test_expires_sessions_during_failover(zookeeper, zk):
    zk.create("/lost", ephemeral=True)
    zookeeper.kill_leader()
    zookeeper.expire_sessions()
    zookeeper.wait_for_no_znode("/lost")


def test_freezes_and_partitions_the_leader(zookeeper, zk):
    first = zookeeper.leader
    zookeeper.freeze(first)
    second = zookeeper.wait_for_leader(other_than=first)
    zookeeper.thaw(first)
    zookeeper.execute("expect role %d following within 60s" % first)
    zookeeper.partition(second)
    assert second not in (first, zookeeper.wait_for_leader(other_than=second))
    zookeeper.heal()


@pytest.mark.zookeeper(servers=2, observers=1, settings={"maxSessionTimeout": 12345})
def test_applies_marker(zookeeper, zk):
    assert "Mode: observer" in word(zookeeper, 3, "srvr")
    assert "maxSessionTimeout=12345" in word(zookeeper, 1, "conf")


def test_quotes_arguments(zookeeper, zk):
    path, data = '/a "b" #c $d \\ 锁', b'"\nkill all\n\x00\xff'
    zk.create(path, data)
    zookeeper.wait_for_znode(path, data)
    with pytest.raises(QuorumscopeError):
        zookeeper.wait_for_znode(path, b"", timeout=0.05)
    for lines in [""], ["# comment"], ["quit"], ["wait 1ms\nkill all"], ["wait 1ms", "kill all"]:
        with pytest.raises(ValueError):
            zookeeper.execute(*lines)
    for lines in ["nonsense"], ["kill 9"], ["on leader died within 10ms"], ["on leader died within 10ms", "wait 1ms"]:
        with pytest.raises(QuorumscopeError):
            zookeeper.execute(*lines)
    assert len(zookeeper.sessions) == 1


def test_threads_get_their_own_responses(zookeeper, zk):
    def wait(number):
        with pytest.raises(QuorumscopeError, match="/missing-%d " % number):
            zookeeper.wait_for_znode("/missing-%d" % number, timeout=0.001)
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(wait, range(24)))


def test_skips_response_of_interrupted_call(zookeeper, zk):
    previous = signal.signal(signal.SIGUSR1, signal.default_int_handler)
    with pytest.raises(KeyboardInterrupt):
        threading.Timer(0.2, signal.pthread_kill, [threading.get_ident(), signal.SIGUSR1]).start()
        zookeeper.wait_for_znode("/later")
    signal.signal(signal.SIGUSR1, previous)
    zk.create("/later")
    assert len(zookeeper.sessions) == 1
