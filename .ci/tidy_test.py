#!/usr/bin/env python3
"""Shows tidy.py failing: each rule on a bad sample, and silent on its good neighbour."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import object_keys
import tidy
import wording_rule


def rules(path, text):
    return sorted({finding.rule for finding in [*tidy.check_source(path, text), *tidy.check_text(path, text)]})


class Rules(unittest.TestCase):
    BAD = [
        ("clock", "reference/raft/a.cc", "auto t = std::chrono::steady_clock::now();\n"),
        ("clock", "reference/raft/a_test.cc", "long t = time(nullptr);\n"),
        ("thread", "reference/store/a.cc", "#include <mutex>\n"),
        ("thread", "fixtures/a.cc", "std::thread t(f);\n"),
        ("start", "chaos/a.cc", "auto cluster = fixtures::ProcessCluster::Start(options);\n"),
        ("start", "chaos/a.cc", "fixtures::SimCluster cluster(options);\n"),
        ("sleep", "reference/store/a_test.cc", "void F() { usleep(5); }\n"),
        ("socket", "reference/transport/a.cc", "int f = ::socket(AF_INET, 0, 0);\n"),
        ("socket", "reference/client/a.cc", "#include <netinet/tcp.h>\n"),
        ("file", "reference/store/disk/wal.cc", "std::ifstream in(path);\n"),
        ("file", "reports/a.cc", "#include <fstream>\n"),
        ("random", "reference/raft/a.cc", "int r = rand();\n"),
        ("random", "reference/raft/a_test.cc", "std::mt19937 generator;\n"),
        ("environment", "reference/api/a.cc", 'auto v = getenv("HOME");\n'),
        ("process", "reference/kubelet/a.cc", "int r = system(command);\n"),
        ("coroutine", "bindings/cli/a.cc", "co_await x;\n"),
        ("verdict", "bindings/cli/cmd_new.cc", "int F() { return findings.empty() ? kPass : kFailures; }\n"),
        ("verdict", "bindings/cli/cmd_new.cc", "int F() { return findings.empty() ? 0 : 1; }\n"),
        ("verdict", "bindings/cli/cmd_new.cc", "int F() { return 0; }\n"),
        ("verdict", "chaos/a.cc", "void F() { result.outcome = reports::Outcome::kPass; }\n"),
        ("verdict", "chaos/a.cc", "auto F() { return lost ? Outcome::kFail : Outcome::kPass; }\n"),
        ("wording", "chaos/a.cc", 'bool b = status.message().starts_with("timed out");\n'),
        ("wording", "bindings/python/kubeproof/a.py", 'b = "timed out" in output\n'),
        ("regex", "conformance/a.cc", "std::regex r(text);\n"),
        ("wait", "fixtures/a.cc", "bool b = Pump([&] { return nodes.has_value(); }, 10s);\n"),
        ("wait", "chaos/a.cc", "auto s = env.RunUntil(\n    [done] { return *done; }, 10s);\n"),
        ("using-std", "reference/base/a.cc", "using namespace std;\n"),
        ("to-do", "reference/base/a.cc", "// TO" "DO: later\n"),
        ("module-path", "chaos/a_test.py", "sys" ".path.insert(0, HERE)\n"),
        ("module-path", "chaos/a_test.py", "sys" ".path[:0] = [HERE]\n"),
        ("module-path", "chaos/a_test.py", "sys" ".path += [HERE]\n"),
        ("third-party-header", "reports/a.h", "#include <nlohmann/json.hpp>\n"),
        ("third-party-header", "reference/store/a.h", '#include "reference/store/etcd.pb.h"\n'),
        ("arrow", "reference/base/a.h", '#include "reference/api/value.h"\n'),
        ("arrow", "reference/raft/a.cc", '#include "reference/runtime/env.h"\n'),
        ("arrow", "reference/apiserver/a.cc", '#include "reference/store/state/mvcc.h"\n'),
        ("arrow", "reference/store/a.cc", '#include "reference/runtime/posix/loop.h"\n'),
        ("arrow", "conformance/a.cc", '#include "chaos/fault.h"\n'),
        ("arrow", "reports/a.cc", '#include "conformance/catalogue.h"\n'),
        ("arrow", "chaos/hunt/kubernetes/a.cc", '#include "conformance/catalogue.h"\n'),
        ("arrow", "chaos/experiments/runner/plan/a.cc", '#include "chaos/experiments/runner/faults/victims.h"\n'),
        ("include-path", "reference/store/a.cc", '#include "mvcc.h"\n'),
        ("function-size", "reference/api/a.cc", "int F(int a) {\n" + "  a++;\n" * 70 + "}\n"),
        ("function-size", "reference/api/a_test.cc", "namespace {\nTEST(A, B) {\n" + "  a++;\n" * 70 + "}\n}\n"),
        ("function-size", "reference/api/a.h", "class A {\n  void F() const {\n" + "    a++;\n" * 70 + "  }\n};\n"),
        ("file-size", "reference/api/a.cc", "\n" * 601),
    ]

    def test_bad_samples_are_found(self):
        for rule, path, text in self.BAD:
            with self.subTest(rule=rule, text=text[:60]):
                self.assertEqual(rules(path, text), [rule])

    GOOD = [
        ("chaos/a.cc", "bool b = cluster.Pump([&] { return informer.synced(); }, 10s);\n"),
        ("reference/runtime/posix/clock.cc", "auto t = std::chrono::steady_clock::now();\n#include <mutex>\n"),
        ("reference/raft/a.cc", "Time t = env.time(0);\n// rand() and co_await are banned\n"),
        ("reference/raft/a.cc", 'const char* help = "sleep(5) and getenv(x)";\n'),
        ("reference/raft/a.cc", 'auto t = R"(\nusing namespace std;\n)";\n'),
        ("reference/raft/a.cc", "int big = 1'000'000; int r = brand(2); r = node.rand(); Operand(3);\n"),
        ("reference/store/disk/wal_test.cc", "std::ifstream in(path);\n"),
        ("reference/store/disk/wal_test.cc", '#include "reference/runtime/sim/world.h"\n'),
        ("reports/html.cc", "#include <nlohmann/json.hpp>\n"),
        ("reference/store/a.cc", '#include "reference/store/etcd.pb.h"\n'),
        ("reference/runtime/posix/a.h", "#include <sys/epoll.h>\n"),
        ("reference/api/a.cc", "int F(int a) {\n" + "  a++;\n" * 60 + "}\nint G(int a) {\n" + "  a++;\n" * 60 + "}\n"),
        ("reference/api/a.cc", "const int kTable[] = {\n" + "  1,\n" * 100 + "};\n"),
        ("reference/api/a.cc", "struct A {\n" + "  int a = F();\n" * 100 + "};\n"),
        ("reference/api/a.cc", "// tidy: data table\n" + "\n" * 2000),
        ("properties/a.h", "#include <rapidcheck.h>\n"),
        ("bindings/cli/cmd_new.cc", "int F() { return a == Outcome::kPass ? kNothingToJudge : kUsage; }\n"),
        ("bindings/cli/invocation/version.cc", "int F() { return kPass; }\n"),
        ("reference/wire/a.h",
         "// tidy: allow-file third-party-header, because it is private\n#include <openssl/evp.h>\n"),
        ("reference/wire/test_a.h", "#include <gtest/gtest.h>\n"),
        ("reference/store/a.cc", "std::mutex m;  // tidy: allow thread, because the library locks by itself\n"),
    ]

    def test_good_samples_pass(self):
        for path, text in self.GOOD:
            with self.subTest(text=text[:60]):
                self.assertEqual(rules(path, text), [])

    def test_an_excuse_needs_a_reason_and_the_right_rule(self):
        for comment in ("// tidy: allow thread", "// tidy: allow clock, because I like it"):
            self.assertEqual(rules("reference/store/a.cc", f"std::mutex m;  {comment}\n"), ["thread"])

    def test_a_finding_names_the_line(self):
        finding, = tidy.check_source("reference/raft/a.cc", "\n/* one\n two */\nint r = rand();\n")
        self.assertEqual(str(finding), "reference/raft/a.cc:4: random: 'rand(': draw from env.random()")

    def test_long_files_warn_before_they_fail(self):
        finding, = tidy.check_source("reference/api/a.cc", "\n" * 550)
        self.assertTrue(finding.warning)

    def test_a_missing_formatter_means_not_run(self):
        with tempfile.TemporaryDirectory() as root:
            done = subprocess.run([sys.executable, "-B", tidy.__file__, root], env={"PATH": root}, capture_output=True,
                                  text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (77, ""))
        self.assertIn("not run: the check of formatting needs clang-format-14", done.stdout)

    @unittest.skipUnless(shutil.which(tidy.CLANG_FORMAT), "not run: needs clang-format-14")
    def test_formatting_is_checked_in_a_tree(self):
        with tempfile.TemporaryDirectory() as root:
            os.makedirs(os.path.join(root, "reference/base"))
            with open(os.path.join(root, ".clang-format"), "w", encoding="utf-8") as file:
                file.write("BasedOnStyle: Google\n")
            for name, text in (("good.cc", "int a = 1;\n"), ("bad.cc", "int   a=1 ;\n")):
                with open(os.path.join(root, "reference/base", name), "w", encoding="utf-8") as file:
                    file.write(text)
            self.assertEqual([(f.path, f.rule) for f in tidy.check_tree(root)], [("reference/base/bad.cc", "format")])


class Wording(unittest.TestCase):
    CPP, PYTHON = "chaos/a.cc", "bindings/python/kubeproof/a.py"

    def lines(self, path, text):
        return [line for line, _ in wording_rule.complaints(path, text)]

    def test_finds_code_that_searches_compares_or_cuts_a_message(self):
        for path, text in [
                (self.CPP, 'bool a = status.message().ends_with("timeout");'),
                (self.CPP, 'bool a = result.message == "needs nodes";'),
                (self.CPP, 'bool a = problems.front().contains("owner");'),
                (self.CPP, 'auto a = line.substr(0, line.find(" is "));'),
                (self.CPP, 'auto a = finding.summary.find(", ");'),
                (self.CPP, 'bool a = ConsumePrefix(why, "within");'),
                (self.CPP, 'constexpr char kLate[] = "too late"; bool a = why.starts_with(kLate);'),
                (self.CPP, 'constexpr std::string_view kLate[] = {"too late"}; bool a = HasAny(end.message, kLate);'),
                ("reports/page/a.js", 'const a = step.text.startsWith("too late");'),
                ("reports/page/a.js", "const a = /too late|too early/.test(step.text);"),
                ("reports/page/a.js", "const LATE = /too late|too early/;"),
                (self.PYTHON, 'a = "did not go" in output'),
                (self.PYTHON, 'a = error.message.startswith(("x", "Y"))'),
                (self.PYTHON, 'a = re.search(r"hit \\d+ packets", output)')]:
            with self.subTest(text):
                self.assertEqual(self.lines(path, "\n" + text + "\n"), [2])

    def test_the_product_writes_the_words_that_its_reports_look_for(self):
        root = pathlib.Path(wording_rule.__file__).resolve().parent.parent
        table = re.search(r"STORED_WORDS = (\{.*?\});", (root / "reports/page/common.js").read_text(), re.S)[1]
        for fact, phrases in json.loads(table).items():
            directories = ["properties"] if fact == "violation" else ["chaos/experiments/runner", "chaos/faults"]
            code = "".join(file.read_text() for directory in directories for file in (root / directory).rglob("*.cc")
                           if not file.stem.endswith("_test"))
            literals = "\n".join(re.findall(wording_rule.STRING, code))
            self.assertEqual([phrase for phrase in phrases if phrase not in literals], [], fact)

    def test_allows_identifiers_shared_constants_and_tests(self):
        for path, text in [
                (self.CPP, 'bool a = event["reason"].AsString() == "Killing";'),
                (self.CPP, 'bool a = name.starts_with("kube-") || schedule == "at once";'),
                (self.CPP, "auto a = message.substr(0, message.find(\"\\n\"));"),
                (self.CPP, 'constexpr char kLate[] = "too late"; Say(kLate); bool a = why.starts_with(kLate);'),
                (self.CPP, '// message.find("too late")'),
                ("chaos/a_test.cc", 'bool a = message.starts_with("too late");'),
                ("reference/client/a.cc", 'bool a = message.starts_with("too late");'),
                ("bindings/python/tests/a.py", 'a = "did not go" in output')]:
            with self.subTest(text):
                self.assertEqual(self.lines(path, text + "\n"), [])

    def test_a_comment_that_names_another_program_covers_a_line_a_function_or_a_file(self):
        late = 'why.starts_with("too late")'
        line = f"#include <a>\nbool a = {late};  // text of: Helm\nbool b = {late};\n"
        function = f"#include <a>\n// text of: Helm\nbool A() {{\n  F();\n  return {late};\n}}\nbool b = {late};\n"
        self.assertEqual(self.lines(self.CPP, line), [3])
        self.assertEqual(self.lines(self.CPP, function), [7])
        self.assertEqual(self.lines(self.CPP, "// text of: Helm\n" + function), [])
        self.assertEqual(self.lines(self.CPP, line.replace("Helm", "kubeproof")), [2, 3])
        python = 'import a\n# text of: ldd\nb = "not found" in c\nd = "not found" in c\n'
        self.assertEqual(self.lines(self.PYTHON, python), [4])


class ImportPath(unittest.TestCase):
    SCRIPT = "#!/usr/bin/python3\nfrom harness.script import NOT_RUN\n"

    def test_only_an_executable_script_needs_the_first_line(self):
        self.assertEqual(list(tidy.check_first_line("chaos/a.py", self.SCRIPT, is_executable=False)), [])
        self.assertEqual(len(list(tidy.check_first_line("chaos/a.py", self.SCRIPT, is_executable=True))), 1)

    def test_the_first_line_must_follow_a_move(self):
        line = next(tidy.check_first_line("chaos/a.py", self.SCRIPT, True)).message.removeprefix("begin with ")
        self.assertEqual(list(tidy.check_first_line("reports/a.py", line, True)), [])
        self.assertEqual(len(list(tidy.check_first_line("chaos/audit/a.py", line, True))), 1)

    def test_a_script_runs_from_another_directory_with_the_environment_of_sudo(self):
        script = os.path.join(os.path.dirname(tidy.__file__), "../conformance/official/suite.py")
        environment = {"PATH": os.defpath, "KP_PYTHON3": sys.executable}
        usage = subprocess.check_output([script, "--help"], cwd="/", env=environment, text=True)
        self.assertTrue(usage.startswith("usage: suite.py "), usage)


class Layers(unittest.TestCase):
    def test_the_allowed_includes_form_no_cycle(self):
        self.assertEqual(list(tidy.check_layers(tidy.ARROWS, {})), [])

    def test_an_engine_that_may_include_a_higher_layer_is_found(self):
        finding, = tidy.check_layers({**tidy.ARROWS, "chaos/spread": ["reports", "conformance/engine"]}, {})
        self.assertEqual(str(finding), ".ci/dependencies.py:1: cycle: chaos/spread must not include "
                                       "conformance/engine, which is in a higher layer")

    def test_neither_a_test_nor_an_excuse_may_include_a_higher_layer(self):
        text = '#include "fixtures/b.h"\n\n#include "reports/claim.h"  // tidy: allow cycle, because it is handy\n'
        findings = tidy.check_layers({}, {"fixtures/a_test.cc": text, "chaos/a.cc": text})
        self.assertEqual([finding[:3] for finding in findings], [("fixtures/a_test.cc", 3, "cycle")])


class PythonLayers(unittest.TestCase):
    LAYERS = {"transport": "_kubeproof", "core": "core store", "facade": "cluster __init__"}

    def complaints(self, **texts):
        modules = {"core": "", "store": "", "cluster": "", "__init__": "", **texts}
        sources = {f"bindings/python/kubeproof/{name}.py": text for name, text in modules.items() if text is not None}
        sources["bindings/python/_kubeproof/__init__.py"] = ""
        return [(os.path.basename(path), line, message)
                for path, line, message in tidy.python_layers.complaints(self.LAYERS, sources)]

    def test_a_module_may_import_its_own_layer_and_lower_ones(self):
        self.assertEqual(self.complaints(core="import os, _kubeproof", store="from .core import Core",
                                         cluster="from . import core, store"), [])

    def test_every_form_of_importing_a_higher_layer_is_found(self):
        for text in ("\nfrom .cluster import Cluster", "if TYPE_CHECKING:\n  from .cluster import Cluster, simulate",
                     "def f():\n  from . import cluster", "\nimport kubeproof.cluster as c",
                     "\nfrom kubeproof.cluster import Cluster", "\nfrom kubeproof import cluster"):
            with self.subTest(text):
                self.assertEqual(self.complaints(core=text), [
                    ("core.py", 2, "the layer core must not import cluster, which is in the layer facade")])

    def test_a_name_of_the_package_is_an_import_of_its_init(self):
        self.assertIn("must not import __init__", self.complaints(core="from . import Cluster")[0][2])

    def test_a_circle_within_a_layer_is_found(self):
        self.assertEqual(self.complaints(core="from .store import Store", store="from .core import Core"),
                         [("core.py", 1, "these imports form a circle: core.py, store.py, core.py")])

    def test_the_layers_name_exactly_the_modules(self):
        self.assertEqual(self.complaints(store=None, new=""), [
            ("dependencies.py", 1, "PYTHON_LAYERS names store, which does not exist"),
            ("new.py", 1, "add new to PYTHON_LAYERS in .ci/dependencies.py")])


class Keys(unittest.TestCase):
    """Keys of API objects, against the real schemas."""
    schemas = object_keys.read_schemas(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

    def unknown(self, code):
        return [(found.parent, found.key) for found in object_keys.Reader(self.schemas, code).run()]

    BAD = [
        ('pod["sepc"]["nodeName"]', "", "sepc"),
        ('pod["spec"]["nodeNmae"].str()', "spec", "nodeNmae"),
        ('pod["spec"]["podIP"]', "spec", "podIP"),  # of the status
        ('pod["spec"]["containers"][0]["imagge"]', "containers", "imagge"),
        ('pod["spec"][list][i]["imagge"]', "spec", "imagge"),
        ('pod.At({"metadata", "labls"})', "metadata", "labls"),
        ('pod->With({"spec", "nodeNmae"}, node)', "spec", "nodeNmae"),
        ('pod.With("status", Obj({{"phaes", "Running"}}))', "status", "phaes"),
        ('volume.Has("ephemreal")', "", "ephemreal"),
        ('pod.Without({"spec", "nodeNmae"})', "spec", "nodeNmae"),
        ('api::Obj({{"spec", api::Obj({{"nodeNmae", x}})}})', "spec", "nodeNmae"),
        ('Obj({{"containers", Arr({Obj({{"name", x}, {"imagge", y}})})}})', "containers", "imagge"),
        ('Obj({{"containerPort", 80}, {"clusterIP", ip}})', "", "clusterIP"),  # of another type
        ('Obj({{"kind", "Pod"}, {"spec", Obj({{"replicas", 3}})}})', "spec", "replicas"),
    ]

    def test_misspelt_and_misplaced_keys_are_found(self):
        for code, parent, key in self.BAD:
            with self.subTest(code=code):
                self.assertEqual(self.unknown(code), [(parent, key)])

    GOOD = [
        'pod["spec"]["containers"][0]["resources"]["requests"]["cpu"]',
        'pod["metadata"]["labels"]["app"]; node.At({"metadata", "labels", kZone})',
        'pod["spec"][list]["name"]; names[i]; table[size - 1]["name"]',
        'list["items"][0]["metadata"]["resourceVersion"]',
        'Obj({{"apiVersion", "v1"}, {"kind", kind}, {"metadata", Obj({{"name", name}})}, {"data", Obj({{"k", "v"}})}})',
        'Obj({{"kind", "Pod"}, {"name", "a"}, {"uid", uid}})',  # a reference to one
        '// pod["sepc"]\nauto text = R"(pod["sepc"])";',
        'std::pair<int, int> all[] = {{"sepc", 1}};',
    ]

    def test_fields_pass(self):
        for code in self.GOOD:
            with self.subTest(code=code):
                self.assertEqual(self.unknown(code), [])

    def complaints(self, declarations, path, code):
        sources = {path: f"Value x = {code};"}
        found = object_keys.check(self.schemas, sources, object_keys.read_declarations(declarations))
        return [str(tuple(complaint)) for complaint in found]

    def test_a_complaint_says_what_may_be_meant(self):
        self.assertEqual(self.complaints("", "a.cc", '\npod["sepc"]'),
                         [str(("a.cc", 2, "no API object has 'sepc'; did you mean 'spec'?"))])

    def test_keys_of_other_documents_are_declared(self):
        known = "client : contexts\nclient : *"
        self.assertEqual(self.complaints(known, "client/a.cc", 'x["contexts"]["exec"]["colour"]'), [])
        self.assertEqual(len(self.complaints("client : contexts", "server/a.cc", 'x["contexts"]')), 3)
        # A star is no excuse for what resembles a field.
        self.assertEqual(len(self.complaints("client : * colour", "client/a.cc", 'x["colour"]; x["sepc"]')), 2)

    def test_a_declared_key_begins_another_document(self):
        self.assertEqual(self.complaints("watch : containers", "watch/a.cc", 'x["containers"]["colour"]'), [])
        code = 'x["containers"]; y["spec"]["colour"]'
        self.assertEqual(len(self.complaints("watch : containers", "watch/a.cc", code)), 1)

    def test_what_is_declared_is_used(self):
        self.assertEqual(self.complaints("# Colours\nclient server : colour shade", "client/a.cc", 'x["colour"]'),
                         [str((object_keys.DECLARATIONS, 2, f"'{word}' is declared and not used"))
                          for word in ("server", "shade")])


if __name__ == "__main__":
    unittest.main()
