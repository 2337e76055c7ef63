#include "conformance/test_image.h"

#include <algorithm>
#include <utility>

#include "conformance/context.h"
#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/own_images.h"
#include "reference/base/strings.h"

namespace kp::conformance {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedShellScript();

namespace {

using api::Arr;
using api::Obj;
using api::Value;

// Of fixtures/testpod/testpod.sh.
constexpr std::string_view kShellCommands[] = {"sleep", "exit", "true",  "false",   "sh",   "stubborn",
                                               "http",  "tcp",  "get",   "env",     "cat",  "write",
                                               "hold",  "mark", "await", "changed", "tell", "link"};

constexpr char kLogin[] = "test-image";  // the Secret's name

void CheckCommand(const std::string& image, const std::vector<std::string>& args) {
  size_t command = !args.empty() && args[0] == "tell" ? 1 : 0;
  if (args.size() > command && args[command] == "repeat") command += 2;
  if (args.size() <= command) return;
  // Its web server has pages, and nothing that changes them.
  const bool plain = args[command] != "http" || args.size() == command + 1 || !args[command + 1].starts_with("--");
  if (plain && std::ranges::find(kShellCommands, args[command]) != std::end(kShellCommands)) return;
  const std::vector<std::string> words(args.begin() + static_cast<std::ptrdiff_t>(command), args.end());
  throw TestEnd{TestEnd::Kind::kInapplicable,
                image + " cannot run " + Quote(Join(words, " ")) + " as the test image does",
                reports::Reason::kNoCommand};
}

}  // namespace

bool IsBusybox(std::string_view image) {
  image.remove_prefix(image.rfind('/') + 1);  // npos + 1 is 0
  return image.substr(0, image.find_first_of(":@")) == "busybox";
}

std::string TagOf(const Value& image) {
  std::string_view name = image.AsString();
  name = name.substr(0, name.find('@'));
  const size_t colon = name.find(':', name.rfind('/') + 1);
  return colon == std::string_view::npos ? "" : std::string(name.substr(colon + 1));
}

std::string ImageSettings::Repository() const {
  if (name == kBundledImage) return std::string(fixtures::kUnpullableRepository);
  return name.substr(0, name.find_first_of(":@", name.rfind('/') + 1));  // npos + 1 is 0
}

Value ImageSettings::Container(std::string_view container_name, const std::vector<std::string>& args) const {
  // Nodes that have the image need no registry for it.
  Value container = Obj({{"name", container_name}, {"image", name}, {"imagePullPolicy", "IfNotPresent"}});
  if (IsBusybox(name)) {
    CheckCommand(name, args);
    container = container.With("command", Arr({"sh", "-c", EmbeddedShellScript()[0].second, "testpod"}));
  }
  return args.empty() ? container : container.With("args", Value::Array(std::vector<Value>(args.begin(), args.end())));
}

Value ImageSettings::PodSpec(const Value& containers) const {
  Value spec = Obj({{"containers", containers}});
  if (!login.empty()) spec = spec.With("imagePullSecrets", Arr({Obj({{"name", kLogin}})}));
  return nodes.is_null() ? spec : spec.With("nodeSelector", nodes);
}

Value ImageSettings::PullSecret() const {
  return Obj({{"metadata", Obj({{"name", kLogin}})},
              {"type", "kubernetes.io/dockerconfigjson"},
              {"stringData", Obj({{".dockerconfigjson", login}})}});
}

const std::string& TestImage() { return RunningTestSettings().image.name; }
bool IsPreloadedImage() { return RunningTestSettings().image.IsPreloaded(); }
std::string TestRepository() { return RunningTestSettings().image.Repository(); }
std::string UnusedImage(std::string_view tag) { return TestRepository() + ":" + std::string(tag); }
std::string MissingImage() { return UnusedImage("kubeproof-missing"); }
bool TakesTestPods(const Value& node) { return RunningTestSettings().TakesPods(node); }
Value TestPodSpec(const Value& containers) { return RunningTestSettings().image.PodSpec(containers); }

Value TestContainer(std::string_view name, const std::vector<std::string>& args) {
  return RunningTestSettings().image.Container(name, args);
}

}  // namespace kp::conformance
