// What DNS tells of Services and their pods. Sources: the specification of Kubernetes' DNS-based service discovery.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/dual_stack.h"
#include "conformance/behaviours/services/resolver.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kPods;
using client::kServices;
using fixtures::DnsReverse;

namespace {

using Words = std::vector<std::string>;

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

// The Kubernetes DNS specification leaves the priority and the weight of an SRV record open. CoreDNS has 0 and 100, and
// kube-dns has another priority.
Words Comparable(Context& t, std::string_view type, Words records) {
  if (type != "SRV" || !IsRemote(t)) return records;
  for (std::string& record : records) {
    const std::vector<std::string_view> fields = Split(record, ' ');
    if (fields.size() == 4 && ParseInt(fields[0])) record = std::string(fields[2]) + " " + std::string(fields[3]);
  }
  return records;
}

void AwaitAnswer(Context& t, Resolver& dns, const std::string& name, std::string_view type, Words expected) {
  std::sort(expected.begin(), expected.end());
  Words last;
  const std::string what = std::string(type) + " of " + name;
  try {
    t.Eventually(what + " is " + (expected.empty() ? "nothing" : Join(expected, ", ")), [&] {
      last = dns.Ask(name, type);
      return Comparable(t, type, last) == Comparable(t, type, expected);
    });
  } catch (TestEnd& end) {
    end.message += "; last answer: " + Join(last, ", ");
    throw;
  }
}

// The record that holds an address of this family.
std::string_view TypeOf(std::string_view address) { return address.find(':') == std::string_view::npos ? "A" : "AAAA"; }

Value Headless(std::string_view name) { return Service(name, Web()).With({"spec", "clusterIP"}, "None"); }

Value NamedPort(std::string_view name, int port) { return Obj({{"name", name}, {"port", port}}); }

std::string AddressOf(const Value& pod) { return pod["status"]["podIP"].str(); }

}  // namespace

BEHAVIOUR("services/dns/resolves-a-service") {
  Resolver dns(t);
  const std::string name = dns.NameOf("s");
  const std::string address = t.MustCreate(kServices, Service("s", Web()))["spec"]["clusterIP"].str();
  t.Cite(
      "0a2a2f70f9 0cb1390ac7 152bd66660 25f854ed9a 27ba257c30 5278d6b60e 6d46621c4f 84c4d67541 8d1560eb5d a14a939d2d "
      "e4368e95c4");
  AwaitAnswer(t, dns, name, TypeOf(address), {address});
  t.EndCitation();
  t.Step("delete the Service, and with it its name");
  t.MustDelete(kServices, "s");
  AwaitAnswer(t, dns, name, TypeOf(address), {"NXDOMAIN"});
}

BEHAVIOUR("services/dns/ignores-the-case-of-names") {
  Resolver dns(t);
  const std::string address = t.MustCreate(kServices, Service("web", Web()))["spec"]["clusterIP"].str();
  AwaitAnswer(t, dns, dns.NameOf("WeB"), TypeOf(address), {address});
}

BEHAVIOUR("services/dns/names-ports") {
  const Value ports = Arr({NamedPort("http", 80), NamedPort("admin", 81)});
  Resolver dns(t);
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, ports));
  const std::string name = dns.NameOf("s");
  t.Cite("62d064478b");
  AwaitAnswer(t, dns, "_http._tcp." + name, "SRV", {"0 100 80 " + name});
  AwaitAnswer(t, dns, "_admin._tcp." + name, "SRV", {"0 100 81 " + name});
}

BEHAVIOUR("services/dns/names-addresses") {
  Resolver dns(t);
  const Value service = t.MustCreate(kServices, Service("s", Web()));
  AwaitAnswer(t, dns, DnsReverse(service["spec"]["clusterIP"].str()), "PTR", {dns.NameOf("s")});
}

BEHAVIOUR("services/dns/headless-is-its-ready-pods") {
  t.KeepContainersAlive();
  Resolver dns(t);
  t.MustCreate(kServices, Headless("s"));
  t.MustCreate(kPods, Pod("a", Web()));
  t.MustCreate(kPods, WithProbe(Pod("b", Web()), "readinessProbe", "false", 1));
  const std::string ready = AddressOf(AwaitReadyPod(t, "a"));
  const std::string unready = AddressOf(AwaitPhase(t, "b", "Running"));
  const std::string name = dns.NameOf("s");
  t.Cite("0a26a8a0c8 a063a714ed eb5b3fa19f ee840ae0c1 faacc2ac8d");
  AwaitAnswer(t, dns, name, TypeOf(ready), {ready});
  t.Step("another pod gets ready");
  t.MustCreate(kPods, Pod("c", Web()));
  AwaitAnswer(t, dns, name, TypeOf(ready), {ready, AddressOf(AwaitReadyPod(t, "c"))});
  t.EndCitation();
  t.Always("the unready pod is not included", [&] {
    const Words told = dns.Ask(name, TypeOf(ready));
    return std::ranges::find(told, unready) == told.end();
  });
}

