#include "chaos/hunt/watch_judge.h"

#include <algorithm>
#include <map>
#include <optional>

#include "properties/checkers/store/watch_order.h"

namespace kp::chaos {
namespace {

std::string Text(const SeenEvent& event) {
  return (event.is_delete ? "the deletion of " : "the put of ") + event.key + " at revision " +
         std::to_string(event.revision);
}

api::Value ToValue(const SeenEvent& event) {
  return api::Obj({{"revision", event.revision}, {"key", event.key}, {"type", event.is_delete ? "delete" : "put"}});
}

// One watch of a stream, as its replies come.
struct Watch {
  int64_t start = 0;   // from here on it must have everything
  bool judged = true;  // false for one with a start that no server need take
  checkers::store::WatchOrder order{0};
  std::optional<SeenEvent> last;
};

class Judge {
 public:
  Judge(const std::set<SeenEvent>& known, const std::set<int64_t>& compactions, const std::set<int>& odd_members)
      : known_(known), compactions_(compactions), odd_members_(odd_members) {}

  void Take(const WatchedStream& stream) {
    std::map<int64_t, Watch> watches;
    size_t created = 0;
    for (const WatchReply& reply : stream.replies) {
      if (reply.created && created < stream.requests.size()) {
        const int64_t start = stream.requests[created++].start_revision;
        // etcd reads the revision of its reply after the watch has begun, so one from now on may have events of that
        // revision and before (api/v3rpc/watch.go, recvLoop).
        watches[reply.watch_id] = {.start = start == 0 ? reply.revision + 1 : start,
                                   .judged = start >= 0,
                                   .order = checkers::store::WatchOrder(start)};
        continue;
      }
      if (reply.created || reply.canceled) continue;
      if (reply.events.empty()) {
        for (auto& [id, watch] : watches) {
          if (id == reply.watch_id || reply.watch_id < 0) watch.order.TakeNotice(reply.revision);
        }
      }
      for (const SeenEvent& event : reply.events) Take(stream.member, watches[reply.watch_id], event);
    }
    for (const auto& [id, watch] : watches) Complete(stream.member, watch);
  }

  std::vector<Anomaly> anomalies() const {
    std::vector<Anomaly> all;
    for (const auto& [kind, anomaly] : anomalies_) all.push_back(anomaly);
    return all;
  }

 private:
  void Add(const char* kind, const std::string& what, const char* record, int member, const Watch& watch,
           const SeenEvent& event) {
    anomalies_.try_emplace(kind, Anomaly{.kind = kind,
                                         .what = "a watch from revision " + std::to_string(watch.start) +
                                                 " at member " + std::to_string(member) + " " + what,
                                         .record = record,
                                         .core = api::Obj({{"member", member},
                                                           {"start", watch.start},
                                                           {"last", watch.last ? ToValue(*watch.last) : api::Value()},
                                                           {"noticed", watch.order.noticed()},
                                                           {"event", ToValue(event)}})});
  }

  void Take(int member, Watch& watch, const SeenEvent& event) {
    const auto broken = watch.order.TakeEvent(event.revision, event.key);
    if (watch.judged) {
      if (broken.before_start) {
        Add("event-before-start", "was sent " + Text(event), "etcd-io/etcd#20221", member, watch, event);
      } else if (broken.repeated) {
        Add("event-repeated", "was sent " + Text(event) + " again", "etcd-io/etcd#15271", member, watch, event);
      } else if (broken.out_of_order) {
        Add("event-out-of-order", "was sent " + Text(event) + " after " + Text(*watch.last), "etcd-io/etcd#15271",
            member, watch, event);
      } else if (broken.after_notice) {
        Add("event-after-notice",
            "was notified that everything up to revision " + std::to_string(watch.order.noticed()) +
                " was sent, and then sent " + Text(event),
            "etcd-io/etcd#15220", member, watch, event);
      }
    }
    watch.last = event;
  }

  // Between its start and the last that it was told of, a watch has seen everything.
  void Complete(int member, const Watch& watch) {
    if (!watch.judged) return;
    const int64_t end = std::max(watch.order.noticed(), watch.last ? watch.last->revision - 1 : 0);
    for (auto event = known_.lower_bound({watch.start, "", false}); event != known_.end() && event->revision <= end;
         ++event) {
      if (watch.order.Saw(event->revision, event->key)) continue;
      if (!watch.last || event->revision > watch.last->revision) {
        Add("event-after-notice",
            "was notified that everything up to revision " + std::to_string(watch.order.noticed()) +
                " was sent, and never received " + Text(*event),
            "etcd-io/etcd#15220", member, watch, *event);
        continue;
      }
      const bool at_compaction = event->is_delete && compactions_.contains(event->revision);
      if (at_compaction) {
        Add("deletion-lost-at-compaction", "never received " + Text(*event) + ", where the history was compacted",
            "etcd-io/etcd#18089", member, watch, *event);
      } else if (odd_members_.contains(member)) {
        Add("event-lost-beside-odd-watch",
            "never received " + Text(*event) + ", while another client watched from revision -1 on that member",
            "etcd-io/etcd#20693", member, watch, *event);
      } else {
        Add("event-lost", "never received " + Text(*event) + ", although it received later events", "", member, watch,
            *event);
      }
    }
  }

  const std::set<SeenEvent>& known_;
  const std::set<int64_t>& compactions_;
  const std::set<int>& odd_members_;
  std::map<std::string, Anomaly> anomalies_;
};

}  // namespace

std::vector<Anomaly> JudgeWatches(const std::vector<WatchedStream>& streams, std::set<SeenEvent> known,
                                  const std::set<int64_t>& compactions) {
  std::set<int> odd_members;
  for (const WatchedStream& stream : streams) {
    for (const WatchRequest& request : stream.requests) {
      if (request.start_revision < 0) odd_members.insert(stream.member);
    }
    for (const WatchReply& reply : stream.replies) known.insert(reply.events.begin(), reply.events.end());
  }
  Judge judge(known, compactions, odd_members);
  for (const WatchedStream& stream : streams) judge.Take(stream);
  return judge.anomalies();
}

}  // namespace kp::chaos
