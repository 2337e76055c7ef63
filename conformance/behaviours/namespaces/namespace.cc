// Namespaces: what each has from the start, and how one ends.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kNamespaces;
using client::kServiceAccounts;
using client::ObjectRef;
using client::PatchType;

namespace {

constexpr const char* kRootCa = "kube-root-ca.crt";

// Another namespace than the test's own.
std::string NewNamespace(Context& t) { return NameOf(t.MustCreate(kNamespaces, Named(t.UniqueName("kp-extra")))); }

Value Made(Context& t, const ObjectRef& ref, const Value& object) {
  return t.Must(t.CreateAt(ref, object), "create in " + ref.ns);
}

Value HeldMap() { return ConfigMap("held").With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"})); }

void Release(Context& t, const std::string& ns) {
  std::string path = client::PathOf({kConfigMaps, ns, "held", ""});
  Exchange answer =
      Send(t, "PATCH", path,
           {.content_type = "application/merge-patch+json", .body = R"({"metadata":{"finalizers":null}})"});
  // The object may be gone with an earlier try whose answer was lost.
  const bool done = answer.status == 200 || (answer.status == 404 && t.UnderFaults());
  t.Expect(done, "the finalizer is removed: " + answer.text);
}

// A namespace that kept the finalizer of a failed test could never go.
void GiveFinalizersBack(Context& t, const std::string& ns) {
  (void)t.Raw("PUT", client::PathOf({kNamespaces, "", ns, "finalize"}), "application/json", "",
              R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":")" + ns +
                  R"("},"spec":{"finalizers":["kubernetes"]}})");
}

void ExpectGone(Context& t, const std::string& ns) { t.EventuallyGone(kNamespaces, ns, 60s); }

}  // namespace

BEHAVIOUR("namespaces/content/default-account-is-made-and-remade") {
  t.Cite("0a1336daa0 73fffec1ea cf1fb1c961 e76ea5297d f6ebecc91a");
  Value account = t.EventuallyObject(kServiceAccounts, "default", "it exists", [](const Value&) { return true; });
  t.Cite("0a1336daa0 ba9239f34b");
  t.MustDelete(kServiceAccounts, "default");
  t.EventuallyObject(kServiceAccounts, "default", "it exists again",
                     [&](const Value& again) { return UidOf(again) != UidOf(account); });
}

BEHAVIOUR("namespaces/content/root-certificate-is-published-and-restored") {
  // Its form is left open: simulated clusters have certificates of their own.
  auto published = [](const Value& map) { return !map["data"]["ca.crt"].empty(); };
  Value map = t.EventuallyObject(kConfigMaps, kRootCa, "it holds a certificate", published);
  t.Step("overwrite it");
  t.MustPatch(kConfigMaps, kRootCa, PatchType::kMerge, Obj({{"data", Obj({{"ca.crt", "spoilt"}})}}));
  t.EventuallyObject(kConfigMaps, kRootCa, "it is restored",
                     [&](const Value& now) { return now["data"] == map["data"]; });
  t.MustDelete(kConfigMaps, kRootCa);
  t.EventuallyObject(kConfigMaps, kRootCa, "it exists again",
                     [&](const Value& now) { return UidOf(now) != UidOf(map) && now["data"] == map["data"]; });
}

BEHAVIOUR("namespaces/meta/name-label-always-holds-the-name") {
  constexpr std::string_view kLabel = "kubernetes.io/metadata.name";
  std::string ns = NewNamespace(t);
  t.Cite("145f7342fc 3431b4e537 9ec7eef61f bf8b35b974 d25f326577");
  t.ExpectEq(t.MustGet(kNamespaces, ns).At({"metadata", "labels", kLabel}), ns, "the label");
  t.Cite("3431b4e537 9ec7eef61f bf8b35b974");
  Value other = Obj({{"metadata", Obj({{"labels", Obj({{kLabel, "other"}, {"k", "v"}})}})}});
  t.Cite("3431b4e537 9ec7eef61f bf8b35b974 c3ff341b6e");
  Value changed = t.MustPatch(kNamespaces, ns, PatchType::kMerge, other);
  t.ExpectEq(changed.At({"metadata", "labels", kLabel}), ns, "the label after a change");
  t.Cite("3431b4e537 9ec7eef61f bf8b35b974");
  t.ExpectEq(changed.At({"metadata", "labels", "k"}), "v", "another label");
  Value none = Obj({{"metadata", Obj({{"labels", Obj({{kLabel, nullptr}})}})}});
  t.ExpectEq(t.MustPatch(kNamespaces, ns, PatchType::kMerge, none).At({"metadata", "labels", kLabel}), ns,
             "the label after its removal");
}

