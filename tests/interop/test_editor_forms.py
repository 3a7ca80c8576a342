"""Tests that every kind of text file, as an editor saves it, gives the result of a clean one or names the cause."""

import codecs
import dataclasses
import gzip
import json
import os
import pathlib
import shutil
import subprocess
import tarfile
from collections.abc import Callable

from apache_cluster import ApacheCase
from harness import DEADLINE, PROGRAM, Cluster, free_block, main, require
from named_cluster import ClusterCase
from servers import ask, value_of, word

REPLICA = os.path.join(os.path.dirname(PROGRAM), "quorumscope-replica")
FORMS = {
    "byte order mark": lambda text: text.encode("utf-8-sig"),
    "UTF-16LE with CRLF": lambda text: codecs.BOM_UTF16_LE + text.replace("\n", "\r\n").encode("utf-16-le"),
    "UTF-16BE": lambda text: codecs.BOM_UTF16_BE + text.encode("utf-16-be"),
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "no final newline": lambda text: text.rstrip("\n").encode(),
    "final empty lines": lambda text: (text + "\n\n").encode(),
}
REFUSED_FORMS = {
    "UTF-16 without a mark": lambda text: text.encode("utf-16-le"),
    "UTF-32": lambda text: text.encode("utf-32"),
    "truncated UTF-16": lambda text: text.encode("utf-16")[:-1],
}
SCENARIO = 'scenario "选举"\n# A comment\nensemble zab replicas=3\nwait 2s\nkill leader\nwait 2s\n'
COMPARISON = 'system zab replicas=3\nsystem eventual replicas=3\nscenario "选举"\nload from=3s until=4s\nat 5s\n'
EXPORT = {"format": "quorumscope-znodes", "version": 1, "root": "/copy",
          "znodes": [{"path": "", "data": {"text": "选举\r\n"}}]}


@dataclasses.dataclass
class Kind:
    name: str
    text: str
    read: Callable[[bytes], str]  # Gives the bytes to the program, and returns what it made of them.
    expected: str  # A part of the result of the clean text.
    is_stream: bool = False  # A stream is read as far as possible, so no form is refused as a whole.


def stored_log():
    with tarfile.open(pathlib.Path(__file__).with_name("stored_logs") / "3.9.tar.xz") as files:
        return files.extractfile("bad_epoch_file/zk1.log").read().decode()


