// Draws of a run's generator, with the bookkeeping that a run needs: free threads, processes, the recorded stream.
#include "bindings/bench/bench.h"
#include "properties/generators/combinators.h"
#include "properties/generators/interpreter.h"
#include "properties/generators/traffic.h"

namespace kp::cli {
namespace {

using namespace generators;

// What most tests do: a mix of calls on a few objects, by ten clients, for a time, beside a nemesis.
Generator Registers() {
  Generator reads =
      Draw([](const Context& context) { return Call("read", {}, static_cast<int64_t>(context.random->Below(5))); });
  Generator writes = Numbered([](const Context& context, int64_t number) {
    return Call("write", number, static_cast<int64_t>(context.random->Below(5)));
  });
  Generator faults = Cycle(Sequence({Sleep(5s), Call("kill"), Sleep(5s), Call("restart")}));
  return Clients(TimeLimit(1h, Mix({reads, writes})), TimeLimit(1h, faults));
}

// By processor time: nothing here waits. Each call takes 1 us of the run's own time and succeeds.
double DrawsPerSecond(const Generator& generator, int calls) {
  constexpr int64_t kClients = 10;
  Interpreter interpreter(generator, kClients, Random(1));
  std::vector<Event> open;
  int64_t now = 0;
  const double begin = CpuSeconds();
  for (int drawn = 0; drawn < calls;) {
    Turn turn = interpreter.Next(now);
    CHECK(turn.kind != Turn::Kind::kDone) << "exhausted after " << drawn << " calls";
    if (turn.kind == Turn::Kind::kCall) {
      open.push_back(std::move(turn.event));
      ++drawn;
      continue;
    }
    now += 1000;
    for (Event& event : open) {
      event.type = EventType::kOk;
      event.time = now;
      interpreter.Complete(event);
    }
    open.clear();
  }
  return calls / (CpuSeconds() - begin);
}

}  // namespace

Result<Measures> BenchGenerators(const BenchOptions& options) {
  const int calls = options.quick ? 10'000 : 1'000'000;
  Measures measures = {{.what = "mixed reads and writes, 10 clients", .unit = "draws/s"},
                       {.what = "Kubernetes-shaped traffic, 10 clients", .unit = "draws/s"}};
  for (int round = 0; round < options.rounds; ++round) {
    measures[0].rounds.push_back(DrawsPerSecond(Registers(), calls));
    measures[1].rounds.push_back(DrawsPerSecond(KubernetesTraffic(), calls));
  }
  return measures;
}

}  // namespace kp::cli
