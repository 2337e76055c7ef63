// Tests of Kubernetes applications in C++17 or later, with any test framework.
//
// By default, the cluster is simulated inside the calling process. Its time passes only during the calls of this
// library, and a seed always gives the same run. Only one thread of a process at a time may use the library.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <iosfwd>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#pragma GCC visibility push(default)

namespace kubeproof {

using Duration = std::chrono::nanoseconds;

// The base class of all exceptions. It is thrown itself for invalid input.
class Error : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// A condition did not become true in time.
class Timeout : public Error {
 public:
  using Error::Error;
};

// A fault did not begin, had no effect, or did not go as planned, so the test has not shown what it should.
class NoEffect : public Error {
 public:
  using Error::Error;
};

// The API server has refused a request, or has not answered it.
class ApiError : public Error {
 public:
  ApiError(int code, const std::string& message) : Error(message), code_(code) {}

  // The HTTP status, such as 409 for a conflict. It is 599 if there was no answer.
  int code() const { return code_; }
  // Whether the request certainly had no effect.
  bool is_refusal() const { return code_ < 500; }

 private:
  int code_;
};

// An immutable JSON value, such as an API object.
class Value {
 public:
  Value() = default;                       // null
  Value(std::nullptr_t) {}                 // NOLINT: implicit
  Value(const char* text);                 // NOLINT: implicit
  Value(const std::string& text);          // NOLINT: implicit
  Value(const std::vector<Value>& items);  // NOLINT: implicit
  template <typename Number, std::enable_if_t<std::is_arithmetic_v<Number>, int> = 0>
  Value(Number number) {  // NOLINT: implicit
    if constexpr (std::is_same_v<Number, bool>) {
      *this = OfBool(number);
    } else if constexpr (std::is_integral_v<Number>) {
      *this = OfInt(static_cast<std::int64_t>(number));
    } else {
      *this = OfDouble(number);
    }
  }

  // Parses one document of YAML or JSON.
  static Value Parse(std::string_view text);

  // Returns a field of an object, or null if there is none.
  Value operator[](std::string_view field) const;
  // Returns a copy in which one field is set, as in With({"spec", "replicas"}, 3).
  [[nodiscard]] Value With(std::initializer_list<std::string_view> path, const Value& value) const;
  // Returns the items of a list. Null has none.
  std::vector<Value> Items() const;

  bool is_null() const;
  // Each of these throws an Error for a value of another type.
  bool AsBool() const;
  std::int64_t AsInt() const;
  double AsDouble() const;
  std::string AsString() const;

  std::string ToJson() const;
  friend bool operator==(const Value& left, const Value& right);
  friend bool operator!=(const Value& left, const Value& right) { return !(left == right); }
  friend std::ostream& operator<<(std::ostream& stream, const Value& value);

 private:
  friend struct ValueAccess;
  struct Content;

  static Value OfBool(bool truth);
  static Value OfInt(std::int64_t number);
  static Value OfDouble(double number);

  std::shared_ptr<const Content> content_;
};

// The name of an object, such as {"apps/v1", "Deployment", "web"}. Kinds without namespaces ignore `ns`.
struct Ref {
  std::string api_version;
  std::string kind;
  std::string name = {};
  std::string ns = "default";
};

struct ClusterOptions {
  std::uint64_t seed = 1;
  int nodes = 3;
  int members = 3;  // of the store, which plays the part of etcd
  int apiservers = 1;
  // The scheduler, the controller manager and the kubelets use a proxy, which faults such as `conflict` need.
  bool api_faults = false;
};

// A simulated cluster with a store, API servers, a scheduler, controllers and kubelets. No container really runs.
// A request that fails throws an ApiError.
class Cluster {
 public:
  // Returns when all nodes are ready.
  explicit Cluster(const ClusterOptions& options = {});
  // Your own cluster instead, on which time is real and Inject throws an Error. Nothing is cleaned up afterwards.
  // An empty `context` stands for the current one.
  static Cluster Connect(const std::string& kubeconfig, const std::string& context = "");
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  // Applies all documents of a manifest, as `kubectl apply --server-side` does. Namespaces and CRDs come first.
  void Apply(std::string_view yaml);
  // The same for a file.
  void ApplyFile(const std::string& path);

