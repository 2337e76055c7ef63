#include "reference/addons/ingress/gateway/route.h"

#include <algorithm>
#include <cctype>

#include "reference/addons/ingress/gateway/grants.h"
#include "reference/base/strings.h"

namespace kp::ingress::gateway {
namespace {

bool IsToken(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("!#$%&'*+-.^_`|~").find(static_cast<char>(c)) != std::string::npos;
  });
}

// What cannot be part of a path is percent-encoded.
std::string EscapePath(std::string_view path) {
  std::string escaped;
  for (const char c : path) {
    const bool is_plain = std::isgraph(static_cast<unsigned char>(c)) != 0 && c != '?' && c != '#';
    escaped += is_plain ? std::string(1, c) : "%" + HexEncode({&c, 1});
  }
  return escaped;
}

class RouteReader {
 public:
  RouteReader(const RouteView& route, const Objects& grants, Backends& backends)
      : ns_(route.Namespace()), grants_(grants), backends_(backends) {}

  void AddRule(const RuleView& rule) {
    if (rule.HasRetries() || rule.HasSessions()) Unsupported("retry and sessionPersistence are not supported");
    const auto action = std::make_shared<const Action>(ActionOf(rule));
    const auto replaces_prefix = [](const Filters& filters) { return filters.path && filters.path->is_of_prefix; };
    const bool needs_prefix = replaces_prefix(action->filters) ||
                              std::ranges::any_of(action->backends, replaces_prefix, &WeightedBackend::filters);
    if (rule.Matches().empty()) result_.rules.push_back({{}, action});
    for (const MatchView match : rule.Matches()) {
      const Rule& added = result_.rules.emplace_back(Rule{MatchOf(match), action});
      if (needs_prefix && added.match.type != PathType::kPrefix) Unsupported("ReplacePrefixMatch needs PathPrefix");
    }
  }

  RouteRules Finish() && { return std::move(result_); }

 private:
  Match MatchOf(const MatchView& view) {
    Match match{.method = std::string(view.Method())};
    const std::string_view type = view.Path().Type("PathPrefix");
    const std::string written = view.Path().Content("/");
    std::string path = PercentDecode(written, false).value_or(written);
    if (type == "PathPrefix") {
      while (path.ends_with('/')) path.pop_back();
      match.path = Pattern(path);
    } else {
      match.type = type == "Exact" ? PathType::kExact : PathType::kExpression;
      match.path = type == "Exact" ? Pattern(path) : PatternOf(view.Path());
    }
    // Of entries with the same name, the first one counts.
    for (const PatternView header : view.Headers()) match.headers.try_emplace(Lower(header.Name()), PatternOf(header));
    for (const PatternView each : view.QueryParameters()) match.query.try_emplace(each.Name(), PatternOf(each));
    return match;
  }

  Pattern PatternOf(const PatternView& view) {
    const std::string_view type = view.Type("Exact");
    if (type == "Exact") return Pattern(view.Content());
    if (type != "RegularExpression") Unsupported("matches of the type " + Quote(type) + " are not supported");
    const Result<Pattern> expression = Pattern::Expression(view.Content());
    if (!expression.ok()) Unsupported(expression.status().message());
    return expression.ok() ? *expression : Pattern();
  }

  // Requests must not pass by a filter that cannot be resolved.
  Action ActionOf(const RuleView& rule) {
    Action action{.timeout = TimeoutOf(rule)};
    const bool is_resolved = AddFilters(rule.Filters(), action.filters);
    for (const ReferenceView reference : rule.Backends()) {
      WeightedBackend backend{BackendOf(reference), std::max<int64_t>(reference.Weight(), 0), action.filters};
      if (!AddFilters(reference.Filters(), backend.filters)) backend = {"", backend.weight};
      action.backends.push_back(std::move(backend));
    }
    return is_resolved ? action : Action();
  }

  // A request is not sent again after a timeout, so the shorter one of the two is all that counts.
  std::optional<Duration> TimeoutOf(const RuleView& rule) {
    std::optional<Duration> shortest;
    for (const std::string_view text : {rule.RequestTimeout(), rule.BackendTimeout()}) {
      if (text.empty()) continue;
      const Result<Duration> timeout = ParseDuration(text);
      if (!timeout.ok()) {
        Unsupported("timeouts: " + timeout.status().message());
      } else if (shortest <= Duration(0) || (*timeout > Duration(0) && timeout.value() < shortest)) {
        shortest = *timeout;
      }
    }
    return shortest;
  }

  // A key of Table::backends; "" if the reference is invalid.
  std::string BackendOf(const ReferenceView& reference) {
    const auto invalid = [this](Reason reason) {
      Unresolved(std::move(reason));
      return std::string();
    };
    if (!reference.Is("", "Service")) return invalid({"InvalidKind", "only Services are supported as backends"});
    if (const Objection denied = CheckGrants(grants_, {"HTTPRoute", ns_, "Service", reference}))
      return invalid(*denied);
    const BackendName name{reference.Namespace(ns_), reference.Name(), "", reference.Port()};
    const Result<api::ServicePortView> port = backends_.Add(name);
    if (!port.ok()) return invalid({"BackendNotFound", port.status().message()});
    const std::string protocol = port->AppProtocol().str();
    if (protocol == "kubernetes.io/h2c" || protocol == "kubernetes.io/wss") {
      return invalid({"UnsupportedProtocol", "the appProtocol " + protocol + " is not supported"});
    }
    return name.Key();
  }

