// tidy: allow-file thread, because drivers have threads
#include "bindings/python/extension/native_routing.h"

#include <Python.h>
#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <sstream>

#include "bindings/python/extension/imported_functions.h"

namespace kp::python {
namespace {

// A driver may wait for one of its threads while it holds the GIL, which the answer needs.
constexpr timeval kTimeToAnswer{.tv_sec = 40, .tv_usec = 0};
constexpr size_t kLongestAnswer = 65536;

// A forked child has no thread that answers, and its mutexes may be locked for ever.
std::atomic<pid_t> routing_process = 0;
std::mutex libraries_mutex;
// A library's constructor may ask a question while it holds the dynamic linker's lock, so this is another mutex.
std::mutex questions_mutex;
int questions_socket = -1;

struct Answer {
  bool is_outside = false;
  int error = 0;
  std::vector<std::string> found = {};
};

std::string ReceiveWithoutGil(int socket) {
  // Unlike PyGILState_Check, this is also right with subinterpreters.
  const PyThreadState* own = PyGILState_GetThisThreadState();
  PyThreadState* released = own != nullptr && own == _PyThreadState_UncheckedGet() ? PyEval_SaveThread() : nullptr;
  setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &kTimeToAnswer, sizeof kTimeToAnswer);
  std::string text(kLongestAnswer, '\0');
  const ssize_t size = TEMP_FAILURE_RETRY(recv(socket, text.data(), text.size(), 0));
  if (released != nullptr) PyEval_RestoreThread(released);
  text.resize(size < 0 ? 0 : static_cast<size_t>(size));
  return text;
}

bool Send(const std::string& message) {
  const std::lock_guard lock(questions_mutex);
  return send(questions_socket, message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL) > 0;
}

// Without an answer, the result has the error `unanswered`: the host may be the cluster's.
Answer Ask(const std::string& question, int unanswered) {
  if (routing_process != getpid()) return {.is_outside = true};
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) return {.error = unanswered};
  const bool is_sent = Send(std::to_string(ends[1]) + " " + question);
  if (!is_sent) close(ends[1]);
  std::istringstream words(is_sent ? ReceiveWithoutGil(ends[0]) : "");
  close(ends[0]);
  std::string kind;
  words >> kind;
  Answer answer{.is_outside = kind == "outside", .error = kind.empty() ? unanswered : 0};
  if (kind == "error") words >> answer.error;
  for (std::string word; words >> word;) answer.found.push_back(word);
  return answer;
}

int RoutedGetaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** result) {
  in6_addr ignored{};
  const bool needs_lookup = name != nullptr && (hints == nullptr || (hints->ai_flags & AI_NUMERICHOST) == 0) &&
                            inet_pton(AF_INET, name, &ignored) != 1 && inet_pton(AF_INET6, name, &ignored) != 1;
  const Answer answer = needs_lookup ? Ask(std::string("resolve ") + name, EAI_AGAIN) : Answer{.is_outside = true};
  if (answer.is_outside) return getaddrinfo(name, service, hints, result);
  // glibc's freeaddrinfo frees the entries one by one, so lists can be joined.
  int error = answer.error;
  *result = nullptr;
  addrinfo** end = result;
  for (const std::string& address : answer.found) {
    addrinfo* entries = nullptr;
    error = getaddrinfo(address.c_str(), service, hints, &entries);
    if (error == 0) *end = entries;
    while (*end != nullptr) end = &(*end)->ai_next;
  }
  return *result != nullptr ? 0 : error;
}

// An IPv4 address has its IPv4-mapped form.
sockaddr_in6 AsIpv6(const sockaddr_in& address) {
  sockaddr_in6 mapped{};
  mapped.sin6_family = AF_INET6;
  mapped.sin6_port = address.sin_port;
  mapped.sin6_addr.s6_addr16[5] = 0xffff;
  mapped.sin6_addr.s6_addr32[3] = address.sin_addr.s_addr;
  return mapped;
}

// Returns "ADDRESS PORT", or "" for a destination that cannot be in a cluster.
std::string DestinationOf(const sockaddr* address, socklen_t size) {
  if (address == nullptr || size < sizeof(sockaddr_in)) return "";
  sockaddr_in6 wide{};
  if (address->sa_family == AF_INET) {
    sockaddr_in narrow{};
    std::memcpy(&narrow, address, sizeof narrow);
    wide = AsIpv6(narrow);
  } else if (address->sa_family == AF_INET6 && size >= sizeof wide) {
    std::memcpy(&wide, address, sizeof wide);
  } else {
    return "";
  }
  const uint8_t* bytes = wide.sin6_addr.s6_addr;
  const bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(&wide.sin6_addr);
  if (is_ipv4 ? bytes[12] == IN_LOOPBACKNET : IN6_IS_ADDR_LOOPBACK(&wide.sin6_addr)) return "";
  char text[INET6_ADDRSTRLEN] = {};
  inet_ntop(is_ipv4 ? AF_INET : AF_INET6, is_ipv4 ? bytes + 12 : bytes, text, sizeof text);
  return std::string(text) + " " + std::to_string(ntohs(wide.sin6_port));
}

int RoutedConnect(int socket, const sockaddr* address, socklen_t size) {
  const std::string destination = DestinationOf(address, size);
  int type = 0;
  socklen_t type_size = sizeof type;
  if (destination.empty() || getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &type_size) != 0)
    return connect(socket, address, size);
  const Answer answer = Ask("connect " + destination + " " + std::to_string(type), EHOSTUNREACH);
  if (answer.is_outside) return connect(socket, address, size);
  if (answer.found.empty()) {
    errno = answer.error;
    return -1;
  }
  sockaddr_in local{};
  local.sin_family = AF_INET;
  local.sin_port = htons(static_cast<uint16_t>(std::stoi(answer.found[0])));
  local.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (address->sa_family == AF_INET) return connect(socket, reinterpret_cast<const sockaddr*>(&local), sizeof local);
  const sockaddr_in6 mapped = AsIpv6(local);
  return connect(socket, reinterpret_cast<const sockaddr*>(&mapped), sizeof mapped);
}

// Python's own sockets are routed in Python. An answer needs them, this module, and the C library's resolver.
ImportedFunctions& Imports() {
  static auto* const kImports =
      new ImportedFunctions({{"getaddrinfo", reinterpret_cast<void*>(&RoutedGetaddrinfo)},
                             {"connect", reinterpret_cast<void*>(&RoutedConnect)}},
                            {"_kubeproof_core.", "_socket.", "libpython", "libc.so", "libresolv", "libnss_"});
  return *kImports;
}

void SetQuestions(int socket) {
  const std::lock_guard lock(questions_mutex);
  questions_socket = socket;
}

}  // namespace

void RouteLibraries(int questions) {
  const std::lock_guard lock(libraries_mutex);
  SetQuestions(questions);
  routing_process = getpid();
  Imports().Replace();
}

void StopRouting() {
  const std::lock_guard lock(libraries_mutex);
  routing_process = 0;
  SetQuestions(-1);
  Imports().Restore();
}

}  // namespace kp::python
