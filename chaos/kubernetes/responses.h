// The content of responses, whatever their kind: each version of an object is the same in all of them and in the watch,
// and each message is well formed.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "chaos/kubernetes/calls.h"
#include "chaos/kubernetes/observation.h"
#include "chaos/kubernetes/symptom.h"

namespace kp::hunt {

// Whether the text has the mark that Go leaves where the arguments do not fit the format, such as "%!s(int=1)".
bool IsGarbled(std::string_view message);

class Responses {
 public:
  void Note(const Request& request, const Response& response);
  Symptoms Judge(const Observation& seen) const;

 private:
  struct Version {
    api::Value object;
    std::string source;  // "the response to a PATCH"
  };
  void NoteVersion(const Version& version);
  // Adds a symptom if another source has shown this version with another content.
  void Compare(const Version& version, Symptoms& symptoms) const;

  std::map<std::string, Version> versions_;  // by apiVersion, kind, UID and resource version
  Symptoms symptoms_;
};

}  // namespace kp::hunt
