#include "chaos/agent/host/http_head.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

bool IsHeader(std::string_view line, std::string_view header) { return Lower(line).starts_with(Lower(header) + ":"); }

}  // namespace

bool HttpHead::MayBeginRequest(std::string_view bytes) {
  const std::string_view method = bytes.substr(0, bytes.find(' '));
  if (!std::ranges::all_of(method, [](char letter) { return letter >= 'A' && letter <= 'Z'; })) return false;
  const size_t end = bytes.find('\n');
  return end == std::string_view::npos || bytes.substr(0, end).find(" HTTP/1.") != std::string_view::npos;
}

std::optional<HttpHead> HttpHead::Take(std::string& bytes) {
  const size_t end = bytes.find("\r\n\r\n");
  if (end == std::string::npos) return std::nullopt;
  HttpHead head;
  for (const std::string_view line : Split(std::string_view(bytes).substr(0, end), '\n')) {
    head.lines_.emplace_back(line.substr(0, line.find('\r')));
  }
  bytes.erase(0, end + 4);
  return head;
}

HttpHead HttpHead::OfStatus(int64_t status) {
  HttpHead head;
  head.lines_.emplace_back();
  head.SetStatus(status);
  return head;
}

std::string HttpHead::Word(size_t place) const {
  const std::vector<std::string_view> words = Split(lines_.front(), ' ');
  return place < words.size() ? std::string(words[place]) : "";
}

bool HttpHead::Has(std::string_view header) const {
  return std::ranges::any_of(lines_, [header](const std::string& line) { return IsHeader(line, header); });
}

void HttpHead::Remove(std::string_view header) {
  const auto is_it = [header](const std::string& line) { return IsHeader(line, header); };
  lines_.erase(std::remove_if(lines_.begin() + 1, lines_.end(), is_it), lines_.end());
}

void HttpHead::Set(const std::string& header, const std::string& value) {
  Remove(header);
  lines_.push_back(header + ": " + value);
}

void HttpHead::SetStatus(int64_t status) { lines_.front() = "HTTP/1.1 " + std::to_string(status) + " Injected"; }

std::string HttpHead::Text() const { return Join(lines_, "\r\n") + "\r\n\r\n"; }

}  // namespace kp::chaos
