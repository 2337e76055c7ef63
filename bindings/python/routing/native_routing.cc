// tidy: allow-file thread, because drivers have threads
#include "bindings/python/routing/native_routing.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "bindings/python/routing/imported_functions.h"

// Functions of the interpreter. The last one replaced the one before it in Python 3.13.
// NOLINTBEGIN(readability-identifier-naming, bugprone-reserved-identifier)
extern "C" {
[[gnu::weak]] void* PyGILState_GetThisThreadState();
[[gnu::weak]] void* PyEval_SaveThread();
[[gnu::weak]] void PyEval_RestoreThread(void*);
[[gnu::weak]] void* _PyThreadState_UncheckedGet();
[[gnu::weak]] void* PyThreadState_GetUnchecked();
}
// NOLINTEND(readability-identifier-naming, bugprone-reserved-identifier)

namespace kp::python {
namespace {

// A driver may wait for one of its threads while it holds the GIL, which the answer needs.
constexpr timeval kTimeToAnswer{.tv_sec = 40, .tv_usec = 0};
constexpr size_t kLongestQuestion = 1024;
constexpr size_t kLongestAnswer = 65536;

// A forked child has no thread that answers, and its mutexes may be locked for ever.
std::atomic<pid_t> routing_process = 0;
pthread_mutex_t libraries_mutex = PTHREAD_MUTEX_INITIALIZER;
// A library's constructor may ask a question while it holds the dynamic linker's lock, so this is another mutex.
pthread_mutex_t questions_mutex = PTHREAD_MUTEX_INITIALIZER;
int questions_socket = -1;
constinit ImportedFunctions imports;

template <typename Work>
void WithLock(pthread_mutex_t& mutex, const Work& work) {
  pthread_mutex_lock(&mutex);
  work();
  pthread_mutex_unlock(&mutex);
}

// Unlike PyGILState_Check, this is also right with subinterpreters.
bool HoldsGil() {
  const auto current = PyThreadState_GetUnchecked != nullptr ? PyThreadState_GetUnchecked : _PyThreadState_UncheckedGet;
  return current != nullptr && current() != nullptr && current() == PyGILState_GetThisThreadState();
}

// A question, and its answer.
class Exchange {
 public:
  // Without an answer, the error is `unanswered`: the host may be the cluster's.
  Exchange(const char* verb, const char* subject, int unanswered) : error_(unanswered) {
    int ends[2];
    is_outside_ = routing_process != getpid();
    if (is_outside_ || text_ == nullptr || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) return;
    std::snprintf(text_, kLongestQuestion, "%d %s %s", ends[1], verb, subject);
    bool is_sent = false;
    WithLock(questions_mutex,
             [&] { is_sent = send(questions_socket, text_, std::strlen(text_), MSG_DONTWAIT | MSG_NOSIGNAL) > 0; });
    if (is_sent) {
      Receive(ends[0]);
    } else {
      close(ends[1]);
    }
    close(ends[0]);
  }
  ~Exchange() { std::free(text_); }
  Exchange(const Exchange&) = delete;
  Exchange& operator=(const Exchange&) = delete;

  bool is_outside() const { return is_outside_; }
  int error() const { return error_; }
  // Returns the next word of what was found, or null.
  const char* Next() { return rest_ == nullptr ? nullptr : strtok_r(nullptr, " ", &rest_); }

 private:
  void Receive(int socket) {
    void* released = HoldsGil() ? PyEval_SaveThread() : nullptr;
    setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &kTimeToAnswer, sizeof kTimeToAnswer);
    const ssize_t size = TEMP_FAILURE_RETRY(recv(socket, text_, kLongestAnswer - 1, 0));
    if (released != nullptr) PyEval_RestoreThread(released);
    if (size <= 0) return;
    text_[size] = '\0';
    const char* kind = strtok_r(text_, " ", &rest_);
    is_outside_ = std::strcmp(kind, "outside") == 0;
    const char* code = std::strcmp(kind, "error") == 0 ? Next() : nullptr;
    error_ = code == nullptr ? 0 : static_cast<int>(std::strtol(code, nullptr, 10));
  }

