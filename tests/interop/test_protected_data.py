"""Tests that the reports of `fault-test` and `run` have no protected value, and that no ACL is lost on its way in."""

import base64
import json
import shlex
import stat
import sys

from fault_testing import PRELUDE, FaultTestCase, python
from harness import main

LOST = ["--faults=response-lost", "--only=setData /secret"]
SECRET, PASSWORD = "hunter-value", "hunter-password"
START = f"""
import base64
from kazoo.security import make_acl, make_digest_acl
SECRET = b"{SECRET}"
zk = connect()
"""
SIGN_IN = f"""
zk.add_auth("digest", "bob:{PASSWORD}")
ACL = [make_digest_acl("bob", "{PASSWORD}", all=True)]
"""
BY_ADDRESS = """
ACL = [make_acl("ip", "127.0.0.1", all=True)]
"""
CREATE = """
zk.create("/secret", SECRET, acl=ACL)
zk.create("/public", b"visible")
"""
# A retry appends twice.
APPEND = """
zk.retry(lambda: zk.set("/secret", zk.get("/secret")[0] + b"+"))
"""
RELEASED_LINE = f'applied-twice response-lost setData /secret "/secret = {SECRET}++"'
HIDDEN_LINE = 'applied-twice response-lost setData /secret "/secret = <hidden, longer>"'


class ProtectedValues(FaultTestCase):
    def check_nothing_leaks(self, printed):
        """Only the files that other users cannot read may have a secret."""
        shared = {"the output": printed}
        for path in self.folder.rglob("*"):
            if path.is_file() and path.stat().st_mode & (stat.S_IRGRP | stat.S_IROTH):
                shared[path.name] = path.read_text(errors="replace")
        for name, text in shared.items():
            for secret in ("hunter", base64.b64encode(SECRET.encode()).decode()):
                self.assertNotIn(secret, text, name)

    def fault_test(self, status, *arguments):
        """Returns the report, after checking all shared output."""
        printed = self.expect(status, "quorumscope", "fault-test", "--json", "--junit=report.xml", *arguments)
        self.check_nothing_leaks(printed)
        return json.loads([line for line in printed.splitlines() if line.startswith("{")][-1])

    def test_value_is_hidden_and_finding_reproduces(self):
        program = python(START + SIGN_IN + CREATE + APPEND + 'zk.set("/public", b"%d" % zk.exists("/secret").version)')
        [run] = self.fault_test(1, *LOST, *program)["findings"][0]["runs"]
        self.assertEqual([row["actual"] for row in run["data"]], ['"2"', '"<hidden, longer>"'])

        for options in ([], ["--json"]):
            printed = self.expect(1, *shlex.split(run["reproduce"]), "--junit=run.xml", *options)
            self.assertIn("data=<hidden>", printed)
            self.check_nothing_leaks(printed)

    def test_fault_keeps_program_from_setting_acl(self):
        program = START + BY_ADDRESS + """
zk.create("/secret", SECRET)
try:
    zk.set("/secret", SECRET + b"+")
except Exception:
    zk.retry(zk.set, "/secret", SECRET + b"?")
else:
    zk.set_acls("/secret", ACL)
"""
        self.fault_test(0, "--accepted=accepted.txt", "--accept", *LOST, *python(program))
        self.assertIn("/secret = <hidden>", (self.folder / "accepted.txt").read_text())

    def test_other_kind_of_damage_is_a_new_finding(self):
        (self.folder / "accepted.txt").write_text(HIDDEN_LINE + "\n")
        empties = 'zk.retry(lambda: zk.set("/secret", b"" if zk.get("/secret")[1].version else SECRET + b"+"))'
        report = self.fault_test(1, "--accepted=accepted.txt", *LOST, *python(START + BY_ADDRESS + CREATE + empties))
        self.assertIn("<hidden, empty>", report["findings"][0]["runs"][0]["acceptLine"])

    def test_opened_acl_is_reported_beside_accepted_damage(self):
        (self.folder / "accepted.txt").write_text(HIDDEN_LINE + "\n")
        opens = 'if zk.exists("/secret").version > 1: zk.set_acls("/secret", [make_acl("world", "anyone", all=True)])'
        report = self.fault_test(1, "--accepted=accepted.txt", *LOST, *python(START + BY_ADDRESS + CREATE + APPEND + opens))
        self.assertIn("has the ACL world:anyone", report["findings"][0]["runs"][0]["acceptLine"])

    def test_output_is_hidden(self):
        echo = """
value = zk.get("/secret")[0]
zk.delete("/secret")
print("INFO read", value)
print("got", base64.b64encode(value))
"""
        [run] = self.fault_test(1, *LOST, *python(START + BY_ADDRESS + CREATE + APPEND + echo))["findings"][0]["runs"]
        self.assertIn(SECRET, (self.folder / run["outputFile"]).read_text())

    def test_error_is_hidden(self):
        check = 'assert zk.exists("/secret").version == 1, zk.get("/secret")[0]'
        [finding] = self.fault_test(1, *LOST, *python(START + SIGN_IN + CREATE + APPEND + check))["findings"]
        self.assertEqual(finding["title"], "The program failed: AssertionError: <hidden>")

    def test_password_is_hidden_without_any_acl(self):
        report = self.fault_test(2, *python(START + SIGN_IN + f'sys.exit("error: {PASSWORD}")'))
        self.assertIn(PASSWORD, (self.folder / report["error"].split()[-1]).read_text())

    def test_probes_are_hidden(self):
        read = "$(quorumscope znode get $ZOOKEEPER_HOSTS /secret)"
        check = f"--check=test {read} = {SECRET}+ || {{ echo found {read}; false; }}"
        arguments = ["--ignore=/", check, *LOST, *python(START + BY_ADDRESS + CREATE + APPEND)]
        [run] = self.fault_test(1, *arguments)["findings"][0]["runs"]
        self.assertIn("found " + SECRET, (self.folder / run["outputFile"]).read_text())
        self.check_nothing_leaks(self.expect(1, *shlex.split(run["reproduce"])))

        self.write("run.scenario", "ensemble zab replicas=3\nexpect exit within 60s\n")
        invariant = f'--invariant=case "{read}" in hunter*) echo {read}; false;; esac'
        self.check_nothing_leaks(self.expect(1, "quorumscope", "run", "run.scenario", "--junit=run.xml", invariant,
                                             *python(START + BY_ADDRESS + CREATE)))

    def test_released_accepted_file_still_accepts(self):
        arguments = ["--accepted=accepted.txt", *LOST, *python(START + SIGN_IN + CREATE + APPEND)]
        accepted = self.folder / "accepted.txt"
        accepted.write_text(RELEASED_LINE + " # Why.\n")
        accepted.chmod(0o600)
        self.assertIn("quotes protected values", " ".join(self.fault_test(0, *arguments)["notes"]))

        self.fault_test(0, "--accept", *arguments)
        self.assertEqual(accepted.read_text(), HIDDEN_LINE + "  # Why.\n")
        self.fault_test(0, *arguments)

        accepted.write_text(RELEASED_LINE)
        fixed = python(START + SIGN_IN + CREATE + 'zk.retry(zk.set, "/secret", SECRET)')
        self.assertIn("did not occur", " ".join(self.fault_test(0, arguments[0], *LOST, *fixed)["notes"]))

    def test_newer_accepted_file(self):
        self.write("accepted.txt", "a new kind of line\nversion 2\n")
        self.assertRegex(self.report(2, "--accepted=accepted.txt", "--", "true")["error"], "version 2.*version 1")


