// What all pages are made with.
"use strict";

// h("p", {class: "x"}, "text", child): text is always text, never markup.
function h(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes || {})) {
    if (name === "on") for (const [event, f] of Object.entries(value)) element.addEventListener(event, f);
    else if (value !== undefined && value !== null) element.setAttribute(name, value);
  }
  element.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== ""));
  return element;
}

function time(ms) {
  if (ms < 1) return ms === 0 ? "0" : ms.toFixed(2) + " ms";
  if (ms < 1000) return Math.round(ms) + " ms";
  if (ms < 60000) return (ms / 1000).toFixed(ms < 10000 ? 2 : 1) + " s";
  const minutes = Math.floor(ms / 60000);
  return minutes + " min " + Math.round((ms % 60000) / 1000) + " s";
}

const plural = (n, word) => n + " " + word + (n === 1 ? "" : "s");

const fact = (name, value, kind) => value ? h("div", {class: kind}, h("dt", {}, name), h("dd", {}, value)) : null;

function theme() {
  const root = document.documentElement;
  const dark = matchMedia("(prefers-color-scheme: dark)").matches;
  root.dataset.theme = dark ? "dark" : "light";
  const button = h("button", {class: "theme", type: "button", on: {click: () => {
    root.dataset.theme = root.dataset.theme === "dark" ? "light" : "dark";
    label();
  }}});
  const label = () => { button.textContent = root.dataset.theme === "dark" ? "Light" : "Dark"; };
  label();
  return button;
}

function mark() {
  const box = h("span", {class: "mark"});
  box.innerHTML = '<svg viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="2" stroke-linejoin="round" ' +
    'stroke-linecap="round" aria-hidden="true"><path d="M12 2 21 7v10l-9 5-9-5V7z"/><path d="m8 12 3 3 5-6"/></svg>';
  return box;
}

const pageHeader = () => h("header", {class: "top"}, mark(), h("span", {class: "brand"}, "kubeproof"), theme());

const section = (title, note, id) => h("div", {class: "section", id}, h("h2", {}, title), note ? h("span", {class: "muted"}, note) : null);

const legend = (entries) => h("div", {class: "legend"}, entries.map(([kind, name]) => h("span", {}, h("i", {class: kind}), name)));

const startedText = (started) => (started ? started.slice(0, 19).replace("T", " ") + " UTC" : "");

const mutantStamp = (mutant) => (mutant ? h("div", {class: "stamp"}, "The deliberate bug (mutant) ", h("code", {}, mutant),
  " was enabled. This run checks that the tests detect it.") : null);

// A command line with a button that copies it.
function replayBox(command) {
  const button = h("button", {type: "button", on: {click: () => {
    const done = () => { button.textContent = "Copied"; };
    const byHand = () => getSelection().selectAllChildren(button.previousSibling);
    if (navigator.clipboard) navigator.clipboard.writeText(command).then(done, byHand); else byHand();
  }}}, "Copy");
  return h("div", {class: "recipe"}, h("span", {class: "muted"}, "Replay"), h("code", {}, command), button);
}

const OUTCOMES = ["fail", "inconclusive", "expected-failure", "pass", "not-applicable", "skipped"];
const SIGNS = {"pass": "✓", "fail": "✕", "inconclusive": "?", "expected-failure": "!", "not-applicable": "–", "skipped": "·"};
const outcomeText = (outcome) => outcome.replace("-", " ");
const outcomeSign = (outcome) => h("span", {class: "sign " + outcome, title: outcomeText(outcome)}, SIGNS[outcome]);

// Stored results have no fields for these facts, so the pages recognize them by words. The words choose only a mark, a
// colour, a heading or the length of an axis. .ci/tidy_test.py checks that the product still writes each of them.
const STORED_WORDS = {
  "warning": [": failed for ", "had no effect", "could not be evaluated", "was not injected", "did not go as planned",
    "waiting for ", "still terminating: "],
  "steadyState": ["the steady state holds"],
  "cleanUp": ["nothing is left of", "the faults are reverted", "still terminating: ", "left behind: "],
  "operations": [" operations"],
  "unknownOutcome": ["with an unknown outcome"],
  "p99": [", p99 "],
  "violation": ["not linearizable", "not sequential", "not causal"]
};
const says = (text, fact) => STORED_WORDS[fact].find((words) => text.includes(words));