  // Returns null if the object does not exist.
  Value Get(const Ref& object);
  // Returns the objects of a kind in a namespace, or in all if `ns` is empty. The reference must not have a name.
  // Fails with the code 404 for a namespace that the test has never seen and that does not exist.
  std::vector<Value> List(const Ref& kind, const std::string& label_selector = "");
  // The next two return the object as it was stored.
  Value Create(const Value& object);
  // Fails with the code 409 if the object has a resourceVersion that is out of date.
  Value Update(const Value& object);
  void Delete(const Ref& object);
  // Returns the object as Create would store it, after defaulting and admission, but stores nothing.
  Value DryRun(const Value& object);

  // The simulated time since the cluster became ready.
  Duration Now() const;
  void RunFor(Duration time);
  // Waits until a CEL expression such as "self.status.readyReplicas == 3" is true, and returns the object.
  Value WaitFor(const Ref& object, const std::string& expression, Duration timeout = std::chrono::minutes(1));
  // Polls a condition, in which an ApiError counts as false. `what` completes "timed out waiting for ...".
  // Throws an Error if the condition holds only because Get finds no object, and the test has never seen that object.
  void WaitUntil(const std::string& what, const std::function<bool()>& condition,
                 Duration timeout = std::chrono::minutes(1));

  // Injects a fault of `kubeproof chaos faults`, holds it while `body` runs, and undoes it. The fault is written like
  // an item of `spec.faults` in an experiment, such as "{fault: kill, target: leader}". Its field `for` limits the
  // time for which it can be held, by default to ten minutes. Throws NoEffect unless the fault had an effect.
  void Inject(std::string_view fault, const std::function<void()>& body);

 private:
  friend class History;
  struct State;

  Cluster(const std::string& kubeconfig, const std::string& context);

  std::shared_ptr<State> state_;
};

// A pass, a failure, or neither. There is no verdict if the test has shown nothing, so assert passed() or failed().
class [[nodiscard]] Verdict {
 public:
  [[nodiscard]] bool passed() const { return passed_; }
  [[nodiscard]] bool failed() const { return failed_; }
  // One line that begins with PASS, FAIL or NO VERDICT.
  const std::string& line() const { return line_; }
  // Prints the line, and for a failure the operations that show it.
  friend std::ostream& operator<<(std::ostream& stream, const Verdict& verdict);

 private:
  friend class History;
  Verdict() = default;

  bool passed_ = false;
  bool failed_ = false;
  std::string line_;
  std::string explanation_;
};

// The operations of a test's clients. Clients are numbered from 0, and each has at most one operation in progress.
// Operations are concurrent if the test interleaves their steps.
class History {
 public:
  explicit History(const Cluster& cluster);
  ~History();
  History(const History&) = delete;
  History& operator=(const History&) = delete;

  // Begins an operation, such as Invoke(0, "write", 5). `key` separates the operations of independent objects.
  void Invoke(int client, const std::string& function, const Value& argument = {}, const Value& key = {});
  // The operation has succeeded, without or with a result.
  void Ok(int client);
  void Ok(int client, const Value& result);
  // The operation certainly had no effect.
  void Fail(int client, const std::string& why = "");
  // The operation may have had an effect, or may still have one.
  void Unknown(int client, const std::string& why = "");

  // Judges the history with a checker of `kubeproof history check --help`, such as "linearizable:register". A pass
  // also needs each fault of the cluster to have had an effect, and to have begun before the last operation ended.
  Verdict Check(const std::string& checker) const;
  // Returns the operations as the JSON lines that `kubeproof history check` reads.
  std::string ToJsonLines() const;

 private:
  struct State;

  std::unique_ptr<State> state_;
};

}  // namespace kubeproof

#pragma GCC visibility pop
