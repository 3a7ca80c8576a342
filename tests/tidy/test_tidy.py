"""Tests that each tidy check reports what it should, and nothing else."""

import os
import tempfile
import unittest

import cited
import classes
import commands
import core
import files
import formatted
import layers
import portable
import protocols
import tables
import terms
import translations

GOOD = {
    "engine/CMakeLists.txt": "# a comment\nqs_module(base)\nqs_module(tree USES base\n  LINKS nettle)\n",
    "app/CMakeLists.txt": "qs_module(model USES engine/t*)\n",
    "engine/base/ids.h": "#include <cstdint>\n",
    "engine/tree/tree.h": '#include "engine/base/ids.h"\n#include "engine/tree/path.h"\n',
    "app/model/model.h": '#include <QString>\n#include "engine/tree/tree.h"\n#include "model.moc"\n#include "moc_model.cpp"\n',
}


class Tree(unittest.TestCase):
    def tree(self, **changes):
        """Creates a folder with the files of GOOD, replaced or extended by `changes` = {path: text}."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        for path, text in {**GOOD, **changes}.items():
            os.makedirs(os.path.join(folder.name, os.path.dirname(path)), exist_ok=True)
            with open(os.path.join(folder.name, path), "w", encoding="utf-8") as file:
                file.write(text)
        return folder.name

    def assert_one_finding(self, findings, *parts):
        self.assertEqual(len(findings), 1, findings)
        for part in parts:
            self.assertIn(part, findings[0])


class Protocols(Tree):
    TABLES = {
        "engine/base/message_kinds.def": 'MESSAGE(Voted, "VOTED", Raft, Vote)\nMESSAGE(End, "END", Zab, Request)\n'
                                         'MESSAGE(Accept, "ACCEPT", Paxos | MultiPaxos, Proposal)\n',
        "engine/base/phases.def": 'PHASE(None, "none", std::nullopt, None)\nPHASE(Waiting, "waiting", Raft, Waiting)\n',
        "engine/base/timer_kinds.def": 'TIMER(Redial, "redial", Zab, Sync)\n'
                                       'TIMER(SessionTick, "sessionTick", Zab | MultiPaxos | Raft, SessionExpiry)\n',
    }

    def findings(self, path, text, allowed=(), allowed_indirect=()):
        return protocols.check(self.tree(**self.TABLES, **{path: text}), set(allowed), set(allowed_indirect))

    def test_each_kind_of_test_is_found(self):
        for text in ("p == Protocol::Zab", "qs::Protocol::Zab != p", "case Protocol::Paxos:", "state.slotLog()"):
            self.assert_one_finding(self.findings("app/model/a.cpp", "\n" + text), "app/model/a.cpp:2: ")

    def test_choosing_a_protocol_is_not_a_test(self):
        self.assertEqual(self.findings("app/model/a.cpp", "p = Protocol::Zab;  // p == Protocol::Zab"), [])

    def test_presenters_and_listed_files_may_test(self):
        self.assertEqual(self.findings("app/model/text/raft_presenter.cpp", "p == Protocol::Zab"), [])
        self.assertEqual(self.findings("app/model/a.cpp", "p == Protocol::Zab", ["app/model/a.cpp"]), [])

    def test_the_list_must_shrink(self):
        self.assert_one_finding(self.findings("app/model/a.cpp", "", ["app/model/a.cpp"]), "no longer tests")
        self.assert_one_finding(self.findings("app/model/a.cpp", "", (), ["app/model/a.cpp"]), "ALLOWED_INDIRECT")

    def test_each_kind_of_indirect_test_is_found(self):
        for text in ("k == MessageKind::Voted", "trace::MessageKind::Accept != k", "case TimerKind::Redial:",
                     "phase >= trace::Phase::Waiting", "using enum MessageKind; return k == Voted;", "state.raft()"):
            self.assert_one_finding(self.findings("app/model/a.cpp", "\n" + text), "app/model/a.cpp:2: ", "typeOf()")

    def test_purposes_and_shared_rows_are_not_indirect_tests(self):
        for text in ("typeOf(Phase::Waiting).purpose == PhasePurpose::Waiting", "t == TimerKind::SessionTick",
                     "k == MessageKind::End", "p != Phase::None", "send(MessageKind::Voted)", "p == OtherPhase::Waiting",
                     "MessageKind k; return state == Voted;", "using enum MessageKind; return s == State::Voted;"):
            self.assertEqual(self.findings("app/model/a.cpp", text), [], text)

    def test_files_of_one_protocol_may_test_only_indirectly(self):
        self.assertEqual(self.findings("app/model/state/raft_state.cpp", "k == MessageKind::Voted"), [])
        self.assert_one_finding(self.findings("app/model/state/raft_state.cpp", "p == Protocol::Zab"), "ProtocolTraits")

    def test_each_list_allows_only_its_own_tests(self):
        path, text = "app/model/a.cpp", "p == Protocol::Zab && k == MessageKind::Voted"
        self.assert_one_finding(self.findings(path, text, allowed=[path]), "typeOf()")
        self.assert_one_finding(self.findings(path, text, allowed_indirect=[path]), "ProtocolTraits")


class Portable(Tree):
    def findings(self, text, path="app/model/a.cpp"):
        return portable.check(self.tree(**{"app/CMakeLists.txt": "set(linux_only cli\n  backend/net)\n", path: text}))

    def test_each_rule_is_enforced(self):
        for text in ("dialog.exec();", "QEventLoop loop;", "QMessageBox::warning(this)", "QInputDialog::getText()",
                     "new QFileDialog", "button->setPopupMode(mode)", "#ifdef __EMSCRIPTEN__", 'u"Ctrl+Shift+W"_s'):
            self.assert_one_finding(self.findings("\n" + text), "app/model/a.cpp:2: ")
        self.assertEqual(self.findings("return QApplication::exec();  // not dialog.exec()"), [])

    def test_processes_and_sockets_need_local_clusters(self):
        for header in ("<QProcess>", "<QTcpSocket>", '"app/backend/net/a.h"', '"app/model/b_linux.h"'):
            line = "#include %s\n" % header
            self.assert_one_finding(self.findings(line), "not available")
            self.assert_one_finding(self.findings("#if QS_LOCAL_CLUSTERS\n%s#else\n%s#endif" % (line, line)))
            self.assertEqual(self.findings(line, "app/model/a_linux.cpp") + self.findings(line, "app/cli/a.cpp"), [])


class Layers(Tree):
    def findings(self, **changes):
        return layers.check(self.tree(**changes))

    def test_good_tree_passes(self):
        self.assertEqual(self.findings(), [])

    def test_include_of_an_undeclared_module(self):
        found = self.findings(**{"engine/base/ids.h": '// first\n  #  include "engine/tree/tree.h"\n'})
        self.assert_one_finding(found, "engine/base/ids.h:2: ", "engine/base does not declare that it uses engine/tree")

    def test_dependencies_are_not_inherited(self):
        found = self.findings(**{"app/model/model.cpp": '#include "engine/base/ids.h"\n'})
        self.assert_one_finding(found, "app/model/model.cpp:1: ", "uses engine/base")

    def test_unused_dependency(self):
        self.assert_one_finding(self.findings(**{"engine/tree/tree.h": "\n"}), "engine/tree declares engine/base but")

    def test_include_in_a_comment_does_not_count(self):
        self.assertEqual(self.findings(**{"engine/base/ids.h": '/*\n#include "engine/tree/tree.h"\n*/\n'}), [])

    def test_relative_include(self):
        self.assert_one_finding(self.findings(**{"engine/tree/a.h": '#include "../base/ids.h"\n'}), "engine/tree/a.h:1: ")

    def test_qt_in_the_engine(self):
        for header in ("QString", "QtCore/QString", "qglobal.h"):
            found = self.findings(**{"engine/base/ids.h": "#include <%s>\n" % header})
            self.assert_one_finding(found, "engine/base/ids.h:1: the engine must not include Qt")

    def test_source_outside_every_module(self):
        for path in "engine/zab/core.h", "engine/loose.h":
            self.assert_one_finding(self.findings(**{path: "\n"}), path + ": no qs_module()")

    def test_namespace_of_another_directory(self):
        declared = "namespace qs::zab {\nclass Peer;\n}\nnamespace qs::tree {\nint a;\n}\n"
        self.assertEqual(self.findings(**{"engine/tree/a.h": declared}), [])
        found = self.findings(**{"engine/tree/a.h": "namespace qs::node {\nclass A {};\n}\n"})
        self.assert_one_finding(found, "engine/tree/a.h: the namespace qs::node")

    def test_protocol_in_the_simulator(self):
        modules = GOOD["engine/CMakeLists.txt"] + "qs_module(protocols/zab)\nqs_module(simulation/simulator USES protocols/zab)\n"
        include = '#include "engine/protocols/zab/peer.h"\n'
        found = self.findings(**{"engine/CMakeLists.txt": modules, "engine/simulation/simulator/process.h": include,
                                 "engine/simulation/simulator/network.h": include})
        self.assert_one_finding(found, "network.h:1: ", "must not depend on a protocol")

    def test_cycle_of_modules(self):
        self.assert_one_finding(layers.check_order({"app/a": (["app/b"], []), "app/b": (["app/a"], [])}), "app/a uses app/b")

    def test_cycle_of_directories(self):
        modules = {"app/a/x": ([], []), "app/b/y": (["app/a/x"], []), "app/a/z": (["app/b/y"], [])}
        self.assert_one_finding(layers.check_order(modules), "app/a are not declared together")

    def test_model_that_depends_on_widgets(self):
        modules = {"app/gui/ui/style": ([], ["Qt6::Widgets"]), "app/model/run": (["app/gui/ui/*"], [])}
        self.assert_one_finding(layers.check_order(modules), "app/model/run must not depend on Qt Widgets")


class Core(Tree):
    def findings(self, text, path="engine/base/ids.h"):
        return core.check(self.tree(**{path: text}))

    def test_each_forbidden_construct(self):
        for line in ("#include <thread>", "#include <unordered_map>", "float x;", "const double y = 1;",
                     "auto n = std::rand();", "std::random_device d;", "std::chrono::seconds s;", "x = rand();",
                     "seed = time(nullptr);", "std::unordered_set<int> s;"):
            self.assert_one_finding(self.findings("\n%s\n" % line), "engine/base/ids.h:2: ")

    def test_comments_and_literals_do_not_count(self):
        self.assertEqual(self.findings('// a double\n/* float */ auto s = "double"; auto r = R"(float)";\n'), [])

    def test_digit_separator_does_not_start_a_literal(self):
        self.assert_one_finding(self.findings("auto n = 1'000; double x; auto m = 2'000;\n"), "floating point: double")

    def test_similar_names_are_allowed(self):
        self.assertEqual(self.findings("int doubled; auto t = simulator.time(); auto c = virtual_time(0);\n"), [])

    def test_only_listed_modules_are_exempt(self):
        self.assertEqual(self.findings("double x;\n", "engine/simulation/cli/main.cpp"), [])
        self.assert_one_finding(self.findings("double x;\n", "engine/protocols/new/node.cpp"), "floating point")


class Terms(Tree):
    WORD = "ledger"  # terms: allow

    def findings(self, path, text):
        return terms.check(self.tree(**{path: text}))

    def test_term_in_prose_identifier_and_file_name(self):
        self.assert_one_finding(self.findings("README.md", "\nThe %s.\n" % self.WORD), "README.md:2: ", "write: tracker")
        self.assert_one_finding(self.findings("app/a.h", "class Request%s;\n" % self.WORD.title()), "app/a.h:1: ")
        self.assert_one_finding(self.findings("app/request_%s.h" % self.WORD, ""), ".h:0: ")

    def test_marked_line_is_allowed(self):
        self.assertEqual(self.findings("app/a.h", "// A BookKeeper %s. terms: allow\n" % self.WORD), [])


class Commands(Tree):
    def findings(self, text, path="app/model/a.cpp"):
        return commands.check(self.tree(**{"engine/trace/command/parse.cpp": 'word == "client" || word == "kill"',
                                           "engine/base/faults.def": '.keyword = "cut client", .clearKeyword = "thaw"', path: text}))

    def test_search_for_keyword(self):
        for code in ('text.starts_with("client ")', 'line.startsWith(u"cut ")', 'line.find("kill") != npos',
                     'line.contains(QLatin1String(" kill "))', 'line == "kill 1"', 'text->starts_with("thaw ")',
                     'text.ends_with(" close")'):
            self.assert_one_finding(self.findings("\n" + code), "app/model/a.cpp:2: test the type")
            self.assertEqual(self.findings(code, "app/gui/views/events/command_console.cpp"), [])
        self.assertEqual(self.findings('key.starts_with("clientPort");  // not text.starts_with("client ")'), [])

    def test_second_parse(self):
        reads = "void a() {\n    const auto* issued = as<CommandIssued>(r);\n"
        parses = "    command::parse(text);\n}\n"
        self.assert_one_finding(self.findings(reads + parses), "app/model/a.cpp:3: use commandOf()")
        self.assert_one_finding(self.findings("command::parse(tables.text(e.text));"), "use commandOf()")
        self.assertEqual(self.findings(reads + "}\nvoid b() {\n" + parses), [])

    def test_part_of_formatted_command(self):
        for text in ("commandText(c)", "toQString(tables.text(added.command))", "tables.text(issued->text)"):
            self.assert_one_finding(self.findings(text + '.section(u": "_s, 1);'), "format the part")
        self.assertEqual(self.findings("show(commandText(c)); path.split(u'/');"), [])


class Files(Tree):
    def findings(self, **changes):
        return files.check(self.tree(**changes))

    def test_unsafe_qt_class(self):
        self.assert_one_finding(self.findings(**{"app/gui/window/a.cpp": "QSaveFile out(file);\n"}), "app/gui/window/a.cpp: use saveFile()")

    def test_fixed_wait(self):
        for call in ("QTest::qWait(1)", "QTest::qSleep(1)", "sleep_for(1ms)", "QThread::msleep(1)", "loop.run_for(1ms)"):
            self.assert_one_finding(self.findings(**{"tests/app/a.cpp": "\n" + call}), "tests/app/a.cpp:2: wait for")
            self.assertEqual(self.findings(**{"tests/bench/a.cpp": call}), [])
        self.assertEqual(self.findings(**{"tests/app/a.cpp": "QTest::qWaitFor(isDone);  // not qWait(1)"}), [])

    def test_doc_comment_inside_declaration(self):
        for text in ("bool isOpen =\n    /// Why.\n    false;", "int count =\n    0;  ///< Why.",
                     "std::vector<int>\n    counts;  ///< Why."):
            self.assert_one_finding(self.findings(**{"app/model/a.h": text}), "app/model/a.h:1: put the doc comment")
        self.assertEqual(self.findings(**{"app/model/a.h": "/// Why.\nint a = 0;\nint b = 0;  ///< Why."}), [])

    def test_machine_path_in_any_text(self):
        for folder in ("home", "root", "work"):
            text = "first\nsee /%s/somebody/checkout\n" % folder
            self.assert_one_finding(self.findings(**{"README.md": text}), "README.md:2: ")

    def test_part_of_a_longer_path_is_allowed(self):
        self.assertEqual(self.findings(**{"README.md": "app/home/x, $x/work/y, https://a.example/root/z\n"}), [])

    def test_merge_conflict_marker(self):
        text = "one\n" + "<" * 7 + " HEAD\ntwo\n"
        self.assert_one_finding(self.findings(**{"README.md": text}), "README.md:2: unresolved merge conflict")
        self.assertEqual(self.findings(**{"README.md": "one << two\n=======\n"}), [])

    def test_build_outputs_do_not_count(self):
        self.assertEqual(self.findings(**{"build/log": "/%s/x\n" % "home"}), [])


class Classes(Tree):
    def findings(self, exceptions=(), **changes):
        return classes.check(self.tree(**changes), exceptions)

    def test_class_in_two_source_files(self):
        spread = {"app/model/a.cpp": "Big::Big() {}\n", "app/model/b.cpp": "const std::string& Big::name() {}\n"}
        self.assert_one_finding(self.findings(**spread), "app/model/Big is defined in a.cpp, b.cpp")
        self.assertEqual(self.findings(["app/model/Big"], **spread), [])

    def test_stale_exception(self):
        self.assert_one_finding(self.findings(["app/model/Big"]), "no longer needs its exception")


class Cited(Tree):
    DOCUMENT = {"engine/base/wire.md": "# Wire\n## 2. Frames\n### 2.1 Length [V]\n2.2 **Body**: see R7.\n"}

    def findings(self, text, path="engine/tree/tree.cpp"):
        return cited.check(self.tree(**{**self.DOCUMENT, path: text}))

    def test_document_and_sections_that_exist(self):
        for text in ("// As in wire.md.\n", "// wire.md 2, 2.1 and R7.\n", "int a;  // engine/base/wire.md\n//   2.2\n"):
            self.assertEqual(self.findings(text), [])

    def test_document_that_does_not_exist(self):
        self.assert_one_finding(self.findings("// As in air.md 2.\n"), "engine/tree/tree.cpp: cites air.md", "does not exist")

    def test_ambiguous_document_name(self):
        found = cited.check(self.tree(**{**self.DOCUMENT, "app/wire.md": "", "engine/tree/tree.cpp": "// wire.md\n"}))
        self.assert_one_finding(found, "cites wire.md", "matches 2 files")

    def test_section_that_does_not_exist(self):
        for section in ("3", "2.3", "2.1 to 2.3", "R8"):
            self.assert_one_finding(self.findings("// wire.md %s\n" % section), "wire.md has no section " + section[-3:])

    def test_source_path_in_a_page(self):
        self.assertEqual(self.findings("see `engine/base/ids.h`\n", "README.md"), [])
        self.assert_one_finding(self.findings("see `engine/base/old.h`\n", "README.md"), "path not found: engine/base/old.h")

    def test_link_from_a_page(self):
        self.assertEqual(self.findings("see [it](engine/base/wire.md#frames)\n", "README.md"), [])
        self.assert_one_finding(self.findings("see [it](wire.md)\n", "README.md"), "README.md: path not found: wire.md")


class Tables(Tree):
    CODE = {
        "engine/invariants/order.cpp": 'Order() : Checker(\n    "Z-03", "Agreement", "Nothing overtakes.") {}  // "Z-04"\n',
        "tests/operator_fuzz/history.h": '{"O-01", "every leader has all writes"},\n',
        tables.FAULTS: 'FAULT(Dead, .name = "dead")\n'
                       'FAULT(Full, .syntax = {.keyword = "disk", .word = "full"}, .support = FaultSupport::OwnServers)\n'
                       'FAULT(Timers, .syntax = {.keyword = "hold timers", .clearKeyword = "release timers"})\n',
        tables.MUTANTS: '{"EpochFirst", "a follower writes the epoch first", "Z-03", "R1,Z10b"},\n',
    }
    PAGE = ("| ID | Invariant |\n|---|---|\n| Z-03 | Agreement |\n\n| ID | Statement |\n|---|---|\n| O-01 | All writes. |\n\n"
            "| Lasting fault | Our servers | Apache |\n|---|---|---|\n"
            "| `disk NODES full` | yes | no |\n| `hold timers NODES` | no | no |\n\n"
            "| ID | Bug |\n|---|---|\n| R1 | One |\n| Z10b | Another |\n")

    def findings(self, old="", new=""):
        return tables.check(self.tree(**self.CODE, **{tables.PAGE: self.PAGE.replace(old, new)}))

    def test_page_that_agrees(self):
        self.assertEqual(self.findings(), [])

    def test_missing_row(self):
        for row, key in (("| Z-03 | Agreement |", "Z-03"), ("| `hold timers NODES` | no | no |", "hold timers"), ("| R1 | One |", "R1")):
            self.assert_one_finding(self.findings(row + "\n"), key + " is missing")

    def test_row_that_the_code_lacks(self):
        for row, added in (("Agreement |\n", "| Z-04 | Order |\n"), ("yes | no |\n", "| `clog LINK` | no | no |\n"), ("One |\n", "| R2 | Two |\n")):
            self.assert_one_finding(self.findings(row, row + added), "is not in the code")

    def test_wrong_name(self):
        self.assert_one_finding(self.findings("Agreement", "Total order"), "Z-03", 'the code has "Agreement"')

    def test_fault_that_a_backend_refuses(self):
        self.assert_one_finding(self.findings("yes | no", "yes | yes"), "disk full", 'the code has "yes, no"')


TS = '<?xml version="1.0" encoding="utf-8"?><!DOCTYPE TS><TS version="2.1" language="%s">%s</TS>'
HELLO = "<context><name>Window</name><message><source>Hello %%1</source><translation>%s</translation></message></context>"


class Translations(Tree):
    def findings(self, chinese, source="class Window : QObject { Q_OBJECT void f() { tr(\"Hello %1\"); } };\n", **engine):
        folder = "resources/translations/quorumscope_"
        return list(translations.findings(self.tree(**engine, **{
            "app/model/model.h": source, folder + "zh_CN.ts": TS % ("zh_CN", chinese), folder + "en.ts": TS % ("en", "")})))

    def test_translated(self):
        self.assertEqual(self.findings(HELLO % "\u4f60\u597d %1"), [])

    def test_untranslated(self):
        self.assert_one_finding(self.findings(""), "Window: 'Hello %1' is not translated")

    def test_engine_strings(self):
        phrase = {"engine/base/phrases_disks.def": 'PHRASE(Gone,\n       "%1 is "\n       "gone")\n'}
        self.assert_one_finding(self.findings("", "int a;\n", **phrase), "Phrases: '%1 is gone' is not translated")
        check = {"engine/invariants/order.cpp": 'Order() : TreeChecker("Z-03", "Order", "Nothing " "overtakes.", {}) {}\n'}
        self.assertEqual([finding.split(": ", 1)[1] for finding in self.findings("", "int a;\n", **check)],
                         ["Checks: 'Nothing overtakes.' is not translated", "Checks: 'Order' is not translated"])

    def test_mismatched_placeholders(self):
        self.assert_one_finding(self.findings(HELLO % "\u4f60\u597d %2"), "mismatched placeholders")

    def test_obsolete_entry(self):
        self.assert_one_finding(self.findings(HELLO % "\u4f60\u597d %1", "int a;\n"), "obsolete entry ('Window', 'Hello %1')")

    def test_inconsistent_terminology(self):
        self.assert_one_finding(self.findings(HELLO % "%1 \u8ba1\u65f6\u5668"), "uses \u8ba1\u65f6\u5668 instead of \u5b9a\u65f6\u5668")


class Formatted(Tree):
    def test_unformatted_source(self):
        root = self.tree(**{"app/model/model.h": "int a;\n", "engine/base/ids.h": "#include <cstdint>\n\nint   a;\n",
                            ".clang-format": "BasedOnStyle: Google\n"})
        self.assert_one_finding(formatted.check(root, formatted.find_tool()), "engine/base/ids.h:3: not formatted")

    def test_tool_failure(self):
        root = self.tree(**{".clang-format": "BasedOnStyle: [\n"})
        self.assert_one_finding(formatted.check(root, formatted.find_tool()), "clang-format")


if __name__ == "__main__":
    unittest.main()
