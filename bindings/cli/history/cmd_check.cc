// kubeproof history check HISTORY: whether a recorded history is as it should be, and if not, why.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <map>
#include <new>
#include <optional>
#include <vector>

#include "bindings/cli/history/memory_bound.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/files/bounded_read.h"
#include "fixtures/host/files/whole_file.h"
#include "properties/checkers/linearizable.h"
#include "properties/checkers/ties.h"
#include "properties/history/activity.h"
#include "properties/history/independent.h"
#include "properties/history/lint.h"
#include "properties/linearizability/drawing.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/history_claim.h"
#include "reports/runs/history_size.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

constexpr int kNotGiven = -1;

// Of a command that was told how much memory it may take.
struct Memory {
  explicit Memory(int mib) : bound(static_cast<size_t>(mib) << 20) {}
  MemoryBound bound;
  const char* taker = "the history alone takes";  // in words
};

struct CheckFlags {
  std::string file;
  std::string model;
  std::string checker;
  std::string html;
  std::string svg;
  std::string format;
  std::string search = "both";
  std::string convert;
  std::string output;
  std::string out;
  std::vector<std::string> only;  // keys
  bool dry_run = false;
  bool lint = false;
  bool independent = false;
  int steps = kNotGiven;
  int memory = kNotGiven;
  int events = reports::kMostEvents;
  Memory* limited = nullptr;  // where `memory` is given
  reports::RunRecord run;
};

// Of the search for an order, which only a model needs.
bool HasSearchFlags(const CheckFlags& flags) {
  const CheckFlags usual;
  return flags.steps != usual.steps || flags.search != usual.search || !flags.html.empty() || !flags.svg.empty();
}

Result<history::Recording> ReadAs(std::string_view text, std::string_view format_name) {
  if (format_name.empty()) return history::ReadRecording(text);
  Result<history::Format> format = history::ParseFormat(format_name);
  if (!format.ok()) return format.status();
  Result<std::vector<history::Event>> events = history::ReadHistory(text, *format);
  if (!events.ok()) return events.status();
  Result<history::Recording> recording = history::ReadHead(text);
  if (recording.ok()) recording->events = *std::move(events);
  return recording;
}

// Linearizability is local: it holds for a history if it holds for each of its objects.
Status KeepOnlyKeys(const CheckFlags& flags, std::vector<history::Event>& events) {
  const Result<linearizability::ModelKind> model = linearizability::FindModel(flags.model);
  if (!model.ok()) return model.status();
  if (!model->by_key)
    return {Code::kInvalidArgument, "--only: the model " + flags.model + " has one object for all keys"};
  const auto key_of = [](const history::Event& event) {
    return event.key.is_string() ? event.key.str() : api::ToJson(event.key);
  };
  // A completion may lack the key, and belongs to the last invocation of its process.
  std::map<int64_t, bool> is_kept;
  std::vector<history::Event> kept;
  for (history::Event& event : events) {
    if (event.process >= 0 && event.type == history::EventType::kInvoke)
      is_kept[event.process] = std::ranges::count(flags.only, key_of(event)) > 0;
    if (!is_kept.contains(event.process) || is_kept[event.process]) kept.push_back(std::move(event));
  }
  events = std::move(kept);
  for (const std::string& key : flags.only) {
    if (std::ranges::count(events, key, key_of) == 0)
      return {Code::kInvalidArgument, "--only: no operation has the key " + Quote(key)};
  }
  return Status::Ok();
}

Result<history::Recording> Read(const CheckFlags& flags) {
  if (Status size = reports::CheckHistorySize(flags.file, flags.events); !size.ok()) return size;
  Result<std::string> text = fixtures::ReadAtMost(flags.file, reports::LargestHistory(flags.events));
  if (!text.ok()) return text.status();
  if (text->empty()) return Status(Code::kInvalidArgument, flags.file + " is empty");
  Result<history::Recording> recording = ReadAs(*text, flags.format);
  Status status = recording.status();
  if (status.ok() && flags.independent) status = history::SplitTuples(recording->events);
  if (status.ok() && !flags.only.empty()) status = KeepOnlyKeys(flags, recording->events);
  if (!status.ok()) return Status(status.code(), flags.file + ": " + status.message());
  return recording;
}

