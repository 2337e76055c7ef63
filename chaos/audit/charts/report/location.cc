// tidy: allow-file file, because these are the user's manifests
#include "chaos/audit/charts/report/location.h"

#include <algorithm>
#include <filesystem>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/providers.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using Lines = std::vector<std::string_view>;

size_t IndentOf(std::string_view line) { return std::min(line.find_first_not_of(" -"), line.size()); }
bool HasKey(std::string_view line, std::string_view key) {
  return line.substr(IndentOf(line)).starts_with(std::string(key) + ":");
}
// Directives of a template may have any indentation.
bool IsContent(std::string_view line) {
  return !Trim(line).empty() && !Trim(line).starts_with("{{") && !Trim(line).starts_with('#');
}

// Prefers the document with the object's kind and name. A template may compute either.
std::pair<size_t, size_t> DocumentOf(const Lines& lines, std::string_view kind, std::string_view name) {
  std::pair<size_t, size_t> best(0, lines.size());
  int best_score = 0;
  for (size_t begin = 0, end = 0; begin < lines.size(); begin = end + 1) {
    bool has_kind = false;
    bool has_name = false;
    for (end = begin; end < lines.size() && !lines[end].starts_with("---"); ++end) {
      has_kind |= lines[end].starts_with("kind:") && Mentions(lines[end], kind);
      has_name |= HasKey(lines[end], "name") && IndentOf(lines[end]) <= 4 && Mentions(lines[end], name);
    }
    const int score = (has_kind ? 2 : 0) + (has_name ? 1 : 0);
    if (score > std::exchange(best_score, std::max(score, best_score))) best = {begin, end};
  }
  return best;
}

// Narrows the range to the lines below `at`.
size_t EndOfBlock(const Lines& lines, size_t at, size_t end) {
  for (size_t i = at + 1; i < end; ++i) {
    if (IsContent(lines[i]) && IndentOf(lines[i]) <= IndentOf(lines[at])) return i;
  }
  return end;
}

// Returns the first line of a list's item, or `begin` if a template decides how many there are.
size_t ItemOf(const Lines& lines, size_t begin, size_t end, int64_t index) {
  size_t indent = 0;
  for (size_t i = begin; i < end; ++i) {
    if (Trim(lines[i]).starts_with("{{")) break;
    if (!Trim(lines[i]).starts_with("- ") || (indent != 0 && IndentOf(lines[i]) != indent)) continue;
    indent = IndentOf(lines[i]);
    if (index-- == 0) return i;
  }
  return begin;
}

// Makes "charts/db-1.2.0.tgz/templates/a.yaml" of "charts/db/templates/a.yaml", if that archive exists.
std::string InArchive(const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::path missing = file;
  while (missing.has_parent_path() && !fs::exists(missing.parent_path(), error)) missing = missing.parent_path();
  for (const auto& each : fs::directory_iterator(missing.has_parent_path() ? missing.parent_path() : ".", error)) {
    const std::string name = each.path().filename();
    if (name.starts_with(missing.filename().string() + "-") && name.ends_with(".tgz"))
      return each.path().string() + file.substr(missing.string().size());
  }
  return file;
}

// The value that a template or a base has got is written elsewhere. It is found if one line ends with it.
void MoveToValue(const Version& version, Finding& finding) {
  std::vector<std::string> files = version.values_places;
  files.push_back(Below(version.path, "values.yaml"));
  if (version.form == Version::Form::kObjects) files.push_back(finding.location.file);
  for (const std::string& file : files) {
    const std::string text = TextOf(file);
    const Lines lines = Split(text, '\n');
    const auto has_it = [&](std::string_view line) {
      return IsContent(line) && Mentions(line.substr(line.find(':') + 1), finding.actual);
    };
    if (std::ranges::count_if(lines, has_it) != 1) continue;
    finding.location = {file, static_cast<int>(std::ranges::find_if(lines, has_it) - lines.begin()) + 1};
    return;
  }
}

}  // namespace

void LocateValue(const Release& release, Finding& finding) {
  for (const std::string& file : release.current.values_places) {
    const std::string text = TextOf(file);
    const int line = LineOf(text, "", finding.field);
    if (HasKey(Split(text, '\n')[static_cast<size_t>(line) - 1], finding.field.substr(finding.field.rfind('.') + 1)))
      finding.location = {file, line};
  }
}

reports::Location LocationOf(const Release& release) {
  const Entry& declaration = release.declaration;
  return {declaration.file, LineOf(TextOf(declaration.file), declaration.ToString(), "")};
}

int LineOf(std::string_view text, std::string_view object, std::string_view field) {
  const Lines lines = Split(text, '\n');
  auto [begin, end] = DocumentOf(lines, object.substr(0, object.find('/')), object.substr(object.find('/') + 1));
  size_t line = begin;
  for (const std::string_view part : Split(field.empty() ? "kind" : field, '.')) {
    const std::string_view key = part.substr(0, part.find('['));
    size_t found = end;
    for (size_t i = begin; i < end; ++i) {
      if (HasKey(lines[i], key) && (found == end || IndentOf(lines[i]) < IndentOf(lines[found]))) found = i;
    }
    if (found == end) break;
    line = found;
    std::tie(begin, end) = std::pair(found + 1, EndOfBlock(lines, found, end));
    if (key.size() == part.size()) continue;
    begin = ItemOf(lines, begin, end, ParseInt(part.substr(key.size() + 1, part.size() - key.size() - 2)).value_or(0));
  }
  return static_cast<int>(line) + 1;
}

void Locate(const Release& release, Finding& finding) {
  const Version& version = release.current;
  reports::Location& location = finding.location;
  const bool is_chart = version.form == Version::Form::kChart;
  const bool is_remote = release.is_declared() && version.path == release.declaration.file;
  if (location.line != 0) return;
  if (is_chart && !is_remote) location.file = Below(version.path, location.file.empty() ? "Chart.yaml" : location.file);
  if (is_remote || (release.is_declared() && location.file.empty())) location = LocationOf(release);
  const auto text = fixtures::ReadText(location.file);
  if (text.ok() && location.line == 0) location.line = LineOf(*text, finding.object, finding.field);
  if (!text.ok() && is_chart) location.file = InArchive(location.file);
  if (finding.rule == "refused" && !finding.actual.empty()) MoveToValue(version, finding);
}

}  // namespace kp::chaos::charts
