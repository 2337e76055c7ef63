// What the port of a Gateway does with a request: its listener, its rule, and then its backend. No I/O.
// Source: sigs.k8s.io/gateway-api v1.6.3 apis/v1/gateway_types.go and httproute_types.go.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/by_name.h"
#include "reference/addons/ingress/filters.h"
#include "reference/base/random.h"

namespace re2 {
class RE2;
}

namespace kp::ingress {

// A text, or a regular expression of RE2 for all of a text.
class Pattern {
 public:
  explicit Pattern(std::string text = "") : text_(std::move(text)) {}
  static Result<Pattern> Expression(const std::string& text);

  const std::string& text() const { return text_; }
  bool Matches(std::string_view text) const;

 private:
  std::string text_;
  std::shared_ptr<const re2::RE2> expression_;
};

// In the order of their precedence.
enum class PathType : unsigned char { kExact, kExpression, kPrefix };

struct Match {
  PathType type = PathType::kPrefix;
  Pattern path = Pattern();  // a prefix has no slash at its end
  std::string method = {};   // "": any
  ByName<Pattern> headers = {};
  ByName<Pattern> query = {};

  bool Precedes(const Match& other) const;
};

struct WeightedBackend {
  std::string backend;  // a key of Table::backends; "": the reference is invalid
  int64_t weight = 1;
  Filters filters = {};  // those of the rule, and then its own
};

struct Action {
  Filters filters;  // count where there is no backend
  std::vector<WeightedBackend> backends;
  std::optional<Duration> timeout;  // 0: none at all
};

struct Rule {
  Match match;
  std::shared_ptr<const Action> action;
};

// Hostnames are "shop.example.com", "*.example.com" for any number of further labels, or "" for all.
struct Listener {
  std::string certificate;          // a key of Table::certificates
  ByName<std::vector<Rule>> rules;  // by the hostnames of their routes, in the order of precedence
};

struct Port {
  int number = 0;
  bool tls = false;
  ByName<Listener> listeners;  // by hostname

  // The one with the most specific hostname, or null.
  const Listener* ListenerFor(std::string_view host) const;
};

// Whether each host that `specific` stands for is one that `general` stands for.
bool Covers(std::string_view general, std::string_view specific);

struct Decision {
  int status = 0;        // of the proxy's own answer; 0: the request goes to `backend`
  std::string why = {};  // for the body of that answer
  std::string backend = {};
  std::vector<std::string> mirrors = {};
  std::string head = {};  // for all of these
  std::vector<HeaderChanges> response = {};
  std::optional<Duration> timeout = {};
};

// `request` is resolved.
Decision Decide(const Port& port, const Request& request, const Destination& destination, const Client& client,
                Random& random);

}  // namespace kp::ingress
