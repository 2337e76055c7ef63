// Header fields of HTTP messages, whatever the version.
#pragma once

#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/base/status.h"

namespace kp::wire {

// Bytes that many messages may share: a watch event is encoded once for all its watchers.
using SharedBytes = std::shared_ptr<const std::string>;

inline SharedBytes Share(std::string bytes) { return std::make_shared<const std::string>(std::move(bytes)); }
size_t SizeOfParts(const std::vector<SharedBytes>& parts);
std::string JoinParts(const std::vector<SharedBytes>& parts);

// In order of arrival. Names are lower case.
//
// The texts are copied into a few blocks, which stay where they are until the object is destroyed or assigned to.
class Headers {
 public:
  using Field = std::pair<std::string_view, std::string_view>;

  Headers() = default;
  Headers(std::initializer_list<Field> fields);
  Headers(const Headers& other);
  Headers(Headers&& other) noexcept = default;
  Headers& operator=(const Headers& other) { return *this = Headers(other); }
  Headers& operator=(Headers&& other) noexcept = default;
  ~Headers() = default;

  void Add(std::string_view name, std::string_view value);
  void Insert(size_t place, std::string_view name, std::string_view value);
  void Set(std::string_view name, std::string_view value);
  void SetValue(size_t place, std::string_view value) { fields_[place].second = Keep(value); }
  void Remove(std::string_view name);
  template <typename Predicate>
  void RemoveIf(const Predicate& predicate) {
    std::erase_if(fields_, predicate);
  }
  // The first one; "" when absent.
  std::string_view Get(std::string_view name) const;
  std::vector<std::string_view> All(std::string_view name) const;
  bool Has(std::string_view name) const;
  const std::vector<Field>& fields() const { return fields_; }

 private:
  struct Block;
  struct FreeBlocks {
    void operator()(Block* block) const;
  };

  std::string_view Keep(std::string_view text);

  std::vector<Field> fields_;
  std::unique_ptr<Block, FreeBlocks> last_block_;
};

// What the name of a header cannot have is percent-encoded: how Kubernetes writes keys of a user's extra fields.
// Source: headerKeyEscape, client-go v0.37.4 transport/round_trippers.go.
std::string EscapeHeaderName(std::string_view text);

// A request target, taken apart.
struct Target {
  std::string path;                                        // percent-decoded
  std::vector<std::pair<std::string, std::string>> query;  // decoded, in order
};

// "/api/v1/pods?watch=True&limit=5". kInvalidArgument for a bad escape or a path not starting with '/'
// (an absolute "http://host/path" is taken: RFC 9112 3.2.2).
Result<Target> ParseTarget(std::string_view target);

}  // namespace kp::wire
