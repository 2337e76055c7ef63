#!/usr/bin/env python3
"""Opens pages in headless Chromium as people do: what they show, at a desktop's and a phone's width, and whether
scripts complain. 77, with the reason, when there is no Chromium.

    browser_test.py --kubeproof PROGRAM
"""

import argparse
import contextlib
import html.parser
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
import sample_experiment  # noqa: E402

PROGRAM = ""
BROWSER = shutil.which("chromium") or shutil.which("google-chrome")
MS = 1_000_000
OVERFLOW = "document.documentElement.scrollWidth - document.documentElement.clientWidth"


def write_history(path):
    """Four clients on one register for 20 s, paused once; near the end a read that is too old."""
    draw = random.Random(1)
    events = []
    for i in range(2000):
        start = i * 10 * MS
        took = draw.randint(1, 5) * MS
        function, value = ("write", i) if i % 2 == 0 else ("read", i - 1)
        if i == 1801:
            value = i - 5
        call = {"process": i % 4, "f": function}
        events.append({**call, "type": "invoke", "value": value if function == "write" else None, "time": start})
        events.append({**call, "type": "ok", "value": value, "time": start + took})
    for at, function in ((5000, "pause"), (8000, "resume")):
        for delay, kind in ((0, "invoke"), (1, "ok")):
            events.append({"process": -1, "f": function, "type": kind, "value": "store-0", "time": (at + delay) * MS + 7})
    head = {"name": "register", "seed": "7", "backend": "sim", "server": "</script><b>x", "started": "2025-01-01T00:00:00Z",
            "options": {"clients": 4}}
    with open(path, "w", encoding="utf-8") as file:
        print(json.dumps({"recording": head}), file=file)
        for event in sorted(events, key=lambda event: event["time"]):
            print(json.dumps(event), file=file)


class Text(html.parser.HTMLParser):
    """What a page shows, and how often each class of element is there."""

    def __init__(self, page):
        super().__init__()
        self.text, self.classes, self.links, self.silent = "", {}, [], 0
        self.feed(page)

    def handle_starttag(self, tag, attributes):
        self.silent += tag in ("script", "style")
        if tag == "a":
            self.links.append(dict(attributes))
        for name in (dict(attributes).get("class") or "").split():
            self.classes[name] = self.classes.get(name, 0) + 1

    def handle_endtag(self, tag):
        self.silent -= tag in ("script", "style")

    def handle_data(self, data):
        if not self.silent:
            self.text += data + " "


