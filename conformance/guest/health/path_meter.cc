#include "conformance/guest/health/path_meter.h"

#include <algorithm>
#include <map>

#include "conformance/guest/health/evidence.h"
#include "conformance/guest/health/node_pods.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Value;
using Paths = std::vector<NetworkPath*>;

// Many clients at once could overflow the queue of a DNS server, and each command costs a node a process.
constexpr size_t kCommandsAtOnce = 12;
constexpr Duration kCommandBudget = 30s;
constexpr Duration kProxyBudget = 6s;
constexpr int kPlainAttempts = 16;

enum class Purpose : unsigned char { kEstablish, kMeasure };

// The paths that one request tries.
struct Batch {
  enum class Way : unsigned char { kMeasure, kPlain, kProxy };

  Way way;
  Paths paths;
  Time deadline = {};
  fixtures::Pending<Response> result = {};
};

int AttemptsOf(const NetworkPath& path, Purpose purpose) {
  if (purpose == Purpose::kEstablish) return 1;
  // A rare loss needs more attempts to recur. Other people's servers get no more.
  return path.rounds.empty() || path.route.component == "egress" ? path.attempts : 4 * path.attempts;
}

int PlainAttemptsOf(const NetworkPath& path, Purpose purpose) {
  return path.request.kind == "connect" ? 1 : std::min(AttemptsOf(path, purpose), kPlainAttempts);
}

std::vector<std::string> PlainCommand(const Examination& exam, const NetworkPath& path, Purpose purpose) {
  const PathRequest& request = path.request;
  const std::string port = std::to_string(request.port);
  // Not every build of busybox has -z.
  if (request.kind == "connect") return {"sh", "-c", "nc -w 3 " + request.host + " " + port + " < /dev/null"};
  const std::string host = request.host.find(':') == std::string::npos ? request.host : "[" + request.host + "]";
  std::vector<std::string> args = {
      "get", host + ":" + port + "/" + (request.kind == "large" ? "?" + std::string(kMoreThanOnePacket, 'x') : "")};
  if (const int attempts = PlainAttemptsOf(path, purpose); attempts > 1)
    args.insert(args.begin(), {"repeat", std::to_string(attempts)});
  return ImageCommand(exam, args);
}

void Start(Examination& exam, Batch& batch, Purpose purpose) {
  const NetworkPath& first = *batch.paths.front();
  client::KubeClient& client = exam.cluster().client();
  batch.deadline = exam.Now() + (batch.way == Batch::Way::kProxy ? kProxyBudget : kCommandBudget);
  if (batch.way == Batch::Way::kProxy) {
    return StartCall(client, {.target = exam.site().PathOf(client::kPods, NameOf(first.source) + ":80") + "/proxy/"},
                     batch.result);
  }
  if (batch.way == Batch::Way::kPlain)
    return client::Exec(client, CommandIn(first.source, PlainCommand(exam, first, purpose)), batch.result);
  std::vector<std::string> command = {"testpod", "measure",
                                      purpose == Purpose::kEstablish ? "--timeout=3" : "--timeout=4"};
  for (const NetworkPath* path : batch.paths) {
    const PathRequest& request = path->request;
    command.push_back(Join({request.kind, std::to_string(AttemptsOf(*path, purpose)), request.host,
                            std::to_string(request.port), request.text},
                           " "));
  }
  client::Exec(client, CommandIn(first.source, command), batch.result);
}

Tally PlainTally(const Value& ran, const NetworkPath& path, Purpose purpose) {
  const int attempts = PlainAttemptsOf(path, purpose);
  const int64_t code = ran["exitCode"].AsInt();
  const int answers =
      code == 0 ? attempts : static_cast<int>(std::ranges::count(Split(ran["output"].AsString(), '\n'), "200"));
  const std::string error = Condense(Split(ran["errors"].AsString(), '\n').front());
  return Tally{attempts, answers, attempts - answers, error.empty() ? "no response arrived" : error};
}

