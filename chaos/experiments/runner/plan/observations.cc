#include "chaos/experiments/runner/plan/observations.h"

#include <algorithm>

#include "fixtures/clients/dns_client.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reports/literal_text.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kLongestProbeTimeout = 30s;

Status WrongAt(const std::string& path, const std::string& why) { return {Code::kInvalidArgument, path + ": " + why}; }

std::string EntryPath(const char* list, size_t index) {
  return std::string("spec.") + list + "[" + std::to_string(index) + "]";
}

Status TakeHeaders(const Value& request, const std::string& ns, Probe& probe) {
  for (const api::Member& header : request["headers"].members()) {
    const std::string name = Lower(header.key.text());
    if (Status valid = CheckLiteralHeader(name, header.value.str()); !valid.ok()) return valid;
    probe.headers[name] = header.value.str();
  }
  for (const api::Member& header : request["headersFrom"]["env"].members()) {
    const std::string name = Lower(header.key.text());
    if (Status valid = CheckLiteralHeader(name, ""); !valid.ok()) return valid;
    probe.header_variables[name] = header.value.str();
  }
  probe.header_secret = {client::kSecrets, ns, request["headersFrom"]["secret"].str(), ""};
  probe.ca_file = request["caFile"].str();
  const bool has_any = request.Has("headers") || request.Has("headersFrom") || request.Has("caFile");
  if (has_any && probe.url.empty()) return {Code::kInvalidArgument, "headers and caFile need a URL, not a path"};
  return Status::Ok();
}

Status TakePace(const Value& text, const std::string& path, const Experiment& experiment, Probe& probe) {
  probe.may_fail_for = *ParseDuration(text["mayFailFor"].AsString("0s"));
  probe.interval = *ParseDuration(text["interval"].AsString("50ms"));
  probe.timeout = *ParseDuration(text["timeout"].AsString(probe.command.empty() ? "3s" : "30s"));
  if (probe.timeout < 10ms || probe.timeout > kLongestProbeTimeout)
    return WrongAt(path + ".timeout", "expected a duration from 10ms to " + FormatDuration(kLongestProbeTimeout));
  if (!text.Has("interval") || (probe.interval >= 10ms && 2 * probe.interval <= experiment.recover_within))
    return Status::Ok();
  return WrongAt(path + ".interval", "expected at least 10ms, and at most half of spec.recoverWithin, which is " +
                                         FormatDuration(experiment.recover_within));
}

Result<Probe> ParseProbe(const Value& text, const std::string& path, const Experiment& experiment,
                         const std::string& ns) {
  Probe probe{.name = reports::Printable(text["name"].str()), .path = text["path"].str()};
  if (const Value& object = text["object"]; !object.is_null()) {
    const Value metadata = api::Obj({{"name", object["name"]}, {"namespace", object["namespace"]}});
    probe.object = api::Obj({{"apiVersion", object["apiVersion"]}, {"kind", object["kind"]}, {"metadata", metadata}});
    probe.selector = object["selector"].str();
  }
  if (!probe.path.empty()) probe.status = 200;
  if (const Value& http = text["http"]; !http.is_null()) {
    probe.url = http["url"].str();
    probe.status = http["status"].AsInt();
  }
  if (const Value& prometheus = text["prometheus"]; !prometheus.is_null()) {
    const std::string url = prometheus["url"].str();
    (url.starts_with('/') ? probe.path : probe.url) = url;
    probe.metrics = prometheus["query"].str();
  }
  const std::string request = text.Has("http") ? "http" : "prometheus";
  if (Status taken = TakeHeaders(text[request], ns, probe); !taken.ok())
    return WrongAt(path + "." + request, taken.message());
  probe.key = text["key"].str();
  probe.dns_name = text["dns"]["name"].str();
  probe.dns_server = text["dns"]["server"].str();
  if (const auto query = fixtures::DnsQuery(probe.dns_name, "A"); !probe.dns_name.empty() && !query.ok()) {
    return WrongAt(path + ".dns.name", query.status().message());
  }
  for (const Value& word : text["command"].items()) probe.command.push_back(word.str());
  if (Status taken = TakePace(text, path, experiment, probe); !taken.ok()) return taken;
  auto expected = Expectation::Parse(text["expect"].str());
  if (!expected.ok()) return WrongAt(path + ".expect", expected.status().message());
  probe.expected = *std::move(expected);
  return probe;
}

Status TakeObjective(const Value& text, const std::string& path, Experiment& experiment) {
  for (const std::string field : {"expect", "interval", "timeout", "mayFailFor"}) {
    if (text.Has(field) && text[field].AsString() != "0s")
      return WrongAt(path + "." + field, "an objective of traffic does not take this field");
  }
  const auto objective = Objective::Parse(text);
  if (!objective.ok()) return Status(Code::kInvalidArgument, path + "." + objective.status().message());
  if (std::ranges::count(experiment.traffic, objective->traffic, &TrafficSpec::name) == 0)
    return WrongAt(path + ".traffic", "spec.traffic has no entry named " + Quote(objective->traffic));
  experiment.objectives.push_back(*objective);
  return Status::Ok();
}

}  // namespace

Status ParseObservations(const Value& spec, Experiment& experiment) {
  const std::string ns = experiment.ns.empty() || experiment.ns == kNamespaceOfContext ? "default" : experiment.ns;
  for (size_t i = 0; i < spec["traffic"].size(); ++i) {
    const auto traffic = TrafficSpec::Parse(spec["traffic"][i], ns);
    if (!traffic.ok()) return WrongAt(EntryPath("traffic", i), traffic.status().message());
    if (std::ranges::count(experiment.traffic, traffic->name, &TrafficSpec::name) > 0)
      return WrongAt(EntryPath("traffic", i) + ".name", Quote(traffic->name) + " occurs twice");
    experiment.traffic.push_back(*traffic);
  }
  for (const auto& [list, probes] :
       {std::pair("steadyState", &experiment.steady_state), std::pair("abortIf", &experiment.abort_if)}) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      if (spec[list][i].Has("traffic")) {
        if (Status taken = TakeObjective(spec[list][i], EntryPath(list, i), experiment); !taken.ok()) return taken;
        continue;
      }
      auto probe = ParseProbe(spec[list][i], EntryPath(list, i), experiment, ns);
      if (!probe.ok()) return probe.status();
      probes->push_back(*std::move(probe));
    }
  }
  return Status::Ok();
}

}  // namespace kp::chaos
