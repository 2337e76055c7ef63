// The extension module `_kubeproof_core`: a session (../core/session.h) inside the Python process.
//
// A request runs on the Python thread that makes it, without the GIL. Between requests, a thread of this module runs
// the event loops of real clusters. One mutex keeps them apart. No thread waits for the mutex while it holds the GIL.
// tidy: allow-file thread, because Python has threads
#include <pybind11/pybind11.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <csignal>
#include <exception>
#include <mutex>
#include <thread>

#include "bindings/python/core/methods.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::python {
namespace {

namespace py = pybind11;

// Bytes that are not UTF-8 become surrogate escapes.
py::object ToText(std::string_view text) {
  PyObject* decoded = PyUnicode_DecodeUTF8(text.data(), static_cast<Py_ssize_t>(text.size()), "surrogateescape");
  if (decoded == nullptr) throw py::error_already_set();
  return py::reinterpret_steal<py::object>(decoded);
}

py::object ToPython(const api::Value& value) {
  if (value.is_null()) return py::none();
  if (value.is_bool()) return py::bool_(value.AsBool());
  if (value.is_int()) return py::int_(value.AsInt());
  if (value.is_number()) return py::float_(value.AsDouble());
  if (value.is_string()) return ToText(value.AsString());
  if (value.is_array()) {
    py::list list;
    for (const api::Value& item : value.items()) list.append(ToPython(item));
    return list;
  }
  py::dict dict;
  for (const api::Member& member : value.members()) dict[ToText(member.key.text())] = ToPython(member.value);
  return dict;
}

// Its thread holds the mutex, and not the GIL.
class ModuleCaller : public Caller {
 public:
  ModuleCaller(Session& session, std::unique_lock<std::mutex>& lock, const py::function& call)
      : session_(session), lock_(lock), call_(call) {}

  // Handles lines of JSON. Returns the outcome of the last one, or that line itself if it is a function's result.
  api::Value HandleLines(std::string_view lines) {
    api::Value last;
    for (const std::string_view line : Split(lines, '\n')) {
      if (line.empty()) continue;
      const Result<api::Value> message = api::ParseJson(line);
      if (!message.ok()) return api::Arr({"error", "ValueError", message.status().message()});
      const std::string_view method = (*message)[1].AsString();
      last = method == "return" || method == "raise" ? *message : session_.Handle(*message, *this);
    }
    return last;
  }

  // The mutex is free while the function runs, because it may wait for another thread's request.
  std::optional<api::Value> Call(int64_t function, const std::vector<api::Value>& arguments) override {
    std::string reply;
    try {
      const py::gil_scoped_acquire gil;
      const py::object converted = ToPython(api::Value::Array(arguments));
      lock_.unlock();
      reply = call_(function, *converted).cast<std::string>();
    } catch (const py::error_already_set&) {
      interruption_ = std::current_exception();
    }
    if (!lock_.owns_lock()) lock_.lock();
    const api::Value result = HandleLines(reply);
    if (result[1].AsString() != "return") return std::nullopt;
    return result[2];
  }

  bool IsStopped() override {
    if (interruption_) return true;
    const py::gil_scoped_acquire gil;
    if (PyErr_CheckSignals() != 0) interruption_ = std::make_exception_ptr(py::error_already_set());
    return static_cast<bool>(interruption_);
  }

  // The exception of a signal handler, such as KeyboardInterrupt.
  const std::exception_ptr& interruption() const { return interruption_; }

 private:
  Session& session_;
  std::unique_lock<std::mutex>& lock_;
  const py::function& call_;
  std::exception_ptr interruption_;
};

// A process has at most one, which is never destroyed: all values share caches, and a forked child must not touch them.
class Core {
 public:
  explicit Core(int notifications) : session_(AllMethods(KP_VERSION), notifications) {}

  py::object Exchange(const std::string& requests, const py::function& call) {
    py::object outcome;
    const py::gil_scoped_release without_gil;
    std::unique_lock lock(mutex_);
    ModuleCaller caller(session_, lock, call);
    const api::Value last = caller.HandleLines(requests);
    WakeLoops();
    if (caller.interruption()) std::rethrow_exception(caller.interruption());
    const py::gil_scoped_acquire gil;
    outcome = ToPython(last);
    return outcome;
  }

  void Close() {
    {
      const std::lock_guard lock(mutex_);
      closed_ = true;
    }
    eventfd_write(wake_, 1);
    if (loops_.joinable()) loops_.join();
  }

 private:
  // A request may have set timers or posted tasks.
  void WakeLoops() {
    if (session_.loops().empty() || closed_) return;
    eventfd_write(wake_, 1);
    if (!loops_.joinable()) loops_ = std::thread([this] { RunLoops(); });
  }

  void RunLoops() {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, nullptr);  // signals have to interrupt Python's threads
    std::unique_lock lock(mutex_);
    while (!closed_) {
      const Idleness idleness = session_.loops().Turn();
      lock.unlock();
      eventfd_t count = 0;
      if (idleness.WaitOr(wake_)) eventfd_read(wake_, &count);
      lock.lock();
    }
  }

  std::mutex mutex_;
  Session session_;
  const int wake_ = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  bool closed_ = false;
  std::thread loops_;
};

}  // namespace
}  // namespace kp::python

PYBIND11_MODULE(_kubeproof_core, module) {
  namespace py = pybind11;
  using kp::python::Core;
  module.doc() = "The core of kubeproof inside this process. Private: use the package `kubeproof`.";
  py::class_<Core, std::unique_ptr<Core, py::nodelete>>(module, "Core", py::module_local())
      .def(py::init<int>(), py::arg("notifications"))
      .def("exchange", &Core::Exchange, py::arg("requests"), py::arg("call"),
           "Handles lines of JSON without the GIL, and returns the outcome of the last one.")
      .def("close", &Core::Close, py::call_guard<py::gil_scoped_release>(), "Stops the event loops of real clusters.");
}
