// The web server behind `kubeproof report serve`: the page of all runs, the files of each, and a run as one archive.
#pragma once

#include "reference/transport/http.h"
#include "reports/runs/run_list.h"

namespace kp::reports {

class RunBrowser {
 public:
  RunBrowser(runtime::Env& env, RunList runs, std::string shown_name)
      : env_(env), runs_(std::move(runs)), shown_name_(std::move(shown_name)) {}

  // "/" is the list; "/PATH" a file; "/PATH?download=tar" a run's folder.
  void Handle(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder);

 private:
  runtime::Env& env_;
  RunList runs_;
  std::string shown_name_;
};

// "text/html; charset=utf-8" for a file name; unknown types are shown as text.
std::string_view ContentType(std::string_view name);

// Whether the Host header names this machine. Guards against DNS rebinding: such a page sends its own host name.
bool IsLocalHost(std::string_view host);

}  // namespace kp::reports
