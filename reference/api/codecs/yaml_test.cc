#include "reference/api/codecs/yaml.h"

#include <gtest/gtest.h>

#include <initializer_list>

#include "reference/api/codecs/json.h"

namespace kp::api {
namespace {

std::string AsJson(std::string_view text) {
  Result<Value> value = ParseYaml(text);
  return value.ok() ? ToJson(*value) : value.error().message();
}

// What stands behind `a: `, and the JSON of it, as sigs.k8s.io/yaml reads them.
struct Scalar {
  std::string_view text, json;
};

void ExpectRead(std::initializer_list<Scalar> cases) {
  for (const Scalar& c : cases) EXPECT_EQ(AsJson(c.text), "{\"a\":" + std::string(c.json) + "}") << c.text;
}

// With zeros in it.
template <size_t Size>
std::string Bytes(const char (&text)[Size]) {
  return {text, Size - 1};
}

// ASCII in UTF-16, with a byte order mark.
std::string Wide(std::string_view text, bool little_endian) {
  std::string bytes = little_endian ? "\xff\xfe" : "\xfe\xff";
  for (char c : text) bytes += little_endian ? std::string{c, '\0'} : std::string{'\0', c};
  return bytes;
}

TEST(Yaml, TextMayBeUtf16BehindAMark) {
  for (const bool little_endian : {true, false}) {
    EXPECT_EQ(AsJson(Wide("a: 1\r\nb: x\r\n", little_endian)), R"({"a":1,"b":"x"})");
    EXPECT_EQ(ParseYamlDocuments(Wide("a: 1\n---\nb: 2\n", little_endian))->size(), 2U);
  }
  const std::string start = Wide("a: ", true);
  EXPECT_EQ(AsJson(start + Bytes("\xe9\0")), "{\"a\":\"\xc3\xa9\"}");
  EXPECT_EQ(AsJson(start + Bytes("\x3d\xd8\x00\xde")), "{\"a\":\"\xf0\x9f\x98\x80\"}");
  EXPECT_TRUE(AsJson(start + "x").ends_with("incomplete UTF-16 character"));
  EXPECT_TRUE(AsJson(start + "\x3d\xd8").ends_with("incomplete UTF-16 surrogate pair"));
  EXPECT_TRUE(AsJson(start + Bytes("\x3d\xd8x\0")).ends_with("expected low surrogate area"));
  EXPECT_TRUE(AsJson(start + Bytes("\x00\xde")).ends_with("unexpected low surrogate area"));
  EXPECT_EQ(AsJson(Bytes("a\0:\0")), "line 1, column 2: control characters are not allowed") << "without the mark";
}

TEST(Yaml, JsonMayHaveTabsBehindAMark) {
  EXPECT_EQ(AsJson("\xef\xbb\xbf{\n\t\"a\": 1\n}"), R"({"a":1})");
  EXPECT_EQ(ParseYamlDocuments("\xef\xbb\xbf{\n\t\"a\": 1\n}")->size(), 1U);
}

TEST(Yaml, NamesBlanksOfWebPages) {
  EXPECT_EQ(AsJson("a: 1\nb:\xc2\xa0x\nc: 1\n"),
            "line 2, column 3: a no-break space, as text from a web page has; use a normal space");
  EXPECT_EQ(AsJson("a: x\xc2\xa0y\n"), "{\"a\":\"x\xc2\xa0y\"}");
  const std::string open_list = AsJson("a: [x\xc2\xa0y");
  EXPECT_TRUE(open_list.ends_with("begins in line 1") && open_list.find("no-break") == std::string::npos) << open_list;
}

TEST(Yaml, Numbers) {
  ExpectRead({
      {"a: 12", "12"},
      {"a: -12", "-12"},
      {"a: +12", "12"},
      {"a: 0x1F", "31"},
      {"a: 010", "8"},
      {"a: 0o10", "8"},
      {"a: 0b101", "5"},
      {"a: 1_000", "1000"},
      {"a: 08", "8"},
      {"a: 1.5", "1.5"},
      {"a: .5", "0.5"},
      {"a: 1e3", "1000"},
      {"a: 3.0", "3"},
      {"a: 1.", "1"},
      {"a: 1.2.3", "\"1.2.3\""},
      {"a: 1Gi", "\"1Gi\""},
      {"a: 100m", "\"100m\""},
      {"a: .", "\".\""},
      {"a: 2025-01-01T00:00:00Z", "\"2025-01-01T00:00:00Z\""},
      {"a: -0x1F", "-31"},
      {"a: +0x1F", "31"},
      {"a: 0x", "\"0x\""},
      {"a: 0xg", "\"0xg\""},
      {"a: -0b1", "-1"},
      {"a: 0b2", "\"0b2\""},
      {"a: -010", "-8"},
      {"a: -0o10", "-8"},
      {"a: 0o8", "\"0o8\""},
      {"a: 0", "0"},
      {"a: -0x8000000000000001", "\"-0x8000000000000001\""},
      {"a: 00", "0"},
      {"a: 0888", "888"},
      {"a: 1__0", "10"},
      {"a: 1_", "1"},
      {"a: _1", "\"_1\""},
      {"a: -.5", "-0.5"},
      {"a: +.5", "0.5"},
      {"a: -.", "\"-.\""},
      {"a: 1e-3", "0.001"},
      {"a: 1.e3", "1000"},
      {"a: 12e1", "120"},
      {"a: 1e2.5", "\"1e2.5\""},
      {"a: 1e400", "\"1e400\""},
      {"a: 1,000", "\"1,000\""},
      {"a: 12:30:45", "\"12:30:45\""},
      {"a: 2001-01-01", "\"2001-01-01\""},
      {"a: -9223372036854775808", "-9223372036854775808"},
      {"a: -0x8000000000000000", "-9223372036854775808"},
      {"a: 9223372036854775807", "9223372036854775807"},
      {"a: 9223372036854775808", "9223372036854775808"},
  });
  EXPECT_LT((*ParseYaml("a: -9223372036854775809"))["a"].AsDouble(), -9e18);
}

TEST(Yaml, WordsTagsAndQuotedScalars) {
  ExpectRead({
      {"a: true", "true"},
      {"a: True", "true"},
      {"a: yes", "true"},
      {"a: on", "true"},
      {"a: y", "true"},
      {"a: off", "false"},
      {"a: No", "false"},
      {"a: yEs", "\"yEs\""},
      {"a: null", "null"},
      {"a: ~", "null"},
      {"a:", "null"},
      {"a: nUll", "\"nUll\""},
      {"a: oN", "\"oN\""},
      {"a: ~x", "\"~x\""},
      {"a: =", "\"=\""},
      {"a: !!int '3'", "3"},
      {"a: !!null ''", "null"},
      {"a: '12'", "\"12\""},
      {"a: \"true\"", "\"true\""},
      {"a: !!str 12", "\"12\""},
      {"a: !!binary aGk=", "\"hi\""},
      {R"(a: "\x41\N\_\u00e9")", "\"A\xc2\x85\xc2\xa0é\""},
      {"a: |\n  x\n  y\n", "\"x\\ny\\n\""},
      {"a: >-\n  x\n  y\n", "\"x y\""},
      {"a: 'it''s'", "\"it's\""},
  });
}

TEST(Yaml, KeysBecomeStrings) {
  EXPECT_EQ(AsJson("on: 1\n0x10: 2\n1.5: 3\n'4': 4"), R"({"1.5":3,"16":2,"4":4,"true":1})");
  EXPECT_EQ(AsJson("~: 1"), "line 1, column 1: a key must be a string, not null");
  EXPECT_EQ(AsJson("? [a]\n: 1"), "line 1, column 3: a key must be a scalar");
}

TEST(Yaml, KeysMayBeAnchorsAndAliases) {
  EXPECT_EQ(AsJson("&k a: 1\nb: *k\n"), R"({"a":1,"b":"a"})");
  EXPECT_EQ(AsJson("x: &k name\n*k : 1\n"), R"({"name":1,"x":"name"})");
  EXPECT_EQ(AsJson("p: &p {a: 1, m: 1}\nq: &k m\nr: {<<: *p, *k : 3}\n"),
            R"({"p":{"a":1,"m":1},"q":"m","r":{"a":1,"m":3}})");
}

TEST(Yaml, StructureAnchorsAndMerge) {
  EXPECT_EQ(AsJson("a:\n- b: 1\n  c: [x, {d: e}]\n-\n  - 1\n"), R"({"a":[{"b":1,"c":["x",{"d":"e"}]},[1]]})");
  EXPECT_EQ(AsJson("x: &p {a: 1, b: 2}\nz:\n  <<: *p\n  b: 3\n"), R"({"x":{"a":1,"b":2},"z":{"a":1,"b":3}})");
  EXPECT_EQ(AsJson("p: &p {a: 1}\nq: &q {a: 2, c: 3}\nr: {<<: [*p, *q]}\n"),
            R"({"p":{"a":1},"q":{"a":2,"c":3},"r":{"a":1,"c":3}})");
  EXPECT_EQ(AsJson("# nothing\n"), "null");
  EXPECT_EQ(AsJson("a: 1\na: 2\n"), R"({"a":2})");
  EXPECT_EQ(AsJson("a: b\r\nc: d\r\n"), R"({"a":"b","c":"d"})");
}

TEST(Yaml, OnlyTheFirstDocumentCounts) {
  EXPECT_EQ(AsJson("a: 1\n---\nb: .inf\n"), R"({"a":1})");
  EXPECT_FALSE(ParseYamlDocuments("a: 1\n---\nb: .inf\n").ok());
}

TEST(Yaml, FaultsNameLineAndColumn) {
  EXPECT_EQ(AsJson("a:\n\tb: 1\n"),
            "line 2, column 1: a tab cannot indent; use spaces (found character that cannot start any token)");
  EXPECT_TRUE(AsJson("a: 1\nb: [1, 2\nc: 3\n").starts_with("line "));
  EXPECT_TRUE(AsJson("a: b: c\n").starts_with("line 1, column "));
  EXPECT_EQ(AsJson("a: .inf\n"), "line 1, column 4: JSON has no number .inf");
  EXPECT_EQ(AsJson("a: 1\nb: \xff\n"), "line 2, column 4: invalid leading UTF-8 octet");
  EXPECT_EQ(AsJson(std::string_view("a: 1\nb: \0", 9)), "line 2, column 4: control characters are not allowed");
  EXPECT_EQ(AsJson("a: &a [*a]\n"), "line 1, column 8: an anchor contains itself");
  EXPECT_EQ(AsJson("\xff"), "line 1, column 1: invalid leading UTF-8 octet");
  EXPECT_EQ(AsJson("a: \x7f"), "line 1, column 4: control characters are not allowed");
  EXPECT_EQ(AsJson("a:\n  <<: [1]\n"), "line 2, column 7: map merge requires map or sequence of maps as the value");
  EXPECT_EQ(AsJson("a: !!binary '?'"), "line 1, column 4: !!binary value is not valid base64");
  EXPECT_EQ(AsJson("a: !!int x"), "line 1, column 4: cannot decode !!str as a !!int");
  EXPECT_EQ(AsJson("a: *b"), "line 1, column 4: unknown anchor; a value that begins with * needs quotes");
}

TEST(Yaml, AliasesOfAliasesAreStopped) {
  std::string text = "a0: &a0 [x,x,x,x,x,x,x,x,x,x]\n";
  for (int i = 1; i < 12; ++i) {
    std::string last = "*a" + std::to_string(i - 1);
    text += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [" + last;
    for (int j = 0; j < 9; ++j) text += "," + last;
    text += "]\n";
  }
  EXPECT_TRUE(AsJson(text).ends_with("document contains excessive aliasing"));
}

TEST(Yaml, AliasesMayNotMultiplyLongTextOrDepth) {
  const auto repeated = [](int times) {
    std::string text = "a: &a " + std::string(20000, 'x') + "\nb: [";
    for (int i = 0; i < times; ++i) text += "*a,";
    return text + "]\n";
  };
  EXPECT_TRUE(ParseYaml(repeated(100)).ok());
  EXPECT_TRUE(AsJson(repeated(2000)).ends_with("document contains excessive aliasing"));
  std::string nested = "a0: &a0 x\n";
  for (int i = 1; i < 20; ++i) {
    nested += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " " + std::string(90, '[') + "*a" +
              std::to_string(i - 1) + std::string(90, ']') + "\n";
  }
  EXPECT_TRUE(AsJson(nested).contains("exceeded max depth of 256"));
}

TEST(Yaml, DepthIsLimited) {
  EXPECT_TRUE(AsJson(std::string(300, '[') + std::string(300, ']')).contains("exceeded max depth of 256"));
  EXPECT_TRUE(ParseYaml("- - 1", {.max_depth = 2}).ok());
  EXPECT_FALSE(ParseYaml("- - - 1", {.max_depth = 2}).ok());
}

TEST(Yaml, DuplicateKeys) {
  std::vector<std::string> duplicates;
  Result<Value> value =
      ParseYaml("spec:\n  a:\n  - b: 1\n    b: 2\n  c: 1\nspec: 3\n", {.duplicate_keys = &duplicates});
  ASSERT_TRUE(value.ok());
  EXPECT_EQ(duplicates, (std::vector<std::string>{"spec.a[0].b", "spec"}));
  EXPECT_EQ(ToJson(*value), R"({"spec":3})");
  duplicates.clear();
  ASSERT_TRUE(ParseYaml(R"({"a":{"b":1,"b":2}})", {.duplicate_keys = &duplicates}).ok());
  EXPECT_EQ(duplicates, (std::vector<std::string>{"a.b"}));
}

TEST(Yaml, DocumentsThatAreEmptyAreLeftOut) {
  Result<std::vector<Value>> documents = ParseYamlDocuments("---\na: 1\n---\n# only a comment\n---\n{\"b\": 2}\n---\n");
  ASSERT_TRUE(documents.ok());
  ASSERT_EQ(documents->size(), 2U);
  EXPECT_EQ(ToJson(documents->at(1)), R"({"b":2})");
  EXPECT_TRUE(ParseYamlDocuments("null")->empty());
}

TEST(Yaml, AnchorsHoldForOneDocument) { EXPECT_FALSE(ParseYamlDocuments("a: &x 1\n---\nb: &x [*x]\n").ok()); }

TEST(Yaml, DocumentsNeedAMarkBetweenThem) {
  EXPECT_EQ(ParseYamlDocuments("a: 1\n...\n# more\n---\nb: 1\n")->size(), 2U);
  EXPECT_FALSE(ParseYamlDocuments("a: 1\n...\nb: 1\n").ok()) << "kubectl would drop the second one";
  EXPECT_EQ(ParseYamlDocuments("\xef\xbb\xbf"
                               "a: é\n---\nb: 1\n")
                ->size(),
            2U);
  for (const char* text : {"{a: 1} x", "[1]]", ", a", "}", "a: 1\n}\n"})
    EXPECT_FALSE(ParseYamlDocuments(text).ok()) << text;
}

TEST(Yaml, StrayTextBehindTheEndOfADocumentIsRefused) {
  for (const char* text : {"a: 1\n...\n,", "...\n,", "# more ...\n,"}) {
    EXPECT_FALSE(ParseYamlDocuments(text).ok()) << text;
  }
}

TEST(Yaml, PrintsAsKubectl) {
  Value pod = *ParseJson(
      R"({"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"creationTimestamp":"2025-01-01T00:00:00Z",
      "labels":{"a":"true","b10":"1","b2":"x y","c":""}},"spec":{"containers":[{"args":["-c","a: b","#x","don't"],"name":"a"},
      {"name":"b","ports":[]}],"hostNetwork":false,"none":null,"nested":[[1,2],[{"k":1.5}]],"script":"#!/bin/sh\necho hi\n"}})");
  EXPECT_EQ(ToYaml(pod), R"(apiVersion: v1
kind: Pod
metadata:
  annotations: {}
  creationTimestamp: "2025-01-01T00:00:00Z"
  labels:
    a: "true"
    b2: x y
    b10: "1"
    c: ""
spec:
  containers:
  - args:
    - -c
    - 'a: b'
    - '#x'
    - don't
    name: a
  - name: b
    ports: []
  hostNetwork: false
  nested:
  - - 1
    - 2
  - - k: 1.5
  none: null
  script: |
    #!/bin/sh
    echo hi
)");
}

TEST(Yaml, PrintedStringsReadBack) {
  for (std::string_view text : {"",
                                " ",
                                "a ",
                                " a",
                                "a\n",
                                "\n",
                                "\n\n",
                                "a\n\n",
                                " a\nb",
                                "a\nb",
                                "a \nb",
                                "a\tb",
                                "\ta\nb",
                                "yes",
                                "1",
                                "1.0",
                                "0x1",
                                "1:30",
                                "null",
                                "~",
                                "-",
                                "- a",
                                "a: b",
                                "a:",
                                ":a",
                                "?",
                                "? a",
                                "#a",
                                "a #b",
                                "a#b",
                                "*a",
                                "&a",
                                "!a",
                                "|",
                                ">",
                                "'",
                                "\"",
                                "%",
                                "@",
                                "`",
                                "{}",
                                "[]",
                                "{a",
                                "---",
                                "--- a",
                                "...",
                                "<<",
                                "=",
                                "2025-01-01",
                                "é",
                                "\xf0\x9f\x98\x80",
                                "\x01",
                                "\x1b",
                                "\x7f",
                                "\xc2\x85",
                                "\xe2\x80\xa8",
                                "\xef\xbb\xbf",
                                "a\\b",
                                "a\r\nb",
                                "!!str",
                                "a,b"}) {
    Value value = Obj({{"k", Arr({text})}, {text, text}});
    Result<Value> back = ParseYaml(ToYaml(value));
    ASSERT_TRUE(back.ok()) << ToYaml(value) << back.error().message();
    EXPECT_EQ(*back, value) << ToYaml(value);
  }
}

}  // namespace
}  // namespace kp::api