std::optional<Tally> TallyIn(const Batch& batch, size_t number, Purpose purpose, std::string& obstacle) {
  const Response result =
      batch.result.result().value_or(client::Unreachable({Code::kDeadlineExceeded, "no response arrived"}));
  if (batch.way == Batch::Way::kProxy &&
      (result.ok() || result.error().code() >= 500 || client::IsUnreachable(result.error()))) {
    return result.ok() ? Tally{1, 1} : Tally{1, 0, 1, RootCause(result.error().message())};
  }
  if (!result.ok()) {
    obstacle = WithoutObjectName(result.error().message());
    return std::nullopt;
  }
  if (batch.way == Batch::Way::kPlain) return PlainTally(*result, *batch.paths[number], purpose);
  const Tally tally = TallyOf((*result)["output"].AsString(), number, *batch.paths[number]);
  if (tally.attempts == 0)
    obstacle = "the command ended with the exit code " + std::to_string((*result)["exitCode"].AsInt());
  return tally.attempts == 0 ? std::nullopt : std::optional(tally);
}

std::vector<Batch> BatchesOf(const Visits& visits, const Paths& paths) {
  std::vector<Batch> batches;
  std::map<std::string, size_t> shared;  // by pod
  for (NetworkPath* path : paths) {
    if (path->from.empty()) {
      batches.push_back({Batch::Way::kProxy, {path}});
    } else if (std::ranges::find(visits.all, path->from, &Visit::name)->tools == Tools::kPlain) {
      batches.push_back({Batch::Way::kPlain, {path}});
    } else {
      // The lookup of an outside name may block the command for long.
      const std::string key = NameOf(path->source) + (path->route.component == "egress" ? path->request.host : "");
      const auto [entry, is_new] = shared.emplace(key, batches.size());
      (is_new ? batches.emplace_back(Batch{Batch::Way::kMeasure, {}}) : batches[entry->second]).paths.push_back(path);
    }
  }
  return batches;
}

// Calls `take` for each path. Without a tally, it gets the reason why the path could not be tried.
void TryPaths(Examination& exam, const Visits& visits, const Paths& paths, Purpose purpose,
              const std::function<void(NetworkPath&, const std::optional<Tally>&, const std::string&)>& take) {
  std::vector<Batch> batches = BatchesOf(visits, paths);
  const auto open = [&] {
    return static_cast<size_t>(std::ranges::count_if(
        batches, [&](const Batch& batch) { return !batch.result.result() && exam.Now() < batch.deadline; }));
  };
  const auto await_fewer_than = [&](size_t count) {
    while (!exam.cluster().Pump([&] { return open() < count; }, 500ms) && !exam.options().interrupted()) {
    }
  };
  for (Batch& batch : batches) {
    await_fewer_than(kCommandsAtOnce);
    if (!exam.options().interrupted()) Start(exam, batch, purpose);
  }
  await_fewer_than(1);
  for (const Batch& batch : batches) {
    for (size_t i = 0; i < batch.paths.size(); ++i) {
      std::string obstacle;
      const std::optional<Tally> tally = TallyIn(batch, i, purpose, obstacle);
      take(*batch.paths[i], tally, obstacle);
    }
  }
}

Paths Select(std::vector<NetworkPath>& paths, const std::function<bool(const NetworkPath&)>& holds) {
  Paths selected;
  for (NetworkPath& path : paths) {
    if (holds(path)) selected.push_back(&path);
  }
  return selected;
}

}  // namespace

bool IsPlain(const PathRequest& request) {
  return request.kind == "http" || request.kind == "large" || request.kind == "connect";
}