BEHAVIOUR("namespaces/meta/starts-active-with-its-finalizer") {
  std::string ns = NewNamespace(t);
  Value object = t.MustGet(kNamespaces, ns);
  t.Cite("22f8912c30 e44c0217c1 f905139384");
  t.ExpectEq(object["status"]["phase"], "Active", "the phase");
  t.EndCitation();
  const Value& finalizers = object["spec"]["finalizers"];
  const auto is_its = [](const Value& finalizer) { return finalizer == Value("kubernetes"); };
  t.Expect(std::ranges::any_of(finalizers.items(), is_its),
           "spec.finalizers has kubernetes: " + api::ToJson(finalizers));
  t.Step("only /finalize changes spec.finalizers");
  Value patched = t.MustPatch(kNamespaces, ns, PatchType::kMerge, Obj({{"spec", Obj({{"finalizers", Arr({})}})}}));
  t.ExpectEq(patched["spec"]["finalizers"], finalizers, "spec.finalizers after a patch");
}

BEHAVIOUR("namespaces/initial/exist-and-stay") {
  t.Cite("34d649097a 52b2585c1a 60077a0768 e5818c04f1");
  for (const char* name : {"default", "kube-system", "kube-public", "kube-node-lease"}) {
    t.ExpectEq(t.MustGet(kNamespaces, name)["status"]["phase"], "Active", name);
  }
  t.Cite("2c02fe8880");
  for (const char* name : {"default", "kube-system", "kube-public"}) {
    std::string path = client::PathOf({kNamespaces, "", name, ""});
    // A dry run, so that a server that is wrong here is not harmed by the question.
    Exchange answer = MustSend(t, "DELETE", path + "?dryRun=All", 403);
    t.ExpectEq(answer.body["reason"], "Forbidden", "the reason");
    t.Expect(!IsTerminating(t.MustGet(kNamespaces, name)), "the namespace is as before");
  }
}

BEHAVIOUR("namespaces/delete/empties-it-and-it-goes") {
  std::string ns = NewNamespace(t);
  Made(t, {kConfigMaps, ns, "", ""}, ConfigMap("a"));
  Made(t, {client::kSecrets, ns, "", ""}, Named("b"));
  Made(t, {client::kServices, ns, "", ""}, Service("c", Obj({{"no", "pod"}})));
  Made(t, {client::kReplicaSets, ns, "", ""}, ReplicaSet("d", 0, Obj({{"app", "d"}})));
  Made(t, {client::kRoles, ns, "", ""}, Named("e"));
  Value answer = t.Must(t.Delete(kNamespaces, ns), "delete the namespace");
  if (answer["kind"].AsString() == "Namespace") {
    t.ExpectEq(answer["status"]["phase"], "Terminating", "the phase in the answer");
    t.Expect(IsTerminating(answer), "the answer has a deletionTimestamp");
  }
  t.Cite("05d4649ca0 5432000d7c b8bab24d95");
  ExpectGone(t, ns);
  t.Step("a namespace of the same name starts empty");
  t.MustCreate(kNamespaces, Named(ns));
  for (const ObjectRef& ref : std::initializer_list<ObjectRef>{{kConfigMaps, ns, "a", ""},
                                                               {client::kSecrets, ns, "b", ""},
                                                               {client::kServices, ns, "c", ""},
                                                               {client::kReplicaSets, ns, "d", ""},
                                                               {client::kRoles, ns, "e", ""}}) {
    t.ExpectError(t.GetAt(ref), 404, "NotFound");
  }
}