BEHAVIOUR("services/dns/headless-pods-have-names") {
  t.KeepContainersAlive();
  Resolver dns(t);
  t.MustCreate(kServices, Headless("s"));
  const Value pod = Pod("p", Web()).With({"spec", "hostname"}, "first");
  t.MustCreate(kPods, pod.With({"spec", "subdomain"}, "s"));
  t.MustCreate(kPods, pod.With({"metadata", "name"}, "q").With({"spec", "subdomain"}, "other"));
  const std::string address = AddressOf(AwaitReadyPod(t, "p"));
  AwaitReadyPod(t, "q");
  t.Cite("06abe3c049 19a61b8f57 3e1a611a49 3e5b94efea");
  AwaitAnswer(t, dns, "first." + dns.NameOf("s"), TypeOf(address), {address});
  t.EndCitation();
  AwaitAnswer(t, dns, DnsReverse(address), "PTR", {"first." + dns.NameOf("s")});
}

BEHAVIOUR("services/dns/external-name-is-an-alias") {
  const Value service = Obj({{"apiVersion", "v1"},
                             {"kind", "Service"},
                             {"metadata", Obj({{"name", "e"}})},
                             {"spec", Obj({{"type", "ExternalName"}, {"externalName", "db.example.com"}})}});
  Resolver dns(t);
  t.MustCreate(kServices, service);
  t.Cite("3b59c7eb53 3f46efc659 cbd2fc8f8e e45fd62290 eee3f716de");
  AwaitAnswer(t, dns, dns.NameOf("e"), "CNAME", {"db.example.com"});
}

BEHAVIOUR("services/dns/tells-missing-names-from-missing-records") {
  Resolver dns(t);
  t.MustCreate(kServices, Service("s", Web()));
  AwaitAnswer(t, dns, dns.NameOf("s"), "TXT", {});
  AwaitAnswer(t, dns, dns.NameOf("none"), "A", {"NXDOMAIN"});
}

BEHAVIOUR("services/dns/pods-have-names") {
  Resolver dns(t);
  // A name server may answer only for pods that exist.
  std::string address = "10.244.3.7";
  if (IsRemote(t)) {
    t.MustCreate(client::kPods, Pod("p"));
    address = t.EventuallyObject(client::kPods, "p", "the pod is ready", IsReady)["status"]["podIP"].str();
    if (address.find(':') != std::string::npos) t.NotApplicable("the first address of pods is of IPv6");
  }
  std::string label = address;
  std::ranges::replace(label, '.', '-');
  t.Cite("0cb1390ac7 27ba257c30 2f04f390f5 9460b9c882");
  AwaitAnswer(t, dns, label + "." + t.ns() + ".pod." + dns.domain(), "A", {address});
  t.EndCitation();
  const std::string elsewhere = label + ".no-such-namespace.pod." + dns.domain();
  t.Eventually("A of " + elsewhere + " is NXDOMAIN", [&] {
    const Words answer = dns.Ask(elsewhere, "A");
    if (IsRemote(t) && answer == Words{address})
      t.NotApplicable(
          reports::Inferred("dns/pods-in-any-namespace",
                            "the DNS answers for a pod in a namespace that does not exist, as kube-dns does"));
    return answer == Words{"NXDOMAIN"};
  });
}

BEHAVIOUR("services/dns/tells-its-version") {
  Resolver dns(t);
  Words versions;
  t.Eventually("there is one version", [&] {
    versions = dns.Ask("dns-version." + dns.domain(), "TXT");
    return versions.size() == 1;
  });
  const std::string_view released[] = {"1.0.0", "1.0.1", "1.1.0"};
  t.Expect(std::ranges::find(released, versions[0]) != std::end(released),
           "a version that was released: " + versions[0]);
}

