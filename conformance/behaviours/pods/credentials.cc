// Root certificates and certificates of its own that a pod finds in its volumes.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kClusterTrustBundles;
using client::kPodCertificateRequests;
using client::kPods;

namespace {

wire::Credential Authority(Context& t, const std::string& name) {
  const auto day = std::chrono::floor<std::chrono::days>(t.cluster().env().Wall());
  const std::string seed = t.random().Bytes(32);
  return wire::AuthorityFromSeed(seed, name, day, day + 3650 * 24h);
}

// Signers that no other test knows: "signer-x7k.example.com/one".
std::string NewSigner(Context& t) { return t.UniqueName("signer") + ".example.com/one"; }

struct Bundle {
  std::string name;
  std::string roots;
};

// Its name begins with that of its signer.
Bundle NewBundle(Context& t, const std::string& signer, const std::string& name, const Value& labels) {
  std::string whole = signer.empty() ? t.UniqueName(name) : signer + ":" + name;
  std::ranges::replace(whole, '/', ':');
  const Bundle bundle{whole, Authority(t, name).certificate_pem};
  Value spec = Obj({{"trustBundle", bundle.roots}});
  if (!signer.empty()) spec = spec.With("signerName", signer);
  t.MustCreate(kClusterTrustBundles, WithLabels(Named(whole).With("spec", spec), labels));
  return bundle;
}

Value Alive(std::string_view value) { return Obj({{"alive", value}}); }

Value Volume(std::string_view name, std::string_view kind, const std::vector<Value>& sources) {
  std::vector<Value> all;
  for (const Value& source : sources) all.push_back(Obj({{kind, source}}));
  return Obj({{"name", name}, {"projected", Obj({{"sources", Value::Array(std::move(all))}})}});
}

// With a volume of these sources at /v, that a container does something with.
Value PodWith(std::string_view name, std::string_view kind, const std::vector<Value>& sources,
              const std::vector<std::string>& command) {
  const Value mount = Obj({{"name", "v"}, {"mountPath", "/v"}});
  const Value pod = PodOf(name, {Container("c", command).With("volumeMounts", Arr({mount}))});
  return WithPolicy(pod.With({"spec", "volumes"}, Arr({Volume("v", kind, sources)})), "Never");
}

// What the program of the pod has printed.
std::string SaidBy(Context& t, const Value& pod) {
  t.MustCreate(kPods, pod);
  return StatusOf(AwaitPhase(t, NameOf(pod), "Succeeded"), "c")["state"]["terminated"]["message"].str();
}

void ExpectRoots(Context& t, const std::string& text, const std::vector<const Bundle*>& bundles) {
  std::string left = text;
  for (const Bundle* bundle : bundles) {
    const size_t at = left.find(bundle->roots);
    t.Expect(at != std::string::npos, "the file has the roots of " + bundle->name + ": " + text);
    left.erase(at, bundle->roots.size());
  }
  t.ExpectEq(left, "\n", "what else the file has");
}

// One that has no answer yet.
Value AwaitRequestFor(Context& t, const std::string& pod) {
  Value request;
  t.Eventually("the kubelet asks for a certificate", [&] {
    for (const Value& found : t.MustList(kPodCertificateRequests, {.field_selector = "spec.podName=" + pod})) {
      if (found["status"]["conditions"].empty()) request = found;
    }
    return !request.is_null();
  });
  return request;
}

// Signs what the kubelet of the pod asks for, as a signer does.
Value SignFor(Context& t, const wire::Credential& authority, const std::string& pod) {
  const Value request = AwaitRequestFor(t, pod);
  std::string pem = "-----BEGIN CERTIFICATE REQUEST-----\n";
  const std::string stub = request["spec"]["stubPKCS10Request"].str();
  for (size_t at = 0; at < stub.size(); at += 64) pem += stub.substr(at, 64) + "\n";
  const auto from = std::chrono::floor<std::chrono::seconds>(t.cluster().env().Wall());
  const auto until = from + std::chrono::seconds(request["spec"]["maxExpirationSeconds"].AsInt());
  const auto chain = wire::Issue(authority, pem + "-----END CERTIFICATE REQUEST-----\n",
                                 {.serial = "1", .usages = {"client auth"}, .not_before = from, .not_after = until});
  if (!chain.ok()) t.Fail("the request cannot be signed: " + chain.status().message());
  const std::string now = FormatRfc3339(from);
  const Value issued =
      Obj({{"type", "Issued"}, {"status", "True"}, {"reason", "Tested"}, {"message", ""}, {"lastTransitionTime", now}});
  const Value status = Obj({{"conditions", Arr({issued})},
                            {"certificateChain", *chain},
                            {"notBefore", now},
                            {"beginRefreshAt", FormatRfc3339(until - 15min)},
                            {"notAfter", FormatRfc3339(until)}});
  return t.Must(t.Update(kPodCertificateRequests, request.With("status", status), "status"), "issue the certificate");
}

// A kubelet asks again when the response to its request is lost, and waits for the last one only.
void SignAllFor(Context& t, const wire::Credential& authority, const std::string& pod) {
  const auto is_open = [](const Value& request) { return request["status"]["conditions"].empty(); };
  do {
    SignFor(t, authority, pod);
  } while (
      std::ranges::any_of(t.MustList(kPodCertificateRequests, {.field_selector = "spec.podName=" + pod}), is_open));
}

Value CertificateFrom(const std::string& signer) {
  return Obj({{"signerName", signer}, {"keyType", "ECDSAP256"}, {"credentialBundlePath", "own.pem"}});
}

}  // namespace