class Acls(FaultTestCase):
    def run_with_cluster(self, code):
        self.write("run.scenario", "ensemble zab replicas=3\nexpect exit within 60s\n")
        start = """
import subprocess
zk = connect()
def znode(action, *arguments):
    command = ["quorumscope", "znode", action, os.environ["ZOOKEEPER_HOSTS"], *arguments]
    return subprocess.run(command, capture_output=True, text=True)
"""
        self.expect(0, "quorumscope", "run", "run.scenario", "--", sys.executable, "-c", PRELUDE + start + code)

    def test_id_with_commas(self):
        self.run_with_cluster("""
id = "CN=kafka,OU=eng,O=Acme:ikIaKsbtGweaHnb/jKn7OHqbunM="
for path, entry in [("/plain", f"digest:{id}:cdrwa"), ("/quoted", f'"digest":"{id}":cdrwa')]:
    done = znode("create", path, "--acl", entry + ",ip:127.0.0.1:ra")
    assert done.returncode == 0, done
    zk.sync(path)
    assert [each.id.id for each in zk.get_acls(path)[0]] == [id, "127.0.0.1"]
""")

    def test_import_refuses_unknown_key(self):
        znodes = [{"path": ""}, {"path": "/key", "data": {"text": "x"}, "ACL": "ip:10.0.0.1:r"}]
        self.write("in.json", json.dumps({"format": "quorumscope-znodes", "version": 1, "root": "/a", "znodes": znodes}))
        self.run_with_cluster("""
done = znode("import", "in.json")
assert done.returncode == 2 and 'in.json: znodes[1]: unknown key "ACL"' in done.stderr, done
zk.sync("/")
assert not zk.exists("/a")
""")


if __name__ == "__main__":
    main()
