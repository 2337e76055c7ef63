// The redirection of `getaddrinfo` and `connect` for drivers that are written in C.
//
// The replacements run no Python code, because they are called on any thread, with a driver's locks held, and during
// the interpreter's shutdown. They send a question to a thread of kubeproof/native_routing.py, and wait a limited time:
//
//   FD resolve NAME                     found ADDRESS... | outside | error EAI_CODE
//   FD connect ADDRESS PORT TYPE        found LOCAL_PORT | outside | error ERRNO
//
// The receiver sends the answer to the socket FD, and closes that.
#pragma once

namespace kp::python {

// `questions` is a socket of the type SOCK_SEQPACKET, which must stay open until `StopRouting`. Another call covers the
// libraries that have been loaded since. Call both functions without the GIL.
void RouteLibraries(int questions);
void StopRouting();

}  // namespace kp::python
