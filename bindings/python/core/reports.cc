// The record of a run of Python tests, written as that of `kubeproof conform`, and recorded histories as those of
// `kubeproof history record`.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/history.h"
#include "bindings/python/core/method.h"
#include "conformance/note.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/host/secrets/private_text.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/base/strings.h"
#include "reports/render.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/own_directory.h"
#include "reports/runs/run_folder.h"

namespace kp::python {
namespace {

// A record with nothing but the catalogue's note on this behaviour; "" when it has none.
api::Value CatalogueNote(Session&, const std::string& id) {
  const conformance::Catalogue& catalogue = conformance::BuiltinCatalogue();
  const auto entry = catalogue.entries.find(id);
  if (entry == catalogue.entries.end()) return "";
  reports::RunRecord run;
  run.behaviours.push_back(conformance::NoteOf(entry->second, catalogue));
  return reports::RenderJson(run);
}

std::vector<std::string> WordsOf(const api::Value& list) {
  std::vector<std::string> words;
  for (const api::Value& word : list.items()) words.push_back(word.str());
  return words;
}

api::Value HideSecrets(Session&, const api::Value& objects, const api::Value& arguments) {
  fixtures::HideSecretsIn(objects);
  fixtures::HideMarkedCredentialsIn(Join(WordsOf(arguments), " "));
  return nullptr;
}

api::Value RedactedText(Session&, const std::string& text) { return fixtures::RedactedExcerpt(text); }

api::Value WithoutValues(Session&, const api::Value& command) {
  const std::vector<std::string> words = fixtures::CommandWithoutValues(WordsOf(command));
  return api::Value::Array({words.begin(), words.end()});
}

api::Value KeepPrivate(Session&, const std::string& name, const std::string& text) {
  return fixtures::PrivateText(text).Reference(name);
}

// For a session of pytest. `json` has the tool and the start time.
api::Value TakeDirectory(Session&, const std::string& wanted, const std::string& json) {
  reports::SetOwnCommand({"python"});
  Must(reports::TakeDirectory({.named = wanted, .latest = reports::kLatestOfPython}, Must(reports::ParseJson(json))));
  return nullptr;
}

// Without a reason, the session had nothing to report.
api::Value LeaveDirectory(Session&, const std::string& reason) {
  reason.empty() ? reports::AbandonDirectory() : reports::LeaveDirectory(reason);
  return nullptr;
}

// The folder.
api::Value WriteRun(Session&, const std::string& wanted, const std::string& json) {
  const reports::RunRecord run = Must(reports::ParseJson(json));
  reports::SetOwnCommand({"python"});
  const std::string folder = Must(reports::MakeRunFolder(wanted, run.started, reports::kLatestOfPython));
  Must(reports::WriteRun(folder, run));
  return folder;
}

// Adds the other report files to the directory of a history, which has its own page.
api::Value WriteResults(Session&, const std::string& folder, const std::string& json) {
  Must(reports::WriteRun(folder, Must(reports::ParseJson(json)), {.has_page = true}));
  return nullptr;
}

// `about` has the fields of history::Recording without its events. `valid` is null for unknown.
api::Value WriteHistory(Session&, const std::string& folder, const api::Value& about,
                        const std::shared_ptr<History>& history, const std::string& checker, const api::Value& valid,
                        const api::Value& details, const std::string& explanation) {
  using checkers::Valid;
  reports::SetOwnCommand({"python"});
  history::Recording recording = Must(history::FromHead(about));
  recording.events = history->events;
  const Valid known = valid.is_null() ? Valid::kUnknown : valid.AsBool() ? Valid::kTrue : Valid::kFalse;
  const checkers::Verdict verdict{known, details, explanation};
  Must(reports::WriteRecordedRun(folder, recording, {reports::JudgementOf(checker, verdict)}));
  return nullptr;
}

}  // namespace

void AddReports(Methods& methods) {
  methods["catalogue_note"] = MethodOf(CatalogueNote);
  methods["hide_secrets"] = MethodOf(HideSecrets);
  methods["keep_private"] = MethodOf(KeepPrivate);
  methods["without_values"] = MethodOf(WithoutValues);
  methods["redacted"] = MethodOf(RedactedText);
  methods["take_directory"] = MethodOf(TakeDirectory);
  methods["leave_directory"] = MethodOf(LeaveDirectory);
  methods["write_run"] = MethodOf(WriteRun);
  methods["write_results"] = MethodOf(WriteResults);
  methods["write_history"] = MethodOf(WriteHistory);
}

}  // namespace kp::python
