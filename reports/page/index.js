// The page of all runs; its data are those of reports/run_index.cc.
(() => {
  const data = JSON.parse(document.getElementById("run").textContent);
  const PAGE_SIZE = 200;
  const outcomeOf = (run) => (run.good === null ? "inconclusive" : run.good ? "pass" : "fail");
  const link = (run, file) => [...run.path.split("/"), ...file.split("/")].filter((part) => part !== ".").map(encodeURIComponent).join("/");
  const size = (bytes) => (bytes < 1024 ? bytes + " B" : bytes < 1 << 20 ? Math.round(bytes / 1024) + " kB" : (bytes / (1 << 20)).toFixed(1) + " MB");
  const main = (run) => (run.files.find((file) => file.path === "report.html") || run.files[0] || {path: ""}).path;
  const reportOf = (run) => (run.has_record ? link(run, "results.json") + "?view=report" : link(run, main(run)));
  const context = (item, ...more) => [item.kind, item.backend, ...more, item.mutant && "mutant " + item.mutant].filter(Boolean).join(" · ");

  function runRow(run) {
    const total = run.files.reduce((sum, file) => sum + file.size, 0);
    return h("li", {class: "run " + outcomeOf(run)}, outcomeSign(outcomeOf(run)),
      h("div", {class: "what"}, h("a", {class: "title", href: reportOf(run)}, run.title),
        h("span", {class: "tells"}, run.verdict),
        h("div", {class: "muted"}, context(run, run.server)),
        h("details", {}, h("summary", {}, `${plural(run.files.length, "file")}, ${size(total)}`),
          h("ul", {}, run.files.map((file) => h("li", {}, h("a", {href: link(run, file.path)}, file.path), h("span", {class: "muted"}, size(file.size))))),
          h("a", {href: link(run, "") + "?download=tar"}, "Download all"))),
      h("div", {class: "when"}, startedText(run.started), h("code", {class: "muted"}, run.path)));
  }

  // `test.outcomes` are pairs of a run's index and the outcome in it, the newest first.
  function testRow(test) {
    const latest = test.outcomes[0][1];
    const passed = test.outcomes.filter(([, outcome]) => outcome === "pass").length;
    const reportFor = (index) => reportOf(data.runs[index]) + (test.kind ? "" : "#" + encodeURIComponent(test.name));
    return h("li", {class: "run test " + latest}, outcomeSign(latest),
      h("div", {class: "what"}, h("a", {class: "title", href: reportFor(test.outcomes[0][0])}, test.name),
        h("div", {class: "muted"}, context(test, `passed in ${passed} of ${plural(test.outcomes.length, "run")}`))),
      h("div", {class: "outcomes"}, [...test.outcomes].reverse().map(([index, outcome]) => h("a", {class: "seed " + outcome, href: reportFor(index),
        title: `${outcomeText(outcome)}: ${data.runs[index].path}, ${startedText(data.runs[index].started)}`}, SIGNS[outcome]))));
  }

  // Tests that fail now come first, then those that have failed before.
  const urgency = (test) => (test.outcomes[0][1] !== "pass" ? 0 : test.outcomes.some(([, outcome]) => outcome !== "pass") ? 1 : 2);
  const VIEWS = {
    "#runs": {label: "Runs", noun: "run", note: "The newest run comes first.", row: runRow,
      items: data.runs.map((run) => ({item: run, outcome: outcomeOf(run), text: [run.title, run.verdict, context(run, run.server), run.path, run.started]}))},
    "#tests": {label: "Test history", noun: "test", note: "Each square is a run and links to its report. The newest is on the right.", row: testRow,
      items: data.tests.sort((a, b) => urgency(a) - urgency(b)).map((test) => ({item: test, outcome: test.outcomes[0][1], text: [test.name, context(test)]}))},
  };

  const list = h("ul", {class: "runs"}), chips = h("span", {class: "tiles"}), note = h("p", {class: "muted note"});
  const shown = h("span", {class: "shown", "aria-live": "polite"});
  const search = h("input", {type: "search", placeholder: "Search", "aria-label": "Search", on: {input: update}});
  const more = h("button", {type: "button", class: "link", on: {click: () => { most += PAGE_SIZE; update(); }}}, "Show more");
  const tabs = Object.entries(VIEWS).map(([hash, view]) => h("a", {href: hash}, view.label));
  let view, only, most;

  function update() {
    const words = search.value.trim().toLowerCase().split(/\s+/);
    const found = view.items.filter(({outcome, text}) => (!only || outcome === only) && words.every((word) => text.join(" ").toLowerCase().includes(word)));
    shown.textContent = found.length === view.items.length ? plural(found.length, view.noun) : `${found.length} of ${view.items.length}`;
    list.replaceChildren(...found.slice(0, most).map(({item}) => view.row(item)));
    more.hidden = found.length <= most;
    if (!found.length) list.replaceChildren(h("li", {class: "nothing"}, view.items.length ? `No ${view.noun} matches.` : `There are no ${view.noun}s yet.`));
    for (const chip of chips.children) chip.setAttribute("aria-pressed", chip.classList.contains(only));
  }

  function showView() {
    [view, only, most] = [VIEWS[location.hash] || VIEWS["#runs"], null, PAGE_SIZE];
    for (const tab of tabs) tab.setAttribute("aria-current", VIEWS[tab.hash] === view);
    note.textContent = view.note;
    chips.replaceChildren(...OUTCOMES.flatMap((outcome) => {
      const count = view.items.filter((each) => each.outcome === outcome).length;
      return count ? [h("button", {type: "button", class: "chip " + outcome, on: {click: () => { only = only === outcome ? null : outcome; update(); }}},
        outcomeSign(outcome), h("b", {}, count), outcomeText(outcome))] : [];
    }));
    update();
  }

  document.getElementById("page").replaceChildren(pageHeader(),
    h("h1", {class: "folder"}, "Runs ", h("span", {class: "muted"}, "in " + data.folder)),
    h("nav", {class: "tabs"}, tabs), h("div", {class: "filters"}, search, chips, shown), note, list, more);
  addEventListener("hashchange", showView);
  showView();
})();
