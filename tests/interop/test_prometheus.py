"""Checks that a real Prometheus server scrapes the metrics of a local cluster."""

import json
import os
import pathlib
import subprocess

from harness import main, require
from kazoo_clients import client, stop
from test_monitoring import Monitored, get


class Prometheus(Monitored):
    def test_prometheus_scrapes_all_servers(self):
        config = pathlib.Path(self.home, "prometheus.yml")
        targets = ["127.0.0.1:%d" % (self.metrics + n) for n in range(3)]
        config.write_text(json.dumps({"scrape_configs": [
            {"job_name": "zk", "scrape_interval": "1s", "static_configs": [{"targets": targets}]}]}))
        web = self.port + 9
        prometheus = subprocess.Popen(["prometheus", "--config.file", config, "--log.level", "error", "--storage.tsdb.path",
                                       os.path.join(self.home, "tsdb"), "--web.listen-address", "127.0.0.1:%d" % web])
        self.addCleanup(prometheus.wait)
        self.addCleanup(prometheus.kill)

        def query(expression):
            try:
                return [each["value"][1] for each in json.loads(get(web, "/api/v1/query?query=" + expression))["data"]["result"]]
            except OSError:
                return []
        zk = client(self.cluster.ok("address"))
        self.addCleanup(stop, zk)
        zk.create("/e", ephemeral=True)
        require(lambda: query("ephemerals_count") == ["1"] * 3, "Prometheus has the metric of all servers", every=0.5)
        self.assertEqual((query("up"), query("synced_followers"), len(query("fsynctime_count"))), (["1"] * 3, ["2"], 3))


if __name__ == "__main__":
    main()
