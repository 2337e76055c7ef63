#include "reference/apiserver/rest/write_options.h"

#include <algorithm>
#include <cstdio>
#include <utility>
#include <vector>

#include "reference/apiserver/rest/object_patch.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kMaxManagerBytes = 128;

struct Character {
  char32_t code = 0;
  size_t bytes = 1;
};

// Of valid UTF-8, which a request's header or query is here; other bytes stand for themselves.
Character CharacterAt(std::string_view text, size_t at) {
  const auto first = static_cast<unsigned char>(text[at]);
  if (first < 0xc0) return {first, 1};
  const size_t bytes = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  if (at + bytes > text.size()) return {first, 1};
  char32_t code = first & (0x7fU >> bytes);
  for (size_t i = 1; i < bytes; ++i) code = code << 6 | (static_cast<unsigned char>(text[at + i]) & 0x3fU);
  return {code, bytes};
}

// As Go's unicode.IsPrint, but for code points that nobody has assigned.
bool IsPrintable(char32_t code) {
  static constexpr std::pair<char32_t, char32_t> kHidden[] = {
      {0, 0x1f},        {0x7f, 0xa0},     {0xad, 0xad},     {0x600, 0x605},   {0x61c, 0x61c},   {0x6dd, 0x6dd},
      {0x70f, 0x70f},   {0x1680, 0x1680}, {0x180e, 0x180e}, {0x2000, 0x200f}, {0x2028, 0x202f}, {0x205f, 0x206f},
      {0x3000, 0x3000}, {0xd800, 0xf8ff}, {0xfeff, 0xfeff}, {0xfff0, 0xfffb}, {0xfffe, 0xffff}, {0xe0000, 0x10ffff}};
  return std::ranges::none_of(kHidden, [&](const auto& range) { return code >= range.first && code <= range.second; });
}

void CheckManager(std::string_view manager, api::FieldCauses& causes) {
  if (manager.size() > kMaxManagerBytes) causes.push_back(api::TooLongCause("fieldManager", kMaxManagerBytes));
  for (size_t at = 0; at < manager.size();) {
    const Character character = CharacterAt(manager, at);
    if (!IsPrintable(character.code)) {
      char code[16];
      std::snprintf(code, sizeof code, "U+%04X", static_cast<unsigned>(character.code));
      causes.push_back(
          api::InvalidCause("fieldManager", Value(manager),
                            std::string("invalid character ") + code + " (at position " + std::to_string(at) + ")"));
    }
    at += character.bytes;
  }
}

void CheckPatchOptions(const Call& call, api::FieldCauses& causes) {
  const api::ApiResult<PatchForm> form = PatchFormOf(call);
  if (form.ok() && *form == PatchForm::kApply) {
    if (call.request.Query("fieldManager").empty()) {
      causes.push_back(api::RequiredCause("fieldManager", "is required for apply patch"));
    }
  } else if (call.request.HasQuery("force")) {
    causes.push_back(api::ForbiddenCause("force", "may not be specified for non-apply patch"));
  }
}

}  // namespace

api::ApiStatus CheckWriteOptions(const Call& call) {
  const std::string& verb = call.info.verb;
  const bool patch = verb == "patch";
  if (!patch && verb != "create" && verb != "update") return {};
  api::FieldCauses causes;
  if (patch) CheckPatchOptions(call, causes);
  CheckManager(call.request.Query("fieldManager"), causes);
  const std::string_view dry_run = call.request.Query("dryRun");
  if (call.request.HasQuery("dryRun") && dry_run != "All") {
    causes.push_back(api::NotSupportedCause("dryRun", Value::Array({Value(dry_run)}), {"All"}));
  }
  const std::string_view validation = call.request.Query("fieldValidation");
  if (!validation.empty() && validation != "Ignore" && validation != "Strict" && validation != "Warn") {
    causes.push_back(api::NotSupportedCause("fieldValidation", Value(validation), {"", "Ignore", "Strict", "Warn"}));
  }
  if (causes.empty()) return {};
  const std::string kind = patch ? "PatchOptions" : verb == "create" ? "CreateOptions" : "UpdateOptions";
  return api::ApiStatus::Invalid("meta.k8s.io", kind, "", std::move(causes));
}

std::string ManagerOf(const Call& call) {
  const std::string_view asked = call.request.Query("fieldManager");
  if (!asked.empty()) return std::string(asked);
  const std::string_view agent = call.request.headers.Get("user-agent");
  const std::string_view name = agent.substr(0, agent.find('/'));
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~'; };
  if (std::ranges::all_of(name, is_plain)) return std::string(name.substr(0, kMaxManagerBytes));
  std::string manager;
  for (size_t at = 0; at < name.size();) {
    const Character character = CharacterAt(name, at);
    if (IsPrintable(character.code)) {
      if (manager.size() + character.bytes > kMaxManagerBytes) break;
      manager.append(name.substr(at, character.bytes));
    }
    at += character.bytes;
  }
  return manager;
}

}  // namespace kp::apiserver
