// The page of one recorded run; its data are those of reports/run_data.cc.
(() => {
  const run = JSON.parse(document.getElementById("run").textContent);
  const head = run.head, options = head.options || {}, columns = run.operations, servers = options.servers || [];
  const text = (number) => (number < 0 ? null : run.texts[number]);
  const operations = columns.call.map((call, i) => ({
    call, lane: columns.lane[i], server: servers[columns.lane[i]], process: columns.process[i], f: text(columns.f[i]), outcome: columns.outcome[i],
    from: columns.from[i], until: columns.until[i], key: text(columns.key[i]), input: text(columns.input[i]),
    output: text(columns.output[i]), error: text(columns.error[i])}));
  const byCall = new Map(operations.map((operation) => [operation.call, operation]));
  const named = new Set(run.verdicts.checkers.flatMap((checker) => checker.calls));
  const view = makeView(Math.max(run.end, 1));
  const TONES = new Map([[true, ["pass", "✓"]], [false, ["fail", "✕"]], ["unknown", ["inconclusive", "?"]]]);
  const number = (n) => n.toLocaleString("en");
  const total = (name) => run.rates.functions.filter((f) => f.name === "").flatMap((f) => f[name]).reduce((a, b) => a + b, 0);

  function tools() {
    const button = (label, name, act) => h("button", {type: "button", title: name, "aria-label": name, on: {click: act}}, label);
    const whole = button("Whole run", "Show the whole run", () => view.set(0, view.end));
    const shown = h("span", {class: "muted"});
    const update = () => {
      whole.disabled = view.isWhole();
      shown.textContent = view.isWhole() ? "Drag over a plot to zoom in." : [view.from, view.until].map((at) => instant(at, (view.until - view.from) / 50, view)).join(" to ");
    };
    view.onChange(update);
    update();
    return h("div", {class: "tools"}, button("←", "Earlier", () => view.move(-.5)), button("→", "Later", () => view.move(.5)),
      button("−", "Zoom out", () => view.zoom(2)), button("+", "Zoom in", () => view.zoom(.5)), whole, shown);
  }

  // --- Top of the page ---
  const witnessOf = (checker) => (checker.valid === false && checker.details && checker.details.witness) || {};

  // The explanations of checkers without a witness mostly begin like "not linearizable (5 operations)".
  function violation(checker) {
    const property = says(checker.words.split("\n")[0], "violation");
    return witnessOf(checker).headline || (property ? "is " + property : "");
  }

  function verdict() {
    const checkers = run.verdicts.checkers, valid = run.verdicts.valid;
    const bad = checkers.filter((checker) => checker.valid === false).length;
    const name = head.name || (checkers.length === 1 ? checkers[0].checker : "The history");
    const stated = bad === 1 && violation(checkers.find((checker) => checker.valid === false));
    const outcome = !checkers.length ? "was not checked" : valid === "unknown" ? "is inconclusive" : stated ? stated
      : checkers.length === 1 ? (valid ? "passed" : "failed") + " its check"
      : valid ? `passed all ${checkers.length} checks` : `failed ${bad} of ${checkers.length} checks`;
    document.title = `${name} ${outcome} · kubeproof`;
    const counts = [["ok", "succeeded"], ["fail", "failed"], ["info", "with an unknown outcome"]].map(([name, word], i) =>
      h("span", {class: "count " + KINDS[i]}, h("b", {}, number(total(name))), " " + word));
    return h("section", {class: "verdict " + (checkers.length ? TONES.get(valid)[0] : "inconclusive")},
      mutantStamp(options.mutant), h("h1", {}, name + " ", h("b", {}, outcome)),
      h("p", {class: "lead"}, `${number(columns.total)} operations in ${micros(run.end)}` +
        (run.faults.length ? `, ${plural(run.faults.length, "fault")} injected.` : ", without faults.") +
        (options.stopped ? " The run was stopped at the first violation." : "")),
      h("div", {class: "counts"}, counts), options.recipe ? replayBox(options.recipe) : null);
  }

  function facts() {
    const {mutant, recipe, stopped, drawn, faultEffects, servers: _, logs = [], ...others} = options;
    const rest = Object.entries(others).filter(([, value]) => value !== "").map(([name, value]) =>
      fact(name[0].toUpperCase() + name.slice(1), h("code", {}, valueText(value)), valueText(value).length > 60 ? "wide" : undefined));
    return h("dl", {class: "facts"}, fact("Server", head.server), fact("Backend", head.backend), fact("Started", startedText(head.started)),
      fact("Seed", head.seed && String(head.seed) !== "0" ? h("code", {}, head.seed) : null), rest,
      fact("Logs", logs.length ? logs.map((name) => [h("a", {href: `logs/${encodeURIComponent(name)}.log`}, name), " "]) : null, "wide"));
  }

  function checkers() {
    if (!run.verdicts.checkers.length) return null;
    const lookAt = (calls) => {
      const found = calls.map((call) => byCall.get(call)).filter(Boolean);
      const from = Math.min(...found.map((o) => o.from)), until = Math.max(...found.map((o) => (o.until < 0 ? o.from : o.until)));
      const margin = Math.max((until - from) * .15, 10);
      view.set(from - margin, until + margin);
      document.getElementById("timeline").scrollIntoView({behavior: "smooth"});
    };
    return [section("Checks"), h("div", {class: "list"}, run.verdicts.checkers.map((checker) => {
      const [tone, sign] = TONES.get(checker.valid), {core, cycle = null} = witnessOf(checker);
      const details = h("details", {class: tone}, h("summary", {}, h("span", {class: "sign " + tone}, sign), h("b", {}, checker.checker),
        h("span", {class: "muted"}, checker.valid === true ? "passed" : checker.valid === false ? "failed" : "inconclusive")),
        h("div", {class: "words"}, cycle && cycleGraph(core.map((call) => byCall.get(call)), cycle, whoOf), h("pre", {}, checker.words || "No details."),
          checker.calls.length ? h("button", {type: "button", class: "chip plain", on: {click: () => lookAt(checker.calls)}},
            `Show ${plural(checker.calls.length, "operation")} on the timeline`) : null));
      details.open = checker.valid !== true;
      return details;
    }))];
  }

  const hints = () => (run.hints.length ? h("div", {class: "hints"}, h("b", {}, "Possible mistakes in the test"),
    h("ul", {}, run.hints.map((hint) => h("li", {}, hint.message)))) : null);

  // --- Plots ---
  const OUTCOME_LEGEND = [["ok", "succeeded"], ["failed", "failed"], ["unknown", "unknown"]];
  const height = () => (innerWidth < 600 ? 150 : 190);

  function rawLatency() {
    const points = run.points;
    const pick = KINDS.map((_, kind) => points.at.flatMap((at, i) => (points.outcome[i] === kind ? [[at, Math.max(points.latency[i], 1)]] : [])));
    const high = points.latency.reduce((a, b) => Math.max(a, b), 10) * 1.3, low = Math.max(points.latency.reduce((a, b) => Math.min(a, b), high), 1) * .8;
    const box = timed(view, run.faults, "Latency of operations over time", (area) => {
      area.height = height();
      const {y, lines} = scale(area, high, micros, true, low);
      return {outside: lines, inside: pick.map((list, kind) => dots(area, y, list.map((p) => p[0]), list.map((p) => p[1]), KINDS[kind]))};
    });
    return figure("Latency", points.each > 1 ? `a sample of one in ${points.each} operations` : "each operation", OUTCOME_LEGEND, box);
  }

  const figure = (title, note, entries, box) => h("figure", {}, h("figcaption", {}, h("b", {}, title), h("span", {class: "muted"}, note), legend(entries)), box);

  function stepTip(box, rows) {
    tipFor(box, (x) => {
      const i = Math.floor(box.area.time(x) / run.rates.step);
      if (x < box.area.left || !(i >= 0) || i * run.rates.step > run.end) return null;
      return [h("div", {class: "muted"}, `${micros(i * run.rates.step)} to ${micros((i + 1) * run.rates.step)}`),
        rows(i).map(([kind, name, value]) => h("div", {class: "pair"}, h("span", {}, h("i", {class: kind}), name), h("b", {}, value)))];
    });
  }

  function quantiles(chosen) {
    const names = [["p50", "median"], ["p95", "p95"], ["p99", "p99"], ["max", "maximum"]];
    const all = run.rates.functions.flatMap((f) => [...f.p50, ...f.max]).filter((value) => value !== null);
    const high = all.reduce((a, b) => Math.max(a, b), 10) * 1.3, low = Math.max(all.reduce((a, b) => Math.min(a, b), high), 1) * .8;
    const box = timed(view, run.faults, "Quantiles of latency over time", (area) => {
      area.height = height();
      const {y, lines} = scale(area, high, micros, true, low);
      return {outside: lines, inside: names.map(([key]) => line(area, y, run.rates.step, chosen()[key], key)).reverse()};
    });
    stepTip(box, (i) => names.map(([key, name]) => [key, name, chosen()[key][i] === null ? "–" : micros(chosen()[key][i])]));
    return [figure("Latency quantiles", "successful operations", names, box), box];
  }

  function rate(chosen) {
    const names = [["ok", "ok", "succeeded"], ["fail", "failed", "failed"], ["info", "unknown", "unknown"]];
    // The last step may be cut short by the end of the run; a piece of less than half says nothing.
    const steps = run.rates.functions[0].ok.length, last = run.end - (steps - 1) * run.rates.step;
    const rateOf = (count, i) => (i < steps - 1 ? count / run.rates.step * 1e6 : last * 2 < run.rates.step ? null : count / last * 1e6);
    const perSecond = (value) => (value >= 10 || value === 0 ? number(Math.round(value)) : value.toFixed(1));
    const box = timed(view, run.faults, "Operations per second over time", (area) => {
      area.height = height();
      const high = Math.max(...names.flatMap(([key]) => chosen()[key].map(rateOf)), 1) * 1.08;
      const {y, lines} = scale(area, high, (value) => (value >= 1e4 ? value / 1e3 + "k" : value.toLocaleString("en")), false);
      return {outside: lines, inside: names.map(([key, kind]) => line(area, y, run.rates.step, chosen()[key].map(rateOf), kind)).reverse()};
    });
    stepTip(box, (i) => names.map(([key, kind, name]) => [kind, name, perSecond(rateOf(chosen()[key][i] || 0, i) || 0) + "/s"]));
    return [figure("Rate", "operations per second", OUTCOME_LEGEND, box), box];
  }

  function plots() {
    let chosen = run.rates.functions[0];
    if (!chosen || !run.rates.step) return [];  // a history of a few microseconds has no rate
    const [quantilesFigure, quantilesBox] = quantiles(() => chosen);
    const [rateFigure, rateBox] = rate(() => chosen);
    const buttons = run.rates.functions.map((f) => h("button", {type: "button", class: "chip plain", "aria-pressed": f === chosen, on: {click: () => {
      chosen = f;
      buttons.forEach((button, i) => button.setAttribute("aria-pressed", run.rates.functions[i] === f));
      quantilesBox.render();
      rateBox.render();
    }}}, f.name || "all functions"));
    return [section("Latency and rate", run.faults.length ? "shaded while a fault was active" : ""), rawLatency(),
      run.rates.functions.length > 2 ? h("div", {class: "tiles"}, buttons) : null, quantilesFigure, rateFigure];
  }

  // --- The history as a list ---
  function list() {
    const body = h("tbody", {}), shown = h("span", {class: "shown", "aria-live": "polite"});
    const more = h("button", {type: "button", class: "more", on: {click: () => { most += 500; update(); }}}, "Show more");
    const search = h("input", {type: "search", placeholder: "Search functions, keys, values, errors", "aria-label": "Search the history", on: {input: () => update()}});
    let most = 100;
    const texts = new Map();
    const textOf = (o) => {
      if (!texts.has(o)) texts.set(o, [KINDS[o.outcome], describe(o), o.error || "", whoOf(o)].join(" ").toLowerCase());
      return texts.get(o);
    };
    function update() {
      const words = search.value.trim().toLowerCase().split(/\s+/);
      const inView = operations.filter((o) => (o.until < 0 || o.until >= view.from) && o.from <= view.until && words.every((word) => textOf(o).includes(word)));
      shown.textContent = `${number(Math.min(most, inView.length))} of ${number(inView.length)}` + (view.isWhole() ? "" : " in this part of the run");
      more.hidden = inView.length <= most;
      body.replaceChildren(...inView.slice(0, most).map((o) => h("tr", {class: named.has(o.call) ? "is-named" : null, id: "call-" + o.call},
        h("td", {}, h("time", {}, instant(o.from, 100, {until: run.end}))), h("td", {class: "who"}, o.process),
        h("td", {}, h("code", {}, describe(o)), o.error ? h("div", {class: "muted"}, o.error) : null),
        h("td", {class: "kind " + KINDS[o.outcome]}, KINDS[o.outcome]), h("td", {}, h("time", {}, o.until < 0 ? "–" : micros(o.until - o.from))))));
    }
    view.onChange(update);
    update();
    return [section("History", columns.total > operations.length
      ? `${number(operations.length)} of ${number(columns.total)} operations: samples of the run, and all that a check refers to` : ""),
      h("div", {class: "filters"}, search, shown),
      h("div", {class: "history"}, h("table", {}, h("thead", {}, h("tr", {}, ["Called", "Process", "Operation", "Outcome", "Duration"].map((name) => h("th", {}, name)))), body)), more];
  }

  function timelineSection() {
    if (!operations.length) return null;
    const card = h("div", {class: "card", hidden: ""});
    const box = timeline(run, view, operations, named, (operation) => {
      card.hidden = false;
      card.replaceChildren(...operationCard(operation).filter(Boolean));
    });
    return [section("Timeline", "one row per client", "timeline"), legend([...OUTCOME_LEGEND, ...(named.size ? [["marked", "part of a violation"]] : [])]),
      h("figure", {class: "rows"}, box), card];
  }

  document.getElementById("page").replaceChildren(...[
    pageHeader(),
    verdict(), checkers(), hints(), operations.length ? tools() : null,
    named.size ? [timelineSection(), plots()] : [plots(), timelineSection()], list(),
    section("Details"), h("div", {class: "card"}, facts()),
    h("footer", {}, "Times are measured from the start of the run, by the cluster's clock.")].flat(Infinity).filter(Boolean));
  drawAll();
})();
