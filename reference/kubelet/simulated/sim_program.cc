#include "reference/kubelet/simulated/sim_program.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include "reference/base/strings.h"
#include "reference/kubelet/volumes/sub_path.h"

namespace kp::kubelet {
namespace {

using Words = std::vector<std::string>;

const std::string* Variable(const ContainerConfig& config, std::string_view name) {
  const std::string* value = nullptr;
  for (const auto& [each, text] : config.environment) {
    if (each == name) value = &text;  // the last one counts
  }
  return value;
}

// What a container sees of its node's files: its mounts.
class Files {
 public:
  Files(const ContainerConfig& config, const std::string& pod_uid, SimFiles& disk)
      : config_(config), pod_uid_(pod_uid), files_(disk) {}

  const std::string* Read(const std::string& path) const {
    for (const Mount& mount : config_.mounts) {
      auto at = Translate(mount, path);
      const std::string* text = at && files_.MayRead(*at, config_.security) ? files_.Read(*at) : nullptr;
      if (text != nullptr) return text;
    }
    return nullptr;
  }

  // What `files` prints of it, as far as simulated files have that; "" when there is none.
  std::string Describe(std::string path) const {
    const std::string named = path;
    // Where kubelets write the files that the others are links to.
    const size_t link = path.find("/..data/");
    if (link != std::string::npos) path.erase(link, std::string_view("/..data").size());
    for (const Mount& mount : config_.mounts) {
      const auto at = Translate(mount, path);
      const std::string* text = at ? files_.Read(*at) : nullptr;
      if (text == nullptr && at && files_.HasFolder(*at)) return named + ": mode 40777 owner 0:0 size 0\n";
      if (text == nullptr) continue;
      const VolumeFile about = files_.About(*at);
      std::ostringstream line;
      line << named << ": mode 100" << std::oct << about.mode << std::dec << " owner " << about.user.value_or(0) << ":"
           << about.group.value_or(0) << " size " << text->size() << "\n"
           << *text << "\n";
      return line.str();
    }
    return "";
  }

  // False where nothing can be written. `mode` is octal.
  bool Write(const std::string& path, const std::string& text, const std::string& mode = "644") {
    const VolumeFile file{.content = text,
                          .mode = static_cast<unsigned>(std::strtoul(mode.c_str(), nullptr, 8)),
                          .group = std::nullopt,
                          .user = config_.security.user};
    for (const Mount& mount : config_.mounts) {
      auto at = Translate(mount, path);
      if (!at) continue;
      if (!mount.read_only) files_.Write(*at, file);
      return !mount.read_only;
    }
    if (config_.security.read_only_root && path != config_.message_path) return false;
    files_.Write(SimLayerOf(pod_uid_, config_.name) + path, file);
    return true;
  }

  bool Link(const std::string& target, const std::string& path) {
    for (const Mount& mount : config_.mounts) {
      const auto at = Translate(mount, path);
      if (!at) continue;
      if (!mount.read_only) files_.Link(*at, target);
      return !mount.read_only;
    }
    return !config_.security.read_only_root;
  }

 private:
  std::optional<std::string> Translate(const Mount& mount, std::string_view path) const {
    const std::string source =
        SimPathOf(pod_uid_, mount.volume, mount.place) + (mount.sub_path.empty() ? "" : "/" + mount.sub_path);
    if (!ConsumePrefix(path, mount.container_path)) return std::nullopt;
    if (path.empty()) return source;  // a mounted file
    if (!ConsumePrefix(path, "/") && !mount.container_path.ends_with("/")) return std::nullopt;
    return source + "/" + std::string(path);
  }

