#include "bindings/python/core/store_operation.h"

#include <utility>

#include "bindings/python/core/method.h"
#include "reference/client/etcd.h"
#include "reference/store/etcd.pb.h"

namespace kp::python {
namespace {

using etcdserverpb::Compare;
using etcdserverpb::RequestOp;
using etcdserverpb::ResponseOp;

constexpr std::string_view kRange = "/etcdserverpb.KV/Range";
constexpr std::string_view kPut = "/etcdserverpb.KV/Put";
constexpr std::string_view kDeleteRange = "/etcdserverpb.KV/DeleteRange";
constexpr std::string_view kTxn = "/etcdserverpb.KV/Txn";

// Reads the parts of one operation, which Python has made.
class Parts {
 public:
  Parts(const Session& session, const api::Value& list) : session_(session), list_(list) {}

  std::string_view Name(size_t index) const { return list_[index].AsString(); }
  std::string Text(size_t index) const { return ArgumentOf<Bytes>(session_, list_[index]).text; }
  int64_t Number(size_t index) const { return ArgumentOf<int64_t>(session_, list_[index]); }
  bool Flag(size_t index) const { return ArgumentOf<bool>(session_, list_[index]); }
  const api::Value& At(size_t index) const { return list_[index]; }

 private:
  const Session& session_;
  const api::Value& list_;
};

template <typename Request>
void SetPrefix(std::string prefix, Request& request) {
  request.set_range_end(client::PrefixEnd(prefix));
  request.set_key(prefix.empty() ? std::string(1, '\0') : std::move(prefix));
}

void ReadComparison(const Parts& parts, Compare& comparison) {
  Compare::CompareTarget target{};
  Compare::CompareResult result{};
  if (!Compare::CompareTarget_Parse(std::string(parts.Name(0)), &target) ||
      !Compare::CompareResult_Parse(std::string(parts.Name(1)), &result)) {
    throw Failure{"TypeError", {"not a comparison"}};
  }
  comparison.set_target(target);
  comparison.set_result(result);
  comparison.set_key(parts.Text(2));
  switch (target) {
    case Compare::VALUE: comparison.set_value(parts.Text(3)); break;
    case Compare::VERSION: comparison.set_version(parts.Number(3)); break;
    case Compare::CREATE: comparison.set_create_revision(parts.Number(3)); break;
    default: comparison.set_mod_revision(parts.Number(3)); break;
  }
}

void ReadOperation(const Session& session, const api::Value& list, RequestOp& operation) {
  const Parts parts(session, list);
  const std::string_view name = parts.Name(0);
  if (name == "get" || name == "list") {
    etcdserverpb::RangeRequest& range = *operation.mutable_request_range();
    if (name == "get") {
      range.set_key(parts.Text(1));
    } else {
      SetPrefix(parts.Text(1), range);
    }
    range.set_revision(parts.Number(2));
    range.set_serializable(parts.Flag(3));
  } else if (name == "put") {
    etcdserverpb::PutRequest& put = *operation.mutable_request_put();
    put.set_key(parts.Text(1));
    put.set_value(parts.Text(2));
    put.set_lease(parts.Number(3));
  } else if (name == "delete") {
    operation.mutable_request_delete_range()->set_key(parts.Text(1));
  } else if (name == "delete_all") {
    SetPrefix(parts.Text(1), *operation.mutable_request_delete_range());
  } else if (name == "transaction") {
    etcdserverpb::TxnRequest& transaction = *operation.mutable_request_txn();
    for (const api::Value& each : parts.At(1).items()) ReadComparison({session, each}, *transaction.add_compare());
    for (const api::Value& each : parts.At(2).items()) ReadOperation(session, each, *transaction.add_success());
    for (const api::Value& each : parts.At(3).items()) ReadOperation(session, each, *transaction.add_failure());
  } else {
    throw Failure{"TypeError", {"not a store operation"}};
  }
}

api::Value ResultOf(const ResponseOp& response) {
  switch (response.response_case()) {
    case ResponseOp::kResponseRange: {
      std::vector<api::Value> found;
      for (const mvccpb::KeyValue& kv : response.response_range().kvs()) {
        found.push_back(
            api::Arr({kv.key(), kv.value(), kv.create_revision(), kv.mod_revision(), kv.version(), kv.lease()}));
      }
      return api::Value::Array(std::move(found));
    }
    case ResponseOp::kResponsePut: return response.response_put().header().revision();
    case ResponseOp::kResponseDeleteRange: return response.response_delete_range().deleted();
    default: break;
  }
  const etcdserverpb::TxnResponse& transaction = response.response_txn();
  std::vector<api::Value> results;
  for (const ResponseOp& each : transaction.responses()) {
    results.push_back(each.has_response_put() ? api::Value() : ResultOf(each));
  }
  return api::Arr({transaction.succeeded(), transaction.header().revision(), api::Value::Array(std::move(results))});
}

google::protobuf::MessageLite& PartOf(ResponseOp& response, std::string_view method) {
  if (method == kRange) return *response.mutable_response_range();
  if (method == kPut) return *response.mutable_response_put();
  if (method == kDeleteRange) return *response.mutable_response_delete_range();
  return *response.mutable_response_txn();
}

}  // namespace

StoreRequest RequestOf(const Session& session, const api::Value& operation) {
  RequestOp request;
  ReadOperation(session, operation, request);
  if (request.has_request_range()) return {std::string(kRange), request.request_range().SerializeAsString()};
  if (request.has_request_put()) return {std::string(kPut), request.request_put().SerializeAsString()};
  if (request.has_request_txn()) return {std::string(kTxn), request.request_txn().SerializeAsString()};
  return {std::string(kDeleteRange), request.request_delete_range().SerializeAsString()};
}

Result<api::Value> ResultOf(std::string_view method, const std::string& reply) {
  ResponseOp response;
  if (!PartOf(response, method).ParseFromString(reply))
    return Status(Code::kInternal, "the store sent a malformed response");
  return ResultOf(response);
}

}  // namespace kp::python
