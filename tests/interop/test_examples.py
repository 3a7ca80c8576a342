"""Runs the examples of the subcommands in --help and in the guide, as a shell would, and
checks their effects. An example without an entry in EFFECTS fails the test."""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from harness import DEADLINE, OWN_NAME, PROGRAM, free_block, main
from kazoo_clients import client, stop
from user_project import ci_examples

RESOURCES = pathlib.Path(__file__).resolve().parents[2] / "resources"
STORED_LOGS = pathlib.Path(__file__).resolve().with_name("stored_logs") / "3.8.tar.xz"
# One example opens a window, which test_clusters.py covers. test_ci.py runs the second. The third is the first line of a
# loop.
SKIPPED = re.compile(r"quorumscope cluster open |quorumscope run again.scenario |.*; do$")

# The shell functions that the table uses. An example that needs a cluster starts with the running cluster "demo",
# which has the znode /app with the data "old".
PRELUDE = r"""
q() { quorumscope "$@"; }
status() { q cluster status "${1:-demo}" 2>&1 || true; }
shows() { status "${2:-demo}" | grep -Eq "$1"; }
serving() { [ "$(status "${2:-demo}" | grep -c ' serving ')" = "$1" ]; }
pids() { status | awk '/ serving / { print $5 }'; }
restarted() { serving 3 && [ "$(pids | grep -cvxFf before)" = "$1" ]; }
has() { [ "$(q znode get "${3:-demo}" "$1")" = "$2" ]; }
http() { python3 -c 'import sys, urllib.request as r; print(r.urlopen(sys.argv[1]).read())' "http://127.0.0.1:$1" | grep -q "$2"; }
incident() { q cluster exec demo kill leader && until q history incidents demo | grep -q leader-changed; do :; done; }
scenario() { printf '%s\n' 'expect leader' 'at 4100ms' 'kill leader' 'expect leader' 'at 5s' > "$1"; }
program() {
    echo 'expect present path=/done on leader' > test.scenario
    printf '#!/bin/sh\necho $ZOOKEEPER_HOSTS > hosts\nquorumscope znode create $ZOOKEEPER_HOSTS /done\n' > "$1" && chmod +x "$1"
}
logs() { tar xf "$STORED_LOGS" --strip-components=1 client_paused; }
old() {
    q cluster create old --start && q znode create old /app old
    for value in 1 2 3; do q znode set old /app new; done
    q cluster stop old && mkdir backup && cp -r "$QUORUMSCOPE_HOME/clusters/old/1/data" backup && q cluster remove old
}
"""
# A pattern for the example after "quorumscope ", the commands that prepare for it, and those that check its effect.
# The file "out" holds its output.
EFFECTS = [
    (r"run apache/zookeeper_\d+ --apache.*", "", "grep -q '^ok: ZOOKEEPER-' out"),
    (r"cluster create (demo|multipaxos --protocol multipaxos|raft --protocol raft|class --listen 0.0.0.0) --start", "",
     "serving 3 $(ls $QUORUMSCOPE_HOME/clusters)"),
    (r"cluster create demo --set admin.enableServer=true --set metricsProvider.httpPort=7000 --start", "",
     "http 8080/commands/monitor znode_count && http 7000/metrics znode_count"),
    (r"cluster create big .*", "", "q cluster start big && serving 7 big && q cluster config big | grep -qx tickTime=500"),
    (r"cluster create (real|other) .*--apache.*", "",
     "name=$(ls $QUORUMSCOPE_HOME/clusters) && q cluster start $name && shows 'Apache ZooKeeper 3' $name"),
    (r"cluster create secure .*",
     """echo 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="secret"; };' > jaas.conf""",
     "serving 3 secure && ! q znode ls secure /"),
    (r"cluster create kafka .*",
     "mkdir -p kafka/config && printf 'dataDir=%s/data\\nclientPort=2181\\n' $PWD > kafka/config/zookeeper.properties",
     "q cluster start kafka && serving 1 kafka"),
    (r"cluster create copy --restore backup/data --start", "old", "has /app new copy"),
    (r"cluster create \w+ --restore backup/data --zxid 0x100000005", "old",
     "name=$(ls $QUORUMSCOPE_HOME/clusters) && q cluster start $name && q znode stat $name /app | grep -x 'version = 1'"),
    (r"cluster start \w+", "q cluster stop demo", "serving 3"),
    (r"cluster start demo 2", "q cluster stop demo 2", "serving 3"),
    (r"cluster stop demo", "", "shows 'State: +stopped'"),
    (r"cluster stop demo 2", "", "shows '^2 +stopped'"),
    (r"cluster restart demo --rolling", "pids > before", "restarted 3"),
    (r"cluster restart demo leader", "pids > before", "q cluster start demo && restarted 1"),
    (r"cluster add-server demo", "", "shows '^4 +serving +following'"),
    (r"cluster add-server demo --observer", "", "shows '^4 +serving +observing'"),
    (r"cluster remove-server demo 4", "q cluster add-server demo", "! shows '^4 '"),
    (r"cluster resize demo --servers 5", "", "serving 5"),
    (r"cluster remove demo", "", "shows 'no cluster is named'"),
    (r"cluster config demo( tickTime)?", "", "grep -x tickTime=500 out"),
    (r"cluster config demo -", "", "q cluster config demo | grep sessionSecret"),
    (r"cluster config demo maxSessionTimeout=60000", "", "q cluster config demo | grep -x maxSessionTimeout=60000"),
    (r"cluster config demo metricsProvider.httpPort=7000", "", "q cluster restart demo && http 7002/metrics znode_count"),
    (r"cluster config demo admin.serverPort=8080", "", "q cluster restart demo && http 8082/commands/ruok ruok"),
    (r"cluster list --json", "", "grep '\"name\": \"demo\"' out"),
    (r"cluster status demo", "", "grep leading out"),
    (r"cluster logs demo (2|--follow)", "", "grep 'server 2' out"),
    (r"cluster exec \w+ kill leader", "", "shows ' crashed '"),
    (r"cluster exec demo freeze 2", "", "shows '^2 +frozen'"),
    (r"cluster exec demo freeze leader", "", "shows ' frozen '"),
    (r"cluster exec demo thaw all", "q cluster exec demo freeze 2", "! shows ' frozen '"),
    (r"cluster exec demo kill followers", "until serving 3; do :; done", "[ $(status | grep -Ec '^[0-9] +crashed') = 2 ]"),
    (r"cluster exec demo restart all", "q cluster exec demo kill 2", "until serving 3; do :; done"),
    (r"cluster exec demo disk 2,3 slow 500ms", "", "shows Faults"),
    (r"cluster exec demo 'cut 1<->2'", "", "shows 'cut 1->2' && shows 'cut 2->1'"),
    (r"cluster exec demo disk 2,3 slow 1s", "",
     "q znode set demo /app x && until q history incidents demo | grep 'slow disk'; do :; done"),
    (r"cluster exec demo disk 2,3 ok", "q cluster exec demo disk 2,3 slow 10ms", "! shows Faults"),
    (r"cluster exec demo heal all", "q cluster exec demo 'cut 1->2'", "! shows Faults"),
    (r"cluster exec demo expire client billing.py", "", "grep -i expir out"),
    (r"cluster exec demo help", "", "grep freeze out"),
    (r"cluster record-reads demo on", "", "shows 'Reads: +all recorded'"),
    (r"history incidents demo (--since 1h|--follow)", "incident", "grep -E '^i[0-9a-f]{6} .* leader-changed ' out"),
    (r"history incidents failover.qsrec --json", "scenario in && q run in --fast --recording failover.qsrec", "grep crashed out"),
    (r"history requests demo --slower-than 100ms .*",
     "q znode create demo /orders && q cluster exec demo disk all slow 150ms && q znode create demo /orders/1",
     "grep /orders/1 out && ! grep /app out"),
    (r"history requests demo --failed .*", "q znode delete demo /missing || true", "grep NoNode out && ! grep /app out"),
    (r"history record demo --output failover.qsrec", "", "q history trace failover.qsrec | grep /app"),
    (r"history incidents (zk.log|zk1.log zk2.log zk3.log|-)",
     r"""logs && cp zk3.log zk.log && printf '#!/bin/sh\ncat zk3.log' > docker && chmod +x docker""", "grep -i expired out"),
    (r"history explain zk\*.log \w+", "logs", "grep -i expired out"),
    (r"history requests clusters/demo/1 --path .*", "", "grep 'create.*/app' out"),
    (r"cluster status 127.0.0.1:2181,.*", "", "grep -i leader out"),
    (r"history trace demo", "", "grep /app out"),
    (r"history check demo", "", "grep '^ok: ' out"),
    (r"history sessions demo", "", "grep ' closed ' out"),
    (r"history explain demo (0x100000002|1:2 --json)", "", "grep 'create.* /app' out"),
    (r"znode create demo /app hello", "q znode delete demo /app", "has /app hello"),
    (r"znode create demo /app/jobs/job- .*", "", "has /app/jobs/job-0000000000 first"),
    (r"znode ls demo .*", "", "grep app out"),
    (r"znode get 127.0.0.1:2181 /app", "", "grep -x old out"),
    (r"znode get demo /app > app.bin", "", "printf old | cmp - app.bin"),
    (r"znode set demo /app hello", "", "has /app hello"),
    (r"znode set demo /app --file app.bin --if-version 1", "q znode set demo /app x && printf new > app.bin", "has /app new"),
    (r"znode delete demo /app --recursive", "q znode create demo /app/child", "! q znode stat demo /app"),
    (r"znode stat demo /app --json", "", "grep '\"dataLength\": 3' out"),
    (r"znode watch demo /app --recursive", "", "test ! -s out"),
    (r"znode export demo /app --output app.json", "", "grep '\"text\": \"old\"' app.json"),
    (r"znode import demo app.json /copy", "q znode export demo /app --output app.json", "has /copy old"),
    (r"run - --servers 3 --port 2181", "", "grep '^serving 127.0.0.1:2181,' out"),
    (r"run -|run - --cluster demo", "", "grep '^ok' out"),
    (r"run - --backend local --recording FILE", "", "q history check FILE"),
    (r"run test.scenario --backend local --apache|run test.scenario --cluster demo", "scenario test.scenario", "grep '^ok: ' out"),
    (r"fault-test (--faults response-lost --junit result.xml )?-- ./my-program",
     "program my-program && sed -i '$s/$/ || true/' my-program", "grep -E '^1 finding in (1 run|6 runs)' out"),
    (r"fault-test --instances 2 --is-leader .* (worker.py|\S+/lock_holder.py( --corrected)?)", "", "grep 'would take about' out"),
    (r"fault-test --znode .* service.py", "", "grep 'in [0-9]* runs' out"),
    (r"run test.scenario -- ./my-program", "program my-program", "grep 127.0.0.1 hosts"),
    (r"run test.scenario --junit result.xml -- ./my-test", "program my-test", "grep 127.0.0.1 hosts && grep 'failures=.0' *.xml"),
    (r"export (run.scenario|FILE) .*--output (slide.png|window.png|election.svg|election.mmd)",
     "scenario run.scenario; scenario FILE", "find slide.* window.* election.* -size +100c | grep ."),
    (r"export two_of_three --worksheet --output worksheet.pdf", "", "find worksheet.pdf -size +10k | grep ."),
    (r"export demo --output demo.png", "", "find demo.png -size +10k | grep ."),
    (r"export run.scenario .* --output outcomes.png",
     r"""printf '%s\n' 'at 4100ms' 'branch "original"' 'at 5s' 'branch "early crash"' 'kill leader' 'at 5s' > run.scenario""",
     "test -s outcomes.png"),
    (r"compare --sites 3\+2 --sites 2\+2\+1", "", "grep 'B keeps accepting writes' out"),
    (r"compare --sites .* --output slide.png", "", "find slide.png -size +10k | grep ."),
    (r"compare --sites 3\+2 --sites .raft 3 observers=\S+ round-trips=\S+", "", "grep 'B stops accepting writes if East fails' out"),
    (r"history (check|trace) (FILE|failover.qsrec --json)", "scenario in && q run in --fast --recording FILE && cp FILE failover.qsrec",
     "grep -E '^ok: |[Ee]stablished' out"),
    (r"compare \S+", "cp resources/comparisons/one_partition_two_outcomes.comparison partition.comparison", "grep -i zab out"),
    (r"fuzz .*", "", "grep -i seeds out"),
    (r"list (checks|scenarios)", "", "grep -E '^Z-01|zab_overview' out"),
    (r"model-check .*", "", "grep -i states out"),
    (r"run \S+ --fast", "scenario FILE; scenario mine.scenario; scenario test.scenario", "grep '^ok: ' out"),
    (r"run \S+ --transcript \S+", "scenario FILE", "cat * 2>&1 | grep -i LEADING"),
    (r"connect .*", "", "test ! -s out"),
    (r"help cluster create", "", "grep -e --from-configs out"),
]


