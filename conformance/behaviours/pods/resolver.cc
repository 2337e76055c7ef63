// How the programs of a pod resolve names: what they find in /etc/resolv.conf and /etc/hosts.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kPods;

namespace {

// The file's lines that begin with `keyword`, without it.
std::vector<std::string> Lines(const std::string& file, std::string_view keyword) {
  std::vector<std::string> found;
  for (std::string_view line : Split(file, '\n')) {
    if (ConsumePrefix(line, keyword)) found.emplace_back(Trim(line));
  }
  return found;
}

std::string FileOf(Context& t, const char* path, const Value& spec) {
  t.KeepContainersAlive();
  Value pod = WithPolicy(PodOf("p", {Container("c", {"tell", "cat", path})}), "Never");
  for (const api::Member& member : spec.members()) pod = pod.With({"spec", member.key.text()}, member.value);
  t.MustCreate(kPods, pod);
  return StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"]["message"].str();
}

std::string ResolvConf(Context& t, const Value& spec) { return FileOf(t, "/etc/resolv.conf", spec); }

}  // namespace

BEHAVIOUR("pods/dns/searches-its-namespace-first") {
  const std::string file = ResolvConf(t, Obj({}));
  t.Cite("3f0c5deb36");
  t.Expect(!Lines(file, "nameserver").empty(), "it names a server: " + file);
  const std::vector<std::string> searches = Lines(file, "search");
  t.ExpectEq(searches.size(), size_t{1}, "number of search lines in " + file);
  // Others may have chosen another domain.
  const bool is_remote = t.cluster().backend() == fixtures::Backend::kRemote;
  const std::string first = searches[0].substr(0, searches[0].find(' '));
  const std::string services = t.ns() + ".svc.";
  const std::string domain =
      is_remote && first.starts_with(services) ? first.substr(services.size()) : std::string("cluster.local");
  const std::string wanted = services + domain + " svc." + domain + " " + domain;
  t.Cite("141d8bcdfd 3f0c5deb36");
  t.Expect(searches[0].starts_with(wanted), "the search path begins with " + wanted + ", not " + searches[0]);
  t.Cite("3f0c5deb36");
  t.Expect(Lines(file, "options") == std::vector<std::string>{"ndots:5"}, "names with up to 4 dots are searched for");
}

BEHAVIOUR("pods/dns/none-has-what-the-pod-says") {
  const Value config = Obj({{"nameservers", Arr({"192.0.2.7"})},
                            {"searches", Arr({"corp.example"})},
                            {"options", Arr({Obj({{"name", "ndots"}, {"value", "2"}})})}});
  const std::string file = ResolvConf(t, Obj({{"dnsPolicy", "None"}, {"dnsConfig", config}}));
  const auto has_alone = [&](std::string_view keyword, const char* value) {
    return Lines(file, keyword) == std::vector<std::string>{value};
  };
  t.Cite(
      "0f90035e57 14e1b30b30 1e404ba18b 42d24f2156 82c4e6ac02 853a97d8d4 a50b726920 e66da46d6b e68fff6c79 eb7ebba61a "
      "f55bb26718");
  t.Expect(
      has_alone("nameserver", "192.0.2.7") && has_alone("search", "corp.example") && has_alone("options", "ndots:2"),
      "the file has exactly the settings of the pod: " + file);
}

BEHAVIOUR("pods/dns/on-the-hosts-network-as-the-host") {
  const std::string file = ResolvConf(t, Obj({{"hostNetwork", true}}));
  t.Expect(file.find("svc.cluster.local") == std::string::npos, "the search path is not the cluster's: " + file);
}

BEHAVIOUR("pods/dns/knows-itself-and-its-host-aliases") {
  const Value aliases = Arr({Obj({{"ip", "192.0.2.7"}, {"hostnames", Arr({"a.example", "b.example"})}})});
  const std::string file = FileOf(t, "/etc/hosts", Obj({{"hostAliases", aliases}}));
  t.Expect(file.find("127.0.0.1\tlocalhost\n") != std::string::npos, "it has localhost: " + file);
  const std::string address = t.MustGet(kPods, "p")["status"]["podIP"].str();
  t.Expect(file.find("\n" + address + "\tp\n") != std::string::npos, "it has the pod as " + address + ": " + file);
  t.Cite("215a3bbc7b 2c790b0975 a2e41d3163 a4f0ffffd4 e382191864");
  t.Expect(file.find("\n192.0.2.7\ta.example\tb.example\n") != std::string::npos, "it has the aliases: " + file);
}

BEHAVIOUR("pods/dns/hosts-file-is-managed-unless-mounted") {
  t.KeepContainersAlive();
  const std::string managed = "# Kubernetes-managed hosts file.\n";
  const std::string own = "192.0.2.7\town.example\n";
  t.MustCreate(client::kConfigMaps, ConfigMap("m", Obj({{"hosts", own}})));
  const Value mount = Obj({{"name", "v"}, {"mountPath", "/etc/hosts"}, {"subPath", "hosts"}});
  const Value volume = Obj({{"name", "v"}, {"configMap", Obj({{"name", "m"}})}});
  const std::vector<std::string> command = {"tell", "cat", "/etc/hosts"};
  const Value pod =
      PodOf("p", {Container("plain", command), Container("own", command).With("volumeMounts", Arr({mount}))});
  t.MustCreate(kPods, WithPolicy(pod.With({"spec", "volumes"}, Arr({volume})), "Never"));
  const Value ended = AwaitPhase(t, "p", "Succeeded");
  const auto words = [&](const char* name) { return StatusOf(ended, name)["state"]["terminated"]["message"].str(); };
  t.Cite("55375eac8c 8e0b9af50b");
  t.Expect(words("plain").starts_with(managed), "the file is the kubelet's: " + words("plain"));
  t.Cite("55375eac8c");
  t.ExpectEq(words("own"), own + "\n", "the file that the container mounts");
  t.EndCitation();
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  t.EventuallyGone(kPods, "p");
  t.Step("a pod on the node's network");
  const std::string of_node = FileOf(t, "/etc/hosts", Obj({{"hostNetwork", true}}));
  t.Expect(!of_node.starts_with(managed), "the file is the node's: " + of_node);
}

}  // namespace kp::conformance
