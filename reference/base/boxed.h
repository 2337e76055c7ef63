// Like std::optional, with the value on the heap: for large members that are usually absent.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace kp {

template <typename T>
class Boxed {
 public:
  Boxed() = default;
  Boxed(std::nullopt_t) {}                                           // NOLINT: implicit
  Boxed(T value) : value_(std::make_unique<T>(std::move(value))) {}  // NOLINT: implicit
  Boxed(const Boxed& other) : value_(other ? std::make_unique<T>(*other) : nullptr) {}
  Boxed(Boxed&&) noexcept = default;
  Boxed& operator=(Boxed other) noexcept {
    value_.swap(other.value_);
    return *this;
  }
  ~Boxed() = default;

  bool has_value() const { return value_ != nullptr; }
  explicit operator bool() const { return has_value(); }
  const T& operator*() const { return *value_; }
  const T* operator->() const { return value_.get(); }
  void reset() { value_.reset(); }

 private:
  std::unique_ptr<T> value_;
};

// A string that takes the room of a pointer while it is empty.
class BoxedString {
 public:
  BoxedString& operator=(std::string_view text) {
    text_ = text.empty() ? Boxed<std::string>() : std::string(text);
    return *this;
  }

  const std::string& str() const {
    static const auto& none = *new std::string();
    return text_ ? *text_ : none;
  }
  operator const std::string&() const { return str(); }  // NOLINT: implicit
  bool operator==(std::string_view text) const { return str() == text; }
  bool empty() const { return !text_; }
  void clear() { text_.reset(); }

 private:
  Boxed<std::string> text_;
};

}  // namespace kp
