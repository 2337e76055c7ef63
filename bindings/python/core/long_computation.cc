#include "bindings/python/core/long_computation.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "fixtures/host/processes/own_process.h"
#include "reference/api/codecs/json.h"
#include "reference/containers/kernel/descriptors.h"
#include "reference/containers/kernel/files.h"

namespace kp::python {
namespace {

constexpr Duration kStopPollInterval = 100ms;

// Reads to the end, or until Python no longer waits.
std::string ReadWhileLoopsRun(Session& session, int descriptor) {
  std::string text;
  std::array<char, size_t{1} << 16> chunk{};
  while (!session.IsStopped()) {
    Idleness idleness = session.loops().Turn();
    idleness.time = std::min<Duration>(idleness.time, kStopPollInterval);
    if (!idleness.WaitOr(descriptor)) continue;
    const ssize_t count = read(descriptor, chunk.data(), chunk.size());
    if (count > 0) text.append(chunk.data(), static_cast<size_t>(count));
    if (count == 0 || (count < 0 && errno != EINTR)) break;
  }
  return text;
}

}  // namespace

// A thread would not do, because only one thread at a time may use Values.
api::Value ComputeBesideLoops(Session& session, const std::function<api::Value()>& work) {
  if (session.loops().empty()) return work();
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) Raise({Code::kInternal, std::string("pipe: ") + std::strerror(errno)});
  const containers::Fd reader(ends[0]);
  const fixtures::BackgroundProcess child([&] {
    // The child must not keep the connections of the loops open.
    const int writer = dup2(ends[1], STDERR_FILENO + 1);
    containers::CloseFrom(writer + 1);
    return WriteJsonLine(writer, OutcomeOf(work)) ? 0 : 1;
  });
  close(ends[1]);
  const Result<api::Value> outcome = api::ParseJson(ReadWhileLoopsRun(session, reader.get()));
  const bool is_stopped = session.IsStopped();
  if (is_stopped) child.Kill();
  const fixtures::ProcessEnd end = child.Await();
  if (is_stopped) throw Raised();
  if (!outcome.ok()) {
    Raise({Code::kInternal, "the process of this computation ended with " +
                                (end.signal.empty() ? "exit code " + std::to_string(end.code) : end.signal)});
  }
  return ValueOfOutcome(*outcome);
}

}  // namespace kp::python
