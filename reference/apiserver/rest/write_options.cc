#include "reference/apiserver/rest/write_options.h"

#include <algorithm>
#include <cstdio>
#include <utility>
#include <vector>

#include "reference/api/codecs/utf8.h"
#include "reference/apiserver/rest/object_patch.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kMaxManagerBytes = 128;

// A byte that is not UTF-8 stands for itself.
char32_t TakeCharacterOrByte(std::string_view& text) {
  const auto first = static_cast<unsigned char>(text.front());
  return api::TakeCharacter(text).value_or(first);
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
  for (std::string_view rest = manager; !rest.empty();) {
    const size_t at = manager.size() - rest.size();
    const char32_t character = TakeCharacterOrByte(rest);
    if (IsPrintable(character)) continue;
    char code[16];
    std::snprintf(code, sizeof code, "U+%04X", static_cast<unsigned>(character));
    causes.push_back(
        api::InvalidCause("fieldManager", Value(manager),
                          std::string("invalid character ") + code + " (at position " + std::to_string(at) + ")"));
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
  for (std::string_view rest = name; !rest.empty();) {
    const std::string_view before = rest;
    if (!IsPrintable(TakeCharacterOrByte(rest))) continue;
    const std::string_view character = before.substr(0, before.size() - rest.size());
    if (manager.size() + character.size() > kMaxManagerBytes) break;
    manager += character;
  }
  return manager;
}

}  // namespace kp::apiserver