BEHAVIOUR("pods/trust-bundles/come-by-name-and-by-signer") {
  t.KeepContainersAlive();
  const std::string signer = NewSigner(t);
  t.Cite("4bbcf1d50c");
  const Bundle one = NewBundle(t, signer, "one", Alive("yes"));
  const Bundle two = NewBundle(t, signer, "two", Alive("yes"));
  const Bundle old = NewBundle(t, signer, "old", Alive("no"));
  const Bundle own = NewBundle(t, "", "own", Alive("yes"));
  t.EndCitation();
  const Value of_signer = Obj({{"signerName", signer}, {"path", "roots"}});
  const auto selected = [&](const Value& labels) {
    return of_signer.With("labelSelector", labels.is_null() ? Value::EmptyObject() : Obj({{"matchLabels", labels}}));
  };
  int pods = 0;
  const auto seen = [&](const Value& source) {
    return SaidBy(t,
                  PodWith("p" + std::to_string(++pods), "clusterTrustBundle", {source}, {"tell", "cat", "/v/roots"}));
  };
  t.Cite("27cffd17f6 2fc192134f 4bbcf1d50c 51393a4b51 5c755e7c83 d6f729db5f");
  ExpectRoots(t, seen(Obj({{"name", own.name}, {"path", "roots"}})), {&own});
  t.Cite("171ba9faf0 5c755e7c83 d6f729db5f");
  ExpectRoots(t, seen(selected(Alive("yes"))), {&one, &two});
  t.Cite("f0a100a3c3");
  // The other order meets a bug of the kubelet, and has its own behaviour.
  ExpectRoots(t, seen(of_signer.With("optional", true)), {});
  t.Cite("4c6ada6447 6f80489b01 dd2cf5692d");
  ExpectRoots(t, seen(selected(Value())), {&one, &two, &old});
  t.EndCitation();
  t.Step("what does not exist, and is optional");
  t.Cite("105064adf0 b1e4888500");
  ExpectRoots(t, seen(Obj({{"name", "no-such-bundle"}, {"path", "roots"}, {"optional", true}})), {});
  t.Cite("7412c9a390 b1e4888500");
  ExpectRoots(t, seen(selected(Alive("perhaps")).With("optional", true)), {});
  t.EndCitation();
  t.Step("two of them in one volume");
  const Value both = PodWith("both", "clusterTrustBundle",
                             {Obj({{"name", own.name}, {"path", "roots"}}), selected(Alive("no")).With("path", "old")},
                             {"tell", "cat", "/v/roots", "/v/old"});
  t.Cite("b2c136dda9");
  t.ExpectEq(SaidBy(t, both), own.roots + "\n" + old.roots + "\n", "both files");
}

BEHAVIOUR("pods/trust-bundles/no-selector-differs-from-the-empty-one") {
  t.KeepContainersAlive();
  const std::string signer = NewSigner(t);
  const Bundle bundle = NewBundle(t, signer, "one", Alive("yes"));
  const Value none = Obj({{"signerName", signer}, {"path", "roots"}, {"optional", true}});
  const Value all = none.With("labelSelector", Value::EmptyObject()).With("optional", false);
  const std::vector<std::string> read = {"tell", "cat", "/v/roots"};
  ExpectRoots(t, SaidBy(t, PodWith("all", "clusterTrustBundle", {all}, read)), {&bundle});
  const Value node = t.MustGet(kPods, "all")["spec"]["nodeName"];
  t.Cite("f0a100a3c3");
  ExpectRoots(t, SaidBy(t, PodWith("none", "clusterTrustBundle", {none}, read).With({"spec", "nodeName"}, node)), {});
}

