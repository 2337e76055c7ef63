#include "chaos/agent/host/stream_proxy.h"

#include <fnmatch.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>

#include "chaos/agent/host/http_head.h"
#include "chaos/agent/host/packet_selection.h"
#include "reference/base/random.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {

using containers::Fd;

namespace {

constexpr int kOriginalDestination = 80;  // SO_ORIGINAL_DST, and its counterpart of version 6
constexpr int kMostConnections = 1000;    // each has a process; further ones wait
constexpr size_t kLongestHead = 64 << 10;
// A client that has not begun a request by then may be waiting for its server to speak first.
constexpr int kFirstBytesMs = 1000;
constexpr int64_t kUnavailable = 503;

void WaitFor(Duration time) {
  const timespec wait{static_cast<time_t>(time / 1s), static_cast<long>((time % 1s).count())};
  ppoll(nullptr, 0, &wait, nullptr);
}

// False at the end of the stream.
bool ReadMore(int from, std::string& bytes) {
  char buffer[16384];
  const ssize_t size = recv(from, buffer, sizeof buffer, 0);
  if (size > 0) bytes.append(buffer, static_cast<size_t>(size));
  return size > 0;
}

bool SendAll(int to, std::string_view bytes) {
  return bytes.empty() || send(to, bytes.data(), bytes.size(), 0) == static_cast<ssize_t>(bytes.size());
}

// Returns the headers of the SYN, which a listener with TCP_SAVE_SYN keeps, or "" after a SYN cookie.
std::string FirstPacketOf(int connection) {
  char headers[512];
  socklen_t size = sizeof headers;
  return getsockopt(connection, IPPROTO_TCP, TCP_SAVED_SYN, headers, &size) == 0 ? std::string(headers, size) : "";
}

pid_t ForkTied() {
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child == 0 && (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent)) _exit(1);
  return child;
}

// One connection, in a process that ends with it.
class ProxiedStream {
 public:
  ProxiedStream(const Fault& fault, const NodeSources& own_node, HelperLink& link, int client, bool is_chosen)
      : fault_(fault),
        link_(link),
        client_(client),
        is_of_own_node_(IsOfOwnNode(FirstPacketOf(client), own_node)),
        is_chosen_(is_chosen) {
    SetBusy(true);
  }
  ~ProxiedStream() { SetBusy(false); }

