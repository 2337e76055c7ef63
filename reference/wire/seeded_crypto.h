// Makes OpenSSL repeatable, for the simulator: keys, certificates, handshakes and signatures are then
// a function of the seed.
#pragma once

#include <cstdint>

#include "reference/base/random.h"

namespace kp::wire {

// From now on the process takes all of OpenSSL's randomness from a stream with this seed. Not for
// anything that is to keep a secret.
void SeedCrypto(uint64_t seed);
// That stream. Whoever keeps several simulations in one process saves and restores it.
Random& CryptoRandom();
// Back to the system's randomness.
void UnseedCrypto();

}  // namespace kp::wire
