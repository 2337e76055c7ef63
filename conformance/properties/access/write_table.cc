#include "conformance/properties/access/write_table.h"

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {
namespace {

// The part of `object` at a dotted path, or its item with this index if it is a list.
Value PartAt(const Value& object, std::string_view path, size_t index) {
  if (path.empty()) return object.is_array() ? object[index] : object;
  const size_t dot = path.find('.');
  return PartAt(object[path.substr(0, dot)], dot == std::string_view::npos ? "" : path.substr(dot + 1), index);
}

// The merge patch of `object` that applies `change` to that part.
Value PatchAt(const Value& object, std::string_view path, size_t index, const Value& change) {
  if (path.empty())
    return object.is_array() ? object.WithItem(index, api::ApplyMergePatch(object[index], change)) : change;
  const size_t dot = path.find('.');
  const std::string_view key = path.substr(0, dot);
  return Obj({{key, PatchAt(object[key], dot == std::string_view::npos ? "" : path.substr(dot + 1), index, change)}});
}

void CheckRow(Trial& t, Judge& judge, const Rule& rule, const WriteTable::Subject& subject, const Value& row,
              std::string_view operation, size_t index) {
  const Value object = t.Filled(subject.object);
  const Value patch = PatchAt(object, row["in"].AsString(), index, row["set"]);
  const bool is_update = operation == "update";
  const bool is_stored = object.Has("metadata");
  const Value fresh = is_stored ? object.With({"metadata", "name"}, t.Name("new")) : object;
  const Exchange answer = Send(t, is_update ? "PATCH" : "POST",
                               PathTo(t, subject.resource, is_update ? NameOf(object) : "") + "?dryRun=All",
                               {.content_type = is_update ? "application/merge-patch+json" : "application/json",
                                .body = api::ToJson(is_update ? patch : api::ApplyMergePatch(fresh, patch))});
  const std::string what = "the " + std::string(operation) + " of " + subject.resource.plural + " with " +
                           api::ToJson(row["set"]) + (row.Has("in") ? " in " + row["in"].str() : "");
  const bool is_rejected =
      answer.status == 400 || answer.status == 422 || (answer.status == 500 && row["may_fail"].AsBool());
  const Value verdict = answer.status < 300 ? "valid" : is_rejected ? "invalid" : answer.text;
  const bool is_valid = row["valid"].AsBool() || row.Has("gets");
  judge.Expect(rule, what, verdict, [&](const Reading& reading) {
    return std::vector<Value>{is_valid != reading.contains(row["known"].AsString()) ? "valid" : "invalid"};
  });
  t.Saw(verdict.str());
  for (const api::Member& member : row["gets"].members()) {
    t.Equal(rule, "the field " + std::string(member.key.text()) + " after " + what,
            PartAt(answer.body, row["in"].AsString(), index)[member.key.text()], member.value);
  }
}

void CheckRows(Trial& t, const Rule& rule, const WriteTable& table, size_t index) {
  for (const auto& [name, subject] : table.subjects) {
    if (subject.object.Has("metadata")) t.MustCreate(subject.resource, t.Filled(subject.object));
  }
  const Value rows = t.Filled(table.rows);
  std::set<std::string_view> known;
  for (const Value& row : rows.items()) {
    if (row.Has("known")) known.insert(row["known"].AsString());
  }
  Judge judge(t, std::vector(known.begin(), known.end()));
  // The first wrong result fails the trial, but the steps list them all.
  std::vector<Violation> wrong;
  const auto check = [&](const WriteTable::Subject& subject, const Value& row, const char* operation, size_t item) {
    try {
      CheckRow(t, judge, rule, subject, row, operation, item);
    } catch (const Violation& violation) {
      t.Step(violation.what + " is " + violation.actual);
      wrong.push_back(violation);
    }
  };
  for (const Value& row : rows.items()) {
    for (const Value& name : row["of"].items()) {
      const WriteTable::Subject& subject = table.subjects.at(name.str());
      if (row["only"] != Value("update")) check(subject, row, "create", index);
      if (row["only"] != Value("create") && subject.object.Has("metadata")) check(subject, row, "update", 1 - index);
      index = 1 - index;
    }
  }
  if (!wrong.empty()) throw Violation(wrong.front());
  judge.Finish();
}

}  // namespace

void CheckWriteTable(Context& t, const Rule& rule, const WriteTable& table) {
  CheckModel(t,
             {.generate = [](Draw& draw) { return Value(draw.Between("first item", 0, 1)); },
              .check = [&](Trial& trial,
                           const Value& input) { CheckRows(trial, rule, table, static_cast<size_t>(input.AsInt())); },
              .outcomes = {"valid", "invalid"},
              .trials = 1,
              .at_once = 1});
}

}  // namespace kp::conformance
