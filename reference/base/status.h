// Outcome of an operation that may fail for an expected reason.
//
// The codes are gRPC's (https://grpc.github.io/grpc/core/md_doc_statuscodes.html), so that a
// status crosses the etcd wire without a table. Kubernetes API failures carry more (reason,
// causes) and have a type of their own: api::ApiStatus.
#pragma once

#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "reference/base/check.h"

namespace kp {

enum class Code : unsigned char {
  kOk = 0,
  kCancelled = 1,
  kUnknown = 2,
  kInvalidArgument = 3,
  kDeadlineExceeded = 4,
  kNotFound = 5,
  kAlreadyExists = 6,
  kPermissionDenied = 7,
  kResourceExhausted = 8,
  kFailedPrecondition = 9,
  kAborted = 10,
  kOutOfRange = 11,
  kUnimplemented = 12,
  kInternal = 13,
  kUnavailable = 14,
  kDataLoss = 15,
  kUnauthenticated = 16,
};

// "NOT_FOUND" for kNotFound and so on.
std::string_view CodeName(Code code);

class [[nodiscard]] Status {
 public:
  Status() = default;
  Status(Code code, std::string message) : code_(code), message_(std::move(message)) {}

  static Status Ok() { return {}; }

  bool ok() const { return code_ == Code::kOk; }
  Code code() const { return code_; }
  const std::string& message() const { return message_; }
  // "OK" or "NOT_FOUND: no such file".
  std::string ToString() const;

  bool operator==(const Status&) const = default;

 private:
  Code code_ = Code::kOk;
  std::string message_;
};

namespace internal {

// Not inlined, because Result is used in thousands of places.
template <typename E>
[[noreturn, gnu::cold, gnu::noinline]] void AbortWithoutValue(const E& error) {
  UNREACHABLE() << "value() of a failed Result: " << error.ToString();
  __builtin_unreachable();
}
[[noreturn, gnu::cold]] void AbortWithoutError();

}  // namespace internal

// A value or the reason why there is none. `E` is Status unless an API reason is carried. This is a union because a
// std::variant for each T takes much longer to compile.
template <typename T, typename E = Status>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)), ok_(true) {}  // NOLINT: implicit
  Result(E error) : error_(std::move(error)), ok_(false) {  // NOLINT: implicit
    if (error_.ok()) internal::AbortWithoutError();
  }
  Result(const Result& other) requires std::is_copy_constructible_v<T> : ok_(other.ok_) {
    if (ok_) {
      new (&value_) T(other.value_);
    } else {
      new (&error_) E(other.error_);
    }
  }
  Result(Result&& other) noexcept { Take(other); }
  Result& operator=(Result other) noexcept {
    Destroy();
    Take(other);
    return *this;
  }
  ~Result() { Destroy(); }

  bool ok() const { return ok_; }
  explicit operator bool() const { return ok(); }

  const T& value() const& KP_BORROWED {
    if (!ok_) internal::AbortWithoutValue(error_);
    return value_;
  }
  T& value() & KP_BORROWED {
    if (!ok_) internal::AbortWithoutValue(error_);
    return value_;
  }
  T&& value() && KP_BORROWED { return std::move(value()); }
  const T& operator*() const& KP_BORROWED { return value(); }
  T& operator*() & KP_BORROWED { return value(); }
  T&& operator*() && KP_BORROWED { return std::move(value()); }
  const T* operator->() const KP_BORROWED { return &value(); }
  T* operator->() KP_BORROWED { return &value(); }

  // The error; an OK error when there is a value.
  E status() const { return ok_ ? E() : error_; }
  const E& error() const {
    if (ok_) internal::AbortWithoutError();
    return error_;
  }

 private:
  void Take(Result& other) {
    ok_ = other.ok_;
    if (ok_) {
      new (&value_) T(std::move(other.value_));
    } else {
      new (&error_) E(std::move(other.error_));
    }
  }
  void Destroy() { ok_ ? value_.~T() : error_.~E(); }

  union {
    T value_;
    E error_;
  };
  bool ok_;
};

}  // namespace kp
