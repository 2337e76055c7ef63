// The user's files and directories. An error of the file system reads as a file that does not exist.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::chaos::charts {

bool Exists(const std::string& path);
bool IsDirectory(const std::string& path);
// The shortest spelling, without a final slash.
std::string Tidy(const std::string& path);
// `path` counts as relative even if it begins with a slash.
std::string Below(const std::string& directory, const std::string& path);
std::string ParentOf(const std::string& path);
std::string FileName(const std::string& path);
std::string Relative(const std::string& path, const std::string& directory);
// It is also true for the directory itself.
bool IsInside(const std::string& path, const std::string& directory);

// All are sorted. The last two search at any depth, but not in .git or behind links to directories.
std::vector<std::string> ChildrenOf(const std::string& directory);
std::vector<std::string> FilesBelow(const std::string& directory);
std::vector<std::string> LinkedDirectoriesIn(const std::string& directory);
// The meaning of `*` in a pattern. `**` always crosses directories.
enum class Star : unsigned char { kStays, kCrossesDirectories };
bool MatchesGlob(std::string_view pattern, std::string_view path, Star star = Star::kStays);

// The first document, or null if there is no such file. The error names the file.
Result<api::Value> ReadYaml(const std::string& file);
// A look at a file of a chart or a kustomization before it is built. It is null if the file cannot be parsed, which the
// build or UnreadablePartsOf then reports. Use ReadYaml for any other file.
api::Value YamlOf(const std::string& file);
// The content of a file in which to search, even if it is not valid text.
std::string TextOf(const std::string& file);
// Creates a directory with an unused name.
std::string NewDirectoryIn(const std::string& directory);
// Follows links, and creates the parents of `to`.
void Copy(const std::string& from, const std::string& to);
// The absolute path of the work tree that has `path`, or "".
std::string GitRootOf(const std::string& path);

}  // namespace kp::chaos::charts
