#include "reference/kubelet/server/node_logs.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_lists.h"

namespace kp::kubelet {
namespace {

// The files on the disk by their paths in requests. Only the last two runs of a container are listed.
std::map<std::string, std::string, std::less<>> LogFilesOf(ServedPods& pods) {
  std::map<std::string, std::string, std::less<>> files;
  for (const api::Value& object : pods.ListPods()) {
    const api::PodView pod(object);
    const std::string uid(pod.Uid());
    const std::string directory = Join({std::string(pod.Namespace()), std::string(pod.Name()), uid}, "_");
    for (const std::string_view list : kStatusLists) {
      for (const api::ContainerStatusView status : pod.PodStatus()[list].items()) {
        const std::string container(status.Name());
        for (int64_t run = std::max<int64_t>(status.RestartCount() - 1, 0); run <= status.RestartCount(); ++run) {
          const Result<std::string> file = pods.runtime().logs().LogPath(uid, container, run);
          if (file.ok()) files[Join({"/logs/pods", directory, container, std::to_string(run) + ".log"}, "/")] = *file;
        }
      }
    }
  }
  return files;
}

}  // namespace

void SendNodeLog(runtime::Disk& disk, ServedPods& pods, std::string_view path, transport::HttpResponder& responder) {
  constexpr char kText[] = "text/plain; charset=utf-8";
  const auto files = LogFilesOf(pods);
  if (const auto file = files.find(path); file != files.end()) {
    const Result<std::string> text = disk.ReadAll(file->second);
    if (text.ok()) return responder.Send(200, {{"content-type", kText}}, *text);
  }
  std::set<std::string_view> entries;
  if (path == "/logs/") entries.insert("pods/");
  for (const auto& [name, file] : files) {
    std::string_view rest = name;
    if (path.ends_with('/') && ConsumePrefix(rest, path))
      entries.insert(rest.substr(0, std::min(rest.find('/'), rest.size()) + 1));
  }
  if (entries.empty() && path != "/logs/pods/")
    return responder.Send(404, {{"content-type", kText}}, "404 page not found\n");
  // The names of pods and containers have no characters that need escaping.
  std::string page = "<pre>\n";
  for (const std::string_view entry : entries)
    page.append("<a href=\"").append(entry).append("\">").append(entry).append("</a>\n");
  responder.Send(200, {{"content-type", "text/html; charset=utf-8"}}, page + "</pre>\n");
}

}  // namespace kp::kubelet
