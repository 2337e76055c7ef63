// The redirection of `getaddrinfo` and `connect` for drivers that are written in C.
//
// The replacements run no Python code, because they are called on any thread, with a driver's locks held, and during
// the interpreter's shutdown. They send a question to a thread of kubeproof/native_routing.py, and wait a limited time:
//
//   FD resolve NAME                     found ADDRESS... | outside | error EAI_CODE
//   FD connect ADDRESS PORT TYPE        found LOCAL_PORT | outside | error ERRNO
//
// The receiver sends the answer to the socket FD, and closes that.
//
// This is a small shared library, which Python loads with ctypes. It is linked with no other library, so that it works
// with any version of Python and of the C library. Its code therefore uses nothing of C++ that needs libstdc++.
#pragma once

extern "C" {

// `questions` is a socket of the type SOCK_SEQPACKET, which must stay open until the routing stops. Another call covers
// the libraries that have been loaded since. Call both functions without the GIL.
[[gnu::visibility("default")]] void KubeproofRouteLibraries(int questions);
[[gnu::visibility("default")]] void KubeproofStopRouting();
}