def subcommands(*words):
    return subprocess.check_output([PROGRAM, "--complete", *words, ""], text=True).split()


def examples():
    texts = [file.read_text() for file in RESOURCES.glob("docs/guide/*/*.md")]
    commands = subcommands()
    pending = [[], *([name] for name in commands)]
    while pending:
        words = pending.pop()
        texts.append(subprocess.check_output([PROGRAM, *words, "--help"], text=True))
        if words in (["cluster"], ["znode"], ["history"]):
            pending += [[*words, name] for name in subcommands(*words)]
    pattern = r"^ *((?:.* \| )?quorumscope (?:%s) .*?)(?: +#.*)?$" % "|".join(commands)
    return sorted(line for line in set(re.findall(pattern, "\n".join(texts), re.MULTILINE)) if not SKIPPED.match(line))


class Examples(unittest.TestCase):
    def shell(self, script):
        done = subprocess.run(["bash", "-ec", PRELUDE + script], cwd=self.home, env=self.environment, text=True, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=DEADLINE)
        self.assertEqual(done.returncode, 0, script + "\n" + done.stdout)

    def check(self, example):
        example = example.replace("/opt/apache-zookeeper-3.8.0-bin", "/usr/share/zookeeper")
        example = re.sub(r"(exec|--cluster) (ci|real)\b", r"\1 demo", example)
        example = re.sub(r"(exec|incidents|remove) class\b", r"\1 demo", example)
        example = example.replace("--observe 500ms ", "")  # A dry run gets its own value below.
        example = re.sub(r"--seeds 1\.\.\d+", "--seeds 1..2", example)
        example = example.replace("/var/lib/zookeeper", "clusters/demo/1").replace("0x100000aca530000", "0x1000006d1320001")
        example = re.sub(r"zk(\d):2181", r"127.0.0.1:218\1", example)
        words = re.search(r"quorumscope (.*)", example).group(1)
        entries = [entry for entry in EFFECTS if re.fullmatch(entry[0], words)]
        self.assertTrue(entries, "add this example to EFFECTS")
        _, preparation, effect = entries[0]
        os.symlink(RESOURCES, os.path.join(self.home, "resources"))
        if re.match(r"cluster (?!create)|znode |history \w+ (demo|clusters/)|export demo|.* --cluster ", words):
            self.shell("q cluster create demo --port 2181 --start && q znode create demo /app old")
        self.shell(preparation)
        zk = client("127.0.0.1:2181") if "client billing.py" in example else None
        example = example.replace("client billing.py", "client " + OWN_NAME)
        if "fault-test" in example:
            pathlib.Path(self.home, "service.py").write_text(ci_examples()["service.py"], encoding="utf-8")
            example = example.replace("--znode", "--observe 1s --max-runs 2 --znode")  # The whole test takes minutes.
            for name, text in ci_examples("instances").items():
                pathlib.Path(self.home, name).write_text(text, encoding="utf-8")
            example = example.replace("--is-leader", "--observe 1s --dry-run --is-leader")
            example = example.replace("python3", sys.executable) + " || [ $? = 1 ]"  # It may have findings.
        if "--follow" in example or words.startswith(("connect ", "znode watch ")):  # These run until they are stopped.
            example = "QT_QPA_PLATFORM=offscreen timeout 1 %s || [ $? = 124 ]" % example
        if "without=report-vote" in example:
            example += " || [ $? = 3 ]"  # It shows a violation.
        self.shell("{ %s\n} > out" % example)
        self.shell(effect)
        if zk:
            stop(zk)

    def test_examples(self):
        if free_block(9, 2181) != 2181:
            self.skipTest("the examples need the ports from 2181, which another program is using")
        self.assertGreater(len(examples()), len(EFFECTS))
        for example in examples():
            with self.subTest(example), tempfile.TemporaryDirectory(prefix="examples-") as self.home:
                self.environment = dict(os.environ, HOME=self.home, QUORUMSCOPE_HOME=self.home, STORED_LOGS=str(STORED_LOGS),
                                        PATH=os.pathsep.join([os.path.dirname(os.path.abspath(PROGRAM)), self.home, os.environ["PATH"]]))
                try:
                    self.check(example)
                finally:
                    self.shell("for name in $(ls clusters); do q cluster remove $name; done")


if __name__ == "__main__":
    main()
