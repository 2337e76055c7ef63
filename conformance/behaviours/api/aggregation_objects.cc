// What the controllers of a cluster do with the objects of an aggregated API.
#include <map>
#include <vector>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/own_server.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kNamespaces;

namespace {

// The objects of an OwnServer, in one namespace. It lists, watches, gets and deletes them.
class Dreams {
 public:
  Dreams(OwnServer& server, std::string ns, const Value& verbs)
      : server_(server), ns_(std::move(ns)), path_(server.path() + "/namespaces/" + ns_ + "/dreams") {
    server.SetVerbs(verbs);
    for (const std::string& path : {path_, server.path() + "/dreams"})
      server.Serve(path, [this](const auto& request, const auto& responder) { OnCollection(request, responder); });
  }

  // A reference to the new object.
  Value Add(const std::string& name, const Value& owners = Value::EmptyArray()) {
    const Value type = Obj({{"apiVersion", server_.group() + "/v1"}, {"kind", "Dream"}});
    const Value metadata = Obj({{"name", name}, {"namespace", ns_}, {"uid", ns_ + name}, {"ownerReferences", owners}});
    objects_[name] = Report("ADDED", type.With("metadata", metadata));
    server_.Serve(path_ + "/" + name, [this, name](const auto& request, const auto& responder) {
      if (!Has(name)) return Send(*responder, 404, Obj({{"kind", "Status"}, {"reason", "NotFound"}, {"code", 404}}));
      Send(*responder, 200, objects_.at(name));
      if (request.method == "DELETE") Remove(name);
    });
    return type.With("name", name).With("uid", ns_ + name);
  }
  void Remove(const std::string& name) { Report("DELETED", objects_.extract(name).mapped()); }
  bool Has(const std::string& name) const { return objects_.contains(name); }
  bool IsWatched() const { return !watches_.empty(); }

 private:
  static void Send(transport::HttpResponder& responder, int status, const Value& body) {
    responder.Send(status, {{"content-type", "application/json"}}, api::ToJson(body));
  }

  // The version of a change is its place in `events_`, from 2 on.
  Value Report(std::string_view type, Value object) {
    object = object.With({"metadata", "resourceVersion"}, std::to_string(events_.size() + 2));
    const Value event = Obj({{"type", type}, {"object", object}});
    events_.push_back(std::make_shared<const std::string>(api::ToJson(event) + "\n"));
    for (const auto& watch : watches_) watch->Write(events_.back());
    return object;
  }

  void OnCollection(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
    if (request.HasQuery("watch")) {
      responder->Start(200, {{"content-type", "application/json"}});
      const auto from = static_cast<size_t>(ParseInt(request.Query("resourceVersion")).value_or(1));
      for (size_t i = from - 1; i < events_.size(); ++i) responder->Write(events_[i]);
      return watches_.push_back(responder);
    }
    Value items = Value::EmptyArray();
    for (const auto& [name, object] : objects_) items = items.Append(object);
    const Value metadata = Obj({{"resourceVersion", std::to_string(events_.size() + 1)}});
    Send(*responder, 200, Obj({{"kind", "DreamList"}, {"metadata", metadata}, {"items", items}}));
    if (request.method != "DELETE") return;
    for (const Value& item : items.items()) Remove(NameOf(item));
  }

  OwnServer& server_;
  const std::string ns_;
  const std::string path_;
  std::map<std::string, Value> objects_;
  std::vector<std::shared_ptr<const std::string>> events_;
  std::vector<std::shared_ptr<transport::HttpResponder>> watches_;
};

Value AllVerbs() { return Arr({"get", "list", "watch", "delete", "deletecollection"}); }

Value ReferenceTo(const Value& config_map) {
  return Obj({{"apiVersion", "v1"},
              {"kind", "ConfigMap"},
              {"name", NameOf(config_map)},
              {"uid", UidOf(config_map)},
              {"blockOwnerDeletion", true}});
}

}  // namespace

BEHAVIOUR("namespaces/delete/takes-objects-of-aggregated-apis") {
  for (const Value& verbs : {AllVerbs(), Arr({"list", "delete"})}) {
    t.Step("an API with the verbs " + api::ToJson(verbs));
    const std::string ns = t.UniqueName("dreams");
    OwnServer server(t);
    Dreams dreams(server, ns, verbs);
    dreams.Add("a");
    dreams.Add("b");
    server.Install();
    t.Once([&] { t.Sleep(5s); });  // until controllers know of it
    t.MustCreate(kNamespaces, Named(ns));
    t.MustDelete(kNamespaces, ns);
    t.EventuallyGone(kNamespaces, ns, 60s);
    t.Expect(!dreams.Has("a") && !dreams.Has("b"), "its objects were deleted before the namespace");
    t.MustDelete(client::kAPIServices, server.name());
    t.MustDelete(client::kServices, OwnServer::kService);
  }
}

BEHAVIOUR("gc/owner/may-be-in-an-aggregated-api") {
  OwnServer server(t);
  Dreams dreams(server, t.ns(), AllVerbs());
  server.Install();
  for (const char* name : {"goes", "stays"})
    t.MustCreate(kConfigMaps, ConfigMap(name).With({"metadata", "ownerReferences"}, Arr({dreams.Add(name)})));
  dreams.Remove("goes");
  t.EventuallyGone(kConfigMaps, "goes", 90s);
  t.Always("the dependent of the other owner stays", [&] { return t.Get(kConfigMaps, "stays").ok(); });
}

BEHAVIOUR("gc/delete/takes-dependents-in-aggregated-apis") {
  OwnServer server(t);
  Dreams dreams(server, t.ns(), AllVerbs());
  server.Install();
  for (const char* name : {"goes", "stays"})
    dreams.Add(name, Arr({ReferenceTo(t.MustCreate(kConfigMaps, ConfigMap(name)))}));
  t.MustDelete(kConfigMaps, "goes");
  t.Eventually(
      "its dependent is deleted", [&] { return !dreams.Has("goes"); }, 90s);
  t.Always("the dependent of the other owner stays", [&] { return dreams.Has("stays"); });
}

BEHAVIOUR("gc/delete/goes-on-without-an-aggregated-api") {
  OwnServer server(t);
  Dreams dreams(server, t.ns(), AllVerbs());
  dreams.Add("a", Arr({ReferenceTo(t.MustCreate(kConfigMaps, ConfigMap("owner")))}));
  t.MustCreate(kConfigMaps, ConfigMap("other"));
  server.Install();
  t.Eventually(
      "the garbage collector watches the API", [&] { return dreams.IsWatched(); }, 90s);
  t.Step("its server goes");
  server.server().Close();
  server.AwaitCondition("False", "FailedDiscoveryCheck");
  for (const char* name : {"owner", "other"})
    t.MustDelete(kConfigMaps, name, {.propagation = client::Propagation::kForeground});
  t.EventuallyGone(kConfigMaps, "other", 90s);
  t.Step("its APIService goes");
  t.MustDelete(client::kAPIServices, server.name());
  t.EventuallyGone(kConfigMaps, "owner", 120s);
}

}  // namespace kp::conformance
