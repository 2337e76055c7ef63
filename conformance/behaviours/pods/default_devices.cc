// The files in /dev that the OCI runtime specification requires in each container.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/run_in.h"

namespace kp::conformance {

BEHAVIOUR("pods/kernel/dev-has-the-default-devices-and-links") {
  if (t.cluster().Has("simulated-runtime")) t.NotApplicable("simulated containers have no devices");
  t.KeepContainersAlive();
  t.MustCreate(client::kPods, Pod("p"));
  AwaitReadyPod(t, "p");
  const auto run = [&](const std::vector<std::string>& command, const std::string& input = "") {
    return t.Must(RunIn(t, "p", "c", command, input), "exec");
  };
  for (const std::string name : {"null", "zero", "full", "random", "urandom", "tty", "pts/ptmx"}) {
    const std::string found = run({"/testpod", "files", "/dev/" + name})["output"].str();
    t.Expect(found.find(": mode 20") != std::string::npos, "a character device: " + found);
  }
  t.ExpectEq(run({"/testpod", "files", "/dev/ptmx"})["exitCode"], 0, "the exit code of a look at /dev/ptmx");
  t.ExpectEq(run({"/testpod", "write", "/dev/full", "x"})["exitCode"], 1, "the exit code of a write to /dev/full");
  const struct {
    const char* path;
    const char* output;
    const char* errors;
  } writes[] = {{"/dev/stdout", "x", ""}, {"/dev/stderr", "", "x"}, {"/dev/fd/1", "x", ""},
                {"/dev/fd/2", "", "x"},   {"/dev/null", "", ""},    {"/dev/zero", "", ""}};
  for (const auto& each : writes) {
    const Value result = run({"/testpod", "write", each.path, "x"});
    t.ExpectEq(Arr({result["output"], result["errors"]}), Arr({each.output, each.errors}),
               std::string("stdout and stderr after a write to ") + each.path);
  }
  t.ExpectEq(run({"/testpod", "cat", "/dev/stdin", "/dev/null"}, "x")["output"], "x\n\n", "/dev/stdin and /dev/null");
}

}  // namespace kp::conformance
