#include "conformance/properties/api/cel_samples.h"

#include "conformance/trials/draw.h"

namespace kp::conformance {
namespace {

constexpr char kCelTables[] = R"yaml(
# The language.
- arguments: 2
  of: [$a + $b, $a - $b, $a * $b, $a / $b, $a % $b, -$a, '[$a < $b, $a <= $b, $a > $b, $a >= $b, $a != $b]']
  rows:
    - [7, 2, 9, 5, 14, 3, 1, -7, [false, false, true, true, true]]
    - [-7, 2, -5, -9, -14, -3, -1, 7, [true, true, false, false, true]]
    - [0, 0, 0, 0, 0, null, null, 0, [false, true, false, true, false]]
    - [9223372036854775807, 2, null, 9223372036854775805, null, 4611686018427387903, 1, '?', '?']
    - [-9223372036854775807, 2, -9223372036854775805, null, null, '?', -1, 9223372036854775807, '?']
- arguments: 2
  of: ['$a > 0 || 1 / $b > 0', '1 / $b > 0 || $a > 0', '1 / $b > 0 && $a > 0', '$a > 0 ? 1 : 1 / $b',
       'int(uint($a) - uint($b))', '[1, 2][$a]', '{0: 5, 1: 6}[$a]', '[$b, $a].exists(x, 1 / x > 0)']
  rows:
    - [1, 1, true, true, true, 1, 0, 2, 6, true]
    - [1, 0, true, true, null, 1, 1, 2, 6, true]
    - [0, 0, null, null, false, null, 0, 1, 5, null]
    - [2, 3, true, true, false, 1, null, null, null, false]
    - [-1, 2, false, false, false, 0, null, null, null, false]
- arguments: 2
  of: ['[$a < $b, $a <= $b, $a > $b, $b >= $a, $a < 2u]', int($a), $a * 2.0 - double($b) / 4.0, string($b)]
  rows:
    - [1.5, 1, [false, false, true, false, true], 1, 2.75, '1']
    - [2, 2, [false, true, false, true, false], 2, 3.5, '2']
    - [-1.5, -1, [true, true, false, true, true], -1, -2.75, '-1']
- of: [int($a), double($a), size(bytes($a)), bool($a) == true, string(bytes($a))]
  rows: [['1', 1, 1, 1, true, '1'], ['-12', -12, -12, 3, null, '-12'], ['1.5', null, 1.5, 3, null, '1.5'],
         ['false', null, null, 5, false, 'false'], [é, null, null, 2, null, é]]
- arguments: 2
  of: ['$a.all(x, x >= $b)', '$a.exists(x, x == $b)', '$a.exists_one(x, x == $b)', '$a.filter(x, x != $b)',
       '$a.map(x, x > $b, x * 2)', $b in $a, '$a + [$b]', $a.indexOf($b), $a.lastIndexOf($b)]
  rows:
    - [[1, 2, 1, 3], 1, true, true, false, [2, 3], [4, 6], true, [1, 2, 1, 3, 1], 0, 2]
    - [[3, 1, 2], 2, false, true, true, [3, 1], [6], true, [3, 1, 2, 2], 2, 2]
    - [[2, 1], 2, false, true, true, [1], [], true, [2, 1, 2], 0, 0]
    - [[2], 1, true, false, false, [2], [4], false, [2, 1], -1, -1]
    - [[], 1, true, false, false, [], [], false, [1], -1, -1]
- arguments: 2
  of: ['$a[$b]', '$a[?$b].orValue(-1)', '$a[?$b].optMap(x, x + 1).or(optional.of(9)).value()', size($a), has($a.k),
       '$a.exists_one(x, $a[x] > 0)', '$a == {"k": 1, "l": 0}', '[?$a[?$b], 7]', '$a[?$b].value()',
       'optional.ofNonZeroValue(size($a)).hasValue()']
  rows:
    - [{k: 1, l: 0}, k, 1, 1, 2, 2, true, true, true, [1, 7], 1, true]
    - [{k: 1, l: 2}, K, null, -1, 9, 2, true, false, false, [7], null, true]
    - [{l: 0}, l, 0, 0, 1, 1, false, false, false, [0, 7], 0, true]
    - [{}, k, null, -1, 9, 0, false, false, false, [7], null, false]
- since: 33
  of: ['$a.all(i, x, x > i)', '$a.exists(i, x, x == i)', '$a.existsOne(i, x, x > i)', '$a.transformList(i, x, x + i)',
       '$a.transformList(i, x, i > 0, x)', '$a.transformMap(i, x, x * 2)[1]']
  rows: [[[1, 2], true, false, false, [1, 3], [2], 4], [[1, 1, 0], false, true, true, [1, 2, 2], [1, 0], 2],
         [[], true, false, false, [], []]]
# Times.
- of: ['[timestamp($a)].map(t, [t.getFullYear(), t.getMonth(), t.getDate(), t.getDayOfMonth(), t.getDayOfYear()])[0]',
       '[timestamp($a)].map(t, [t.getDayOfWeek(), t.getHours(), t.getMinutes(), t.getSeconds()])[0]',
       timestamp($a).getMilliseconds(), 'timestamp($a).getHours("-02:30")', int(timestamp($a)),
       '(timestamp($a) + duration("1h") - timestamp("2024-03-01T00:00:00Z")).getSeconds()']
  rows:
    - ['2024-02-29T23:10:20Z', [2024, 1, 29, 28, 59], [4, 23, 10, 20], 0, 20, 1709248220, 620]
    - ['2024-01-01T00:30:00.25+01:00', [2023, 11, 31, 30, 364], [0, 23, 30, 0], 250, 21, 1704065400, '?']
    - ['2024-02-29']
- of: [duration($a).getHours(), duration($a).getMinutes(), duration($a).getSeconds(), 'duration($a) < duration("90m")',
       '[duration($a), duration("1m")].sum().getSeconds()', '[duration("1m"), duration($a)].max().getSeconds()']
  rows: [[1h30m, 1, 90, 5400, false, 5460, 5400], [1.5m, 0, 1, 90, true, 150, 90],
         [-2h, -2, -120, -7200, true, -7140, 60],
         [2000ms, 0, 0, 2, true, 62, 60], ['1']]
# Strings.
- arguments: 2
  of: ['[$a.contains($b), $a.startsWith($b), $a.endsWith($b), $a < $b]', $a.indexOf($b), $a.lastIndexOf($b),
       '$a.indexOf($b, 2)', '$a.lastIndexOf($b, 2)', $a.split($b), '$a.split($b, 2)', '$a.replace($b, "-")',
       '$a.replace($b, "-", 1)']
  rows:
    - [abcabc, b, [true, false, false, true], 1, 4, 4, 1, [a, ca, c], [a, cabc], a-ca-c, a-cabc]
    - [aéaéa, a, [true, true, true, false], 0, 4, 2, 2, ['', é, é, ''], ['', éaéa], '-é-é-', '-éaéa']
    - [aaab, aa, [true, true, false, false], 0, 1, -1, 1, ['', ab], ['', ab], '-ab', '-ab']
    - [abc, C, [false, false, false, false], -1, -1, -1, -1, [abc], [abc], abc, abc]
    - [abc, '', [true, true, true, false], 0, 3, 2, 2, [a, b, c], [a, bc], '?', '?']
- arguments: 2
  of: [$a.charAt($b), $a.substring($b), '$a.substring(1, $b)', '$a.split(",", $b)', '$a.replace(",", "", $b)']
  rows:
    - ['é,b,c', 2, b, 'b,c', ',', [é, 'b,c'], ébc]
    - ['a,b', 3, '', '', ',b', [a, b], ab]
    - ['a,b', 1, ',', ',b', '', ['a,b'], ab]
    - ['a,b', 0, a, 'a,b', null, [], 'a,b']
    - ['a,b', -1, null, null, null, [a, b], ab]
    - ['a,b', 4, null, null, null, [a, b], ab]
- of: [$a.lowerAscii(), $a.upperAscii(), $a.trim(), size($a)]
  rows: [[' AZ az@[ ', ' az az@[ ', ' AZ AZ@[ ', 'AZ az@[', 9], [Éé, Éé, Éé, Éé, 2], ["\ta\n", "\ta\n", "\tA\n", a, 3],
         ['  ', '  ', '  ', '', 2]]
- of: [$a.join(), '$a.join("-")', $a.isSorted(), $a.min(), $a.max(), '$a.indexOf("b")']
  rows: [[[a, b, b], abb, a-b-b, true, a, b, 1], [[b, '', ab], bab, b--ab, false, '', b, 0],
         [[], '', '', true, null, null, -1]]
- of: [$a.sum(), $a.min(), $a.max(), $a.isSorted(), '$a.map(x, double(x) / 2.0).sum()',
       '$a.map(x, double(x) / 2.0).max()']
  rows: [[[1, 2, 2], 5, 1, 2, true, 2.5, 1], [[2, 3, 1], 6, 1, 3, false, 3, 1.5],
         [[-1, -3, -2], -6, -3, -1, false, -3, -0.5],
         [[1, 3, 2, 4], 10, 1, 4, false, 5, 2], [[4], 4, 4, 4, true, 2, 2], [[], 0, null, null, true, '?']]
- arguments: 2
  of: [$a.matches($b), $a.find($b), $a.findAll($b), '$a.findAll($b, 2)', 'size($a.findAll($b, 0))',
       '$a.findAll($b, -1)']
  rows:
    - [a 12 3 45, '[0-9]+', true, '12', ['12', '3', '45'], ['12', '3'], 0, ['12', '3', '45']]
    - [aaa, ^a, true, a, [a], [a], 0, [a]]
    - [ababa, 'a(b)?', true, ab, [ab, ab, a], [ab, ab], 0, [ab, ab, a]]
    - [abc, 'B|^b|b$', false, '', [], [], 0, []]
    - [abc, '(']
# URLs and addresses.
- of: [isURL($a), url($a).getScheme(), url($a).getHost(), url($a).getHostname(), url($a).getPort(),
       url($a).getEscapedPath(), 'url($a).getQuery()[?"k"].orValue([])', size(url($a).getQuery())]
  rows:
    - ['https://example.com:80/a b/?k=1&l=&k=a%20b', true, https, 'example.com:80', example.com, '80', /a%20b/,
       ['1', a b], 2]
    - ['http://u:p@example.com', true, http, example.com, example.com, '', '', [], 0]
    - ['https://[::1]:8/?k=a+b', true, https, '[::1]:8', '::1', '8', /, [a b], 1]
    - ['https://[::1]/a?k', true, https, '[::1]', '::1', '', /a, [''], 1]
    - [/a, '?', '', '', '', '', /a, [], 0]
    - [../a, false]
    - [example.com, false]
    - ['https://a:b:c/', false]
- since: 31
  of: [isIP($a), ip($a).family(), ip.isCanonical($a), ip($a).isUnspecified(), ip($a).isLoopback(),
       ip($a).isLinkLocalMulticast(), ip($a).isLinkLocalUnicast(), ip($a).isGlobalUnicast(), string(ip($a))]
  rows:
    - [192.168.0.1, true, 4, true, false, false, false, false, true, 192.168.0.1]
    - [0.0.0.0, true, 4, true, true, false, false, false, false, 0.0.0.0]
    - [0.0.0.1, true, 4, true, false, false, false, false, true, 0.0.0.1]
    - [255.255.255.255, true, 4, true, false, false, false, false, false, 255.255.255.255]
    - [127.9.8.7, true, 4, true, false, true, false, false, '?', 127.9.8.7]
    - [224.0.0.255, true, 4, true, false, false, true, false, '?', 224.0.0.255]
    - [224.0.1.1, true, 4, true, false, false, false, false, '?', 224.0.1.1]
    - [169.254.9.1, true, 4, true, false, false, false, true, '?', 169.254.9.1]
    - [169.255.0.1, true, 4, true, false, false, false, false, true, 169.255.0.1]
    - ['::', true, 6, true, true, false, false, false, '?', '::']
    - ['0::1', true, 6, false, false, true, false, false, false, '::1']
    - ['1::1', true, 6, true, false, false, false, false, true, '1::1']
    - ['ff02::1', true, 6, true, false, false, true, false, false, 'ff02::1']
    - ['febf::1', true, 6, true, false, false, false, true, false, 'febf::1']
    - ['fec0::1', true, 6, true, false, false, false, false, true, 'fec0::1']
    - ['2001:DB8::A', true, 6, false, false, false, false, false, true, '2001:db8::a']
    - ['1:0:0:2:0:0:3:0', true, 6, false, false, false, false, false, true, '1::2:0:0:3:0']
    - ['::ffff:1.2.3.4', false]
    - ['::ffff:102:304', false]
    - ['fe80::1%eth0', false]
    - [1.2.03.4, false]
    - [1.2.3.256, false]
    - [1.2.3.4/32, false]
- since: 31
  of: [isCIDR($a), cidr($a).prefixLength(), string(cidr($a).ip()), string(cidr($a).masked()),
       cidr($a) == cidr($a).masked()]
  rows:
    - [192.168.0.0/16, true, 16, 192.168.0.0, 192.168.0.0/16, true]
    - [192.168.255.1/21, '?', 21, 192.168.255.1, 192.168.248.0/21, false]
    - [1.2.3.4/32, true, 32, 1.2.3.4, 1.2.3.4/32, true]
    - [0.0.0.0/0, true, 0, 0.0.0.0, 0.0.0.0/0, true]
    - ['::1/128', true, 128, '::1', '::1/128', true]
    - ['::ff/121', '?', 121, '::ff', '::80/121', false]
    - [192.168.0.0/33, false]
    - ['::1/129', false]
    - [192.168.00.0/24, false]
    - ['::ffff:1.2.3.4/128', false]
    - [192.168.0.0, false]
- since: 31
  arguments: 2
  of: [cidr($a).containsCIDR($b), cidr($a).containsCIDR(cidr($b)), cidr($a).containsIP(cidr($b).ip()),
       'cidr($a).containsIP($b.split("/")[0])', cidr($a) == cidr($b), cidr($a).ip() == cidr($b).ip()]
  rows:
    - [10.0.0.0/23, 10.0.1.0/24, true, true, true, true, false, false]
    - [10.0.0.0/23, 10.0.2.0/24, false, false, false, false, false, false]
    - [10.0.0.0/23, 10.0.0.0/23, true, true, true, true, true, true]
    - [10.0.0.0/23, 10.0.0.0/22, false, false, true, true, false, true]
    - [10.0.0.2/32, 10.0.0.3/32, false, false, false, false, false, false]
    - [0.0.0.0/0, '::/0', false, false, false, false, false, false]
    - ['::/0', 10.0.0.0/8, false, false, false, false, false, false]
    - ['1::/64', '1::8/125', true, true, true, true, false, false]
    - [10.0.0.0/8, a/8]
# Quantities and versions.
- of: [isQuantity($a), quantity($a).isInteger(), quantity($a).asInteger(), quantity($a).asApproximateFloat(),
       sign(quantity($a)), quantity($a).add(2).asApproximateFloat(), quantity($a).sub(2).asApproximateFloat()]
  rows:
    - [50k, true, true, 50000, 50000, 1, 50002, 49998]
    - [-2Ki, true, true, -2048, -2048, -1, -2046, -2050]
    - ['0', true, true, 0, 0, 0, 2, -2]
    - [500m, true, false, null, 0.5, 1, 2.5, -1.5]
    - ['1e3', true, true, 1000, 1000, 1, 1002, 998]
    - [1K, false]
    - [1 k, false]
    - ['', false]
- arguments: 2
  of: [quantity($a).compareTo(quantity($b)), quantity($a).isLessThan(quantity($b)),
       quantity($a).isGreaterThan(quantity($b)), quantity($a) == quantity($b),
       quantity($a).add(quantity($b)).asApproximateFloat(), quantity($a).sub(quantity($b)).asApproximateFloat()]
  rows: [[1Ki, 1k, 1, false, true, false, 2024, 24], [200M, 0.2G, 0, false, false, true, 400000000, 0],
         [250m, 500m, -1, true, false, false, 0.75, -0.25], ['-2', '1', -1, true, false, false, -1, -3]]
- since: 34
  of: [isSemver($a), 'isSemver($a, false)', 'isSemver($a, true)', semver($a).major(),
       '[semver($a, true)].map(v, [v.major(), v.minor(), v.patch()])[0]']
  rows: [[1.2.3, true, true, true, 1, [1, 2, 3]], [0.10.0-a.1+b, true, true, true, 0, [0, 10, 0]],
         [v1.2.3, false, false, true, null, [1, 2, 3]], ['1.2', false, false, true, null, [1, 2, 0]],
         [v4, false, false, true, null, [4, 0, 0]], [01.00.030, false, false, true, null, [1, 0, 30]],
         [1.2.3-01, false, false, '?', null, '?'], [1.2.3-, false, false, false], [1.2.3.4, false, false, false]]
- since: 34
  arguments: 2
  of: [semver($a).compareTo(semver($b)), semver($b).compareTo(semver($a)), semver($a).isLessThan(semver($b)),
       semver($a).isGreaterThan(semver($b)), semver($a) == semver($b)]
  rows: [[1.9.9, 2.0.0, -1, 1, true, false, false], [1.10.0, 1.9.1, 1, -1, false, true, false],
         [1.0.2, 1.0.1, 1, -1, false, true, false], [1.0.0+a, 1.0.0+b, 0, 0, false, false, '?'],
         [1.0.0, 1.0.0, 0, 0, false, false, true], [1.0.0-a, 1.0.0, -1, 1, true, false, false],
         [1.0.0-a.2, 1.0.0-a.11, -1, 1, true, false, false], [1.0.0-a, 1.0.0-a.1, -1, 1, true, false, false],
         [1.0.0-9, 1.0.0-a, -1, 1, true, false, false], [1.0.0-b, 1.0.0-ab, 1, -1, false, true, false]]
# Formats. The result true means that the string is invalid.
- since: 32
  of: [format.dns1123Label().validate($a).hasValue(), format.dns1123Subdomain().validate($a).hasValue(),
       format.dns1035Label().validate($a).hasValue(), format.qualifiedName().validate($a).hasValue(),
       format.dns1123LabelPrefix().validate($a).hasValue(), format.dns1123SubdomainPrefix().validate($a).hasValue(),
       format.dns1035LabelPrefix().validate($a).hasValue(), format.labelValue().validate($a).hasValue()]
  rows:
    - [a-1, false, false, false, false, false, false, false, false]
    - [1a, false, false, true, false, false, false, true, false]
    - [a.b, true, false, true, false, true, false, true, false]
    - [ab-, true, true, true, true, false, false, false, true]
    - [-a, true, true, true, true, true, true, true, true]
    - [A_b, true, true, true, false, true, true, true, false]
    - [a.b/c, true, true, true, false, true, true, true, true]
    - ['', true, true, true, true, '?', '?', '?', false]
    - [a23456789012345678901234567890123456789012345678901234567890123, false, false, false, false, false, false, false,
       false]
    - [a234567890123456789012345678901234567890123456789012345678901234, true, '?', true, true, true, '?', true, true]
- since: 32
  of: [format.uri().validate($a).hasValue(), format.uuid().validate($a).hasValue(),
       format.byte().validate($a).hasValue(),
       format.date().validate($a).hasValue(), format.datetime().validate($a).hasValue()]
  rows: [['https://example.com', false, true, true, true, true], [YQ==, true, true, false, true, true],
         [a987fbc9-4bed-3078-cf07-9141ba07c9f3, true, false, '?', true, true],
         ['2024-02-29', true, true, true, false, true],
         ['2023-02-29', true, true, true, true, true], ['2024-02-29T10:00:00Z', true, true, true, true, false]]
- since: 32
  arguments: 2
  of: [format.named($a).hasValue(), 'size(format.named($a).value().validate($b).orValue([])) > 0']
  rows: [[dns1123Label, 1a, true, false], [dns1035Label, 1a, true, true], [labelValue, '', true, false],
         [qualifiedName, '', true, true], [uuid, a, true, true], [dns1123label, a, false]]
)yaml";

}  // namespace

api::Value CelSamples() { return Yaml(kCelTables); }

}  // namespace kp::conformance