BEHAVIOUR("namespaces/finalize/changes-what-must-be-done-first") {
  const std::string ns = NewNamespace(t);
  const auto finalize = [&](std::string_view finalizer, int status) {
    const Value object = t.MustGet(kNamespaces, ns)
                             .With({"metadata", "labels", "kubeproof.test/finalized"}, "yes")
                             .With({"spec", "finalizers"}, Arr({"kubernetes", finalizer}));
    return MustSend(t, "PUT", client::PathOf({kNamespaces, "", ns, "finalize"}), status,
                    {.content_type = "application/json", .body = api::ToJson(object)});
  };
  const Exchange refused = finalize("unqualified", 422);
  ExpectCause(t, api::ApiStatus::FromValue(refused.body), "spec.finalizers[1]");
  try {
    const Value finalized = finalize("kubeproof.test/hold", 200).body;
    t.Cite("a56271690f");
    t.ExpectEq(finalized["spec"]["finalizers"], Arr({"kubernetes", "kubeproof.test/hold"}), "spec.finalizers");
    t.EndCitation();
    t.ExpectEq(finalized["metadata"]["labels"]["kubeproof.test/finalized"], "yes",
               "a label that was changed with them");
    t.Cite("64295f7dad a56271690f");
    t.MustDelete(kNamespaces, ns);
    t.EventuallyObject(kNamespaces, ns, "the other finalizer alone is left",
                       [](const Value& now) { return now["spec"]["finalizers"] == Arr({"kubeproof.test/hold"}); });
    t.Cite("64295f7dad");
    const Value free = t.MustGet(kNamespaces, ns).Without("spec");
    MustSend(t, "PUT", client::PathOf({kNamespaces, "", ns, "finalize"}), 200,
             {.content_type = "application/json", .body = api::ToJson(free)});
    t.EndCitation();
  } catch (const TestEnd&) {
    GiveFinalizersBack(t, ns);
    throw;
  }
  t.Cite("64295f7dad");
  ExpectGone(t, ns);
}

BEHAVIOUR("namespaces/delete/foreign-finalizer-holds-it") {
  std::string ns = NewNamespace(t);
  Made(t, {kConfigMaps, ns, "", ""}, HeldMap());
  Made(t, {kConfigMaps, ns, "", ""}, ConfigMap("free"));
  t.MustDelete(kNamespaces, ns);
  t.Eventually("objects without a finalizer are deleted", [&] { return !t.GetAt({kConfigMaps, ns, "free", ""}).ok(); });
  Value object = t.EventuallyObject(kNamespaces, ns, "a condition reports the remaining objects", [](const Value& now) {
    return HasCondition(now, "NamespaceContentRemaining", "True") &&
           HasCondition(now, "NamespaceFinalizersRemaining", "True");
  });
  std::string_view message = ConditionOf(object, "NamespaceFinalizersRemaining")["message"].AsString();
  t.Expect(message.find("kubeproof.test/hold") != std::string_view::npos,
           "the condition names the finalizer: " + std::string(message));
  t.Cite("76d88a4f32 e38f3c0a41 e44c0217c1 f6b8d21315");
  t.ExpectEq(object["status"]["phase"], "Terminating", "the phase");
  t.Always(
      "it stays while the object has a finalizer", [&] { return t.Get(kNamespaces, ns).ok(); }, 1s);
  t.EndCitation();
  Release(t, ns);
  ExpectGone(t, ns);
}

BEHAVIOUR("namespaces/delete/takes-nothing-new") {
  std::string ns = NewNamespace(t);
  Made(t, {kConfigMaps, ns, "", ""}, HeldMap());
  t.MustDelete(kNamespaces, ns);
  t.Cite("c114097e4b f6b8d21315");
  api::ApiStatus status = t.MustFail(t.CreateAt({kConfigMaps, ns, "", ""}, ConfigMap("late")), 403, "Forbidden",
                                     "because it is being terminated");
  t.Expect(status.HasCause("NamespaceTerminating"), "the cause NamespaceTerminating: " + status.ToString());
  t.Step("a PUT cannot create anything either");
  MustSend(t, "PUT", client::PathOf({client::kLeases, ns, "late", ""}), 403,
           {.content_type = "application/json",
            .body = R"({"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"late"}})"});
  t.EndCitation();
  t.Step("existing objects can still be changed");
  MustSend(t, "PATCH", client::PathOf({kConfigMaps, ns, "held", ""}), 200,
           {.content_type = "application/merge-patch+json", .body = R"({"data":{"k":"v"}})"});
  Release(t, ns);
  ExpectGone(t, ns);
}

BEHAVIOUR("namespaces/delete/reports-five-conditions") {
  const std::string ns = NewNamespace(t);
  Made(t, {kConfigMaps, ns, "", ""}, HeldMap());
  t.MustDelete(kNamespaces, ns);
  const Value object = t.EventuallyObject(
      kNamespaces, ns, "it has the condition NamespaceContentRemaining",
      [](const Value& now) { return !ConditionOf(now, "NamespaceContentRemaining").is_null(); }, 60s);
  Release(t, ns);
  for (const std::string type : {"NamespaceDeletionDiscoveryFailure", "NamespaceDeletionGroupVersionParsingFailure",
                                 "NamespaceDeletionContentFailure", "NamespaceFinalizersRemaining"}) {
    t.Expect(!ConditionOf(object, type).is_null(), "it has the condition " + type);
  }
}

}  // namespace kp::conformance
