"""Temporary ZooKeeper-compatible clusters with fault injection.

In pytest, use the `zookeeper` fixture. Elsewhere, use `ZooKeeperCluster` as a context manager."""

from ._cluster import Session, ZooKeeperCluster
from ._process import QuorumscopeError

__all__ = ["QuorumscopeError", "Session", "ZooKeeperCluster"]
