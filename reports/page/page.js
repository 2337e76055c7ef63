// The page of a run of many tests. Its data is a results.json.
(() => {
  const run = JSON.parse(document.getElementById("run").textContent);
  // The results of an audit are checks of a workload, and each of them is an experiment.
  const isAudit = /^kubeproof (audit|chaos) /.test(run.command);
  const isOfChecks = /^kubeproof (audit|chaos|conform compare|history|hunt|report|tool)\b/.test(run.command);
  const isOfOperator = /^kubeproof (--mutant \S+ )?hunt operator /.test(run.command);
  const noun = isOfOperator ? "trial" : isOfChecks ? "check" : run.results.length && !run.behaviours.length ? "test" : "behaviour";

  const bad = (b) => b.outcome === "fail" || b.outcome === "inconclusive";
  const CHANGES = new Map([["new-failure", "new failure"], ["same-failure", "as in the baseline"], ["repaired", "repaired"], ["lost", "ran in the baseline"]]);
  const worst = (outcomes) => OUTCOMES.find((outcome) => outcomes.includes(outcome)) || "skipped";

  // --- The data, by behaviour ---
  const notes = new Map(run.behaviours.map((note) => [note.id, note]));
  const behaviours = new Map();
  for (const result of run.results) {
    if (!behaviours.has(result.id)) behaviours.set(result.id, {id: result.id, note: notes.get(result.id), results: []});
    behaviours.get(result.id).results.push(result);
  }
  const all = [...behaviours.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const b of all) {
    b.outcome = worst(b.results.map((r) => r.outcome));
    const parts = b.id.split("/");
    [b.area, b.topic, b.fact] = [parts[0], parts.slice(1, -1).join("/"), parts[parts.length - 1]];
    b.backends = [...new Set(b.results.map((r) => r.backend))];
    const n = b.note || {source: []};
    b.marks = [...new Set(b.results.flatMap((r) => [r.flaky && "flaky", r.news && "news", CHANGES.get(r.change)]).filter(Boolean))];
    b.text = [b.id, ...b.marks, n.level, n.basis, n.given, n.when, n.then, ...n.source.flatMap((s) => [s.id, s.words]),
      ...new Set(b.results.map((r) => r.message))].join(" ").toLowerCase();
    b.leading = b.results.find((r) => r.outcome === b.outcome && r.flaky) || b.results.find((r) => r.outcome === b.outcome);
  }
  function tally(list) {
    const counts = {};
    for (const b of list) counts[b.outcome] = (counts[b.outcome] || 0) + 1;
    return counts;
  }
  const judged = (counts) => OUTCOMES.slice(0, 4).reduce((sum, o) => sum + (counts[o] || 0), 0);
  function bar(counts) {
    return h("div", {class: "bar", "aria-hidden": "true"}, OUTCOMES.filter((o) => counts[o]).map((o) =>
      h("i", {class: o, style: "flex:" + counts[o], title: counts[o] + " " + outcomeText(o)})));
  }

  // --- What is shown ---
  const filter = {text: "", outcomes: new Set(), areas: new Set(), backends: new Set()};
  const isShown = (b) =>
    (!filter.outcomes.size || filter.outcomes.has(b.outcome)) &&
    (!filter.areas.size || filter.areas.has(b.area)) &&
    (!filter.backends.size || b.backends.some((name) => filter.backends.has(name))) &&
    filter.text.split(/\s+/).every((word) => b.text.includes(word));

  const toggles = [];
  function toggle(set, value, attributes, ...children) {
    const button = h("button", {type: "button", ...attributes, on: {click: () => {
      if (!set.delete(value)) set.add(value);
      update();
    }}}, ...children);
    toggles.push(() => button.setAttribute("aria-pressed", set.has(value)));
    return button;
  }

  // --- Top of the page ---
  const outages = run.results.filter((r) => r.id.startsWith("cluster/health/"));

  // The findings of an operator hunt by their causes. They are stored with the worst first.
  const causes = new Map();
  for (const each of isOfOperator ? run.findings || [] : []) {
    const key = (each.accepted ? "accepted " : each.severity + " ") + (each.cause || each.rule);
    causes.set(key, [...causes.get(key) || [], each]);
  }
  const causesOf = (kind) => [...causes].filter(([key]) => key.startsWith(kind)).map(([, findings]) => findings);

  function findings() {
    const sentence = (each) => (each.object && !each.message.includes(each.object) ? each.object + ": " : "") + each.message;
    const entry = (outcome, open) => ([first, ...others]) => h("details", {class: "finding " + outcome, open: open ? "" : null},
      h("summary", {}, outcomeSign(outcome), h("span", {class: "name"}, h("b", {}, sentence(first)), " ", h("span", {class: "tag"}, first.rule))),
      h("div", {class: "result " + outcome},
        h("p", {class: "muted"}, first.accepted ? "Accepted: " + first.accepted
          : ["Found with ", h("code", {}, first.cause), first.check ? ", after " + first.check + "." : "."]),
        first.evidence ? h("pre", {}, first.evidence.join("\n")) : null,
        others.length ? part("With the same cause", h("ul", {}, [...new Set(others.map(sentence))].map((text) => h("li", {}, text)))) : null,
        first.replay ? replayBox(first.replay) : null,
        first.patch && !first.accepted ? h("div", {}, h("p", {}, "If this is intended, add it to the file of --accept:"), h("pre", {}, first.patch)) : null));
    const group = (title, note, entries) => (entries.length ? [section(title, note), h("div", {class: "list"}, entries)] : []);
    return [...group("Findings", "One for each cause, the worst first.", causesOf("failure").map(entry("fail", true))),
      ...group("Minor findings", "They do not affect the verdict.", causesOf("risk").map(entry("inconclusive", false))),
      ...group("Accepted findings", "", causesOf("accepted").map(entry("expected-failure", false))),
      ...(isOfOperator && run.verdict.limits.length ? [section("Limits", "What this hunt has not shown."),
        h("ul", {}, run.verdict.limits.map((limit) => h("li", {}, limit)))] : []),
      ...(isOfOperator ? [section("Trials")] : [])];
  }

  function verdict() {
    const counts = tally(all);
    const failed = counts.fail || 0;
    const outcome = run.verdict.outcome;
    const checked = judged(counts);
    const of = (count) => h("b", {}, count + " of " + plural(checked, noun));
    const title = outages.length ? ["The cluster is broken: ", h("b", {}, outages.map((r) => r.id.split("/").pop()).join(", "))]
      : causesOf("failure").length ? [h("b", {}, plural(causesOf("failure").length, "finding")), " in " + plural(checked, noun)]
      : failed ? [of(failed), " failed"]
      : outcome === "fail" ? ["The run failed"]
      : counts.inconclusive ? [of(counts.inconclusive), counts.inconclusive === 1 ? " is inconclusive" : " are inconclusive"]
      : outcome !== "pass" ? [counts.pass ? "There is no verdict" : "Nothing was checked"]
      : !counts.pass ? ["The run passed"]
      : [counts.pass < checked ? of(counts.pass) : h("b", {}, checked === 1 ? "1 " + noun : `All ${checked} ${noun}s`), " passed"];
    const tone = outcome === "pass" && counts.inconclusive ? "inconclusive" : outcome;
    document.title = (failed ? failed + " failed" : outcome === "pass" ? "Pass" : "Not passed") + " · kubeproof report";
    return h("section", {class: "verdict " + tone},
      mutantStamp(run.mutant),
      run.aborted ? h("div", {class: "stamp"}, "Aborted: " + run.aborted) : null,
      h("h1", {}, title),
      outages.map((r) => h("div", {class: "result fail"}, h("div", {class: "message"}, r.message))),
      causesOf("failure").length ? null : h("p", {class: "lead"}, run.verdict.line),
      h("p", {class: "lead"}, `${plural(run.results.length, "test result")} in ${time(run.duration_ms)}.`),
      bar(counts),
      h("div", {class: "tiles"}, OUTCOMES.filter((o) => counts[o]).map((o) =>
        toggle(filter.outcomes, o, {class: "chip " + o}, outcomeSign(o), h("b", {}, counts[o]), outcomeText(o)))),
      runFacts(run));
  }

  function areas() {
    const names = [...new Set(all.map((b) => b.area))];
    return h("div", {class: "areas"}, names.map((name) => {
      const list = all.filter((b) => b.area === name);
      const counts = tally(list);
      return toggle(filter.areas, name, {class: "area"},
        h("span", {}, h("strong", {}, name), counts.fail ? h("em", {class: "bad"}, counts.fail + " failed")
          : h("em", {}, judged(counts) ? `${counts.pass || 0} of ${judged(counts)} passed` : "not checked")),
        bar(counts));
    }));
  }

  // --- The health check ---
  function health() {
    if (!run.health) return [];
    const table = (head, lines) => h("div", {class: "list health"}, h("table", {},
      h("tr", {}, head.map((cell) => h("th", {}, cell))), lines.map((cells) => h("tr", {}, cells.map((cell) => h("td", {}, cell))))));
    const sign = (outcome) => outcome === "risk" ? h("span", {class: "sign inconclusive", title: "risk"}, "!") : outcomeSign(outcome || "skipped");
    const {covered, checks, nodes, routes, unexercised_controllers: unexercised} = run.health;
    const risks = (run.findings || []).filter((each) => each.severity === "risk");
    return [section("Health", covered, "health"),
      nodes.length ? table(["node", ...checks], nodes.map((node) => [node.name, ...checks.map((check) => sign(node.checks[check]))])) : [],
      risks.length ? table(["", "Risks, which do not affect the verdict"], risks.map((each) =>
        [sign("risk"), [each.message, (each.evidence || []).map((line) => h("div", {class: "muted mono"}, line))]])) : [],
      routes.length ? h("details", {}, h("summary", {class: "muted"}, "Network paths"),
        table(["route", "paths", "never worked", "attempts", "failed", "slowest median"], routes.map((each) =>
          [each.route, each.paths, each.dead_paths, each.attempts, each.failures, each.attempts ? time(each.slowest_median_ms) : ""]))) : [],
      unexercised.length ? h("details", {}, h("summary", {class: "muted"}, "Controllers that were not exercised"),
        h("p", {}, unexercised.join(", "))) : []].flat();
  }

  // --- The documentation ---
  const STANDINGS = [["fails", "fail", "fail"], ["contradicted", "expected-failure", "are known not to hold"], ["holds", "pass", "hold"],
    ["unproven", "unproven", "passed unproven checks"], ["not-applicable", "not-applicable", "do not apply"],
    ["not-run", "skipped", "were not checked"], ["no-test", "inconclusive", "have no test"]];

  function documentation() {
    if (!run.documentation) return [];
    const total = (counts) => Object.values(counts).reduce((sum, count) => sum + count, 0);
    const standings = (counts) => h("div", {class: "bar", "aria-hidden": "true"}, STANDINGS.filter(([name]) => counts[name])
      .map(([name, style, words]) => h("i", {class: style, style: "flex:" + counts[name], title: `${words}: ${counts[name]}`})));
    const figure = (counts) => counts.fails ? h("em", {class: "bad"}, counts.fails + " failed") : h("em", {}, `${counts.holds || 0} of ${total(counts)} hold`);
    const pageRow = ({page, counts, failed}, group) => h("div", {class: "page"},
      h(page.startsWith("api/") ? "span" : "a", {href: `https://kubernetes.io/docs/${page}/#${failed ? failed[0].section : ""}`, rel: "noopener noreferrer", target: "_blank"},
        page.slice(group.length + 1) || "overview"), standings(counts), figure(counts));
    const groups = new Map();
    for (const each of run.documentation.pages) {
      const group = each.page.split("/").slice(0, 2).join("/");
      groups.set(group, [...groups.get(group) || [], each]);
    }
    const groupRows = [...groups].map(([group, pages]) => {
      const counts = {};
      for (const each of pages) for (const [name, count] of Object.entries(each.counts)) counts[name] = (counts[name] || 0) + count;
      return h("details", {open: groups.size === 1 || counts.fails ? "" : null},
        h("summary", {class: "page"}, h("b", {}, group), standings(counts), figure(counts)), h("div", {class: "pages"}, pages.map((each) => pageRow(each, group))));
    });
    const counts = run.documentation.counts;
    return [section("Documentation", "The testable statements of each page and API type.", "documentation"),
      h("div", {class: "list"}, h("details", {class: "documentation", open: groups.size === 1 ? "" : null},
        h("summary", {class: "page"}, legend(STANDINGS.filter(([name]) => counts[name]).map(([name, style, words]) => [style, `${counts[name]} ${words}`])),
          standings(counts), h("em", {class: "link"}, "By page")), groupRows))];
  }

  // --- One result ---
  const part = (title, content) => [h("h3", {}, title), content];

  function resultView(result) {
    return h("div", {class: "result " + result.outcome},
      h("div", {class: "head"}, outcomeSign(result.outcome), h("b", {}, outcomeText(result.outcome)),
        h("span", {class: "muted"}, [result.test, result.backend, hasSeed(result) && "seed " + result.seed, time(result.duration_ms)]
          .filter(Boolean).join(" · "))),
      result.message ? h("div", {class: "message"}, result.message) : null,
      result.recipe ? replayBox(result.recipe) : null,
      result.exploration && result.exploration.counterexample
        ? part("Counterexample", h("div", {class: "message"}, result.exploration.counterexample)) : null,
      result.steps.length ? part("Steps", stepList(result, isAudit ? logTone : undefined)) : null);
  }

  function timelineView(result) {
    if (!result.timeline.length) return [];
    return part("Timeline", h("div", {}, isAudit ? experimentTimeline(result) : objectTimeline(result.timeline), eventTable(result.timeline)));
  }

  // One square a seed; a back end with a single run gets a button that says its name.
  function resultsView(b) {
    const view = h("div", {}), timeline = h("div", {class: "across"});
    const buttons = [];
    const show = (result, button) => {
      buttons.forEach((other) => other.setAttribute("aria-pressed", other === button));
      view.replaceChildren(resultView(result));
      timeline.replaceChildren(...timelineView(result));
    };
    const rows = b.backends.map((backend) => {
      const results = b.results.filter((r) => r.backend === backend);
      return h("div", {class: "seeds"}, h("label", {}, backend), h("div", {}, results.map((result) => {
        const alone = results.length === 1;
        const button = h("button", {type: "button", class: `seed ${result.outcome}${alone ? " wide" : ""}`,
          title: (hasSeed(result) ? `seed ${result.seed}: ` : "") + outcomeText(result.outcome), on: {click: () => show(result, button)}},
          alone ? outcomeText(result.outcome) : "");
        buttons.push(button);
        button.result = result;
        return button;
      })));
    });
    const first = buttons.find((button) => button.result === b.leading) || buttons[0];
    show(first.result, first);
    return [h("div", {}, b.results.length > 1 ? [h("h3", {}, "Runs"), rows] : null, view), timeline];
  }

  // --- One behaviour ---
  const BASES = new Map([
    ["documentation", "The documentation or a specification promises this behaviour."],
    ["api-reference", "The API reference promises this behaviour."],
    ["implementation", "This behaviour rests only on the implementation. No cited documentation promises all of it."],
    ["roadmap", "This behaviour rests only on the roadmap, the list of requirements for the bundled cluster."]]);

  // A source's page is a list of references, and a remark may follow each link.
  function references(page) {
    return page.split("; ").map((reference) => {
      const [, address, remark] = reference.match(/^(https?:\/\/\S+?(?=,? |$))?([^]*)$/);
      return h("div", {}, address ? h("a", {href: address, rel: "noopener noreferrer", target: "_blank"}, address.replace(/^https?:\/\//, "")) : null,
        h("span", {class: "muted"}, remark));
    });
  }

  // The totals of a model or a history check over all seeds.
  function explorationView(b) {
    const seeds = b.results.map((r) => r.exploration).filter((each) => each && each.trials);
    if (!seeds.length) return null;
    const total = (count) => seeds.reduce((sum, each) => sum + (count(each) || 0), 0);
    const counts = (key) => [...new Set(seeds.flatMap((each) => Object.keys(each[key])))].sort()
      .map((name) => `${name}: ${total((each) => each[key][name])}`).join(", ");
    const unused = seeds[0].never_generated.filter((option) => seeds.every((each) => each.never_generated.includes(option)));
    const outermost = unused.filter((option) => !unused.some((outer) => option.startsWith(outer + ".") || option.startsWith(outer + "=")));
    const without = total((each) => each.without_verdict);
    return part("Generated inputs", h("dl", {class: "story"}, [
      ["Judged", plural(total((each) => each.trials), b.area === "histories" ? "operation" : "trial") + (without ? `; ${without} more had no verdict` : "")],
      ["Seen", counts("outcomes")], ["Known", counts("contradictions")],
      ["Never", outermost.length ? outermost.map((option) => h("div", {class: "mono"}, option)) : ""]]
      .filter(([, content]) => content).map(([label, content]) => [h("dt", {}, label), h("dd", {}, content)])));
  }

  function story(b) {
    const n = b.note;
    if (!n) return h("div", {}, h("p", {class: "muted"}, isOfOperator ? run.claim.statement.replace(/^./, "The trial checks that $&") + "." : "This run has no description of the test."));
    return h("div", {},
      h("code", {class: "muted id"}, b.id),
      n.source.length ? h("h3", {}, "Expected behaviour") : null,
      h("dl", {class: "story"}, [["Given", n.given], ["When", n.when], [n.given || n.when ? "Then" : "Claim", n.then]]
        .filter(([, text]) => text).map(([label, text]) => [h("dt", {}, label), h("dd", {}, text)])),
      explorationView(b),
      n.basis ? [h("h3", {}, "Basis"), h("p", {}, BASES.get(n.basis) || n.basis)] : null,
      n.source.length ? [h("h3", {}, n.source.length === 1 ? "Source" : "Sources"),
        h("ul", {class: "sources"}, n.source.map((s) => h("li", {}, s.id === s.page ? null : h("span", {class: "tag"}, s.id),
          s.words, references(s.page))))] : null,
      n.maps_to.length ? [h("h3", {}, "Upstream test"), n.maps_to.map((name) => h("div", {class: "mono"}, name))] : null,
      n.since ? h("p", {class: "muted"}, "Since Kubernetes " + n.since + ".") : null);
  }

  function backendsView(b) {
    return h("span", {class: "backends"}, b.backends.map((backend) => {
      const results = b.results.filter((r) => r.backend === backend);
      const outcome = worst(results.map((r) => r.outcome));
      const same = results.filter((r) => r.outcome === outcome).length;
      const count = results.length === 1 ? "" : outcome === "pass" ? " " + results.length : ` ${same}/${results.length}`;
      return h("span", {class: outcome, title: outcomeText(outcome)}, h("u", {}, SIGNS[outcome]), backend + count);
    }));
  }

  function row(b) {
    const why = (b.leading && (b.outcome !== "pass" || b.leading.flaky) && b.leading.message) ||
      [...new Set(b.results.flatMap((r) => r.news || []))].join("\n");
    const details = h("details", {id: b.id, class: b.outcome, on: {toggle: () => {
      if (details.open && details.children.length === 1) details.append(h("div", {class: "open"}, story(b), resultsView(b)));
    }}}, h("summary", {}, outcomeSign(b.outcome),
      h("span", {class: "name"}, bad(b) || b.marks.length ? h("span", {class: "muted"}, b.area + " / " + b.topic + " / ") : null, h("b", {}, b.fact.replaceAll("-", " ")), b.note ? h("span", {class: "level"}, b.note.level) : null,
        b.note && b.note.basis ? [" ", h("span", {class: "level"}, b.note.basis)] : null,
        b.marks.map((mark) => [" ", h("span", {class: "tag"}, mark)]),
        b.leading ? b.leading.steps.filter((step) => isReportPath(step.detail)).map((step) => [" ", h("a", {href: step.detail}, "report")]) : null),
      backendsView(b), why ? h("span", {class: "why"}, why) : null));
    return details;
  }

  const rows = new Map(all.map((b) => [b.id, row(b)]));
  const list = h("div", {});
  const shown = h("span", {class: "shown", "aria-live": "polite"});
  const clear = h("button", {class: "link", type: "button", on: {click: () => {
    filter.outcomes.clear(); filter.areas.clear(); filter.backends.clear();
    filter.text = search.value = "";
    update();
  }}}, "Show all");
  const search = h("input", {type: "search", placeholder: "Search IDs, sources, messages", "aria-label": "Search",
    on: {input: () => { filter.text = search.value.trim().toLowerCase(); update(); }}});

  // Failures first, then topic by topic.
  function update() {
    toggles.forEach((show) => show());
    const visible = all.filter(isShown);
    shown.textContent = visible.length === all.length ? plural(all.length, noun) : `${visible.length} of ${all.length}`;
    clear.hidden = visible.length === all.length;
    const groups = new Map();
    for (const b of visible) {
      const key = bad(b) ? "" : b.marks.length ? " " : b.area + "/" + b.topic;
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key).push(b);
    }
    const keys = [...groups.keys()].sort();
    list.replaceChildren(...keys.flatMap((key) => [
      h("h3", {class: "topic"}, key === "" ? h("b", {}, "Not passed") : key === " " ? h("b", {}, "Flaky, marked by the baseline, or with news") : [key.split("/")[0] + " / ", h("b", {}, key.split("/").slice(1).join("/"))]),
      h("div", {class: "list"}, groups.get(key).map((b) => rows.get(b.id)))]));
    if (!visible.length) list.replaceChildren(h("div", {class: "nothing"}, `No ${noun} matches.`));
  }

  const page = document.getElementById("page");
  page.replaceChildren(
    pageHeader(),
    verdict(),
    ...findings(),
    ...health(),
    ...(new Set(all.filter((b) => b.outcome !== "skipped" || !outages.length).map((b) => b.area)).size > 1 ? [section("Areas", "Select an area to filter the list."), areas()] : []),
    ...documentation(),
    h("div", {class: "filters"}, search,
      run.backends.length > 1 ? run.backends.map((name) => toggle(filter.backends, name, {class: "chip plain"}, name)) : null,
      shown, clear),
    list,
    h("footer", {}, `${run.tool}, results schema ${run.schema_version}. Durations are wall-clock time, even for simulated runs. The times of steps and events come from the cluster's clock.`));
  update();
  if (all.length === 1) rows.get(all[0].id).open = true;

  function openHash() {
    const details = rows.get(decodeURIComponent(location.hash.slice(1)));
    if (details) { details.open = true; details.scrollIntoView(); }
  }
  addEventListener("hashchange", openHash);
  addEventListener("keydown", (event) => {
    if (event.key === "/" && document.activeElement !== search) { event.preventDefault(); search.focus(); }
  });
  list.addEventListener("click", (event) => {
    const summary = event.target.closest("summary");
    if (summary) history.replaceState(null, "", summary.parentElement.open ? location.pathname : "#" + summary.parentElement.id);
  });
  openHash();
  if (!location.hash && !isOfOperator) for (const b of all.filter((one) => one.outcome === "fail").slice(0, 1)) rows.get(b.id).open = true;
})();
