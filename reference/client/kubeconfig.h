// kubeconfig files: the server, its CA and the user's credentials, as kubectl reads them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/client/credential_program.h"
#include "reference/client/kube.h"

namespace kp::client {

struct KubeconfigFiles {
  // Reads a file that the kubeconfig names; paths are relative to the kubeconfig's folder.
  std::function<Result<std::string>(const std::string& path)> read;
  // Runs a program for the user's credentials; what it prints.
  std::function<Result<std::string>(const CredentialProgram& program)> run;
  bool terminal = false;  // where that program may ask its user
  // What counts where an entry says nothing: the authorities that this machine trusts, in PEM, and the proxy on the way
  // to a server's URL.
  std::function<std::string()> authorities;
  std::function<std::string(std::string_view server)> proxy;
};

// Options for the current context, or for `context` when it is not empty. kInvalidArgument says which entry
// is missing or what cannot be read.
Result<KubeClientOptions> ParseKubeconfig(std::string_view text, const KubeconfigFiles& files,
                                          const std::string& context = "");

struct KubeconfigFile {
  std::string path;
  std::string text;
};

// Several as one, as client-go reads those of $KUBECONFIG: of each name the first entry counts, and the first
// current-context. Files are named from where `path`s are.
Result<std::string> JoinKubeconfigs(const std::vector<KubeconfigFile>& files);

// That of the current context; "default" where it has none.
std::string NamespaceOf(std::string_view text);

// A kubeconfig with one cluster, user and context named `name`, everything in line.
std::string FormatKubeconfig(const std::string& name, const std::string& server, const KubeClientOptions& options);

// `config` ("": none yet) with the one cluster, user and context of `added`, in place of any of the same names, and
// with its current-context.
Result<std::string> MergeKubeconfig(std::string_view config, std::string_view added);

}  // namespace kp::client