  char* text_ = static_cast<char*>(std::malloc(kLongestAnswer));  // a driver's thread may have a small stack
  char* rest_ = nullptr;
  bool is_outside_ = false;
  int error_;
};

int RoutedGetaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** result) {
  in6_addr ignored{};
  const bool needs_lookup = name != nullptr && (hints == nullptr || (hints->ai_flags & AI_NUMERICHOST) == 0) &&
                            inet_pton(AF_INET, name, &ignored) != 1 && inet_pton(AF_INET6, name, &ignored) != 1;
  if (!needs_lookup) return getaddrinfo(name, service, hints, result);
  Exchange answer("resolve", name, EAI_AGAIN);
  if (answer.is_outside()) return getaddrinfo(name, service, hints, result);
  // glibc's freeaddrinfo frees the entries one by one, so lists can be joined.
  int error = answer.error();
  *result = nullptr;
  addrinfo** end = result;
  while (const char* address = answer.Next()) {
    addrinfo* entries = nullptr;
    error = getaddrinfo(address, service, hints, &entries);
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

// Writes "ADDRESS PORT TYPE". Returns false for a destination that cannot be in a cluster.
bool DescribeDestination(const sockaddr* address, socklen_t size, int type, std::span<char> destination) {
  if (address == nullptr || size < sizeof(sockaddr_in)) return false;
  sockaddr_in6 wide{};
  if (address->sa_family == AF_INET) {
    sockaddr_in narrow{};
    std::memcpy(&narrow, address, sizeof narrow);
    wide = AsIpv6(narrow);
  } else if (address->sa_family == AF_INET6 && size >= sizeof wide) {
    std::memcpy(&wide, address, sizeof wide);
  } else {
    return false;
  }
  const uint8_t* bytes = wide.sin6_addr.s6_addr;
  const bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(&wide.sin6_addr);
  if (is_ipv4 ? bytes[12] == IN_LOOPBACKNET : IN6_IS_ADDR_LOOPBACK(&wide.sin6_addr)) return false;
  char text[INET6_ADDRSTRLEN] = {};
  inet_ntop(is_ipv4 ? AF_INET : AF_INET6, is_ipv4 ? bytes + 12 : bytes, text, sizeof text);
  return std::snprintf(destination.data(), destination.size(), "%s %d %d", text, ntohs(wide.sin6_port), type) > 0;
}

int RoutedConnect(int socket, const sockaddr* address, socklen_t size) {
  char destination[2 * INET6_ADDRSTRLEN];
  int type = 0;
  socklen_t type_size = sizeof type;
  if (getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &type_size) != 0 ||
      !DescribeDestination(address, size, type, destination)) {
    return connect(socket, address, size);
  }
  Exchange answer("connect", destination, EHOSTUNREACH);
  if (answer.is_outside()) return connect(socket, address, size);
  const char* port = answer.Next();
  if (port == nullptr) {
    errno = answer.error();
    return -1;
  }
  sockaddr_in local{};
  local.sin_family = AF_INET;
  local.sin_port = htons(static_cast<uint16_t>(std::strtol(port, nullptr, 10)));
  local.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (address->sa_family == AF_INET) return connect(socket, reinterpret_cast<const sockaddr*>(&local), sizeof local);
  const sockaddr_in6 mapped = AsIpv6(local);
  return connect(socket, reinterpret_cast<const sockaddr*>(&mapped), sizeof mapped);
}

// Python's own sockets are routed in Python. An answer needs them, the core, and the C library's resolver.
constexpr const char* kSpared[] = {"_kubeproof_core.", "_socket.", "libpython", "libc.so", "libresolv", "libnss_"};

void SetQuestions(int socket) {
  WithLock(questions_mutex, [&] { questions_socket = socket; });
}

}  // namespace
}  // namespace kp::python

void KubeproofRouteLibraries(int questions) {
  namespace routing = kp::python;
  const routing::ImportedFunctions::Replacement replacements[] = {
      {"getaddrinfo", reinterpret_cast<void*>(&routing::RoutedGetaddrinfo)},
      {"connect", reinterpret_cast<void*>(&routing::RoutedConnect)}};
  routing::WithLock(routing::libraries_mutex, [&] {
    routing::SetQuestions(questions);
    routing::routing_process = getpid();
    routing::imports.Replace(replacements, routing::kSpared);
  });
}

void KubeproofStopRouting() {
  namespace routing = kp::python;
  routing::WithLock(routing::libraries_mutex, [] {
    routing::routing_process = 0;
    routing::SetQuestions(-1);
    routing::imports.Restore();
  });
}
