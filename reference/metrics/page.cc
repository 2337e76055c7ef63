#include "reference/metrics/page.h"

#include <array>
#include <charconv>

namespace kp::metrics {
namespace {

// The shortest digits that give the same number again, without an exponent: counts stay whole numbers.
std::string NumberText(double value) {
  std::array<char, 400> text{};  // the longest double has 327 characters
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed).ptr};
}

}  // namespace

std::string Labels(std::initializer_list<std::pair<std::string_view, std::string_view>> labels) {
  std::string text;
  for (const auto& [name, value] : labels) {
    if (!text.empty()) text += ',';
    text.append(name).append("=\"");
    for (const char c : value) {
      if (c == '\\' || c == '"' || c == '\n') text += '\\';
      text += c == '\n' ? 'n' : c;
    }
    text += '"';
  }
  return text;
}

Page& Page::Begin(std::string_view type, std::string_view name, std::string_view help) {
  name_ = name;
  description_.clear();
  if (!help.empty()) description_.append("# HELP ").append(name).append(" ").append(help).append("\n");
  description_.append("# TYPE ").append(name).append(" ").append(type).append("\n");
  return *this;
}

Page& Page::Line(std::string_view suffix, std::string_view labels, double value) {
  text_.append(description_).append(name_).append(suffix);
  description_.clear();
  if (!labels.empty()) text_.append("{").append(labels).append("}");
  text_.append(" ").append(NumberText(value)).append("\n");
  return *this;
}

Page& Page::Add(const Histogram& times, std::string_view labels) {
  const std::string before_bound = std::string(labels) + (labels.empty() ? "le=\"" : ",le=\"");
  uint64_t count = 0;
  for (size_t i = 0; i < times.counts().size(); ++i) {
    count += times.counts()[i];
    const std::string bound = i < times.bounds().size() ? NumberText(Seconds(times.bounds()[i])) : "+Inf";
    Line("_bucket", before_bound + bound + '"', static_cast<double>(count));
  }
  Line("_sum", labels, Seconds(times.sum()));
  return Line("_count", labels, static_cast<double>(count));
}

}  // namespace kp::metrics