std::string CheckNameOf(const CheckFlags& flags) {
  return flags.lint ? "lint" : flags.checker.empty() ? "linearizable:" + flags.model : flags.checker;
}

// `judgements` is empty if the history could not be read.
int ConcludeCheck(const CheckFlags& flags, const history::Recording& recording,
                  const std::vector<reports::Judgement>& judgements, reports::Claim claim) {
  if (flags.limited) flags.limited->taker = "writing the report takes";
  const bool has_page = !flags.out.empty() && !judgements.empty();
  const Status written = has_page ? reports::WriteRecordedRun(flags.out, recording, judgements) : Status();
  if (!written.ok()) {
    const int code = Complain("history check", written.message(), kEnvironment);
    if (claim.refutations.empty()) return code;
  }
  reports::RunRecord run = flags.run;
  run.server = recording.server;
  reports::AddOnlyResult(run,
                         {.id = "check/" + CheckNameOf(flags), .backend = recording.backend, .seed = recording.seed},
                         std::move(claim), flags.lint ? "test-mistake" : "invalid-history");
  return Conclude("history check", std::move(run),
                  {.directory = written.ok() ? flags.out : "",
                   .otherwise = DefaultDirectory::kNone,
                   .own = {.has_page = has_page},
                   .on_stderr = !flags.output.empty() || !flags.convert.empty()});
}

int Lint(const CheckFlags& flags) {
  Result<history::Recording> recording = Read(flags);
  if (!recording.ok()) return Complain("history check", recording.status().message(), kUsage);
  reports::Claim claim("the test that recorded the history has none of the known mistakes");
  const int64_t operations = history::ActivityOf(*recording).called;
  claim.Needs("operations were examined for mistakes",
              {.count = operations, .one = "operation was examined for mistakes"});
  std::vector<api::Value> mistakes;
  for (const history::Hint& hint : history::Lint(*recording)) {
    claim.Refute(hint.rule + ": " + hint.message);
    mistakes.push_back(api::Obj({{"rule", hint.rule}, {"message", hint.message}}));
  }
  if (flags.output == "json") {
    const api::Value all = api::Obj({{"operations", operations}, {"mistakes", api::Value::Array(std::move(mistakes))}});
    std::puts(api::ToPrettyJson(all).c_str());
  } else {
    if (mistakes.empty() && operations > 0) std::puts("no mistakes found in the test");
  }
  return ConcludeCheck(flags, *recording, {reports::JudgementOf("lint", claim)}, claim);
}

int Convert(const CheckFlags& flags) {
  Result<history::Format> format = history::ParseFormat(flags.convert);
  if (!format.ok()) return Complain("history check", format.status().message(), kUsage);
  Result<history::Recording> recording = Read(flags);
  if (!recording.ok()) return Complain("history check", recording.status().message(), kUsage);
  const Status writable = history::CheckWritable(recording->events, *format);
  if (!writable.ok()) return Complain("history check", flags.file + ": " + writable.message(), kUsage);
  std::fputs(history::WriteHistory(recording->events, *format).c_str(), stdout);
  return kNothingToJudge;
}

Result<linearizability::CheckOptions> OptionsOf(const CheckFlags& flags) {
  linearizability::CheckOptions options;
  if (flags.steps != kNotGiven) {
    if (flags.steps < 1) return Status(Code::kInvalidArgument, "--steps must be at least 1");
    options.budget.steps = static_cast<uint64_t>(flags.steps);
    options.budget.patience = 0;
  }
  // The rest is for what is said in the end.
  if (flags.limited) options.budget.bytes = flags.limited->bound.Renew() / 8 * 7;
  if (flags.search == "frontier") {
    options.method = linearizability::Method::kFrontier;
  } else if (flags.search == "depth-first") {
    options.method = linearizability::Method::kDepthFirst;
  } else if (flags.search != "both") {
    return Status(Code::kInvalidArgument, "--search must be both, frontier or depth-first");
  }
  return options;
}

Status Draw(const CheckFlags& flags, const linearizability::Report& report, const linearizability::ModelKind& kind,
            const std::vector<history::Event>& events) {
  if (!flags.html.empty()) {
    Status status = fixtures::WriteFile(flags.html, linearizability::DrawPage(report, kind, events));
    if (!status.ok()) return status;
  }
  if (flags.svg.empty()) return Status::Ok();
  for (const linearizability::ObjectVerdict& object : report.objects) {
    if (object.core) return fixtures::WriteFile(flags.svg, linearizability::DrawCore(object, kind));
  }
  return Status::Ok();
}