class OurPrograms(ClusterCase):
    def setUp(self):
        super().setUp()
        self.folder = pathlib.Path(self.home, "own")
        self.data = self.folder / "data"
        self.config = (f"tickTime=100\ninitLimit=10\nsyncLimit=10\nforceSync=no\n# A comment\ndataDir={self.data}\n"
                       f"standaloneEnabled=false\n4lw.commands.whitelist=*\ndynamicConfigFile={self.folder}/servers\n")
        self.server_port = free_block(3)
        self.servers = "server.7=127.0.0.1:{1}:{2};127.0.0.1:{0}\n".format(*range(self.server_port, self.server_port + 3))

    def program(self, *arguments, stdin=b""):
        done = subprocess.run([PROGRAM, *map(str, arguments)], input=stdin, capture_output=True, timeout=DEADLINE,
                              env=self.cluster.environment, cwd=self.home, check=False)
        return f"{done.returncode}\n{(done.stdout + done.stderr).decode()}"

    def with_file(self, *arguments):
        """Returns a reader that runs the program while the bytes are in the file `input`."""
        def read(content):
            pathlib.Path(self.home, "input").write_bytes(content)
            return self.program(*arguments)
        return read

    def serve(self, files):
        """Starts a server with these files in place of clean ones. Returns its settings and epoch, or its error."""
        shutil.rmtree(self.folder, ignore_errors=True)
        clean = {"zoo.cfg": self.config.encode(), "servers": self.servers.encode(), "data/myid": b"7\n"}
        for name, content in (clean | files).items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_bytes(content)

        with subprocess.Popen([REPLICA, "zoo.cfg"], cwd=self.folder, stderr=subprocess.PIPE) as server:
            try:
                require(lambda: server.poll() is not None or "Mode: leader" in word(self.server_port, "srvr"),
                        "the server leads or exits")
                if server.poll() is not None:
                    return f"{server.returncode}\n{server.stderr.read().decode()}"
                settings = [line for line in ask(self.server_port, "conf").splitlines() if "Size=" not in line]
                return "\n".join(["0", *settings, value_of("Zxid", ask(self.server_port, "srvr"))])
            finally:
                server.kill()

    def server_file(self, *names):
        return lambda content: self.serve(dict.fromkeys(names, content))

    def assert_forms_agree(self, *kinds):
        for kind in kinds:
            clean = kind.read(kind.text.encode())
            self.assertIn(kind.expected, clean, kind.name)
            for form, save in FORMS.items():
                with self.subTest(kind=kind.name, form=form):
                    self.assertEqual(kind.read(save(kind.text)), clean)
            for form, save in ({} if kind.is_stream else REFUSED_FORMS).items():
                with self.subTest(kind=kind.name, form=form):
                    self.assertRegex(kind.read(save(kind.text)), r"\A2\n.*UTF-16.* as UTF-8")

    def test_files_of_a_server(self):
        epochs = self.server_file("data/version-2/acceptedEpoch", "data/version-2/currentEpoch")
        self.assert_forms_agree(
            Kind("zoo.cfg", self.config, self.server_file("zoo.cfg"), "tickTime=100"),
            Kind("dynamic configuration", self.servers, self.server_file("servers"), "server.7="),
            Kind("myid", "7\n", self.server_file("data/myid"), "serverId=7"),
            Kind("epoch", "4\n", epochs, "0x500000000"))

    def test_input_of_commands(self):
        logs = self.with_file("history", "incidents", "input")
        accepted = "applied-twice response-lost setData /counter\n# A comment\n\nnonsense\n"
        self.assert_forms_agree(
            Kind("scenario", SCENARIO, self.with_file("run", "input", "--fast"), "选举"),
            Kind("comparison", COMPARISON, self.with_file("compare", "input"), "linearizable"),
            Kind("statements", "wait 10ms\n# A comment\nkill 1\n",
                 lambda content: self.program("run", "-", "--port", self.port, stdin=content), "ok\nok killed 1",
                 is_stream=True),
            Kind("accepted findings", accepted, self.with_file("fault-test", "--accepted", "input", "--", "true"),
                 "input:4: expected"),
            Kind("log", stored_log(), logs, "0\n", is_stream=True),
            Kind("compressed log", stored_log(), lambda content: logs(gzip.compress(content)), "0\n", is_stream=True))

    def test_files_of_a_stopped_cluster(self):
        self.cluster.ok("create", "--port", self.port)
        directory = pathlib.Path(self.cluster.directory)
        clean = {name: (directory / name).read_text() for name in ("1/zoo.cfg", "2/zoo.cfg", "3/zoo.cfg", "cluster.json")}

        def configure(files, settings):
            for name, text in clean.items():
                (directory / name).write_bytes(files.get(name, text.encode()))
            changed = self.program("cluster", "config", "demo", "-", stdin=settings)
            return changed + self.program("cluster", "config", "demo")

        def cluster_file(name):
            return Kind(name, clean[name], lambda content: configure({name: content}, b"syncLimit=77\n"), "77")

        self.assert_forms_agree(cluster_file("1/zoo.cfg"), cluster_file("cluster.json"),
                                Kind("settings", "snapCount=55\n# A comment\nsyncLimit=77\n",
                                     lambda content: configure({}, content), "77"))

    def test_files_for_znodes(self):
        self.create("--servers", 1)
        credentials = pathlib.Path(self.home, "input")
        credentials.write_text("amy:密码 # 1 \n")
        self.znode("create", "/secret", "hidden", "--acl", "auth::cdrwa", "--auth", credentials)
        self.assertIn("ends with white space", self.program("znode", "get", "demo", "/secret", "--auth", credentials))

        def import_subtree(content):
            self.cluster.znode("delete", "/copy")
            imported = self.with_file("znode", "import", "demo", "input")(content)
            return imported + self.program("znode", "get", "demo", "/copy")

        self.assert_forms_agree(
            Kind("credentials", credentials.read_text(), self.with_file("znode", "get", "demo", "/secret", "--auth", "input"),
                 "hidden"),
            Kind("subtree", json.dumps(EXPORT, indent=1, ensure_ascii=False) + "\n", import_subtree, "选举\r\n"))

    def test_data_of_a_znode_stays_bytes(self):
        self.create("--servers", 1)
        for index, save in enumerate((FORMS | REFUSED_FORMS).values()):
            self.znode("create", f"/{index}", "--file", "-", input=save("a\nb\n"))
            self.assertEqual(self.znode("get", f"/{index}"), save("a\nb\n"))

    def test_settings_before_statements(self):
        def run(form):
            return self.program("run", "-", "--backend", "local", "--servers", 1, "--port", self.port, "--set", "-",
                                stdin=FORMS[form]("snapCount=55\n\nwait 10ms\n"))

        self.assertRegex(run("CRLF"), r"\A0\n")
        for form in ("UTF-16BE", "CR"):
            self.assertIn("must be UTF-8 with LF or CRLF", run(form))

    def test_comment_in_a_legacy_encoding(self):
        clean = self.serve({})
        for comment in ("# été\n".encode("latin-1"), "# 数据目录 診\n".encode("gbk"), "# 表\n".encode("shift-jis")):
            self.assertEqual(self.serve({"zoo.cfg": comment + self.config.encode()}), clean)

    def test_stray_text_around_a_directory_is_refused(self):
        for value, cause in (("{} # comment", "comment"), ("{}#comment", "comment"), ('"{}"', "quotes"),
                             ("{}\u00a0", "no-break space")):
            with self.subTest(value):
                config = self.config.replace(f"dataDir={self.data}", "dataDir=" + value.format(self.data))
                self.assertRegex(self.serve({"zoo.cfg": config.encode()}), rf"\A2\n.*zoo.cfg:6: dataDir: .*{cause}")
                self.assertEqual(sorted(os.listdir(self.folder)), ["data", "servers", "zoo.cfg"])
                self.refused(2, "zoo.cfg:6: dataDir: ", "create", "--from-configs", self.folder)

    def test_cluster_in_a_directory_with_a_number_sign(self):
        cluster = Cluster(os.path.join(self.home, "course #1 ; 2"))
        self.addCleanup(cluster, "stop")
        self.create(cluster=cluster)
        self.znode("create", "/kept", "data", cluster=cluster)
        cluster.ok("restart")
        self.assertEqual(self.znode("get", "/kept", cluster=cluster), b"data")


class ApacheServers(ApacheCase):
    def test_marked_files(self):
        jaas = pathlib.Path(self.home, "jaas.conf")
        jaas.write_text('Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="a"; };\n')
        self.create("--servers", 2, "--set", f"java.security.auth.login.config={jaas}")
        self.client().create("/kept")
        self.cluster.ok("stop")

        for server, form in ((1, "byte order mark"), (2, "UTF-16LE with CRLF")):
            for pattern in ("zoo.cfg", "zoo.cfg.dynamic.*", "data/myid", "data/version-2/*Epoch"):
                for file in pathlib.Path(self.cluster.directory, str(server)).glob(pattern):
                    file.write_bytes(FORMS[form](file.read_text()))
        self.cluster.start()
        self.assertTrue(self.client().exists("/kept"))
        self.cluster.ok("stop")

        jaas.write_bytes(FORMS["byte order mark"](jaas.read_text()))
        self.assertIn("jaas.conf: Java cannot read", self.cluster("start", "--owner", os.getpid()).stderr)


if __name__ == "__main__":
    main()