  const ContainerConfig& config_;
  const std::string& pod_uid_;
  SimFiles& files_;
};

SimOutcome Tell(const ContainerConfig& config, const Files& files, const Words& words) {
  SimOutcome outcome;
  for (size_t i = 2; i < words.size(); ++i) {
    if (words[1] == "files") {
      outcome.words += files.Describe(words[i]);
      continue;
    }
    const std::string* text = words[1] == "env" ? Variable(config, words[i]) : files.Read(words[i]);
    if (text == nullptr) return {1, outcome.words};
    outcome.words += *text + "\n";
  }
  return outcome;
}

std::optional<SimOutcome> Await(const Files& files, const Words& words) {
  for (size_t i = 1; i + 1 < words.size(); i += 2) {
    const std::string* text = files.Read(words[i]);
    if (text != nullptr && *text == words[i + 1]) continue;
    if (i == 1) return std::nullopt;
    return SimOutcome{1, ""};
  }
  return SimOutcome{0, ""};
}

Words WordsOf(const ContainerConfig& config) {
  Words words = config.command;
  words.insert(words.end(), config.args.begin(), config.args.end());
  if (!words.empty() && words[0].ends_with("testpod")) words.erase(words.begin());
  return words;
}

}  // namespace

int Repetitions(const ContainerConfig& config) {
  const Words words = WordsOf(config);
  if (words.size() < 3 || words[1] != "repeat") return 1;
  return static_cast<int>(std::clamp<int64_t>(ParseInt(words[2]).value_or(1), 1, 100));
}

std::string AskedHost(const ContainerConfig& config) {
  Words words = WordsOf(config);
  if (words.size() == 5 && words[1] == "repeat") words.erase(words.begin() + 1, words.begin() + 3);
  if (words.size() == 4 && words[0] == "tell" && words[1] == "send") {
    return std::string(kDatagram) + words[2] + " " + words[3];
  }
  if (words.size() != 3 || words[0] != "tell") return "";
  return words[1] == "get" ? words[2] : words[1] == "send" ? std::string(kDatagram) + words[2] : "";
}

bool UsesFiles(const ContainerConfig& config) {
  constexpr std::string_view kPrograms[] = {"tell", "await", "write", "hold", "changed", "mark", "link"};
  const Words words = WordsOf(config);
  return !words.empty() && std::ranges::find(kPrograms, words[0]) != std::end(kPrograms);
}

bool PrintsVariablesOrFiles(const api::Value& pod) {
  const auto prints = [](const api::Value& container) {
    std::string_view previous;
    for (std::string_view list : {"command", "args"}) {
      for (const api::Value& each : container[list].items()) {
        const std::string_view word = each.AsString();
        if (previous == "tell") return word == "env" || word == "cat";
        previous = word;
      }
    }
    return false;
  };
  const api::Value& spec = pod["spec"];
  return std::ranges::any_of(spec["containers"].items(), prints) ||
         std::ranges::any_of(spec["initContainers"].items(), prints);
}

std::string SoughtWord(const ContainerConfig& config) {
  const Words words = WordsOf(config);
  return words.size() == 2 && words[0] == "meet" ? words[1] : "";
}

bool HasWord(const ContainerConfig& config, std::string_view word) {
  const Words words = WordsOf(config);
  return std::ranges::any_of(words, [&](const std::string& each) { return each.find(word) != std::string::npos; });
}

ProbeResult AskSimPage(std::string_view target) {
  while (ConsumePrefix(target, "/redirect?loc=")) {
    if (!target.starts_with('/')) return {Status::Ok(), "Probe terminated redirects, Response body: "};
  }
  if (!ConsumePrefix(target, "/status/") || ParseInt(target).value_or(200) < 400) return {};
  return {Status(Code::kUnknown, "HTTP probe failed with statuscode: " + std::string(target))};
}

std::string SimPathOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) {
  if (place.kind == VolumePlace::Kind::kHost || place.kind == VolumePlace::Kind::kMounted) return place.path;
  if (place.kind == VolumePlace::Kind::kKept) return "/kept/" + place.path;
  return "/pods/" + pod_uid + "/" + volume;
}

Status CheckSimSubPaths(const ContainerConfig& config, const std::string& pod_uid, const SimFiles& disk) {
  for (const Mount& mount : config.mounts) {
    if (mount.sub_path.empty()) continue;
    const auto resolved = ResolveSubPath(mount, SimPathOf(pod_uid, mount.volume, mount.place), config.name,
                                         [&disk](const std::string& path) { return disk.LinkTargetAt(path); });
    if (!resolved.ok()) return resolved.status();
  }
  return Status::Ok();
}

// No volume has such a name.
std::string SimLayerOf(const std::string& pod_uid, const std::string& container) {
  return SimPathOf(pod_uid, "layer." + container, {});
}

std::optional<SimOutcome> RunSimProgram(const ContainerConfig& config, const std::string& pod_uid, SimFiles& disk,
                                        std::optional<std::string>& memory) {
  const Words words = WordsOf(config);
  if (words.size() < 2 || !AskedHost(config).empty()) return std::nullopt;
  Files files(config, pod_uid, disk);
  if (words[0] == "tell") return Tell(config, files, words);
  if (words[0] == "await") return Await(files, words);
  if (words[0] == "write" && (words.size() == 3 || words.size() == 4)) {
    return SimOutcome{files.Write(words[1], words[2], words.size() == 4 ? words[3] : "644") ? 0 : 1, ""};
  }
  if (words[0] == "link" && words.size() == 3) return SimOutcome{files.Link(words[1], words[2]) ? 0 : 1, ""};
  if (words[0] == "hold" && words.size() == 3) files.Write(words[1], words[2]);
  if (words[0] == "changed") {
    const std::string* text = files.Read(words[1]);
    if (text == nullptr) return SimOutcome{memory ? 0 : 1, ""};
    if (!memory) memory = *text;
    return *memory == *text ? std::nullopt : std::optional(SimOutcome{0, ""});
  }
  if (words[0] == "mark") {
    if (files.Read(words[1]) != nullptr) return SimOutcome{0, ""};
    files.Write(words[1], "");
    return SimOutcome{1, ""};
  }
  return std::nullopt;
}

}  // namespace kp::kubelet
