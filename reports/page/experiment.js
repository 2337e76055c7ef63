// The page of one experiment or upgrade test. Its data is a results.json with one result for each seed.
(() => {
  const run = JSON.parse(document.getElementById("run").textContent);
  const result = run.results.find((each) => each.outcome !== "pass") || run.results[0];
  const note = run.behaviours[0] || {};
  const name = result.id.slice("chaos/".length);
  const isUpgrade = run.command.startsWith("kubeproof upgrade");
  const VERDICTS = {pass: "passed", fail: "failed", inconclusive: "is inconclusive", "expected-failure": "had only accepted findings"};
  const verdictText = VERDICTS[result.outcome] + (run.results.length > 1 ? ` with ${run.results.length} seeds` : "");

  // text of: CEL, whose error alone earlier releases recorded
  function missingCount() {
    const found = result.message.match(/status\.(\w+Replicas|replicas|number\w+|active|succeeded|failed)\b.*no such key: \1\b/);
    return found && h("p", {class: "explanation"},
      `Kubernetes omits a count from the status when it is 0, so "no such key" usually means that ${found[1]} was 0.`);
  }

  // Earlier releases recorded the experiment's name in place of its file.
  function replayCommand() {
    const namesNoFile = result.recipe.includes(` chaos run ${name} `) && !run.command.split(" ").includes(name);
    return namesNoFile ? run.command : result.recipe;
  }

  function cause() {
    if (!result.message) return null;
    const [first, ...rest] = result.message.split("\n");
    const label = {pass: "Note", fail: "Cause"}[result.outcome] || "Reason";
    return h("div", {class: "cause"}, h("b", {}, label), h("p", {}, first), missingCount(),
      rest.join("").trim() ? h("pre", {}, rest.join("\n")) : null);
  }

  function verdict() {
    const where = [isUpgrade ? "Upgrade test" : "Chaos experiment", result.backend + " backend", "seed " + result.seed, startedText(run.started)];
    return h("section", {class: "verdict experiment " + result.outcome}, mutantStamp(run.mutant),
      h("div", {class: "eyebrow"}, where.join(" · ")),
      h("h1", {}, name + " ", h("b", {}, verdictText)),
      note.given ? h("p", {class: "lead"}, note.given) : null,
      cause(), replayBox(replayCommand()));
  }

  function timelineCard() {
    const note = run.results.length > 1 ? `of the first seed, ${result.seed}` : "";
    return [section("Timeline", note), h("div", {class: "panel", id: "timeline"}, result.timeline.length
      ? experimentTimeline(result) : h("p", {class: "muted"}, "The run ended before any fault was injected."))];
  }

  document.title = `${name} ${verdictText} · kubeproof`;
  document.getElementById("page").replaceChildren(...[
    pageHeader(), verdict(), timelineCard(),
    result.steps.length ? [section("Steps"), h("div", {class: "panel"}, stepList(result, logTone))] : null,
    section("Details"),
    h("div", {class: "panel details"},
      h("dl", {class: "facts"}, fact(isUpgrade ? "Upgrade" : "Faults", note.when, "wide"), fact("Steady state", note.then, "wide")), runFacts(run)),
    result.timeline.length ? h("details", {class: "panel folded"}, h("summary", {}, `All ${plural(result.timeline.length, "event")} of the timeline`),
      eventTable(result.timeline)) : null,
    h("footer", {}, `Times are measured from the start of the run, by the cluster's clock. The run took ${time(run.duration_ms)} of wall-clock time.`),
  ].flat(Infinity).filter(Boolean));
})();
