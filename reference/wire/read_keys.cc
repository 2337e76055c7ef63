// A cache of parsed keys. OpenSSL 3.0 takes half a millisecond for one, and a cluster reads the same few many times.
#include <map>
#include <string>

#include "reference/wire/openssl.h"

namespace kp::wire {
namespace {

constexpr size_t kMostKeys = 32;
constexpr size_t kLongestText = 1024;

struct KnownKey {
  KeyPtr key;
  KeyPtr (*read)(std::string_view);
};
using KnownKeys = std::map<std::string, KnownKey, std::less<>>;

KnownKeys& Keys() {
  static auto& keys = *new KnownKeys();
  return keys;
}

KnownKeys::iterator KeepKey(std::string_view text, KnownKey known) {
  if (Keys().size() == kMostKeys) Keys().clear();
  return Keys().insert_or_assign(std::string(text), std::move(known)).first;
}

KeyPtr ParsePrivateKey(std::string_view pem) {
  return KeyPtr(PEM_read_bio_PrivateKey(ReadBio(pem).get(), nullptr, nullptr, nullptr));
}

}  // namespace

KeyPtr RememberedKey(std::string_view text, KeyPtr (*read)(std::string_view)) {
  auto known = Keys().find(text);
  if (known == Keys().end() || known->second.read != read) {
    KeyPtr key = read(text);
    // An RSA key keeps random numbers, which would pass from one simulation to the next.
    if (!key || EVP_PKEY_get_bits(key.get()) > 256 || text.size() > kLongestText) return key;
    known = KeepKey(text, {std::move(key), read});
  }
  EVP_PKEY_up_ref(known->second.key.get());
  return KeyPtr(known->second.key.get());
}

void RememberPrivateKey(std::string_view pem, KeyPtr key) { KeepKey(pem, {std::move(key), ParsePrivateKey}); }

Result<KeyPtr> ReadPrivateKey(std::string_view pem) {
  KeyPtr key = RememberedKey(pem, ParsePrivateKey);
  if (key) return key;
  ERR_clear_error();
  return Status(Code::kInvalidArgument, "key: no readable PEM block");
}

}  // namespace kp::wire
