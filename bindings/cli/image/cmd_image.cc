// kubeproof image: the images that containers of this machine can run.
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/image/system_image.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/install/agent_image.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/images/image_export.h"
#include "fixtures/images/image_folder.h"
#include "fixtures/rootless/own_root.h"
#include "reference/api/codecs/json.h"
#include "reference/base/architecture.h"
#include "reference/base/strings.h"
#include "reference/containers/images/image_archive.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/registry/access.h"
#include "reference/containers/registry/image_pull.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {

namespace {

using api::Value;
using containers::ImageStore;
using containers::TarEntry;

struct ImageFlags {
  std::string store = fixtures::UserImageFolder();
  std::string docker_config;
  std::string login;  // for push and pull
  std::string ca_file;
  std::string host_folders = containers::kHostFolders;
  bool die_with_parent = false;
  std::string name;
  std::string from;
  std::vector<std::string> add;
  std::vector<std::string> entrypoint;
  std::vector<std::string> environment;
  SystemImageFlags system;
  std::string system_archive;  // built from `system` and `add`
};

Status AddFile(containers::TarWriter& files, const std::string& spec) {
  const size_t colon = spec.rfind(':');
  const std::string source = spec.substr(0, colon);
  std::string target = colon == std::string::npos ? source.substr(source.rfind('/') + 1) : spec.substr(colon + 1);
  while (target.starts_with("/")) target.erase(0, 1);
  struct stat found {};
  auto text = containers::ReadFile(source);
  if (!text.ok() || stat(source.c_str(), &found) != 0) return text.status();
  TarEntry entry;
  entry.name = target;
  entry.mode = found.st_mode & 07777;
  files.Add(entry, *text);
  return Status::Ok();
}

// A binary without its loader fails with "no such file or directory", which seems to be about the binary itself.
void WarnOfMissingLoaders(const ImageStore& store, const std::string& name, const std::vector<std::string>& added) {
  const auto image = store.Find(name);
  if (!image.ok()) return;
  for (const std::string& spec : added) {
    const std::string source = spec.substr(0, spec.rfind(':'));
    const auto file = containers::ReadFile(source);
    const std::string loader = file.ok() ? chaos::DynamicLoaderOf(*file) : "";
    const auto has_loader = [&](const std::string& layer) {
      struct stat found {};
      return lstat((layer + loader).c_str(), &found) == 0;
    };
    if (loader.empty() || std::ranges::any_of(image->layers, has_loader)) continue;
    (void)Complain("image",
                   "warning: " + source + " is dynamically linked and will not start, because the image lacks " +
                       loader +
                       ". With --user, the image gets a system and the libraries. `kubeproof chaos agent install` "
                       "builds an image of "
                       "kubeproof itself",
                   kPass);
  }
}

// One layer of files on top of another image, or alone.
Status Build(ImageStore& store, const std::string& name, const ImageFlags& flags) {
  if (flags.add.empty() && flags.from.empty()) {
    return {Code::kInvalidArgument,
            "nothing to build " + name + " from: give --add FILE, --package NAME or --from IMAGE"};
  }
  std::vector<Value> layers;
  Value run = Value::EmptyObject();
  if (!flags.from.empty()) {
    auto config = store.ConfigOf(flags.from);
    if (!config.ok()) return config.status();
    for (const Value& layer : (*config)["rootfs"]["diff_ids"].items()) layers.push_back(layer);
    run = (*config)["config"];
  }
  containers::TarWriter files;
  for (const std::string& spec : flags.add) {
    if (Status added = AddFile(files, spec); !added.ok()) return added;
  }
  const std::string archive = files.Finish();
  containers::TextSource source(archive);
  auto layer = store.AddLayer(source, "");
  if (!layer.ok()) return layer.status();
  layers.emplace_back(*layer);
  const auto list = [](const std::vector<std::string>& words) {
    return Value::Array(std::vector<Value>(words.begin(), words.end()));
  };
  if (!flags.entrypoint.empty()) run = run.With("Entrypoint", list(flags.entrypoint)).With("Cmd", Value());
  if (!flags.environment.empty()) run = run.With("Env", list(flags.environment));
  return store.AddImage(
      name, api::ToJson(api::Obj({{"architecture", kArchitecture},
                                  {"os", "linux"},
                                  {"config", run},
                                  {"rootfs", api::Obj({{"type", "layers"}, {"diff_ids", Value::Array(layers)}})}})));
}

// The archive has the added files. Its variables stay, because its programs need PATH.
Status BuildOnSystem(ImageStore& store, const std::string& name, ImageFlags flags) {
  if (auto names = containers::ImportImages(store, flags.system_archive, name); !names.ok()) return names.status();
  if (flags.entrypoint.empty() && flags.environment.empty()) return Status::Ok();
  const auto config = store.ConfigOf(name);
  if (!config.ok()) return config.status();
  for (const Value& variable : (*config)["config"]["Env"].items()) {
    const std::string_view key = variable.AsString().substr(0, variable.AsString().find('=') + 1);
    const auto replaces = [&](const std::string& given) { return given.starts_with(key); };
    if (std::ranges::none_of(flags.environment, replaces)) flags.environment.push_back(variable.str());
  }
  flags.from = name;
  flags.add.clear();
  const auto base = store.Find(name);
  if (!base.ok()) return base.status();
  if (Status built = Build(store, name, flags); !built.ok()) return built;
  // Another name may have the same base.
  return base->names.size() == 1 ? store.Remove(base->id) : Status::Ok();
}

void Print(const ImageStore& store) {
  std::printf("%-50s %-14s %s\n", "IMAGE", "ID", "LAYERS");
  for (const containers::Image& image : store.List()) {
    const std::string names = image.names.empty() ? "<none>" : Join(image.names, ",");
    std::printf("%-50s %-14s %zu\n", names.c_str(), image.id.substr(7, 12).c_str(), image.layers.size());
  }
}

Status Import(ImageStore& store, const std::vector<std::string>& paths, const std::string& name) {
  for (const std::string& path : paths) {
    auto names = containers::ImportImages(store, path, name);
    if (!names.ok()) return names.status();
    for (const std::string& each : *names) std::printf("%s\n", each.c_str());
  }
  return Status::Ok();
}

// kInvalidArgument means that the user's input is wrong.
Status Pull(const std::string& name, const ImageFlags& flags) {
  const auto image = containers::ParseImageReference(name);
  if (!image.ok()) return {Code::kInvalidArgument, image.status().message()};
  if (flags.die_with_parent) runtime::posix::DieWithParent();
  runtime::posix::PosixEnv env({.name = "image"});
  containers::ImagePullOptions options;
  options.store = flags.store;
  options.image = name;
  options.proxy = fixtures::UserProxy;
  options.ca_file = flags.ca_file.empty() ? fixtures::Authorities(env.disk()) : flags.ca_file;
  options.on_unverified = fixtures::WarnOfUnusedCaFile(flags.ca_file);
  options.host_folders = flags.host_folders;
  options.docker_config = flags.login;
  if (!flags.die_with_parent) options.login_from = "--docker-config";  // otherwise, a kubelet is pulling
  containers::ImagePull pull(env, options);
  Status outcome;
  pull.Start([&](const Status& status) {
    outcome = status;
    env.Stop();
  });
  env.Run();
  if (outcome.ok()) return outcome;
  // The same code can also describe what a registry sent, so the local files are checked on their own.
  const auto access =
      AccessTo(env, *image, flags.login, {options.ca_file, flags.host_folders, {}, options.on_unverified});
  return access.status().code() == Code::kInvalidArgument ? outcome : Status(Code::kUnavailable, outcome.message());
}

bool IsStandardOutput(const std::string& file) {
  struct stat named {};
  struct stat output {};
  return file == "-" || (stat(file.c_str(), &named) == 0 && fstat(STDOUT_FILENO, &output) == 0 &&
                         named.st_dev == output.st_dev && named.st_ino == output.st_ino);
}

// `image export` and `image push`: names what it made.
Status Leave(const std::string& verb, const std::vector<std::string>& words, const ImageFlags& flags) {
  const fixtures::ImageSource source{flags.store, words[0]};
  const bool prints_archive = verb == "export" && IsStandardOutput(words[1]);
  const auto made = verb == "export"
                        ? fixtures::ExportImage(source, flags.name, words[1])
                        : fixtures::PushImage(source, {words[1], flags.login, flags.ca_file, flags.host_folders});
  if (made.ok() && !prints_archive) std::printf("%s\n", made->c_str());
  return made.status();
}

std::string ExpectedArguments(const std::string& verb) {
  const CommandRow* command = FindCommand("image " + verb);
  return command == nullptr ? UnknownCommand("image", verb) : "usage: image " + verb + " " + command->usage.front();
}

int ImageExitCode(const std::string& verb, const Status& failure) {
  if (failure.code() == Code::kAborted) return kAborted;
  // The other commands work only on files and images that the user names.
  const bool is_local = verb != "pull" && verb != "push";
  const bool is_bad_file = failure.code() == Code::kNotFound || failure.code() == Code::kDataLoss;
  return failure.code() == Code::kInvalidArgument || (is_local && is_bad_file) ? kUsage : kEnvironment;
}

int Act(const std::string& verb, const std::vector<std::string>& words, const ImageFlags& given) {
  ImageStore store(given.store);
  Status status;
  if (verb == "list") Print(store);
  const bool has_system = !given.system_archive.empty();
  if (verb == "build") status = has_system ? BuildOnSystem(store, words[0], given) : Build(store, words[0], given);
  if (verb == "build" && status.ok() && !has_system) WarnOfMissingLoaders(store, words[0], given.add);
  if (verb == "pull") status = Pull(words[0], given);
  if (verb == "export" || verb == "push") status = Leave(verb, words, given);
  if (verb == "import") status = Import(store, words, given.name);
  for (size_t i = 0; verb == "remove" && status.ok() && i < words.size(); ++i) status = store.Remove(words[i]);
  return status.ok() ? kPass : Complain("image", status.message(), ImageExitCode(verb, status));
}

}  // namespace

