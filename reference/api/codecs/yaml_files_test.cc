#include "reference/api/codecs/yaml_files.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml_entry.h"

namespace kp::api {
namespace {

std::string DocumentsIn(std::string_view text) {
  const Result<std::vector<Value>> documents = ParseYamlDocuments(text);
  return documents.ok() ? ToJson(Value::Array(*documents)) : documents.status().message();
}

// The expected values were observed with kubectl 1.34.
TEST(YamlFiles, AreReadAsKubectlReadsThem) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"a: {k: own, <<: {k: merged}}", R"([{"a":{"k":"merged"}}])"},
      {"a: {<<: {k: merged}, k: own}", R"([{"a":{"k":"own"}}])"},
      {"a: |\n  text", R"([{"a":"text\n"}])"},
      {"{\"a\":1}\n{\"b\":2}{\"c\":3}\n", R"([{"a":1},{"b":2},{"c":3}])"},
      {"{\"a\":1}\n---\nb: 2\n", R"([{"a":1},{"b":2}])"},
      {"--- # first\na: 1\r\n---\t\r\n--- # third\nb: 2\n---", R"([{"a":1},{"b":2}])"},
      {R"(é: ["it\'s", "it\'s", "\\/"])", R"([{"é":["it's","it's","\\/"]}])"},
      {"é: [host:, a:]\nb: x?y", R"([{"b":"x?y","é":["host:","a:"]}])"},
      {"a: !tag, x", R"([{"a":"x"}])"},
      {"a: [!tag, x]", R"([{"a":["x"]}])"},
      {"a: !!binary |\n  aG\n  n/\n", "[{\"a\":\"hi\xef\xbf\xbd\"}]"},
      {"1.10: a\n1e7: b\n.inf: c\n", R"([{".inf":"c","1.1":"a","1e+07":"b"}])"},
      {"a: &x [&x 1]\nb: *x\n", R"([{"a":[1],"b":1}])"},
  };
  for (const auto& [text, json] : cases) EXPECT_EQ(DocumentsIn(text), json) << text;
}

TEST(YamlFiles, AreRefusedWhereKubectlRefusesThem) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"a: 1\n---\nname: \"first\nb: 2\n",
       "line 4, column 5: found unexpected end of stream while scanning a quoted scalar that begins in line 3"},
      {"a:\n- x\n-b\n", "could not find expected ':'"},
      {"a: [x, , y]", "line 1, column 8: did not find expected node content"},
      {"a: [/ready?verbose]", "line 1, column 5: in brackets or braces, a value that contains '?' needs quotes"},
      {R"(é: "a\/b")", "line 1, column 4: found unknown escape character"},
      {"a: 1\n--- b: 2\n", "line 2, column 1: invalid document separator"},
      {"a: 1\n----\nb: 2\n", "line 2, column 1: invalid document separator"},
      {"%YAML 1.1\n---\na: 1\n", "did not find expected <document start>"},
      {"{}\n{}\n{\"a\": }\n", "line 3: invalid character '}'"},
      {"{\n// note\n\"a\": 1}", "as JSON: line 2: invalid character '/'"},
      {"```yaml\na: 1\n```\n", "remove the code fence"},
      {"l: &l [{a: 1}]\nm: {<<: *l}\n", "map merge requires map or sequence of maps"},
      {"name: {{ name }}\n", "line 1, column 8: a key must be a scalar"},
  };
  for (const auto& [text, error] : cases) EXPECT_TRUE(DocumentsIn(text).contains(error)) << DocumentsIn(text);
}

TEST(YamlFiles, AreRefusedWhereKubectlDropsText) {
  EXPECT_EQ(DocumentsIn(" apiVersion: v1\nkind: Pod\n"), "line 2, column 1: did not find expected <document start>");
}

TEST(YamlFiles, MayHaveMillionsOfNodesWithoutAliases) {
  std::string text = "[";
  for (int i = 0; i < 1'100'000; ++i) text += "a,";
  EXPECT_EQ(ParseYamlFile(text + "]")->size(), 1'100'000U);
}

TEST(YamlFiles, OfOneDocumentLoseNothing) {
  EXPECT_EQ(ToJson(*ParseYamlFile("---\na: {<<: {k: 1}, k: 2}\n---\n")), R"({"a":{"k":2}})");
  EXPECT_TRUE(ParseYamlFile("# nothing\n")->is_null());
  EXPECT_EQ(ParseYamlFile("a: 1\n---\nb: 2\n").status().message(), "expected one document, but found 2");
  EXPECT_EQ(ParseYamlFile("a: [x, [y, z, {k: 1, k: 2}]]").status().message(), "a[1][2].k occurs twice");
  EXPECT_EQ(ParseYamlFile("a: {k: 1, <<: {k: 2}}").status().message(), "a.k occurs twice");
}

TEST(YamlFiles, OfListsKeepTheirScalarsAndLines) {
  const auto items = ParseYamlList("# versions\n- target: 1.30\n  seen: [no]\n---\n- target:\n");
  ASSERT_EQ(items->size(), 2U);
  EXPECT_EQ(ToJson(items->front().value), R"({"seen":["no"],"target":"1.30"})");
  EXPECT_EQ(items->front().line, 2);
  EXPECT_EQ(ToJson(items->back().value), R"({"target":null})");
  EXPECT_EQ(items->back().line, 5);
  EXPECT_TRUE(ParseYamlList("[]")->empty());
  EXPECT_EQ(ParseYamlList("- a: 1\n  a: 2\n").status().message(), "line 2: a occurs twice");
  EXPECT_TRUE(ParseYamlList("").status().message().starts_with("is empty"));
  EXPECT_TRUE(ParseYamlList("a: 1").status().message().starts_with("must be a list"));
}

TEST(YamlFiles, TakeTheEntriesThatAreWrittenForThem) {
  EXPECT_EQ(ToYamlEntry({{"finding", "no"}, {"field", ""}, {"object", "*"}}), "- finding: \"no\"\n  object: \"*\"\n");
  const std::string odd = "a\"\\/\n\t\x1b é \xf0\x9f\x98\x80";
  EXPECT_EQ((*ParseYamlFile(ToYamlEntry({{"object", odd}})))[0]["object"].str(), odd);
}

}  // namespace
}  // namespace kp::api
