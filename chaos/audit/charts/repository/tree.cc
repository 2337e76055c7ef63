#include "chaos/audit/charts/repository/tree.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "chaos/audit/charts/inputs/stand_ins.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/program_output.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

// A submodule that is not checked out is an empty directory.
bool IsInEmptyDirectory(std::string path, const std::string& root) {
  while (!Exists(path) && IsInside(path, root)) path = ParentOf(path);
  return IsDirectory(path) && ChildrenOf(path).empty();
}

}  // namespace

std::string NameOfRepository(std::string_view url) {
  std::string text = Lower(Trim(url));
  std::ranges::replace_if(
      text, [](char c) { return c == ':' || c == '@'; }, '/');
  while (text.ends_with('/')) text.pop_back();
  if (text.ends_with(".git")) text.resize(text.size() - 4);
  const std::vector<std::string_view> parts = Split(text, '/');
  return parts.size() < 2 ? text : std::string(parts[parts.size() - 2]) + "/" + std::string(parts.back());
}

std::set<std::string> RemotesOf(const std::string& path) {
  const std::string root = GitRootOf(path);
  const std::string listed =
      root.empty()
          ? ""
          : Or(fixtures::OutputOrErrorOf({"git", "-C", root, "config", "--get-regexp", "^remote\\..*\\.url$"}));
  std::set<std::string> remotes;
  for (const std::string_view line : Split(listed, '\n')) {
    if (!line.empty()) remotes.insert(NameOfRepository(line.substr(line.find(' ') + 1)));
  }
  return remotes;
}

Tree TreeOf(const std::vector<std::string>& paths) {
  const std::string first = paths.front() == "-" ? "." : Tidy(paths.front());
  const std::string root = GitRootOf(first);
  Tree tree{.remotes = RemotesOf(first)};
  if (!root.empty()) tree.roots.push_back(first.starts_with('/') ? root : Relative(root, "."));
  tree.roots.emplace_back(".");
  if (IsDirectory(first)) tree.roots.push_back(first);
  return tree;
}

std::string Tree::RootOf(const std::string& url, const std::string& path) const {
  const std::string name = NameOfRepository(url);
  if (remotes.contains(name)) return roots.front();
  const bool is_unknown = url.empty() || url.find(kStandIn) != std::string::npos;
  const bool has_own_name =
      std::ranges::any_of(remotes, [&](const auto& each) { return FileName(each) == FileName(name); });
  if (is_named_by_remote && !is_unknown && !has_own_name) return "";
  // Each repository has a root, so that path says nothing.
  const bool is_root = Below(".", path) == ".";
  if (is_root && !is_unknown && !has_own_name && Lower(FileName(fixtures::Absolute(roots.front()))) != FileName(name))
    return "";
  for (const std::string& root : roots) {
    if (Exists(Below(root, path))) return root;
  }
  return "";
}

Result<std::string> Tree::Locate(const std::string& url, const std::string& path, const std::string& revision) const {
  if (path.find(kStandIn) != std::string::npos || path.find("{{") != std::string::npos)
    return Status(Code::kNotFound, "its path " + path + " depends on values that are set elsewhere");
  const std::string root = RootOf(url, path);
  if (root.empty())
    return Status(Code::kNotFound,
                  url.empty() ? "this repository has no " + path : "its source is in " + NameOfRepository(url));
  const std::string place = Below(root, path);
  if (!IsInside(place, root)) return Status(Code::kInvalidArgument, "its path " + path + " leaves the repository");
  if (IsInEmptyDirectory(place, root)) return Status(Code::kNotFound, path + " is in an empty directory or submodule");
  if (Exists(place)) return place;
  const bool is_default = revision.empty() || revision == "HEAD" || revision == "main" || revision == "master";
  return is_default ? Status(Code::kInvalidArgument, "the repository has no " + path)
                    : Status(Code::kNotFound, "its source is in the revision " + revision);
}

}  // namespace kp::chaos::charts
