#include "conformance/basis.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// The first matching prefix decides.
constexpr std::pair<std::string_view, Basis> kSites[] = {
    {"kubernetes.io/docs/reference/kubernetes-api/", Basis::kApiReference},
    {"kubernetes.io/docs/reference/config-api/", Basis::kApiReference},
    {"kubernetes.io/docs/reference/generated/", Basis::kApiReference},
    {"kubernetes.io/docs/", Basis::kDocumentation},
    {"coredns.io/plugins/", Basis::kDocumentation},
    {"www.rfc-editor.org/rfc/", Basis::kDocumentation},
};

// Specifications and conventions that are published as a file in a GitHub repository.
constexpr std::pair<std::string_view, std::string_view> kSpecifications[] = {
    {"cncf-tags/container-device-interface", "SPEC.md"}, {"container-storage-interface/spec", "spec.md"},
    {"kubernetes/community", "api-conventions.md"},      {"kubernetes/dns", "specification.md"},
    {"opencontainers/runtime-spec", "config-linux.md"},  {"opencontainers/runtime-spec", "runtime-linux.md"},
};

// "v1" or "v1beta2".
bool IsApiVersion(std::string_view text) {
  return text.size() > 1 && text[0] == 'v' && text[1] >= '1' && text[1] <= '9';
}

// The API reference is generated from the comments in these files. A types.go outside a versioned package is internal.
bool DefinesApi(std::string_view directory, std::string_view file) {
  return file.ends_with(".proto") || (IsApiVersion(directory) && file.ends_with("types.go"));
}

// `path` is OWNER/REPOSITORY/KIND/..., where KIND is "blob", "pull" and so on.
std::optional<Basis> BasisOnGithub(std::string_view path) {
  const std::vector<std::string_view> parts = Split(path, '/');
  if (parts.size() < 4) return std::nullopt;
  const std::string repository = std::string(parts[0]) + "/" + std::string(parts[1]);
  const std::string_view kind = parts[2];
  const std::string_view file = parts.back();
  if (kind == "issues" || kind == "pull" || kind == "commit" || kind == "security") return Basis::kImplementation;
  if (kind != "blob" && kind != "tree") return std::nullopt;
  for (const auto& [home, name] : kSpecifications) {
    if (repository == home && file == name) return Basis::kDocumentation;
  }
  if (DefinesApi(parts[parts.size() - 2], file)) return Basis::kApiReference;
  // A KEP or a changelog describes a change of the code, and is not kept up to date afterwards.
  if (repository == "kubernetes/enhancements" || file.starts_with("CHANGELOG")) return Basis::kImplementation;
  if (kind == "tree" || file.ends_with(".go")) return Basis::kImplementation;
  return std::nullopt;
}

std::optional<Basis> BasisOfLink(std::string_view address) {
  address = address.substr(0, address.find('#'));
  if (ConsumePrefix(address, "github.com/")) return BasisOnGithub(address);
  if (address.starts_with("etcd.io/docs/")) {
    return address.ends_with("_reference_v3/") ? Basis::kApiReference : Basis::kDocumentation;
  }
  for (const auto& [prefix, basis] : kSites) {
    if (address.starts_with(prefix)) return basis;
  }
  return std::nullopt;
}

std::optional<Basis> BasisOfReference(std::string_view reference) {
  std::string_view word = reference.substr(0, reference.find_first_of(" ,"));
  if (ConsumePrefix(word, "https://")) return BasisOfLink(word);
  if (word == "roadmap") return Basis::kRoadmap;
  const std::vector<std::string_view> group_version = Split(word, '/');
  const bool names_type = group_version.size() == 2 && IsApiVersion(group_version[1]) && word != reference;
  return names_type ? std::optional(Basis::kApiReference) : std::nullopt;
}

}  // namespace

std::string_view BasisName(Basis basis) {
  switch (basis) {
    case Basis::kDocumentation: return "documentation";
    case Basis::kApiReference: return "api-reference";
    case Basis::kImplementation: return "implementation";
    case Basis::kRoadmap: return "roadmap";
  }
  UNREACHABLE();
}

Result<Basis> ParseBasis(std::string_view name) {
  std::vector<std::string> names;
  for (const Basis basis : kBases) {
    if (name == BasisName(basis)) return basis;
    names.emplace_back(BasisName(basis));
  }
  return Status(Code::kInvalidArgument,
                "unknown basis '" + std::string(name) + "'; expected one of " + Join(names, ", "));
}

bool Includes(Basis chosen, Basis basis) {
  return chosen == basis || (chosen == Basis::kDocumentation && basis == Basis::kApiReference);
}

Result<Basis> BasisOfPage(std::string_view page) {
  Basis strongest = Basis::kRoadmap;
  for (const std::string_view reference : Split(page, ';')) {
    const std::optional<Basis> basis = BasisOfReference(Trim(reference));
    if (!basis) {
      return Status(Code::kInvalidArgument,
                    "no rule in conformance/basis.cc gives the basis of '" + std::string(Trim(reference)) + "'");
    }
    strongest = std::max(strongest, *basis);
  }
  return strongest;
}

}  // namespace kp::conformance