// --model M is --checker linearizable:M with options and drawings.
Result<checkers::Verdict> JudgeModel(const CheckFlags& flags, const std::vector<history::Event>& events) {
  Result<linearizability::ModelKind> kind = linearizability::FindModel(flags.model);
  if (!kind.ok()) return kind.status();
  Result<linearizability::CheckOptions> options = OptionsOf(flags);
  if (!options.ok()) return options.status();
  Result<std::vector<history::Operation>> operations = history::Pair(events);
  if (!operations.ok()) return operations.status();
  Result<linearizability::Report> report = linearizability::Check(*std::move(operations), *kind, *options);
  if (!report.ok()) return report.status();
  if (Status status = Draw(flags, *report, *kind, events); !status.ok()) return status;
  return checkers::ToVerdict(*report, *kind);
}

Result<checkers::Verdict> Judge(const CheckFlags& flags, const std::vector<history::Event>& events) {
  if (flags.limited) flags.limited->taker = "checking the history takes";
  if (flags.checker.empty()) return JudgeModel(flags, events);
  Result<std::unique_ptr<checkers::Checker>> checker = checkers::FindChecker(flags.checker);
  if (!checker.ok()) return checker.status();
  return (*checker)->Check(events);
}

// For those who judge tuples as if they were values, "" for all others.
std::string Hint(const CheckFlags& flags, const std::vector<history::Event>& events) {
  if (flags.independent || !history::HasTuples(events)) return "";
  return "the values look like tuples [KEY, VALUE] of many objects: use --independent";
}

int Check(const CheckFlags& flags) {
  Result<history::Recording> recording = Read(flags);
  if (!recording.ok()) return Complain("history check", recording.status().message(), kUsage);
  Result<checkers::Verdict> verdict = checkers::JudgeWithTies(
      recording->events, [&](const std::vector<history::Event>& events) { return Judge(flags, events); });
  const std::string hint = Hint(flags, recording->events);
  if (!verdict.ok()) {
    const std::string message = flags.file + ": " + verdict.status().message();
    return Complain("history check", message + (hint.empty() ? "" : "; " + hint), kUsage);
  }
  if (verdict->valid != checkers::Valid::kTrue && !hint.empty()) verdict->explanation += hint + "\n";
  if (verdict->valid == checkers::Valid::kUnknown && flags.limited) {
    verdict->explanation +=
        "--memory " + std::to_string(flags.memory) + " includes the program itself and the history\n";
  }
  if (flags.output == "json") {
    std::puts(api::ToPrettyJson(verdict->details.With("valid", checkers::ValidName(verdict->valid))).c_str());
  } else {
    std::fputs(verdict->explanation.c_str(), stdout);
  }
  reports::Claim claim = reports::HistoryClaim(*recording, *verdict);
  if (!flags.only.empty()) claim.Limit("--only selected the keys " + Join(flags.only, ", "));
  return ConcludeCheck(flags, *recording, reports::JudgementsOf(CheckNameOf(flags), *verdict, claim), claim);
}

int ShowCheck(const CheckFlags& flags) {
  const Result<history::Recording> recording = Read(flags);
  if (!recording.ok()) return Complain("history check", recording.status().message(), kUsage);
  Status known = flags.model.empty() ? Status() : linearizability::FindModel(flags.model).status();
  if (!flags.checker.empty()) known = checkers::FindChecker(flags.checker).status();
  if (!known.ok()) return Complain("history check", known.message(), kUsage);
  return PrintDryRun("check " + std::to_string(history::ActivityOf(*recording).called) + " operations of " +
                     flags.file + " with " + CheckNameOf(flags));
}

int LintCheckOrConvert(const CheckFlags& flags) {
  if (flags.dry_run && flags.convert.empty()) return ShowCheck(flags);
  if (flags.lint) return Lint(flags);
  return flags.convert.empty() ? Check(flags) : Convert(flags);
}

