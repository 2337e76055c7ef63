#include "bindings/cli/components/proxy_processes.h"

#include <poll.h>
#include <sys/socket.h>

#include "reference/addons/ingress/certificates.h"
#include "reference/base/ipv4.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/network/network_visit.h"
#include "reference/runtime/posix/address.h"

namespace kp::cli {
namespace {

constexpr Duration kPollWhileStarting = 10ms;
constexpr Duration kPollWhileRunning = 1s;

// Without SOCK_CLOEXEC, so that children inherit it.
Result<containers::Fd> ListenForChildren(const std::string& address) {
  const auto parsed = runtime::posix::ParseAddress(address);
  if (!parsed.ok()) return parsed.status();
  containers::Fd listener(socket(parsed->family(), SOCK_STREAM | SOCK_NONBLOCK, 0));
  const int on = 1;
  if (!listener || setsockopt(listener.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
      bind(listener.get(), parsed->get(), parsed->size) != 0 || listen(listener.get(), SOMAXCONN) != 0) {
    return containers::SystemError("listen " + address);
  }
  return {std::move(listener)};
}

// The program does not know that the cluster's addresses are played on the loopback range.
void MapToMachine(const containers::LoopbackNetwork& network, ingress::Table& table) {
  for (auto& [backend, addresses] : table.backends) {
    for (std::string& address : addresses) {
      const size_t colon = address.rfind(':');
      const auto ip = ParseIpv4(address.substr(0, colon));
      const auto port = static_cast<uint16_t>(ParseInt(address.substr(colon + 1)).value_or(0));
      if (ip) address = Text(network.ToMachine({*ip, port}));
    }
  }
}

}  // namespace

Result<std::unique_ptr<ProxyProcesses>> ProxyProcesses::Create(runtime::Env& env, const ingress::ExternalProxy& proxy,
                                                               const ProxyProcessOptions& options) {
  if (!env.disk().Exists(proxy.program)) {
    return Status(Code::kNotFound, std::string(proxy.program) + " is missing: install the package " + proxy.package);
  }
  std::unique_ptr<ProxyProcesses> made(new ProxyProcesses(env, proxy, options.network));
  // Before the sockets, which its guard must not inherit.
  auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!folder.ok()) return folder.status();
  auto http = ListenForChildren(options.http_address);
  if (!http.ok()) return http.status();
  auto https = ListenForChildren(options.https_address);
  if (!https.ok()) return https.status();
  made->setup_ = {(*folder)->path() + "/",
                  {options.http_address, http->get()},
                  {options.https_address, https->get()},
                  ingress::MakeFallbackCredential(env.Wall())};
  made->folder_ = std::move(*folder);
  made->http_ = std::move(*http);
  made->https_ = std::move(*https);
  return made;
}

// Unlike SIGKILL, this also ends the worker of nginx. It is repeated, for a process that is just starting may miss it.
ProxyProcesses::~ProxyProcesses() {
  constexpr int kAttempts = 1000;
  for (const auto& process : processes_) {
    for (int attempt = 0; attempt < kAttempts && process->Running(); ++attempt) {
      process->Signal(SIGTERM);
      poll(nullptr, 0, 5);
    }
  }
}

void ProxyProcesses::Apply(ingress::Table table) {
  if (const auto played = containers::LoopbackNetwork::At(network_)) MapToMachine(*played, table);
  wanted_ = proxy_.files(table, setup_);
  Step();
}

// One process starts at a time: the files must not change while it reads them.
void ProxyProcesses::Step() {
  if (!processes_.empty() && !processes_.back()->Running()) {
    return env_.Fail("ingress", std::string(proxy_.name) + " ended with exit status " +
                                    std::to_string(processes_.back()->ExitCode()));
  }
  const fixtures::ChildProcess* newest = processes_.empty() ? nullptr : processes_.back().get();
  std::erase_if(processes_, [newest](const auto& each) { return each.get() != newest && !each->Running(); });
  if (!marker_.empty() && env_.disk().Exists(marker_)) {
    marker_.clear();
    for (size_t i = 0; i + 1 < processes_.size(); ++i) processes_[i]->Signal(proxy_.soft_stop);
  }
  if (marker_.empty() && wanted_ != launched_) {
    if (const Status launched = Launch(); !launched.ok()) return env_.Fail("ingress", launched.message());
  }
  timer_.Start(marker_.empty() ? kPollWhileRunning : kPollWhileStarting, [this] { Step(); });
}

Status ProxyProcesses::Launch() {
  const std::string& folder = setup_.folder;
  const auto [command, marker] = proxy_.launch(setup_, ++launches_);
  (void)env_.disk().Remove(folder + marker);  // the first process finds none
  for (const auto& [name, content] : launched_) (void)env_.disk().Remove(folder + name);
  for (const auto& [name, content] : wanted_) {
    if (Status written = containers::WriteFile(folder + name, content); !written.ok()) return written;
  }
  const containers::NetworkVisit visit(network_);
  if (!visit.status().ok()) return visit.status();
  auto process = fixtures::ChildProcess::Start(command.front(), {command.begin() + 1, command.end()}, {});
  if (!process.ok()) return process.status();
  processes_.push_back(std::move(*process));
  launched_ = wanted_;
  marker_ = folder + marker;
  return Status::Ok();
}

}  // namespace kp::cli
