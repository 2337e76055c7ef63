// Rules in CEL: the processor time of one evaluation, beside that of cel-go, which Kubernetes evaluates them with.
#include <fstream>
#include <sstream>

#include "bindings/tools/bench/bench.h"
#include "fixtures/backends/processes/process_child.h"
#include "reference/api/codecs/json.h"
#include "reference/cel/program.h"
#include "reference/containers/kernel/files.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {

// The sources of cel_go.
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedCelPeer();

namespace {

using api::Obj;
using api::Value;
using fixtures::ChildProcess;

// As rules of CustomResourceDefinitions are written; all are true of Variables().
constexpr const char* kExpressions[] = {
    "self.replicas <= self.maxReplicas",
    "!has(oldSelf.storage) || self.storage == oldSelf.storage",
    "self.name.startsWith('web-') && self.name.size() < 64",
    "self.mode in ['Active', 'Passive', 'Standby']",
    "self.ports.all(p, p.port > 0 && p.port < 65536)",
    "self.ports.map(p, p.name).exists(name, name == 'port-9')",
    "self.image.matches('^[a-z0-9./-]+:[0-9.]+$')",
};

Value Self() {
  std::vector<Value> ports;
  for (int i = 0; i < 10; ++i) {
    ports.push_back(Obj({{"name", "port-" + std::to_string(i)}, {"port", 8000 + i}, {"protocol", "TCP"}}));
  }
  return Obj({{"replicas", 3},
              {"maxReplicas", 10},
              {"name", "web-frontend"},
              {"storage", "fast"},
              {"mode", "Standby"},
              {"image", "registry.example.com/team/web:1.25.3"},
              {"ports", Value::Array(std::move(ports))}});
}

Value Variables() { return Obj({{"self", Self()}, {"oldSelf", Self()}}); }

// Microseconds.
Result<double> CostOf(const std::string& expression, double seconds) {
  constexpr int kBatch = 1000;
  cel::Environment environment;
  cel::Variables variables;
  const Value given = Variables();
  for (const api::Member& variable : given.members()) {
    environment.variables[std::string(variable.key.text())] = cel::Type();
    variables[std::string(variable.key.text())] = cel::Value::FromJson(variable.value);
  }
  const Result<cel::Program> program = cel::Program::Compile(expression, environment);
  if (!program.ok()) return program.status();
  int evaluations = 0;
  const double begin = CpuSeconds();
  double used = 0;
  while (used < seconds) {
    for (int i = 0; i < kBatch; ++i) {
      const cel::Value value = program->Evaluate(variables).value;
      if (!value.IsTrue()) return Status(Code::kInternal, expression + ": " + value.ToString());
    }
    evaluations += kBatch;
    used = CpuSeconds() - begin;
  }
  return 1e6 * used / evaluations;
}

// The program of cel_go, built in a folder.
class Peer {
 public:
  explicit Peer(std::string folder) : folder_(std::move(folder)), env_({.name = "bench"}) {}

  Status Build(double seconds) {
    for (const auto& [path, text] : EmbeddedCelPeer()) {
      const std::string name(path.substr(path.rfind('/') + 1));
      if (Status written = containers::WriteFile(folder_ + "/" + name, text); !written.ok()) return written;
    }
    std::vector<Value> expressions(std::begin(kExpressions), std::end(kExpressions));
    const Value load =
        Obj({{"variables", Variables()}, {"expressions", Value::Array(std::move(expressions))}, {"seconds", seconds}});
    if (Status written = containers::WriteFile(folder_ + "/load.json", api::ToJson(load)); !written.ok())
      return written;
    return Run("go build -o cel-go .").status();
  }

  // By expression.
  Result<std::vector<double>> Measure() {
    const Result<std::string> said = Run("./cel-go load.json");
    if (!said.ok()) return said.status();
    std::vector<double> costs;
    std::istringstream lines(*said);
    for (double cost = 0; lines >> cost;) costs.push_back(cost);
    if (costs.size() != std::size(kExpressions)) return Status(Code::kInternal, *said);
    return costs;
  }

 private:
  // What the command prints.
  Result<std::string> Run(const std::string& command) {
    const std::string output = folder_ + "/output";
    std::ofstream(output, std::ios::trunc).close();
    auto child = ChildProcess::Start("/bin/sh", {"-c", "cd " + folder_ + " && " + command}, {.output_file = output});
    if (!child.ok()) return child.status();
    const Time deadline = env_.Now() + kPatience;
    while ((*child)->Running() && env_.Now() < deadline) env_.RunFor(5ms);
    std::ostringstream text;
    text << std::ifstream(output).rdbuf();
    if ((*child)->Running()) return Status(Code::kDeadlineExceeded, command + " does not end");
    if ((*child)->ExitCode() != 0) return Status(Code::kUnavailable, command + ": " + text.str());
    return text.str();
  }

  static constexpr Duration kPatience = 600s;

  const std::string folder_;
  runtime::posix::PosixEnv env_;
};

Status MeasureAll(const BenchOptions& options, const std::string& folder, Measures& measures) {
  const double seconds = options.quick ? 0.001 : 0.2;
  Peer peer(folder);
  const Status built = peer.Build(seconds);
  if (!built.ok()) std::fprintf(stderr, "cel-go: not run: %s\n", built.message().c_str());
  for (const char* expression : kExpressions) measures.push_back({expression, "us"});
  for (int i = 0; i < options.rounds; ++i) {
    for (Measure& measure : measures) {
      const Result<double> cost = CostOf(measure.what, seconds);
      if (!cost.ok()) return cost.status();
      measure.rounds.push_back(*cost);
    }
    if (!built.ok()) continue;
    const Result<std::vector<double>> theirs = peer.Measure();
    if (!theirs.ok()) return theirs.status();
    for (size_t each = 0; each < measures.size(); ++each) measures[each].peer.push_back((*theirs)[each]);
  }
  return Status::Ok();
}

}  // namespace

Result<Measures> BenchCel(const BenchOptions& options) {
  Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-bench-");
  if (!folder.ok()) return folder.status();
  Measures measures;
  const Status status = MeasureAll(options, *folder, measures);
  fixtures::RemoveTemporaryFolder(*folder);
  if (!status.ok()) return status;
  return measures;
}

}  // namespace kp::cli