class InBrowser(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = folder.name

    @classmethod
    def kubeproof(cls, code, *words):
        done = subprocess.run([PROGRAM, *words], cwd=cls.folder, capture_output=True, text=True, timeout=200)
        assert done.returncode == code, done.stdout + done.stderr

    def open(self, address):
        """What the page shows after its scripts ran."""
        run = subprocess.run(
            [BROWSER, "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
             "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync",
             f"--user-data-dir={self.folder}/profile", "--window-size=1280,900", "--virtual-time-budget=5000",
             "--enable-logging=stderr", "--dump-dom", address], capture_output=True, text=True, timeout=100)
        self.assertEqual(re.findall(r".*CONSOLE.*", run.stderr), [])
        return Text(run.stdout)

    def report(self, then="", run="one"):
        """The address of the run's page, which goes on with the script `then`."""
        with open(f"{self.folder}/runs/{run}/report.html", encoding="utf-8") as file:
            page = file.read()
        return self.write("report.html", page.replace("</body>", f"<script>{then}</script></body>"))

    def write(self, name, page):
        with open(os.path.join(self.folder, name), "w", encoding="utf-8") as file:
            file.write(page)
        return f"file://{self.folder}/{name}"

    def in_frame(self, run, width, expression):
        """The value of a JavaScript expression on a run's page, in a window of this width and 800 pixels of height."""
        report = self.report(f"setTimeout(() => parent.postMessage({expression}, '*'), 500)", run)
        # Chromium's own windows are at least 500 wide.
        frame = self.write("frame.html", f"""<body><iframe style="width:{width}px;height:800px" src="{report}"></iframe>
            <p id=r></p>
            <script>addEventListener("message", (e) => {{ r.textContent = JSON.stringify(e.data); }})</script>
            </body>""")
        return json.loads(self.open(frame).text)

    @contextlib.contextmanager
    def serve(self):
        read, write = os.pipe()
        with subprocess.Popen([PROGRAM, "report", "serve", "runs", "--address", "127.0.0.1:0", "--ready-fd",
                               str(write)],
                              cwd=self.folder, pass_fds=[write], stdout=subprocess.DEVNULL) as server:
            try:
                os.close(write)
                with os.fdopen(read) as ready:
                    port = json.loads(ready.readline())["port"]
                yield f"http://127.0.0.1:{port}/"
            finally:
                server.terminate()


class Pages(InBrowser):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        write_history(os.path.join(cls.folder, "history.jsonl"))
        cls.kubeproof(1, "history", "check", "history.jsonl", "--model", "register", "--out", "runs/one")

    def test_a_run_is_told_and_drawn(self):
        page = self.open(self.report())
        self.assertIn("register  is not linearizable", page.text)
        self.assertIn("2,000 operations in 20.0 s, 1 fault injected.", page.text)
        self.assertIn("</script><b>x", page.text)
        self.assertEqual(page.classes["plot"], 4)
        self.assertEqual(page.classes["band"], 4)
        self.assertGreater(page.classes["named"], 1)
        self.assertEqual(page.classes["bars"], 3)

    def test_a_cycle_is_drawn(self):
        history = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../fixtures/testing/histories/write-skew.jsonl")
        self.kubeproof(1, "history", "check", history, "--checker", "list-append:serializable", "--out", "skew")
        page = self.open(f"file://{self.folder}/skew/report.html")
        self.assertIn("has G2-item, which serializable forbids", page.text)
        self.assertEqual((page.classes["transaction"], page.classes["dependency"], page.classes["named"]), (2, 2, 2))

    def test_a_phone_need_not_scroll_sideways(self):
        self.assertEqual(self.in_frame("one", 390, OVERFLOW), 0)

    def test_a_check_leads_to_its_operations(self):
        page = self.open(self.report("document.querySelector('.words button').click();"))
        self.assertRegex(page.text, r"Whole run\s+1[78]\.\d+ s to 18\.\d+ s")
        self.assertIn("in this part of the run", page.text)

    def test_runs_are_served(self):
        with self.serve() as address:
            self.assertIn("register the history is invalid: not linearizable", self.open(address).text)
            self.assertIn("register  is not linearizable", self.open(address + "one/report.html").text)


class Experiments(InBrowser):
    @classmethod
    def setUpClass(cls):
        """Three runs, whose directories are not named in the order of time."""
        super().setUpClass()
        for run, name, replicas, code in ("b", "shop", 1, 1), ("c", "<i>cart", 2, 0), ("a", "shop", 2, 0):
            document = sample_experiment.experiment(name, replicas=replicas)
            file = sample_experiment.write(Path(cls.folder, "e.json"), document)
            cls.kubeproof(code, "chaos", "run", file, "--out", "runs/" + run)

    def test_the_page_has_name_verdict_cause_and_timeline(self):
        page = self.open(self.report(run="b"))
        self.assertRegex(page.text, r"shop\s+failed .*Cause a pod is available: availableReplicas is 0")
        self.assertNotIn("behaviour", page.text)
        self.assertEqual((page.classes["failing"], page.classes["recovering"]), (2, 2))  # in its lane and in the legend
        self.assertRegex(page.text, r"! a pod is available: failed for ")
        self.assertIn("<i>cart  passed", self.open(self.report(run="c")).text)

    def test_the_timeline_fills_the_width_of_the_first_screen(self):
        box = self.in_frame("b", 1280, "document.getElementById('timeline').getBoundingClientRect().toJSON()")
        self.assertLess(box["bottom"], 800)
        self.assertGreater(box["width"], 1000)
        self.assertEqual(self.in_frame("b", 390, OVERFLOW), 0)

    def test_runs_are_named_and_ordered_by_time(self):
        with self.serve() as address:
            page = self.open(address)
        self.assertRegex(page.text, r"shop passed .* <i>cart passed .* shop failed: a pod is available")
        self.assertEqual([link["href"] for link in page.links if link.get("class") == "title"],
                         [run + "/results.json?view=report" for run in "acb"])

    def test_a_test_has_a_history(self):
        with self.serve() as address:
            page = self.open(address + "#tests")
        self.assertRegex(page.text, r"shop experiment · sim · passed in 1 of 2 runs")
        self.assertEqual([(link["class"], link["href"][0]) for link in page.links if "seed" in link.get("class", "")],
                         [("seed fail", "b"), ("seed pass", "a"), ("seed pass", "c")])


class StoredResults(InBrowser):
    def store(self, name, text):
        Path(self.folder, "runs", name).mkdir(parents=True)
        Path(self.folder, "runs", name, "results.json").write_text(text, encoding="utf-8")
        return name + "/results.json?view=report"

    def test_an_experiment_of_an_earlier_release_gets_the_current_page(self):
        report = self.store("old", (Path(__file__).parent / "experiment_0.1.0.json").read_text(encoding="utf-8"))
        with self.serve() as address:
            page = self.open(address + report)
        self.assertRegex(page.text, r"one-replica\s+failed .*no such key.* means that availableReplicas was 0")
        self.assertEqual(page.classes["failing"], 2)

    def test_a_behaviour_shows_its_basis_and_links_each_reference(self):
        run = json.loads((Path(__file__).parent / "experiment_0.1.0.json").read_text(encoding="utf-8"))
        source = {"id": "UP:X", "words": "", "page": "https://example.com/a.go (Sync); https://example.com/b.go, Run"}
        run.update(command="kubeproof conform")
        run["behaviours"][0].update(id="apps/topic/fact", basis="implementation", source=[source])
        run["results"][0].update(id="apps/topic/fact", steps=[], timeline=[])
        report = self.store("basis", json.dumps(run))
        with self.serve() as address:
            page = self.open(address + report)
        self.assertRegex(page.text, r"Basis\s+This behaviour rests only on the implementation")
        self.assertEqual([link["href"] for link in page.links if "example.com" in link["href"]],
                         ["https://example.com/a.go", "https://example.com/b.go"])

    def test_a_behaviour_without_story_and_seed_shows_neither(self):
        run = json.loads((Path(__file__).parent / "experiment_0.1.0.json").read_text(encoding="utf-8"))
        run.update(seed="0", command="kubeproof python -m pytest")
        run["behaviours"][0].update(id="shop/orders/last", given="", when="", then="Orders last.")
        run["results"][0].update(id="shop/orders/last", seed="0", recipe="pytest", steps=[], timeline=[])
        report = self.store("python", json.dumps(run))
        with self.serve() as address:
            page = self.open(address + report)
        self.assertRegex(page.text, r"1 of 1 behaviour\s+failed .* Claim Orders last")
        self.assertNotRegex(page.text, r"Given|When|[Ss]eed")


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    arguments, rest = parser.parse_known_args()
    PROGRAM = os.path.abspath(arguments.kubeproof)
    if not BROWSER:
        print("not run: there is no Chromium (package chromium)")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1] + rest)
