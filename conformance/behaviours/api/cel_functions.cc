// The functions that the documentation lists for CEL expressions, each with a case that is true and one that is not.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

namespace {

// `self` is "a1 b22".
constexpr const char* kTrue[] = {
    // The standard functions and macros.
    "self.size() == 6 && size([1, 2]) == 2 && size({'a': 1}) == 1",
    "self.contains('1 b') && !self.contains('ab')",
    "self.startsWith('a1') && !self.startsWith('1') && self.endsWith('22') && !self.endsWith('b')",
    "self.matches('b2') && self.matches('^a') && !self.matches('^b') && !self.matches('b$')",
    "[1, 2].all(x, x > 0) && ![1, 2].all(x, x > 1) && [1, 2].exists(x, x > 1) && ![1, 2].exists(x, x > 2)",
    "[1, 2].exists_one(x, x > 1) && ![1, 2].exists_one(x, x > 0)",
    "[1, 2].map(x, x * 2) == [2, 4] && [1, 2].filter(x, x > 1) == [2]",
    "2 in [1, 2] && !(3 in [1, 2]) && 'a' in {'a': 1} && !('b' in {'a': 1})",
    "int('12') == 12 && string(12) == '12' && double(1) == 1.0 && 1 < 1.5",
    "duration('90s') > duration('1m') && timestamp('2020-01-01T23:00:00-02:00').getDate() == 2",
    // Strings.
    "self.charAt(1) == '1' && self.indexOf('2') == 4 && self.lastIndexOf('2') == 5 && self.indexOf('c') == -1",
    "self.upperAscii() == 'A1 B22' && 'AbC'.lowerAscii() == 'abc' && ' a '.trim() == 'a'",
    "self.replace('2', 'x') == 'a1 bxx' && self.replace('2', 'x', 1) == 'a1 bx2'",
    "self.split(' ') == ['a1', 'b22']",
    "self.substring(3) == 'b22' && self.substring(1, 4) == '1 b'",
    // Lists and sets.
    "[1, 1, 2].isSorted() && ![2, 1].isSorted()",
    "[2, 1, 3].sum() == 6 && [2, 1, 3].min() == 1 && [2, 3, 1].max() == 3",
    "[1, 2, 1].indexOf(1) == 0 && [1, 2, 1].lastIndexOf(1) == 2 && [1].indexOf(2) == -1",
    "sets.contains([1, 2], [2]) && !sets.contains([2], [1, 2])",
    "sets.equivalent([1, 2], [2, 1, 1]) && !sets.equivalent([1, 2], [1])",
    "sets.intersects([1, 2], [2, 3]) && !sets.intersects([1], [2])",
    // Regular expressions.
    "self.find('[0-9]+') == '1' && self.find('c') == ''",
    "self.findAll('[0-9]+') == ['1', '22'] && self.findAll('[0-9]', 2) == ['1', '2']",
    // URLs.
    "isURL('https://example.com/a') && !isURL('../a')",
    "url('https://example.com:80/').getHost() == 'example.com:80' && url('https://example.com:80/').getPort() == '80'",
    "url('https://[::1]:80/').getHostname() == '::1' && url('https://example.com/').getScheme() == 'https'",
    "url('https://example.com/a b/').getEscapedPath() == '/a%20b/'",
    "url('https://example.com/?a=1&a=2').getQuery() == {'a': ['1', '2']}",
    // Quantities.
    "isQuantity('1.5Gi') && !isQuantity('1.5GB')",
    "quantity('50k').isInteger() && !quantity('500m').isInteger() && quantity('50k').asInteger() == 50000",
    "quantity('500m').asApproximateFloat() == 0.5",
    "quantity('50k').add(20).sub(quantity('10k')).asInteger() == 40020",  // 1.30 finds == on quantities too costly
    "quantity('1Mi').isGreaterThan(quantity('1M')) && !quantity('1M').isGreaterThan(quantity('1M'))",
    "quantity('1M').isLessThan(quantity('1Mi')) && !quantity('1M').isLessThan(quantity('1M'))",
    "quantity('1M').compareTo(quantity('1000k')) == 0 && quantity('1').compareTo(quantity('2')) == -1",
    // Optional values.
    "{'a': 1}[?'b'].orValue(2) == 2 && {'a': 1}[?'a'].orValue(2) == 1 && !optional.none().hasValue()",
};

}  // namespace

BEHAVIOUR("api/custom/rules-have-the-documented-functions") {
  std::string schema = "\n    type: string\n    maxLength: 10\n    x-kubernetes-validations:";
  for (const char* rule : kTrue) schema += std::string("\n    - rule: \"") + rule + "\"";
  t.Cite("0d40be7616 4f9b5f5181 50b439f69e a81e7ce6f1 de8c9f4d7f");
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(schema)}));
  t.MustCreate(kind.resource, kind.Object("a", "a1 b22"));
  t.EndCitation();
  ExpectRefused(t, kind.resource, {{"another text", kind.Object("b", "b1 a22"), "spec"}});
}

}  // namespace kp::conformance
