// A cache of parsed keys. OpenSSL 3.0 takes half a millisecond for one, and a cluster reads the same few many times.
#include <map>
#include <string>

#include "reference/wire/openssl.h"

namespace kp::wire {

KeyPtr RememberedKey(std::string_view text, KeyPtr (*read)(std::string_view)) {
  constexpr size_t kMostKeys = 32;
  constexpr size_t kLongestText = 1024;
  struct Known {
    KeyPtr key;
    KeyPtr (*read)(std::string_view);
  };
  static auto& keys = *new std::map<std::string, Known, std::less<>>();
  auto known = keys.find(text);
  if (known == keys.end() || known->second.read != read) {
    KeyPtr key = read(text);
    // An RSA key keeps random numbers, which would pass from one simulation to the next.
    if (!key || EVP_PKEY_get_bits(key.get()) > 256 || text.size() > kLongestText) return key;
    if (keys.size() == kMostKeys) keys.clear();
    known = keys.insert_or_assign(std::string(text), Known{std::move(key), read}).first;
  }
  EVP_PKEY_up_ref(known->second.key.get());
  return KeyPtr(known->second.key.get());
}

Result<KeyPtr> ReadPrivateKey(std::string_view pem) {
  KeyPtr key = RememberedKey(pem, [](std::string_view text) {
    return KeyPtr(PEM_read_bio_PrivateKey(ReadBio(text).get(), nullptr, nullptr, nullptr));
  });
  if (key) return key;
  ERR_clear_error();
  return Status(Code::kInvalidArgument, "key: no readable PEM block");
}

}  // namespace kp::wire