BEHAVIOUR("pods/trust-bundles/are-waited-for") {
  t.KeepContainersAlive();
  const std::string signer = NewSigner(t);
  NewBundle(t, signer, "one", Alive("yes"));
  const std::pair<const char*, Value> missing[] = {
      {"by-name", Obj({{"name", "no-such-bundle"}, {"path", "roots"}, {"optional", false}})},
      {"by-label", Obj({{"signerName", signer},
                        {"labelSelector", Obj({{"matchLabels", Alive("unknown")}})},
                        {"path", "roots"},
                        {"optional", false}})}};
  for (const auto& [name, source] : missing) {
    t.MustCreate(kPods, PodWith(name, "clusterTrustBundle", {source}, {"sleep"}));
  }
  for (const auto& [name, source] : missing) {
    const Value waiting = t.EventuallyObject(kPods, name, "its containers are not ready", [](const Value& pod) {
      return ConditionOf(pod, "Ready")["reason"].AsString() == "ContainersNotReady";
    });
    if (InjectedSidecars().names.empty()) {
      t.ExpectSays(ConditionOf(waiting, "Ready")["message"].AsString(), "containers with unready status: [c]");
    }
    KeepsPhase(t, name, "Pending");
  }
}

BEHAVIOUR("pods/trust-bundles/come-by-the-hundred") {
  t.KeepContainersAlive();
  constexpr size_t kMany = 101;
  const std::string signer = NewSigner(t);
  std::vector<Bundle> bundles;
  std::vector<Value> sources;
  for (size_t i = 0; i < kMany; ++i) {
    const std::string number = std::to_string(i);
    bundles.push_back(NewBundle(t, signer, "b" + number, Value::EmptyObject()));
    sources.push_back(Obj({{"name", bundles.back().name}, {"path", number}}));
  }
  const std::string last = std::to_string(kMany - 1);
  const std::string expected = bundles.front().roots + "\n" + bundles.back().roots + "\n";
  t.ExpectEq(SaidBy(t, PodWith("one-volume", "clusterTrustBundle", sources, {"tell", "cat", "/v/0", "/v/" + last})),
             expected, "the first and the last file of one volume");
  std::vector<Value> volumes;
  std::vector<Value> mounts;
  for (size_t i = 0; i < kMany; ++i) {
    const std::string name = "v" + std::to_string(i);
    volumes.push_back(Volume(name, "clusterTrustBundle", {sources[i]}));
    mounts.push_back(Obj({{"name", name}, {"mountPath", "/" + name}}));
  }
  const Value reader = Container("c", {"tell", "cat", "/v0/0", "/v" + last + "/" + last});
  const Value pod = PodOf("many-volumes", {reader.With("volumeMounts", Value::Array(std::move(mounts)))});
  t.ExpectEq(SaidBy(t, WithPolicy(pod.With({"spec", "volumes"}, Value::Array(std::move(volumes))), "Never")), expected,
             "the files of the first and the last volume");
}

BEHAVIOUR("pods/certificates/are-signed-for-the-pods-own-key") {
  t.KeepContainersAlive();
  const std::string signer = NewSigner(t);
  const wire::Credential authority = Authority(t, "signer");
  const Value notes = Obj({{"example.com/path", "/shop"}});
  const std::pair<const char*, Value> pods[] = {
      {"usual", CertificateFrom(signer)},
      {"short", CertificateFrom(signer).With("maxExpirationSeconds", 3600).With("userAnnotations", notes)}};
  for (const auto& [name, source] : pods) {
    t.MustCreate(kPods, PodWith(name, "podCertificate", {source}, {"tell", "cat", "/v/own.pem"}));
    t.Cite("28a924509c 54fd80c138 a7daeacd0b bac8749ee2");
    const Value request = SignFor(t, authority, name);
    t.EndCitation();
    const Value& spec = request["spec"];
    const bool is_short = source.Has("maxExpirationSeconds");
    t.Cite("8a15eb402c e63c53b9ce");
    t.ExpectEq(spec["maxExpirationSeconds"], is_short ? 3600 : 86400, "for how long the certificate may be valid");
    t.Cite("1de79797bb d1b3fe6adf e7c1130380");
    t.ExpectEq(spec["unverifiedUserAnnotations"], is_short ? notes : Value(), "what the signer should know");
    t.Cite("49ea84df8d");
    t.ExpectEq(spec["podUID"], UidOf(t.MustGet(kPods, name)), "whose certificate it is");
    t.Cite("28a924509c 42785118d3 452b7343e4 54fd80c138 a7daeacd0b bac8749ee2 da122670f9 f148833c4f f546c930a6");
    const Value ended = AwaitPhase(t, name, "Succeeded");
    const std::string file = StatusOf(ended, "c")["state"]["terminated"]["message"].str();
    t.Expect(file.starts_with("-----BEGIN PRIVATE KEY-----\n"), "the file begins with the key");
    const std::string chain = request["status"]["certificateChain"].str();
    t.Expect(file.find(chain) != std::string::npos, "the certificate of the signer follows: " + file);
    t.EndCitation();
  }
}

