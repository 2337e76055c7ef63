// A copy of a request, whose response is discarded. It outlives the original, and never slows it down.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "reference/addons/ingress/forwarding.h"

namespace kp::ingress {

class Mirror final : private Downstream {
 public:
  // `routing` owns it. Expired from the start if too many are under way. Upload must follow.
  static std::weak_ptr<Mirror> Start(Routing& routing, const Request& request, std::string backend, std::string head);

  // Gives up if the backend falls far behind.
  void Upload(std::string_view body, Forwarding::More more);

 private:
  Mirror(Routing& routing, uint64_t id) : routing_(routing), id_(id), forwarding_(routing, *this) {}
  bool Send(ResponsePart part) override;
  void Abort() override;
  void ResumeUpload() override { backlog_ = 0; }
  void Tunnel(const wire::Headers&, std::unique_ptr<runtime::Stream>, std::string_view) override { Abort(); }

  Routing& routing_;
  const uint64_t id_;
  size_t backlog_ = 0;  // bytes since the backend asked for no more
  Forwarding forwarding_;
  Alive alive_;
};

}  // namespace kp::ingress
