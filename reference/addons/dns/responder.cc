#include "reference/addons/dns/responder.h"

#include <algorithm>

#include "reference/addons/dns/wire_numbers.h"

namespace kp::dns {
namespace {

// Fits into a packet on nearly every path (DNS flag day 2020).
constexpr uint16_t kUdpSize = 1232;

size_t RoomFor(const Message& query, Transport transport) {
  if (transport == Transport::kTcp) return kLargestMessage;
  return std::clamp<size_t>(query.edns ? query.edns->udp_size : 0, kPlainUdpSize, kUdpSize);
}

Message ResponseTo(const Message& query) {
  Message response;
  response.id = query.id;
  response.response = true;
  response.opcode = query.opcode;
  response.recursion_desired = query.recursion_desired;
  response.questions = query.questions;
  if (query.edns) response.edns = Edns{kUdpSize, 0, ""};
  return response;
}

std::string Refusal(Message response, Rcode rcode, std::string explanation) {
  response.rcode = rcode;
  if (response.edns) response.edns->explanation = std::move(explanation);
  return Encode(response);
}

// `bytes` cannot be read: what can be said of them is their id. Answers are not answered.
std::string FormatError(std::string_view bytes) {
  if (bytes.size() < kHeaderSize || (U16At(bytes, 2) & 0x8000) != 0) return "";
  Message response;
  response.id = U16At(bytes, 0);
  response.response = true;
  response.rcode = Rcode::kFormatError;
  return Encode(response);
}

std::string QueryFor(const Name& name, Type type, uint16_t id) {
  Message query;
  query.id = id;
  query.recursion_desired = true;
  query.questions.push_back({name, type});
  query.edns = Edns{kUdpSize, 0, ""};
  return Encode(query);
}

}  // namespace

Reply Respond(const Zone& zone, const ResponderState& state, std::string_view bytes, Transport transport) {
  const Result<Message> query = Decode(bytes);
  if (!query.ok()) return {FormatError(bytes), "", {}};
  if (query->response) return {};
  Message response = ResponseTo(*query);
  response.recursion_available = state.forwards;
  if (query->opcode != 0) return {Refusal(response, Rcode::kNotImplemented, "only standard queries"), "", {}};
  if (query->questions.size() != 1) return {Refusal(response, Rcode::kFormatError, "one question at a time"), "", {}};
  const Question& question = query->questions[0];
  if (question.network_class != kInternet) return {Refusal(response, Rcode::kRefused, "only class IN"), "", {}};
  Answer answer = zone.Find(question);
  // The name may exist and just not be known yet. "Does not exist" would be remembered by clients.
  if (!state.ready && answer.ours && answer.answers.empty()) {
    return {Refusal(response, Rcode::kServerFailure, "the cluster's names are not known yet"), "", {}};
  }
  if (!answer.ours) {
    if (state.forwards) return {"", std::string(bytes), {}};
    return {Refusal(response, Rcode::kRefused, "only names of the cluster: no other resolver is known"), "", {}};
  }
  response.authoritative = true;
  response.rcode = answer.rcode;
  response.answers = std::move(answer.answers);
  response.authority = std::move(answer.authority);
  response.additional = std::move(answer.additional);
  if (answer.alias && state.forwards) return {"", QueryFor(*answer.alias, question.type, query->id), response};
  // Clients follow aliases in their order.
  const auto first = std::find_if(response.answers.begin(), response.answers.end(),
                                  [](const Record& record) { return record.type != Type::kCname; });
  if (const auto count = static_cast<size_t>(response.answers.end() - first); count > 0) {
    std::rotate(first, first + static_cast<std::ptrdiff_t>(state.turn % count), response.answers.end());
  }
  return {Encode(response, RoomFor(*query, transport)), "", {}};
}

std::string Combine(const Message& known, const Result<std::string>& elsewhere, Transport transport) {
  Message response = known;
  const Result<Message> found = elsewhere.ok() ? Decode(*elsewhere) : Result<Message>(elsewhere.status());
  if (found.ok()) {
    response.rcode = found->rcode;
    response.truncated = found->truncated;  // the client asks again over TCP
    response.answers.insert(response.answers.end(), found->answers.begin(), found->answers.end());
  } else {
    response.rcode = Rcode::kServerFailure;
  }
  return Encode(response, transport == Transport::kTcp ? kLargestMessage : response.edns ? kUdpSize : kPlainUdpSize);
}

std::string Failure(std::string_view bytes, Rcode rcode, std::string explanation) {
  const Result<Message> query = Decode(bytes);
  return query.ok() ? Refusal(ResponseTo(*query), rcode, std::move(explanation)) : FormatError(bytes);
}

}  // namespace kp::dns
