#include "reference/addons/ingress/rules.h"

#include <re2/re2.h>

#include <algorithm>
#include <tuple>

#include "reference/base/strings.h"
#include "reference/wire/http1.h"

namespace kp::ingress {
namespace {

// The first result of `find` that is not null, for the hostnames that cover `host`, the most specific first.
template <typename Find>
auto MostSpecific(std::string_view host, const Find& find) {
  // A client's own asterisk is no wildcard.
  auto found = host.starts_with('*') ? nullptr : find(host);
  for (size_t dot = host.find('.', 1); !found && dot != std::string_view::npos; dot = host.find('.', dot + 1)) {
    found = find(std::string("*").append(host.substr(dot)));
  }
  return found ? found : find("");
}

// Of a repeated one, the first.
std::optional<std::string> QueryParameter(std::string_view target, std::string_view name) {
  const size_t mark = target.find('?');
  if (mark == std::string_view::npos) return std::nullopt;
  for (const std::string_view pair : Split(target.substr(mark + 1), '&')) {
    const size_t equals = pair.find('=');
    if (PercentDecode(pair.substr(0, equals), true) != name) continue;
    return equals == std::string_view::npos ? "" : PercentDecode(pair.substr(equals + 1), true);
  }
  return std::nullopt;
}

// Repeated ones are joined (RFC 9110 section 5.3).
std::optional<std::string> HeaderValue(const Request& request, std::string_view name) {
  if (name == "host") return request.authority;
  const std::vector<std::string_view> values = request.headers.All(name);
  if (values.empty()) return std::nullopt;
  return Join({values.begin(), values.end()}, name == "cookie" ? "; " : ",");
}

bool MatchesPath(const Match& match, std::string_view path) {
  if (match.type != PathType::kPrefix) return match.path.Matches(path);
  return ConsumePrefix(path, match.path.text()) && (path.empty() || path[0] == '/');
}

bool MatchesRequest(const Match& match, const Request& request, std::string_view path) {
  const auto has_header = [&request](const auto& wanted) {
    const auto value = HeaderValue(request, wanted.first);
    return value && wanted.second.Matches(*value);
  };
  const auto has_parameter = [&request](const auto& wanted) {
    const auto value = QueryParameter(request.target, wanted.first);
    return value && wanted.second.Matches(*value);
  };
  return MatchesPath(match, path) && (match.method.empty() || match.method == request.method) &&
         std::ranges::all_of(match.headers, has_header) && std::ranges::all_of(match.query, has_parameter);
}

const Rule* RuleFor(const Listener& listener, const Request& request, const Destination& destination) {
  return MostSpecific(destination.host, [&](std::string_view hostname) -> const Rule* {
    const std::vector<Rule>* rules = Lookup(listener.rules, hostname);
    if (rules == nullptr) return nullptr;
    const auto found = std::ranges::find_if(
        *rules, [&](const Rule& rule) { return MatchesRequest(rule.match, request, destination.path); });
    return found == rules->end() ? nullptr : &*found;
  });
}

// Null if none has a weight.
const WeightedBackend* DrawBackend(const std::vector<WeightedBackend>& backends, Random& random) {
  int64_t total = 0;
  for (const WeightedBackend& each : backends) total += each.weight;
  if (total == 0) return nullptr;
  int64_t drawn = random.Between(1, total);
  return &*std::ranges::find_if(backends, [&drawn](const auto& each) { return (drawn -= each.weight) <= 0; });
}

}  // namespace

Result<Pattern> Pattern::Expression(const std::string& text) {
  Pattern pattern(text);
  pattern.expression_ = std::make_shared<const re2::RE2>(text, re2::RE2::Quiet);
  if (pattern.expression_->ok()) return pattern;
  return Status(Code::kInvalidArgument, "regular expression " + Quote(text) + ": " + pattern.expression_->error());
}

bool Pattern::Matches(std::string_view text) const {
  return expression_ == nullptr ? text == text_ : re2::RE2::FullMatch({text.data(), text.size()}, *expression_);
}

bool Match::Precedes(const Match& other) const {
  const auto rank = [](const Match& match) {
    return std::tuple(match.path.text().size(), !match.method.empty(), match.headers.size(), match.query.size());
  };
  return type != other.type ? type < other.type : rank(*this) > rank(other);
}

const Listener* Port::ListenerFor(std::string_view host) const {
  return MostSpecific(host, [this](std::string_view hostname) { return Lookup(listeners, hostname); });
}

bool Covers(std::string_view general, std::string_view specific) {
  return general.empty() || general == specific || (ConsumePrefix(general, "*") && specific.ends_with(general));
}

Decision Decide(const Port& port, const Request& request, const Destination& destination, const Client& client,
                Random& random) {
  const Listener* listener = port.ListenerFor(destination.host);
  if (listener == nullptr) return {404, "the Gateway has no listener for this host"};
  if (port.tls && listener != port.ListenerFor(client.server_name)) {
    return {421, "the TLS connection was made for another host"};
  }
  const Rule* rule = RuleFor(*listener, request, destination);
  if (rule == nullptr) return {404, "no HTTPRoute has a rule for this request"};
  const WeightedBackend* chosen = DrawBackend(rule->action->backends, random);
  const Filters& filters = chosen == nullptr ? rule->action->filters : chosen->filters;
  Decision decision{.response = filters.response, .timeout = rule->action->timeout};
  const auto answer = [&decision](int status, std::string why) {
    decision.status = status;
    decision.why = std::move(why);
    return std::move(decision);
  };
  if (filters.cors) decision.response.push_back(CorsHeaders(*filters.cors, request));
  if (filters.cors && IsPreflight(request)) return answer(200, "see the headers");
  std::string target = request.target;
  if (filters.path) target = ChangePath(*filters.path, target, destination.path, rule->match.path.text());
  if (filters.redirect) {
    const Redirect origin{port.tls ? "https" : "http", destination.host, port.number};
    const std::string location = LocationOf(*filters.redirect, origin, target);
    decision.response.insert(decision.response.begin(), {.set = {{"location", location}}});
    return answer(filters.redirect->status, location);
  }
  if (chosen == nullptr || chosen->backend.empty()) return answer(500, "see the status of the HTTPRoute");
  decision.backend = chosen->backend;
  for (const MirrorRule& mirror : filters.mirrors) {
    if (random.Chance(mirror.share)) decision.mirrors.push_back(mirror.backend);
  }
  // Filters come last, so that a client cannot take back what they set, by naming it in Connection.
  wire::Headers headers = HeadersForBackend(request, client);
  for (const HeaderChanges& changes : filters.request) changes.ApplyTo(headers);
  decision.head = wire::Http1RequestHead(request.method, target, headers);
  return decision;
}

}  // namespace kp::ingress
