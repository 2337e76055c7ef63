// The physical limits of this machine, which no server can exceed however well it is written.
#pragma once

#include "reference/base/status.h"

namespace kp::cli {

struct MachineLimits {
  // Measures each limit `samples` times, and takes the medians.
  static Result<MachineLimits> Take(int samples);

  // Requests per second, if each client waits for a round trip and each response is copied once.
  double OfReads(int clients, double bytes) const;
  // The same if each also waits for a synced write, which all clients share.
  double OfWrites(int clients, double bytes) const;
  // Responses per second if all cores do nothing but encrypt, send, receive and decrypt them.
  double OfTls(int cores, double bytes) const;

  double sync_seconds = 0;        // of one overwritten page in the temporary directory
  double round_trip_seconds = 0;  // over TCP on the loopback interface, within one thread
  double copied_bytes_per_second = 0;
  double sent_bytes_per_second = 0;       // over the same connection, including the time to receive them
  double encrypted_bytes_per_second = 0;  // with AES-128-GCM
};

}  // namespace kp::cli