int RunWithin(CheckFlags flags) {
  if (flags.memory == kNotGiven) return LintCheckOrConvert(flags);
  if (flags.memory < 1) return Complain("history check", "--memory must be at least 1", kUsage);
  std::optional<Memory> memory(flags.memory);
  flags.limited = &*memory;
  const char* taker = "the program alone takes";
  try {
    if (memory->bound.Renew() > 0) return LintCheckOrConvert(flags);
  } catch (const std::bad_alloc&) {
    taker = memory->taker;
  }
  flags.limited = nullptr;
  memory.reset();
  const std::string reason = flags.file + ": " + taker + " more than --memory " + std::to_string(flags.memory) + " MiB";
  return ConcludeCheck(flags, {}, {}, reports::Claim("the history is valid").Doubt(reason));
}

Status CheckModeOf(const Flags& parser, const CheckFlags& flags) {
  if (parser.Given("only") && (flags.model.empty() || !flags.convert.empty()))
    return {Code::kInvalidArgument, "--only works only with --model"};
  if (flags.lint) {
    return parser.CheckMode({.name = "with --lint",
                             .uses = {"lint", "format", "independent", "memory", "events", "out", "o", "dry-run"},
                             .refuses = {"model", "checker", "convert"}});
  }
  if (!flags.convert.empty()) {
    return parser.CheckMode(
        {.name = "with --convert", .uses = {"convert", "format", "independent", "memory", "events"}});
  }
  if (flags.model.empty() == flags.checker.empty()) {
    return {Code::kInvalidArgument,
            "one of --model and --checker is required; `kubeproof history check -h` lists them"};
  }
  if (flags.checker.empty()) return {};
  if (HasSearchFlags(flags))
    return {Code::kInvalidArgument, "--steps, --search, --html and --svg work only with --model"};
  return parser.CheckExceptions({.name = "with --checker", .ignores = {"search", "steps"}});
}

}  // namespace

int RunCheck(int argc, char** argv) {
  CheckFlags flags{.run = BeginRun(CommandWords("history check", argc, argv))};
  Flags parser("history check");
  parser.Text("o", &flags.output);
  parser.Text("model", &flags.model);
  parser.Text("checker", &flags.checker);
  parser.Text("html", &flags.html);
  parser.Text("svg", &flags.svg);
  parser.Text("format", &flags.format);
  parser.Text("search", &flags.search);
  parser.Text("convert", &flags.convert);
  parser.Text("out", &flags.out);
  parser.List("only", &flags.only);
  parser.Boolean("dry-run", &flags.dry_run);
  parser.Boolean("lint", &flags.lint);
  parser.Boolean("independent", &flags.independent);
  parser.Integer("steps", &flags.steps);
  parser.Integer("memory", &flags.memory);
  parser.Integer("events", &flags.events);
  std::vector<char*> rest = {argv[0]};
  for (int i = 1; i < argc; ++i) {
    const std::string_view word = argv[i];
    if (flags.file.empty() && (word == "-" || !word.starts_with("-"))) {
      flags.file = word == "-" ? "/dev/stdin" : word;
      continue;
    }
    rest.push_back(argv[i]);
    if (parser.TakesValue(word) && i + 1 < argc) rest.push_back(argv[++i]);
  }
  Status status = parser.Parse(static_cast<int>(rest.size()), rest.data());
  if (!status.ok()) return Complain("history check", status.message(), kUsage);
  constexpr std::string_view kLinearizable = "linearizable:";
  if (flags.model.empty() && flags.checker.starts_with(kLinearizable)) {
    flags.model = std::exchange(flags.checker, "").substr(kLinearizable.size());
  }
  if (!flags.output.empty() && flags.output != "json") return Complain("history check", "-o must be json", kUsage);
  if (flags.file.empty())
    return Complain("history check", "missing history file; see kubeproof history check -h", kUsage);
  if (Status mode = CheckModeOf(parser, flags); !mode.ok()) return Complain("history check", mode.message(), kUsage);
  for (const std::string& drawing : {flags.html, flags.svg}) {
    if (std::error_code absent; std::filesystem::equivalent(drawing, flags.file, absent))
      return Complain("history check", "the drawing would replace the history " + flags.file, kUsage);
  }
  if (!flags.convert.empty()) flags.out.clear();
  return RunWithin(std::move(flags));
}

}  // namespace kp::cli