BEHAVIOUR("services/dns/short-names-are-found-from-pods") {
  t.KeepContainersAlive();
  Resolver dns(t);
  const std::string address =
      t.MustCreate(kServices,
                   Service("s", Web()).With({"spec", "ports"}, Arr({NamedPort("http", 80)})))["spec"]["clusterIP"]
          .str();
  t.MustCreate(kServices, Headless("h"));
  t.MustCreate(kPods, Pod("web", Web()));
  t.MustCreate(kPods, WithPolicy(Pod("reader", Value(), {"tell", "cat", "/etc/resolv.conf"}), "Never"));
  const std::string file = StatusOf(AwaitPhase(t, "reader", "Succeeded"), "c")["state"]["terminated"]["message"].str();
  // As the programs of the pod do: a name with few dots is looked for below each domain of the search path first.
  const size_t start = file.find("search ") + 7;
  const std::string path = file.substr(start, file.find('\n', start) - start);
  const auto find = [&](const std::string& name, std::string_view type) {
    for (std::string_view domain : Split(path, ' ')) {
      Words found = dns.Ask(name + "." + std::string(domain), type);
      // CoreDNS's autopath follows the search path itself, and adds a CNAME record with the name that it has found.
      const auto is_alias = [&](const std::string& record) {
        return record.starts_with(name + ".") && record.find(' ') == std::string::npos;
      };
      if (IsRemote(t)) std::erase_if(found, is_alias);
      if (found != Words{"NXDOMAIN"}) return found;
    }
    return Words{};
  };
  const auto expect = [&](const std::string& name, std::string_view type, const std::string& answer) {
    const Words wanted = Comparable(t, type, {answer});
    Words found;
    try {
      t.Eventually(name + " is " + answer, [&] { return Comparable(t, type, found = find(name, type)) == wanted; });
    } catch (TestEnd& end) {
      end.message += "\nlast answer: " + (found.empty() ? "no record" : Join(found, ", "));
      throw;
    }
  };
  const std::string pod = AddressOf(AwaitReadyPod(t, "web"));
  t.Cite("0a2a2f70f9 5278d6b60e 6b7ee9c929 98e9de21b7 ea817bddb0");
  for (const std::string& rest : {std::string(), "." + t.ns(), "." + t.ns() + ".svc"}) {
    expect("s" + rest, TypeOf(address), address);
    expect("h" + rest, TypeOf(pod), pod);
  }
  t.EndCitation();
  expect("_http._tcp.s." + t.ns() + ".svc", "SRV", "0 100 80 " + dns.NameOf("s"));
  t.Step("the API server");
  t.Cite("75fbc56ecc c583fe6832");
  const std::string api =
      t.Must(t.GetAt({kServices, "default", "kubernetes", ""}), "get it")["spec"]["clusterIP"].str();
  t.Cite("41b13d6688 75fbc56ecc c583fe6832");
  expect("kubernetes.default", TypeOf(api), api);
}

BEHAVIOUR("services/dual-stack/a-service-has-a-name-for-both-addresses") {
  Resolver dns(t);
  const std::string name = dns.NameOf("s");
  const Value addresses = t.MustCreate(kServices, DualStackService("s"))["spec"]["clusterIPs"];
  t.Cite("8d1560eb5d");
  for (const std::string& address : ExpectBothFamilies(t, addresses, "clusterIPs")) {
    AwaitAnswer(t, dns, name, TypeOf(address), {address});
    AwaitAnswer(t, dns, DnsReverse(address), "PTR", {name});
  }
  t.EndCitation();
  t.Step("give up the second family");
  t.MustPatch(kServices, "s", client::PatchType::kMerge, Obj({{"spec", Obj({{"ipFamilyPolicy", "SingleStack"}})}}));
  AwaitAnswer(t, dns, name, TypeOf(addresses[1].AsString()), {});
}

BEHAVIOUR("services/dual-stack/headless-pods-have-names-in-both-families") {
  t.KeepContainersAlive();
  Resolver dns(t);
  t.MustCreate(kServices, DualStackService("s").With({"spec", "clusterIP"}, "None"));
  t.MustCreate(kPods, Pod("p", Web()).With({"spec", "hostname"}, "first").With({"spec", "subdomain"}, "s"));
  const std::string name = dns.NameOf("s");
  t.Cite("a063a714ed");
  for (const std::string& address : ExpectBothFamilies(t, AwaitReadyPod(t, "p")["status"]["podIPs"], "podIPs")) {
    AwaitAnswer(t, dns, name, TypeOf(address), {address});
    AwaitAnswer(t, dns, "first." + name, TypeOf(address), {address});
    AwaitAnswer(t, dns, DnsReverse(address), "PTR", {"first." + name});
  }
}

}  // namespace kp::conformance
