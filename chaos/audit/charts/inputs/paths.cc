// tidy: allow-file file, because these are the user's manifests
#include "chaos/audit/charts/inputs/paths.h"

#include <algorithm>
#include <filesystem>

#include "chaos/audit/charts/inputs/result_or.h"
#include "fixtures/host/files/bounded_read.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/input_size.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {

namespace fs = std::filesystem;

bool Exists(const std::string& path) {
  std::error_code error;
  return fs::exists(path, error);
}

bool IsDirectory(const std::string& path) {
  std::error_code error;
  return fs::is_directory(path, error);
}

std::string Tidy(const std::string& path) {
  std::string text = fs::path(path).lexically_normal();
  if (text.size() > 1 && text.ends_with('/')) text.pop_back();
  return text.empty() ? "." : text;
}

std::string Below(const std::string& directory, const std::string& path) { return Tidy(directory + "/" + path); }
std::string ParentOf(const std::string& path) { return Below(path, ".."); }
std::string FileName(const std::string& path) { return fs::path(Tidy(path)).filename(); }

std::string Relative(const std::string& path, const std::string& directory) {
  return Tidy(fs::path(fixtures::Absolute(path)).lexically_relative(fixtures::Absolute(directory)));
}

bool IsInside(const std::string& path, const std::string& directory) {
  return !(Relative(path, directory) + "/").starts_with("../");
}

std::vector<std::string> ChildrenOf(const std::string& directory) {
  std::vector<std::string> children;
  std::error_code error;
  for (const auto& child : fs::directory_iterator(directory, error)) children.push_back(Tidy(child.path()));
  std::ranges::sort(children);
  return children;
}

std::vector<std::string> FilesBelow(const std::string& directory) {
  std::vector<std::string> files;
  std::error_code error;
  for (const std::string& child : ChildrenOf(directory)) {
    if (fs::is_regular_file(child, error)) files.push_back(child);
    if (IsDirectory(child) && !fs::is_symlink(child, error) && FileName(child) != ".git")
      std::ranges::move(FilesBelow(child), std::back_inserter(files));
  }
  return files;
}

std::vector<std::string> LinkedDirectoriesIn(const std::string& directory) {
  std::vector<std::string> links;
  std::error_code error;
  for (const std::string& child : ChildrenOf(directory)) {
    if (!IsDirectory(child) || FileName(child) == ".git") continue;
    std::ranges::move(fs::is_symlink(child, error) ? std::vector{child} : LinkedDirectoriesIn(child),
                      std::back_inserter(links));
  }
  return links;
}

bool MatchesGlob(std::string_view pattern, std::string_view path, Star star) {
  if (pattern.empty()) return path.empty();
  if (const size_t end = pattern.find('}'); pattern.front() == '{' && end != std::string_view::npos) {
    return std::ranges::any_of(Split(pattern.substr(1, end - 1), ','), [&](std::string_view choice) {
      return MatchesGlob(std::string(choice) + std::string(pattern.substr(end + 1)), path, star);
    });
  }
  if (pattern.front() != '*') {
    return !path.empty() && (pattern.front() == path.front() || pattern.front() == '?') &&
           MatchesGlob(pattern.substr(1), path.substr(1), star);
  }
  const bool is_deep = pattern.starts_with("**");
  if (star == Star::kStays && pattern.starts_with("**/") && MatchesGlob(pattern.substr(3), path, star)) return true;
  for (pattern.remove_prefix(is_deep ? 2 : 1);; path.remove_prefix(1)) {
    if (MatchesGlob(pattern, path, star)) return true;
    if (path.empty() || (path.front() == '/' && !is_deep && star == Star::kStays)) return false;
  }
}

Result<api::Value> ReadYaml(const std::string& file) {
  if (!Exists(file)) return api::Value();
  const Result<std::string> text = fixtures::ReadText(file);
  if (!text.ok()) return Status(Code::kInvalidArgument, text.status().message());
  const auto documents = api::ParseYamlDocuments(*text);
  if (!documents.ok()) return Status(Code::kInvalidArgument, file + ": " + documents.status().message());
  return documents->empty() ? api::Value() : documents->front();
}

api::Value YamlOf(const std::string& file) {
  const Result<api::Value> document = api::ParseYaml(TextOf(file));
  return document.ok() ? *document : api::Value();
}

std::string TextOf(const std::string& file) {
  const Result<std::string> bytes = fixtures::ReadAtMost(file, api::kLargestInput);
  return bytes.ok() ? Or(api::PlainText(bytes, file), *bytes) : "";
}

std::string NewDirectoryIn(const std::string& directory) {
  std::error_code error;
  fs::create_directories(directory, error);
  std::string name = directory + "/XXXXXX";
  return mkdtemp(name.data()) == nullptr ? "/dev/null" : name;
}

void Copy(const std::string& from, const std::string& to) {
  std::error_code error;
  fs::create_directories(ParentOf(to), error);
  if (!IsDirectory(from)) return void(fs::copy_file(from, to, fs::copy_options::skip_existing, error));
  for (const std::string& child : ChildrenOf(from)) {
    const bool is_loop = fs::is_symlink(child, error) && IsInside(from, fs::canonical(child, error));
    if (FileName(child) != ".git" && !is_loop) Copy(child, Below(to, FileName(child)));
  }
}

std::string GitRootOf(const std::string& path) {
  for (std::string root = fixtures::Absolute(path); root != "/"; root = ParentOf(root)) {
    if (Exists(root + "/.git")) return root;
  }
  return "";
}

}  // namespace kp::chaos::charts
