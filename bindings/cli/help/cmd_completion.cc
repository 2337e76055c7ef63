// kubeproof completion: the scripts with which shells complete command lines. They ask `kubeproof completion --
// WORD...`.
#include <cstdio>
#include <map>
#include <string>
#include <string_view>

#include "bindings/cli/help/completion.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"

namespace kp::cli {
namespace {

constexpr std::string_view kBash = R"(# Completion of kubeproof for bash.
_kubeproof() {
  local line=${COMP_LINE:0:COMP_POINT} program=kubeproof value text
  local -a words
  read -ra words <<< "$line"
  [[ $line != *[[:space:]] ]] || words+=("")
  type -P kubeproof > /dev/null || program=${words[0]}
  # Bash replaces only what follows the last of these characters.
  local typed=${words[-1]}
  local kept=${typed%"${typed##*[:=]}"}
  COMPREPLY=()
  while IFS=$'\t' read -r value text; do
    COMPREPLY+=("${value#"$kept"}")
  done < <("$program" completion -- "${words[@]:1}" 2> /dev/null)
}
complete -o default -F _kubeproof kubeproof
)";

constexpr std::string_view kZsh = R"(#compdef kubeproof
# Completion of kubeproof for zsh: a file _kubeproof in a folder of $fpath, or read by ~/.zshrc after compinit.
_kubeproof() {
  local program=kubeproof line
  local -a candidates
  (( $+commands[kubeproof] )) || program=$words[1]
  for line in "${(@f)$("$program" completion -- "${(@)words[2,CURRENT]}" 2> /dev/null)}"; do
    [[ -z $line ]] || candidates+=("${${line%%$'\t'*}//:/\\:}:${line#*$'\t'}")
  done
  if (( $#candidates )); then
    _describe kubeproof candidates
  else
    _files
  fi
}
if [[ $funcstack[1] == _kubeproof ]]; then
  _kubeproof "$@"
else
  compdef _kubeproof kubeproof
fi
)";

constexpr std::string_view kFish = R"(# Completion of kubeproof for fish.
function __kubeproof_complete
    set -l words (commandline -opc)
    set -l program kubeproof
    command -q kubeproof; or set program $words[1]
    set -l candidates ($program completion -- $words[2..-1] (commandline -ct) 2> /dev/null)
    if test (count $candidates) -gt 0
        printf '%s\n' $candidates
    else
        __fish_complete_path (commandline -ct)
    end
end
complete -c kubeproof -f -a '(__kubeproof_complete)'
)";

}  // namespace

int RunCompletion(int argc, char** argv) {
  static const std::map<std::string_view, std::string_view> kScripts = {
      {"bash", kBash}, {"zsh", kZsh}, {"fish", kFish}};
  const std::string_view first = argc > 1 ? argv[1] : "";
  if (first == "--") {
    for (const Candidate& candidate : Complete({argv + 2, argv + argc})) {
      std::printf("%s\t%s\n", candidate.word.c_str(), candidate.text.c_str());
    }
    return kPass;
  }
  const auto script = kScripts.find(first);
  if (argc != 2 || script == kScripts.end()) return Complain("completion", "expected bash, zsh or fish", kUsage);
  std::fwrite(script->second.data(), 1, script->second.size(), stdout);
  return kPass;
}

}  // namespace kp::cli