// text of: the test image
Tally TallyOf(std::string_view output, size_t number, const NetworkPath& path) {
  Tally tally;
  int most = 0;
  for (std::string_view line : Split(output, '\n')) {
    if (!ConsumePrefix(line, std::to_string(number) + " ") || line.find(' ') + 1 >= line.size()) continue;
    const int64_t count = ParseInt(line.substr(0, line.find(' '))).value_or(0);
    const char sign = line[line.find(' ') + 1];
    const std::string text(line.substr(line.find(' ') + 2));
    if (sign == '@') {
      tally.median = std::chrono::microseconds(count);
      continue;
    }
    const bool is_any = !text.starts_with("HTTP 5") &&
                        (!path.request.kind.starts_with("dns") || text.find_first_of(".:") != std::string::npos);
    const bool is_right = sign != '!' && (path.answers.empty() ? is_any : path.answers.contains(text));
    tally.attempts += static_cast<int>(count);
    tally.answers += is_right ? static_cast<int>(count) : 0;
    if (is_right && sign == '=') continue;
    tally.failures += static_cast<int>(count);
    tally.has_wrong_answer = tally.has_wrong_answer || (sign != '!' && !is_right);
    if (count <= most) continue;
    most = static_cast<int>(count);
    tally.error = sign == '!' ? text : is_right ? "the first SYN was lost" : "the answer is " + text;
  }
  return tally;
}

void EstablishPaths(Examination& exam, const Visits& visits, std::vector<NetworkPath>& paths) {
  std::map<const NetworkPath*, int> tries;
  std::map<const NetworkPath*, std::string> obstacles;
  Time progress = exam.Now();
  const auto is_awaited = [&](const NetworkPath& path) {
    const auto works_alike = [&](const NetworkPath& other) {
      return other.has_worked && other.route.title == path.route.title;
    };
    const bool is_needed = path.route.need == Route::Need::kRequired ||
                           (path.route.need == Route::Need::kUniform &&
                            (path.has_wrong_answer || std::ranges::any_of(paths, works_alike)));
    const bool is_refused = path.from.empty() && obstacles.contains(&path);
    return !path.has_worked && is_needed && !is_refused;
  };
  // The other paths get one more round after the needed ones, for which a new Service may have been too new.
  int spare_rounds = 1;
  const auto is_open = [](const NetworkPath& path) { return !path.has_worked; };
  for (Paths open = Select(paths, is_open); !open.empty() && !exam.options().interrupted();
       open = Select(paths, is_open)) {
    const bool is_last = exam.Now() - progress >= exam.patience();
    TryPaths(exam, visits, open, Purpose::kEstablish,
             [&](NetworkPath& path, const std::optional<Tally>& tally, const std::string& obstacle) {
               ++tries[&path];
               obstacles.erase(&path);
               if (!tally) return void(obstacles[&path] = obstacle);
               path.has_worked = tally->answers > 0;
               path.error = tally->error;
               path.has_wrong_answer = tally->has_wrong_answer;
               if (path.has_worked && tries[&path] > 1) progress = std::max(progress, exam.Now() - exam.patience() / 2);
             });
    if (is_last || (std::ranges::none_of(paths, is_awaited) && spare_rounds-- == 0)) break;
    if (std::ranges::any_of(paths, is_awaited)) exam.Sleep(500ms);
  }
  for (NetworkPath& path : paths) {
    path.is_untried = obstacles.contains(&path);
    if (!path.is_untried) continue;
    const auto visit = std::ranges::find(visits.all, path.from, &Visit::name);
    if (path.from.empty()) {
      exam.LeaveOut(Weight::kFurther, path.route.title, obstacles[&path]);
    } else {
      exam.LeaveOut(visit->weight(), "the network of " + path.from, obstacles[&path]);
    }
  }
}

void MeasurePaths(Examination& exam, const Visits& visits, std::vector<NetworkPath>& paths) {
  for (size_t round = 0; round < NetworkPath::kLossyRounds && !exam.options().interrupted(); ++round) {
    const Paths open = Select(paths, [&](const NetworkPath& path) {
      return path.has_worked && path.attempts > 0 && path.rounds.size() == round &&
             (round == 0 || path.rounds.back().failures > 0);
    });
    if (open.empty()) return;
    if (round > 0) exam.Sleep(2s);
    TryPaths(exam, visits, open, Purpose::kMeasure,
             [](NetworkPath& path, const std::optional<Tally>& tally, const std::string&) {
               if (tally) path.rounds.push_back(*tally);
             });
  }
}

}  // namespace kp::conformance::health
