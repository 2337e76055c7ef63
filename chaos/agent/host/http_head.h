// The first line and the headers of a request or a response of HTTP/1, as a proxy changes them. Source: RFC 9112.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kp::chaos {

class HttpHead {
 public:
  // Whether more bytes could make a request of these.
  static bool MayBeginRequest(std::string_view bytes);
  // Takes it from the front of `bytes`. Nothing while it is incomplete.
  static std::optional<HttpHead> Take(std::string& bytes);
  static HttpHead OfStatus(int64_t status);

  // Of the first line: the method, target and version of a request; the version and status of a response.
  std::string Word(size_t place) const;
  bool Has(std::string_view header) const;
  void Remove(std::string_view header);
  void Set(const std::string& header, const std::string& value);
  void SetStatus(int64_t status);
  std::string Text() const;

 private:
  std::vector<std::string> lines_;
};

}  // namespace kp::chaos
