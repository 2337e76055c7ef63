// Compiles an expression and evaluates it.
//
//   Environment environment{.variables = {{"self", Type::Parse("dyn")}}};
//   Result<Program> program = Program::Compile("self.replicas <= 3", environment);
//   Value result = program->Evaluate({{"self", Value::FromJson(object["spec"])}}).value;
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reference/cel/environment.h"
#include "reference/cel/type.h"
#include "reference/cel/value.h"

namespace kp::cel {

struct Node;

struct Evaluation {
  Value value;        // an error where it went wrong
  uint64_t cost = 0;  // in the units of Kubernetes' limits
};

using Variables = std::map<std::string, Value, std::less<>>;

struct CompileOptions {
  bool check = true;  // false: mistakes with types show when it is evaluated
  bool macros = true;
  const Type* subject = nullptr;  // for Program::most_cost: the type of the variables, with their sizes
};

class Program {
 public:
  // kInvalidArgument in upstream's words: "ERROR: <input>:1:1: undeclared reference to 'x' (in container '')" ...
  static Result<Program> Compile(std::string_view source, const Environment& environment,
                                 const CompileOptions& options = {});
  Program(Program&& other) noexcept;
  Program& operator=(Program&& other) noexcept;
  ~Program();

  // Of what it evaluates to; dyn where it was not checked.
  const Type& type() const { return type_; }
  // Kubernetes' estimate; 0 without CompileOptions::subject.
  uint64_t most_cost() const { return most_cost_; }
  // False where it was not checked.
  bool Reads(std::string_view variable) const;
  // An error when it would cost more than `limit`.
  Evaluation Evaluate(const Variables& variables, uint64_t limit = std::numeric_limits<uint64_t>::max()) const;

 private:
  Program();

  std::unique_ptr<Node> root_;
  std::vector<std::string> variables_;  // that the first slots hold
  size_t slots_ = 0;
  Type type_;
  uint64_t most_cost_ = 0;
  std::vector<std::string> read_;
};

}  // namespace kp::cel