  // False if one of them cannot be resolved.
  bool AddFilters(const Items& all, Filters& filters) {
    bool is_resolved = true;
    for (const FilterView filter : all) {
      const std::string_view type = filter.Type();
      if (type == "RequestHeaderModifier") {
        filters.request.push_back(ChangesOf(filter.RequestHeaders()));
      } else if (type == "ResponseHeaderModifier") {
        filters.response.push_back(ChangesOf(filter.ResponseHeaders()));
      } else if (type == "RequestRedirect") {
        AddRedirect(filter.Redirect(), filters);
      } else if (type == "URLRewrite") {
        const std::string host = filter.Rewrite().Hostname();
        if (!host.empty()) filters.request.push_back({.set = {{"host", HeaderValue(host)}}});
        AddPathChange(filter.Rewrite(), filters);
      } else if (type == "RequestMirror") {
        const std::string backend = BackendOf(filter.Mirror().Backend());
        if (!backend.empty()) filters.mirrors.push_back({backend, filter.Mirror().Share()});
      } else if (type == "CORS") {
        filters.cors = CorsOf(filter.Cors());
      } else if (type == "ExtensionRef") {
        Unresolved({"InvalidKind", "no kind is supported as an ExtensionRef"});
        is_resolved = false;
      } else {
        Unsupported("filters of the type " + Quote(type) + " are not supported");
      }
    }
    return is_resolved;
  }

  HeaderChanges ChangesOf(const HeaderFilterView& view) {
    const auto read = [this](const Items& list) {
      wire::Headers headers;
      for (const PatternView header : list) {
        const std::string name = HeaderName(header.Name());
        if (!headers.Has(name)) headers.Add(name, HeaderValue(header.Content()));
      }
      return headers;
    };
    HeaderChanges changes{read(view.Set()), read(view.Add())};
    for (const api::Value& name : view.Remove()) changes.remove.push_back(HeaderName(name.AsString()));
    return changes;
  }

  void AddRedirect(const UrlFilterView& view, Filters& filters) {
    const Redirect redirect{view.Scheme(), HeaderValue(view.Hostname()), view.Port(), view.StatusCode()};
    if (!redirect.scheme.empty() && redirect.scheme != "http" && redirect.scheme != "https") {
      Unsupported("redirects to the scheme " + Quote(redirect.scheme) + " are not supported");
    }
    if (!std::set{301, 302, 303, 307, 308}.contains(redirect.status)) {
      Unsupported("redirects with the status " + std::to_string(redirect.status) + " are not supported");
    }
    filters.redirect = redirect;
    AddPathChange(view, filters);
  }

  void AddPathChange(const UrlFilterView& view, Filters& filters) {
    if (view.PathType() == "ReplaceFullPath") {
      filters.path = {.replacement = EscapePath(view.FullPath())};
    } else if (view.PathType() == "ReplacePrefixMatch") {
      filters.path = {.is_of_prefix = true, .replacement = EscapePath(view.Prefix())};
    } else if (!view.PathType().empty()) {
      Unsupported("paths of the type " + Quote(view.PathType()) + " are not supported");
    }
  }

  Cors CorsOf(const CorsFilterView& view) {
    const auto texts = [this](const Items& list) {
      std::vector<std::string> all;
      for (const api::Value& each : list) all.push_back(HeaderValue(each.str()));
      return all;
    };
    return {texts(view.Origins()),
            Join(texts(view.Methods()), ", "),
            Join(texts(view.Headers()), ", "),
            Join(texts(view.Exposed()), ", "),
            view.AllowsCredentials(),
            view.MaxAgeSeconds()};
  }

  // A route must not change where a message ends: connections to backends are shared with other routes.
  std::string HeaderName(std::string_view written) {
    std::string name = Lower(written);
    if (!IsToken(name) || IsHopByHop(name) || name == "content-length") {
      Unsupported("filters cannot change the header " + Quote(written));
    }
    return name;
  }

  std::string HeaderValue(const std::string& text) {
    if (std::ranges::any_of(text, [](unsigned char c) { return std::iscntrl(c) != 0 && c != '\t'; })) {
      Unsupported("the value " + Quote(text) + " has a control character");
    }
    return text;
  }

  // The first of each is reported.
  void Unsupported(std::string message) {
    if (!result_.unsupported) result_.unsupported = {"UnsupportedValue", std::move(message)};
  }
  void Unresolved(Reason reason) {
    if (!result_.unresolved) result_.unresolved = std::move(reason);
  }

  const std::string ns_;
  const Objects& grants_;
  Backends& backends_;
  RouteRules result_;
};

}  // namespace

RouteRules RulesOf(const RouteView& route, const Objects& grants, Backends& backends) {
  RouteReader reader(route, grants, backends);
  if (route.Rules().empty()) reader.AddRule(api::Value());  // the default: all requests, and no backend
  for (const RuleView rule : route.Rules()) reader.AddRule(rule);
  return std::move(reader).Finish();
}

}  // namespace kp::ingress::gateway