int RunImage(int argc, char** argv) {
  std::vector<std::string> words;
  int first = 1;
  // "-" alone is a file's name.
  for (; first < argc && (argv[first][0] != '-' || argv[first][1] == '\0'); ++first) words.emplace_back(argv[first]);
  ImageFlags given;
  Flags flags;
  flags.Text("image-store", &given.store);
  flags.Text("docker-config", &given.docker_config);
  flags.Text("ca-file", &given.ca_file);
  flags.Text("hosts-dir", &given.host_folders);
  flags.Boolean("die-with-parent", &given.die_with_parent);
  flags.Text("name", &given.name);
  flags.Text("from", &given.from);
  flags.List("add", &given.add);
  flags.List("entrypoint", &given.entrypoint);
  flags.List("env", &given.environment);
  flags.List("package", &given.system.packages);
  flags.List("conda", &given.system.conda);
  flags.Text("user", &given.system.user);
  Status status = flags.Parse(argc - first + 1, argv + first - 1);
  const std::string verb = words.empty() ? "" : words[0];
  const bool known = (verb == "list" && words.size() == 1) ||
                     ((verb == "build" || verb == "pull") && words.size() == 2) ||
                     ((verb == "export" || verb == "push") && words.size() == 3) ||
                     ((verb == "import" || verb == "remove") && words.size() >= 2);
  if (!status.ok() || !known)
    return Complain("image", status.ok() ? ExpectedArguments(verb) : status.message(), kUsage);
  words.erase(words.begin());
  if (verb == "push" || (verb == "pull" && !given.docker_config.empty())) {
    // Programs that keep passwords know the user under his own number alone.
    auto login = fixtures::RegistryLogin(words.back(), given.docker_config);
    if (!login.ok()) return Complain("image", login.status().message(), kUsage);
    given.login = std::move(*login);
  }
  if (verb == "build" && given.system.is_given()) {
    if (!given.from.empty()) return Complain("image", "--from excludes --package, --conda and --user", kUsage);
    if (const auto failure = BuildSystemImage(given.system, given.add, given.system_archive)) return *failure;
  }
  const auto act = [&] { return Act(verb, words, given); };
  // Images have files of many users. A kubelet that pulls is where they exist.
  if (geteuid() != 0 && !given.die_with_parent && verb != "list") {
    const auto ended = fixtures::AmongOwnUsers(act);
    if (ended.ok()) return *ended;
  }
  return act();
}

}  // namespace kp::cli
