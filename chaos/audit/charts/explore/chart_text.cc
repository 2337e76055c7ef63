#include "chaos/audit/charts/explore/chart_text.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/chart_source.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/host/processes/program_output.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

constexpr size_t kLargestFile = 1 << 20;

std::string Unpacked(const std::string& chart, const std::string& scratch) {
  if (IsDirectory(chart)) return chart;
  std::string directory = NewDirectoryIn(scratch);
  (void)fixtures::OutputOrErrorOf({"tar", "-xzf", chart, "-C", directory, "--strip-components=1"});
  return directory;
}

// text of: the user's template
bool IsManifest(const std::string& file, const std::string& content) {
  const bool is_test = content.find("helm.sh/hook\": test") != std::string::npos ||
                       content.find("helm.sh/hook: test") != std::string::npos;
  return !FileName(file).starts_with('_') && FileName(file) != "NOTES.txt" && !is_test;
}

// The helpers of a subchart may be called with the values of this chart.
void AddHelpers(const std::string& chart, const std::string& scratch, int depth, std::vector<Template>& templates) {
  for (const std::string& each : depth > 0 ? ChildrenOf(chart + "/charts") : std::vector<std::string>()) {
    const std::string subchart = Unpacked(each, scratch);
    for (const std::string& file : FilesBelow(subchart + "/templates")) {
      if (FileName(file).starts_with('_'))
        templates.push_back(ParseTemplate("charts/" + FileName(each) + "/" + Relative(file, subchart), TextOf(file)));
    }
    AddHelpers(subchart, scratch, depth - 1, templates);
  }
}

}  // namespace

ChartText ChartText::Read(const std::string& chart, const std::string& scratch) {
  const std::string directory = Unpacked(chart, scratch);
  ChartText text{MetadataOf(directory), YamlOf(directory + "/values.yaml"), TextOf(directory + "/values.yaml"),
                 YamlOf(directory + "/values.schema.json")};
  text.documents = text.defaults_text + TextOf(directory + "/values.schema.json") + TextOf(directory + "/README.md");
  if (!text.metadata.Has("dependencies"))
    text.metadata = With(text.metadata, {"dependencies"}, YamlOf(directory + "/requirements.yaml")["dependencies"]);
  for (const Value& each : text.metadata["dependencies"].items())
    text.subcharts.emplace(each["alias"].AsString(each["name"].AsString()));
  for (const std::string& each : ChildrenOf(directory + "/charts")) text.subcharts.insert(FileName(each));
  std::vector<Template> templates;
  for (const std::string& path : FilesBelow(directory)) {
    const std::string file = Relative(path, directory);
    if (file.starts_with("charts/") || file.starts_with("crds/")) continue;
    const std::string content = TextOf(path);
    const bool is_template = file.starts_with("templates/");
    if (is_template && IsManifest(file, content)) text.manifests.insert(file);
    if (is_template) text.sources += content;
    if (is_template || (content.size() < kLargestFile && content.find(".Values") != std::string::npos))
      templates.push_back(ParseTemplate(file, content));
  }
  AddHelpers(directory, scratch, 2, templates);
  text.usage = UsageOf(templates);
  return text;
}

bool ChartText::MayUse(const ValuePath& path) const {
  const auto is_condition = [&](const Value& dependency) {
    return path.front() == "tags" || dependency["condition"].str().find(Join(path, ".")) != std::string::npos;
  };
  return subcharts.contains(path.front()) || (path.front() == "global" && !subcharts.empty()) ||
         std::ranges::any_of(metadata["dependencies"].items(), is_condition) || usage.MayRead(path);
}

}  // namespace kp::chaos::charts
