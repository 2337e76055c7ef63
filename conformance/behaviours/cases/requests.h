// The verb `request` of a case.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "conformance/behaviours/cases/variables.h"

namespace kp::conformance::cases {

// The identity that the key `as` of a step describes.
fixtures::Identity IdentityOf(const Value& as);

class Requests {
 public:
  Requests(Context& t, Variables& variables);
  ~Requests();

  // `line` is "METHOD /path". A step with `headers`, `forward` or `background` is never repeated after an error.
  Context::ApiResult Send(std::string_view line, const Value& step);

 private:
  class Call;
  struct Batch;
  std::unique_ptr<Batch> Start(const transport::HttpClientRequest& request, const Value& step);
  api::ApiResult<transport::HttpResponse> SendOnce(const transport::HttpClientRequest& request, const Value& step);

  Context& t_;
  Variables& variables_;
  int64_t ended_calls_ = 0;
  std::map<std::string, std::unique_ptr<Batch>> background_;  // by variable
};

}  // namespace kp::conformance::cases