BEHAVIOUR("pods/trust-bundles/follow-their-objects") {
  t.KeepContainersAlive();
  const std::string signer = NewSigner(t);
  const Bundle bundle = NewBundle(t, signer, "one", Alive("yes"));
  // If a bundle with a signer is projected by its name, the kubelet caches it for five minutes.
  // Source: dropCacheFor in kubernetes pkg/kubelet/clustertrustbundle.
  const Bundle unlinked = NewBundle(t, "", "unlinked", Alive("yes"));
  const std::pair<const char*, Value> pods[] = {
      {"by-name", Obj({{"name", unlinked.name}, {"path", "roots"}})},
      {"by-signer", Obj({{"signerName", signer}, {"labelSelector", Value::EmptyObject()}, {"path", "roots"}})}};
  for (const auto& [name, source] : pods)
    t.MustCreate(kPods, PodWith(name, "clusterTrustBundle", {source}, {"changed", "/v/roots"}));
  for (const auto& [name, source] : pods) AwaitPhase(t, name, "Running");
  const Value other = Obj({{"trustBundle", Authority(t, "two").certificate_pem}});
  for (const std::string& name : {bundle.name, unlinked.name})
    t.MustPatch(kClusterTrustBundles, name, client::PatchType::kMerge, Obj({{"spec", other}}));
  t.Cite("51393a4b51");
  for (const auto& [name, source] : pods) {
    t.EventuallyObject(
        kPods, name, "its program finds another file", [](const Value& pod) { return HasPhase(pod, "Succeeded"); },
        150s);
  }
}

BEHAVIOUR("pods/certificates/are-renewed") {
  t.KeepContainersAlive();
  const wire::Credential authority = Authority(t, "signer");
  const Value source = CertificateFrom(NewSigner(t)).With("maxExpirationSeconds", 3600);
  t.MustCreate(kPods, PodWith("p", "podCertificate", {source}, {"changed", "/v/own.pem"}));
  SignAllFor(t, authority, "p");
  AwaitPhase(t, "p", "Running");
  t.Step("three quarters of its life pass");
  t.Sleep(43min);
  t.Cite("faafaae6c9");
  for (const Value& request : t.MustList(kPodCertificateRequests))
    t.Expect(!request["status"]["conditions"].empty(), "the kubelet does not ask again before beginRefreshAt");
  t.Sleep(9min);
  t.Cite("d61d97f96b faafaae6c9");
  SignAllFor(t, authority, "p");
  AwaitPhase(t, "p", "Succeeded");
}

BEHAVIOUR("pods/certificates/can-be-denied") {
  t.KeepContainersAlive();
  const Value pod = t.MustCreate(kPods, PodWith("p", "podCertificate", {CertificateFrom(NewSigner(t))}, {"exit", "0"}));
  const Value request = AwaitRequestFor(t, "p");
  const Value denied = Obj({{"type", "Denied"},
                            {"status", "True"},
                            {"reason", "Stranger"},
                            {"message", "nobody knows it"},
                            {"lastTransitionTime", FormatRfc3339(t.cluster().env().Wall())}});
  t.Must(t.Update(kPodCertificateRequests, request.With({"status", "conditions"}, Arr({denied})), "status"), "deny it");
  AwaitEvent(t, pod, "FailedMount",
             "PodCertificateRequest was permanently denied: reason=\"Stranger\" message=\"nobody knows it\"");
  KeepsPhase(t, "p", "Pending");
}

BEHAVIOUR("pods/certificates/life-has-bounds") {
  const auto create = [&](int seconds) {
    const Value source = CertificateFrom("example.com/none").With("maxExpirationSeconds", seconds);
    return t.Create(kPods, PodWith("p", "podCertificate", {source}, {"sleep"}), {.dry_run = true});
  };
  constexpr int kLongest = 91 * 24 * 3600;
  t.Cite("fe361f2a29");
  t.ExpectInvalid(create(kLongest + 1), "spec.volumes", "if provided, maxExpirationSeconds must be <= 7862400");
  t.Cite("ed07f94cf4");
  t.ExpectInvalid(create(3599), "spec.volumes", "if provided, maxExpirationSeconds must be >= 3600");
  t.Cite("fe361f2a29");
  t.Must(create(kLongest), "create a pod with the longest life");
  t.EndCitation();
  t.Must(create(3600), "create a pod with the shortest life");
}

}  // namespace kp::conformance
