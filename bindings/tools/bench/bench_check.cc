// How fast histories are judged. What Porcupine 1.x does with the same kinds stands in the table; it is no peer
// that runs here, so no ratio is claimed.
#include <algorithm>

#include "bindings/tools/bench/bench.h"
#include "properties/checkers/checker.h"
#include "properties/checkers/transactions/random_transactions.h"
#include "properties/linearizability/check.h"
#include "properties/linearizability/subjects.h"
#include "reference/base/check.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {
namespace {

using history::Operation;
using linearizability::Answer;
using linearizability::CheckOptions;
using linearizability::ModelKind;

struct Row {
  const char* what;
  const char* model;
  size_t operations;
  size_t clients;
  double crashed;
  enum Fault : unsigned char { kGood, kStale, kUnwritten } fault;
  size_t histories = 1;
};

constexpr Row kRows[] = {
    {"100 register histories of 150 operations", "register", 150, 5, 0.05, Row::kGood, 100},
    {"register, 10k operations", "register", 10'000, 10, 0, Row::kGood},
    {"register, 10k operations, a read of nothing", "register", 10'000, 10, 0, Row::kUnwritten},
    {"register, 100k operations, 1% crashed", "register", 100'000, 10, 0.01, Row::kGood},
    {"register, 100k, 1% crashed, a read of nothing", "register", 100'000, 10, 0.01, Row::kUnwritten},
    {"kv, 10k operations", "kv", 10'000, 10, 0, Row::kGood},
    {"kv, 10k operations, a stale read", "kv", 10'000, 10, 0, Row::kStale},
    {"fifo queue, 10k operations", "fifo-queue", 10'000, 10, 0, Row::kGood},
    {"fifo queue, 100k operations", "fifo-queue", 100'000, 10, 0, Row::kGood},
    {"append list, 10k operations, 1% crashed", "append-list", 10'000, 10, 0.01, Row::kGood},
    {"50 clients on a register, 1k operations", "register", 1'000, 50, 0, Row::kGood},
    {"50 clients on one, 1k, a read of nothing", "register", 1'000, 50, 0, Row::kUnwritten},
};

std::vector<Operation> Draw(const Row& row, uint64_t seed) {
  std::unique_ptr<linearizability::Subject> subject =
      linearizability::MakeSubject(row.model, {.values = 5, .unique = std::string_view(row.model) != "register"});
  return linearizability::RandomHistory(
      *subject, {.operations = row.operations, .clients = row.clients, .crashed = row.crashed, .falsified = 0},
      Random(seed));
}

// One result late in the history is replaced, such that nothing explains it: by an earlier one, or by what nobody
// wrote.
void Spoil(std::vector<Operation>& operations, const ModelKind& kind, Row::Fault fault) {
  for (size_t i = operations.size() * 3 / 4; i < operations.size(); ++i) {
    Operation& operation = operations[i];
    if (operation.outcome != history::EventType::kOk || !operation.input.is_null()) continue;
    const api::Value truth = operation.output;
    for (size_t back = 1; back < 60; ++back) {
      const Operation& earlier = operations[i - back];
      if (earlier.function != operation.function || earlier.output == truth) continue;
      operation.output = fault == Row::kUnwritten ? api::Value(-1) : earlier.output;
      const CheckOptions quick{.budget = {.steps = 1'000'000}, .shrink = false};
      if (linearizability::Check(operations, kind, quick)->answer == Answer::kIllegal) return;
    }
    operation.output = truth;
  }
  CHECK(false) << "no result could be spoilt";
}

double Milliseconds(runtime::posix::PosixEnv& env, const auto& work) {
  const Time begin = env.Now();
  work();
  return 1e3 * Seconds(env.Now() - begin);
}

Measure MeasureRow(const Row& row, const BenchOptions& options, runtime::posix::PosixEnv& env) {
  Measure measure{row.what, "ms"};
  const ModelKind kind = *linearizability::FindModel(row.model);
  for (int round = 0; round < options.rounds; ++round) {
    std::vector<std::vector<Operation>> histories;
    for (size_t i = 0; i < row.histories; ++i) {
      histories.push_back(Draw(row, static_cast<uint64_t>(round) * 1000 + i));
      if (row.fault != Row::kGood) Spoil(histories.back(), kind, row.fault);
    }
    std::vector<linearizability::Report> reports;  // to free the histories is not the judge's work
    measure.rounds.push_back(Milliseconds(env, [&] {
      for (std::vector<Operation>& operations : histories) {
        reports.push_back(*linearizability::Check(std::move(operations), kind, {.shrink = false}));
        const Answer answer = reports.back().answer;
        CHECK(answer == (row.fault != Row::kGood ? Answer::kIllegal : Answer::kLegal))
            << row.what << ": " << AnswerName(answer);
      }
    }));
  }
  return measure;
}

Measure MeasureShrink(const BenchOptions& options, runtime::posix::PosixEnv& env) {
  Measure measure{"a bad kv history of 10k to its core", "ms"};
  const ModelKind kind = *linearizability::FindModel("kv");
  for (int round = 0; round < options.rounds; ++round) {
    const size_t size = options.quick ? 500 : 10'000;
    std::vector<Operation> operations = Draw({"", "kv", size, 10, 0, Row::kStale}, static_cast<uint64_t>(round) * 1000);
    Spoil(operations, kind, Row::kStale);
    const double without =
        Milliseconds(env, [&] { (void)linearizability::Check(operations, kind, {.shrink = false}); });
    const double with = Milliseconds(env, [&] { (void)linearizability::Check(operations, kind); });
    measure.rounds.push_back(std::max(with - without, 0.001));
  }
  return measure;
}

Measure MeasureTransactions(const BenchOptions& options, runtime::posix::PosixEnv& env) {
  Measure measure{"list-append transactions", "k/s"};
  const size_t count = options.quick ? 1'000 : 300'000;
  for (int round = 0; round < options.rounds; ++round) {
    const std::vector<history::Event> events = checkers::transactions::Draw(
        {.transactions = count, .clients = 20, .keys = 10, .writes_per_key = 32, .crashed = 0.001},
        Random(static_cast<uint64_t>(round)));
    const std::unique_ptr<checkers::Checker> checker = *checkers::FindChecker("list-append");
    const double spent = Milliseconds(env, [&] { CHECK(checker->Check(events)->valid == checkers::Valid::kTrue); });
    measure.rounds.push_back(static_cast<double>(count) / spent);
  }
  return measure;
}

}  // namespace

Result<Measures> BenchCheck(const BenchOptions& options) {
  runtime::posix::PosixEnv env({.name = "bench", .seed = 1});
  Measures measures;
  for (Row row : kRows) {
    if (options.quick) row.operations = std::min<size_t>(row.operations, 500);
    measures.push_back(MeasureRow(row, options, env));
  }
  measures.push_back(MeasureShrink(options, env));
  measures.push_back(MeasureTransactions(options, env));
  return measures;
}

}  // namespace kp::cli