  void Serve() {
    using enum fixtures::FaultKind;
    const int on = 1;
    setsockopt(client_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    const bool is_http = Is(kHttpAbort) || Is(kHttpDelay) || Is(kHttpError) || Is(kHttpRewrite);
    std::string request;
    if (is_http) is_chosen_ = ReadRequest(request) && is_chosen_ && !link_.is_draining();
    if (is_chosen_ && is_http && !Is(kHttpRewrite)) Count();
    if (Hits(kHttpAbort)) return Reset();
    if (Hits(kHttpError)) return Respond(HttpHead::OfStatus(kUnavailable));
    if (Hits(kHttpDelay)) Delay();
    if (!server_ && !Connect()) return Reset();
    // Each direction waits for its own receiver.
    const pid_t sender = ForkTied();
    if (sender < 0) return Reset();
    if (sender == 0) {
      while (SendAll(server_.get(), std::exchange(request, {})) && ReadMore(client_, request)) continue;
      shutdown(server_.get(), SHUT_WR);
      _exit(0);
    }
    PassResponse(sender);
  }

 private:
  bool Is(FaultKind kind) const { return fault_.kind == kind; }
  bool Hits(FaultKind kind) const { return is_chosen_ && Is(kind); }

  void Count() {
    if (!is_of_own_node_) link_.CountOther();
    link_.Count();
  }

  // The end of the fault waits for a busy connection.
  void SetBusy(bool is_busy) {
    if (std::exchange(is_busy_, is_busy) != is_busy) link_.AddTasks(is_busy ? 1 : -1);
  }

  // The end of the fault releases what it has delayed.
  void Delay() const {
    const Duration end = SinceBoot() + fault_.amount;
    for (Duration left{}; !link_.is_draining() && (left = end - SinceBoot()) > Duration(0);)
      WaitFor(std::min<Duration>(left, 20ms));
  }

  // Returns false if the server speaks first. A pool may open a connection long before its first request.
  bool AwaitClient() {
    pollfd ends[] = {{client_, POLLIN, 0}, {-1, POLLIN, 0}};
    if (poll(ends, 1, kFirstBytesMs) > 0) return true;
    SetBusy(false);
    if (!Connect()) return false;
    ends[1].fd = server_.get();
    const bool has_request = poll(ends, 2, -1) > 0 && ends[0].revents != 0;
    SetBusy(has_request);
    return has_request;
  }

  // Whether it is one that the fault selects. The server is asked to close the connection after it, so that the next
  // request comes by here as well.
  bool ReadRequest(std::string& bytes) {
    if (!AwaitClient()) return false;
    std::optional<HttpHead> head;
    while (!head && bytes.size() < kLongestHead && ReadMore(client_, bytes) && HttpHead::MayBeginRequest(bytes)) {
      head = HttpHead::Take(bytes);
    }
    if (!head) return false;
    if (!head->Has("upgrade")) head->Set("Connection", "close");
    bytes.insert(0, head->Text());
    wants_body_ = head->Word(0) != "HEAD";
    const std::string target = head->Word(1);
    return (fault_.method.empty() || fault_.method == head->Word(0)) &&
           (fault_.path.empty() || fnmatch(fault_.path.c_str(), target.substr(0, target.find('?')).c_str(), 0) == 0);
  }

  bool Connect() {
    sockaddr_in6 to{};  // or the shorter one of version 4, whose port is at the same place
    socklen_t size = sizeof to;
    if (getsockopt(client_, IPPROTO_IP, kOriginalDestination, &to, &size) != 0 &&
        getsockopt(client_, IPPROTO_IPV6, kOriginalDestination, &to, &size) != 0) {
      return false;
    }
    if (ntohs(to.sin6_port) != fault_.port) return false;  // somebody has found the proxy's own port
    server_ = Fd(socket(to.sin6_family, SOCK_STREAM, 0));
    setsockopt(server_.get(), SOL_SOCKET, SO_MARK, &kOwnMark, sizeof kOwnMark);
    if (connect(server_.get(), reinterpret_cast<sockaddr*>(&to), sizeof to) != 0) server_.Reset();
    return static_cast<bool>(server_);
  }

  void Reset() const {
    const linger at_once{1, 0};
    setsockopt(client_, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  }

  // The client closes first: a request that was not read to its end would else become a reset.
  void Finish() const {
    shutdown(client_, SHUT_WR);
    const timeval patience{5, 0};
    setsockopt(client_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    for (std::string rest; ReadMore(client_, rest);) rest.clear();
  }

  void Change(HttpHead& head) const {
    if (fault_.status != 0) head.SetStatus(fault_.status);
    for (const auto& [name, value] : fault_.headers) head.Set(name, value);
  }

  // With the fault's body.
  void Respond(HttpHead head) const {
    head.Remove("Transfer-Encoding");
    head.Remove("Content-Encoding");
    head.Set("Content-Length", std::to_string(fault_.body.size()));
    head.Set("Connection", "close");
    Change(head);
    if (SendAll(client_, head.Text() + (wants_body_ ? fault_.body : ""))) Finish();
  }

  // The final one. Those before it, such as 100 Continue, are passed on.
  std::optional<HttpHead> ReadResponse(std::string& bytes) const {
    while (bytes.size() < kLongestHead) {
      std::optional<HttpHead> head = HttpHead::Take(bytes);
      if (head && (!head->Word(1).starts_with('1') || head->Word(1) == "101")) return head;
      if (head ? !SendAll(client_, head->Text()) : !ReadMore(server_.get(), bytes)) break;
    }
    return std::nullopt;
  }

  void PassResponse(pid_t sender) {
    std::string bytes;
    if (auto head = Hits(FaultKind::kHttpRewrite) ? ReadResponse(bytes) : std::nullopt) {
      Count();
      if (!fault_.body.empty()) return Respond(*head);
      Change(*head);
      bytes.insert(0, head->Text());
    }
    do {
      if (!Pass(bytes)) return Reset();
      bytes.clear();
    } while (ReadMore(server_.get(), bytes));
    if (Hits(FaultKind::kSlowClose)) {
      Count();
      Delay();
    }
    shutdown(client_, SHUT_WR);
    waitpid(sender, nullptr, 0);
  }

  // False: the connection is to end here.
  bool Pass(std::string_view bytes) {
    const auto size = static_cast<size_t>(fault_.size);
    const size_t before = std::exchange(passed_, passed_ + bytes.size());
    if (Hits(FaultKind::kCutStream) && passed_ > size) {
      Count();
      SendAll(client_, bytes.substr(0, size - before));
      WaitFor(50ms);  // a reset discards what is not sent yet
      return false;
    }
    if (!Hits(FaultKind::kSliceStream)) return SendAll(client_, bytes);
    if (before == 0 && !bytes.empty()) Count();
    for (; !bytes.empty(); bytes.remove_prefix(std::min(size, bytes.size()))) {
      if (!SendAll(client_, bytes.substr(0, size))) return false;
      Delay();
    }
    return true;
  }

  const Fault& fault_;
  HelperLink& link_;
  const int client_;
  const bool is_of_own_node_;
  bool is_chosen_;
  bool is_busy_ = false;
  bool wants_body_ = true;
  size_t passed_ = 0;  // of the server's bytes
  Fd server_;
};

Status RunProxy(const Fault& fault, const NodeSources& own_node, HelperLink& link) {
  // Both versions of IP, where there are two.
  Fd listener(socket(AF_INET6, SOCK_STREAM, 0));
  const int off = 0;
  if (listener) setsockopt(listener.get(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
  if (!listener) listener = Fd(socket(AF_INET, SOCK_STREAM, 0));
  const int on = 1;
  setsockopt(listener.get(), IPPROTO_TCP, TCP_SAVE_SYN, &on, sizeof on);
  sockaddr_in6 own{};
  socklen_t size = sizeof own;
  if (listen(listener.get(), SOMAXCONN) != 0 ||
      getsockname(listener.get(), reinterpret_cast<sockaddr*>(&own), &size) != 0) {
    return containers::SystemError("listen");
  }
  link.Ready(ntohs(own.sin6_port));
  Random random(1);
  for (int open = 0;;) {
    while (open > 0 && waitpid(-1, nullptr, open < kMostConnections ? WNOHANG : 0) > 0) --open;
    const Fd client(accept(listener.get(), nullptr, nullptr));
    if (!client) continue;
    const bool is_chosen = fault.probability == 0 || random.Chance(fault.probability);
    const pid_t child = ForkTied();
    if (child > 0) ++open;
    if (child != 0) continue;
    listener.Reset();
    ProxiedStream(fault, own_node, link, client.get(), is_chosen).Serve();
    _exit(0);
  }
}

}  // namespace

Result<HelperProcess> StartStreamProxy(const std::string& network, const Fault& fault, const NodeSources& own_node) {
  return HelperProcess::Start(network, [&](HelperLink& link) { return RunProxy(fault, own_node, link); });
}

}  // namespace kp::chaos
