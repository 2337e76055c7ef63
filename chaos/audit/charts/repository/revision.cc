// tidy: allow-file file, because git needs the directory of a copy
#include "chaos/audit/charts/repository/revision.h"

#include <filesystem>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/program_output.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

Result<std::string> CommitOf(const std::string& root, const std::string& name) {
  const auto commit = fixtures::OutputOrErrorOf(
      {"git", "-C", root, "rev-parse", "--quiet", "--verify", "--end-of-options", name + "^{commit}"});
  return commit.ok() ? Result<std::string>(std::string(Trim(*commit))) : commit;
}

// Unlike `git archive`, this ignores export-ignore. The repository's own index stays as it is.
Status CopyCommit(const std::string& root, const std::string& commit, const std::string& copy,
                  const std::string& scratch) {
  std::error_code error;
  std::filesystem::create_directories(copy, error);
  const std::map<std::string, std::string> environment = {{"GIT_INDEX_FILE", NewDirectoryIn(scratch) + "/index"},
                                                          {"GIT_LFS_SKIP_SMUDGE", "1"}};
  const auto listed = fixtures::OutputOrErrorOf({"git", "-C", root, "ls-tree", "-rz", commit});
  if (!listed.ok() || listed->empty()) return listed.status();
  const auto copied =
      fixtures::OutputOrErrorOf({"git", "-c", "core.hooksPath=/dev/null", "-C", root, "--work-tree=" + copy, "restore",
                                 "--ignore-skip-worktree-bits", "--source=" + commit, "--", "."},
                                environment);
  if (!copied.ok())
    return {Code::kUnavailable, "git cannot copy " + commit + ": " + std::string(Trim(copied.status().message()))};
  for (std::string_view line : Split(*listed, '\0')) {
    // text of: git
    if (!ConsumePrefix(line, "160000 commit ")) continue;
    const std::string pinned(line.substr(0, line.find('\t')));
    const std::string path(line.substr(line.find('\t') + 1));
    // One that is not checked out is empty in both revisions.
    if (!Exists(Below(root, path) + "/.git")) continue;
    if (!CommitOf(Below(root, path), pinned).ok())
      return {Code::kUnavailable, "the submodule " + path + " lacks the commit " + pinned + "; fetch it"};
    if (Status nested = CopyCommit(Below(root, path), pinned, Below(copy, path), scratch); !nested.ok()) return nested;
  }
  return Status::Ok();
}

}  // namespace

std::string Revision::InCopy(const std::string& path) const {
  return IsInside(path, root) ? Below(copy, Relative(path, root)) : fixtures::Absolute(path);
}
std::string Revision::InWorkTree(const std::string& path) const {
  return IsInside(path, copy) ? Below(root, Relative(path, copy)) : fixtures::Absolute(path);
}

bool IsRevision(const std::string& path, const std::string& name) {
  return !GitRootOf(path).empty() && CommitOf(GitRootOf(path), name).ok();
}

std::string MergeBaseOf(const std::string& path, const std::string& name) {
  return std::string(
      Trim(Or(fixtures::OutputOrErrorOf({"git", "-C", GitRootOf(path), "merge-base", "--end-of-options", "HEAD", name}),
              name)));
}

Result<Revision> CheckOut(const std::string& path, const std::string& name, const std::string& scratch) {
  const std::string root = GitRootOf(path);
  if (root.empty())
    return Status(Code::kInvalidArgument, name + " is no path, and " + path + " is not in a git repository");
  const auto commit = CommitOf(root, name);
  if (commit.status().code() == Code::kNotFound) return Status(Code::kUnavailable, "it needs git");
  if (!commit.ok())
    return Status(Code::kInvalidArgument,
                  name + " is neither a path nor a revision of " + root + "; a shallow clone may lack it");
  // Declarations may recognize the repository by the name of its directory.
  const Revision revision{root, Below(NewDirectoryIn(scratch), FileName(root))};
  if (Status copied = CopyCommit(root, *commit, revision.copy, scratch); !copied.ok()) return copied;
  return revision;
}

}  // namespace kp::chaos::charts
