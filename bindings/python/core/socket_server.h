// A session behind a socket, for the standalone binary and for Python versions that have no extension module.
//
// The messages are JSON arrays of one line each (the other end is bindings/python/_kubeproof/process_transport.py):
//
//   Python: [NUMBER, METHOD, ARGUMENT...]                 a request; with number 0 it gets no reply
//   we:     [NUMBER, OUTCOME]                             see session.h
//   we:     [NUMBER, ["call", FUNCTION, ARGUMENT...]]     instead of the reply: first call this function
//   Python: [0, "return", VALUE] or [0, "raise"]          its result. The function may make requests before
//   Python: [0, "stop"]                                   no longer waits for the reply to its last request
#pragma once

#include "bindings/python/core/session.h"

namespace kp::python {

// Serves until Python closes the connection, which ends the process.
[[noreturn]] void ServeSocket(Session& session, int socket);

}  // namespace kp::python
