#include "chaos/experiments/host/generator/caller.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {
namespace {

// The kubelet's own entries in a volume begin with two dots.
Result<std::map<std::string, std::string>> ReadSecretVolume(const std::string& directory) {
  std::map<std::string, std::string> entries;
  for (const std::string& name : containers::NamesIn(directory)) {
    if (name.starts_with("..")) continue;
    const auto text = containers::ReadFile(directory + "/" + name);
    if (!text.ok()) return text.status();
    entries[name] = *text;
  }
  return entries;
}

}  // namespace

Result<TrafficCredentials> TrafficCredentials::Read(const std::string& directory) {
  TrafficCredentials credentials;
  if (directory.empty()) return credentials;
  std::map<std::string, std::map<std::string, std::string>> volumes;
  for (const std::string name : {"headers", "variables", "tls", "env"}) {
    const auto entries = ReadSecretVolume(directory + "/" + name);
    if (!entries.ok()) return entries.status();
    volumes[name] = *entries;
  }
  const auto headers = HeadersOfSecret(volumes["headers"]);
  if (!headers.ok()) return headers.status();
  credentials.headers = volumes["variables"];
  credentials.headers.insert(headers->begin(), headers->end());
  credentials.environment = volumes["env"];
  credentials.tls.ca_pem = volumes["tls"]["ca.crt"];
  credentials.tls.certificate_pem = volumes["tls"]["tls.crt"];
  credentials.tls.key_pem = volumes["tls"]["tls.key"];
  return credentials;
}

fixtures::Redaction TrafficCredentials::ToRedaction() const {
  fixtures::Redaction redaction = fixtures::Redaction::ForForeignText();
  for (const auto* values : {&headers, &environment}) {
    for (const auto& [name, value] : *values) redaction.Hide(value);
  }
  return redaction;
}

}  // namespace kp::chaos
