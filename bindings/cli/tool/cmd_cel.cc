// kubeproof tool cel EXPRESSION: what an expression of a rule comes to, for people who write rules.
#include <cstdio>
#include <string>
#include <vector>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/cel/json.h"
#include "reference/cel/program.h"

namespace kp::cli {
namespace {

struct CelFlags {
  std::string expression;
  std::string self;
  std::string old_self;
  std::string output;
  bool device = false;
};

// Makes the content of the file a variable.
Status Add(const std::string& name, const std::string& file, cel::Environment& environment, cel::Variables& variables) {
  if (file.empty()) return Status::Ok();
  const Result<std::string> text = fixtures::ReadText(file == "-" ? "/dev/stdin" : file);
  if (!text.ok()) return text.status();
  const Result<api::Value> object = api::ParseYamlFile(*text);
  if (!object.ok()) return Status(object.status().code(), file + ": " + object.status().message());
  environment.variables[name] = cel::Type();
  variables[name] = cel::Value::FromJson(*object);
  return Status::Ok();
}

int Evaluate(const CelFlags& flags) {
  cel::Environment environment;
  environment.bindings = flags.device;
  cel::Variables variables;
  for (const auto& [name, file] : {std::pair("self", flags.self), std::pair("oldSelf", flags.old_self)}) {
    if (Status added = Add(name, file, environment, variables); !added.ok()) {
      return Complain("tool cel", added.message(), kUsage);
    }
  }
  const Result<cel::Program> program = cel::Program::Compile(flags.expression, environment);
  if (!program.ok()) return Complain("tool cel", program.status().message(), kUsage);
  const auto [value, cost] = program->Evaluate(variables);
  if (flags.output == "json") {
    const std::string type(value.TypeName());
    const api::Value shown =
        value.is_error()
            ? api::Obj({{"error", value.text()}, {"cost", static_cast<int64_t>(cost)}})
            : api::Obj({{"value", cel::ToJson(value)}, {"type", type}, {"cost", static_cast<int64_t>(cost)}});
    std::printf("%s\n", api::ToJson(shown).c_str());
  } else if (value.is_error()) {
    return Complain("tool cel", value.text(), kFailures);
  } else {
    std::printf("%s\ntype: %s, cost: %s\n", value.ToString().c_str(), std::string(value.TypeName()).c_str(),
                std::to_string(cost).c_str());
  }
  return value.is_error() ? kFailures : kPass;
}

}  // namespace

int RunCel(int argc, char** argv) {
  CelFlags flags;
  Flags parser;
  parser.Text("self", &flags.self);
  parser.Text("old-self", &flags.old_self);
  parser.Boolean("device", &flags.device);
  parser.Text("o", &flags.output);
  std::vector<char*> rest = {argv[0]};
  for (int i = 1; i < argc; ++i) {
    const std::string_view word = argv[i];
    // An expression may start with a minus sign.
    if (flags.expression.empty() && !word.starts_with("--") && word != "-o") {
      flags.expression = word;
      continue;
    }
    rest.push_back(argv[i]);
    if (parser.TakesValue(word) && i + 1 < argc) rest.push_back(argv[++i]);
  }
  const Status status = parser.Parse(static_cast<int>(rest.size()), rest.data());
  if (!status.ok()) return Complain("tool cel", status.message(), kUsage);
  if (!flags.output.empty() && flags.output != "json") return Complain("tool cel", "-o must be json", kUsage);
  if (flags.expression.empty()) return Complain("tool cel", "missing expression; see kubeproof help tool cel", kUsage);
  return Evaluate(flags);
}

}  // namespace kp::cli
