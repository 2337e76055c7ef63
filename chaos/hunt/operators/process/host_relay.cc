// tidy: allow-file process, because the relay must stay in this machine's network while the runs leave it
// tidy: allow-file file, because the relay reports its start through a pipe
#include "chaos/hunt/operators/process/host_relay.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <list>

#include "fixtures/injection/disks/guarded_folder.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/transport/splice.h"

namespace kp::chaos::operators {
namespace {

using Connection = std::unique_ptr<runtime::Stream>;

constexpr Duration kDialTimeout = 10s;
constexpr int64_t kLastPort = 65535;

class Relay {
 public:
  Status Listen(const AllowedHost& host) {
    auto listener = env_.network().Listen(host.socket, [this, &host](Connection accepted) {
      Connect(host, 0, std::make_shared<Connection>(std::move(accepted)));
    });
    if (listener.ok()) listeners_.push_back(std::move(*listener));
    return listener.status();
  }

  [[noreturn]] void Serve() {
    while (true) {
      env_.RunFor(1s);
      splices_.remove_if([](const OpenSplice& each) { return each.has_ended; });
    }
  }

 private:
  struct OpenSplice {
    std::unique_ptr<transport::Splice> splice;
    bool has_ended = false;
  };

  // Tries the addresses in turn, as a client does. The client's connection is closed if none answers.
  void Connect(const AllowedHost& host, size_t index, const std::shared_ptr<Connection>& client) {
    if (index == host.addresses.size()) return;
    const std::string& address = host.addresses[index];
    const std::string target =
        (address.contains(':') ? "[" + address + "]" : address) + ":" + std::to_string(host.port);
    env_.network().Dial(target, kDialTimeout, [this, &host, index, client](Result<Connection> server) {
      if (!server.ok()) return Connect(host, index + 1, client);
      OpenSplice& open = splices_.emplace_back();
      open.splice = std::make_unique<transport::Splice>(std::move(*client), std::move(*server),
                                                        [&open] { open.has_ended = true; });
      open.splice->Start();
    });
  }

  runtime::posix::PosixEnv env_{{.name = "relay"}};
  std::vector<std::unique_ptr<runtime::Listener>> listeners_;
  std::list<OpenSplice> splices_;
};

[[noreturn]] void BecomeRelay(const std::vector<AllowedHost>& hosts, int to_parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  Relay relay;
  for (const AllowedHost& host : hosts) {
    if (!relay.Listen(host).ok()) _exit(1);
  }
  if (write(to_parent, "+", 1) != 1) _exit(1);
  relay.Serve();
}

}  // namespace

Result<AllowedHost> AllowedHost::Parse(const std::string& text) {
  const size_t colon = text.rfind(':');
  const int64_t port = colon == std::string::npos ? 0 : ParseInt(text.substr(colon + 1)).value_or(0);
  std::string name = Lower(text.substr(0, colon));
  if (name.starts_with('[') && name.ends_with(']')) name = name.substr(1, name.size() - 2);
  if (port < 1 || port > kLastPort || name.empty() || name.find_first_of("/*@") != std::string::npos)
    return Status(Code::kInvalidArgument, "expected HOST:PORT, such as s3.example.com:443, but got " + Quote(text));
  return AllowedHost{name, static_cast<int>(port)};
}

Result<std::unique_ptr<HostRelay>> HostRelay::Start(const std::string& program, std::vector<AllowedHost>& hosts) {
  auto directory = fixtures::GuardedFolder::Make(program);
  if (!directory.ok()) return directory.status();
  for (size_t index = 0; index < hosts.size(); ++index)
    hosts[index].socket = "unix:" + (*directory)->path() + "/" + std::to_string(index);
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return containers::SystemError("create a pipe");
  const containers::Fd from_child(ends[0]);
  const pid_t child = fork();
  if (child == 0) BecomeRelay(hosts, ends[1]);
  close(ends[1]);
  if (child < 0) return containers::SystemError("start the relay");
  std::unique_ptr<HostRelay> relay(new HostRelay(std::move(*directory), child));
  if (char byte = 0; read(from_child.get(), &byte, 1) == 1) return relay;
  return Status(Code::kUnavailable, "cannot create a socket in " + relay->directory_->path());
}

HostRelay::HostRelay(std::unique_ptr<fixtures::GuardedFolder> directory, int process)
    : directory_(std::move(directory)), process_(process) {}

HostRelay::~HostRelay() {
  kill(process_, SIGKILL);
  waitpid(process_, nullptr, 0);
}

}  // namespace kp::chaos::operators
