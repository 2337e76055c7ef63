// kubeproof report serve: the runs of a folder in a web browser, until Ctrl-C.
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/strings.h"
#include "reports/runs/run_browser.h"

namespace kp::cli {

int RunServe(int argc, char** argv) {
  std::string folder = "runs";
  if (argc > 1 && argv[1][0] != '-') {
    folder = argv[1];
    ++argv;
    --argc;
  }
  ProcessFlags process{.name = "serve"};
  std::string address = "127.0.0.1:8080";
  Flags flags;
  process.AddTo(flags);
  flags.Text("address", &address);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("report serve", status.message(), kUsage);
  Result<reports::RunList> runs = reports::RunList::Open(folder);
  if (!runs.ok()) return Complain("report serve", runs.status().message(), kUsage);

  runtime::posix::PosixEnv env(PosixOptionsOf(process));
  env.HandleSignals([&](int) { env.Stop(0); });
  reports::RunBrowser browser(env, *runs, folder);
  const bool local = reports::IsLocalHost(address);
  auto server = transport::HttpServer::Create(env, {}, [&](const auto& request, const auto& responder) {
    if (local && !reports::IsLocalHost(request.headers.Get("host"))) {
      return responder->Send(421, {{"content-type", "text/plain"}},
                             "this server only answers requests for localhost\n");
    }
    browser.Handle(request, responder);
  });
  if (!server.ok()) return Complain("report serve", server.status().message(), kEnvironment);
  if (Status status = (*server)->Listen(address); !status.ok())
    return Complain("report serve", status.message(), kEnvironment);
  const std::string bound = (*server)->Address();
  std::printf("Runs of %s: http://%s/ (press Ctrl-C to stop)\n", folder.c_str(), bound.c_str());
  std::fflush(stdout);
  Announce(process.ready_fd, static_cast<int>(ParseInt(bound.substr(bound.rfind(':') + 1)).value_or(0)));
  return env.Run();
}

}  // namespace kp::cli
