#include "reference/wire/jwt.h"

#include <openssl/ec.h>
#include <openssl/ecdsa.h>

#include <algorithm>
#include <iterator>

#include "reference/base/strings.h"
#include "reference/wire/jwt_keys.h"

namespace kp::wire {

namespace {

constexpr Algorithm kRs256{"RS256", EVP_sha256, 0};
constexpr Algorithm kEs256{"ES256", EVP_sha256, 32};
constexpr Algorithm kEs384{"ES384", EVP_sha384, 48};
constexpr Algorithm kEs512{"ES512", EVP_sha512, 66};

}  // namespace

const Algorithm* AlgorithmOf(const EVP_PKEY* key) {
  const int kind = EVP_PKEY_get_base_id(key);
  const int bits = EVP_PKEY_get_bits(key);
  if (kind == EVP_PKEY_RSA && bits >= 2048) return &kRs256;
  if (kind != EVP_PKEY_EC) return nullptr;
  return bits == 256 ? &kEs256 : bits == 384 ? &kEs384 : bits == 521 ? &kEs512 : nullptr;
}

namespace {

// JWS has r and s side by side (RFC 7518 3.4), OpenSSL has DER.
std::string DerToJose(std::string_view der, int scalar_size) {
  const auto* p = reinterpret_cast<const unsigned char*>(der.data());
  std::unique_ptr<ECDSA_SIG, Freer<ECDSA_SIG_free>> signature(
      d2i_ECDSA_SIG(nullptr, &p, static_cast<long>(der.size())));
  CHECK(signature != nullptr);
  std::string out(2 * static_cast<size_t>(scalar_size), '\0');
  auto* bytes = reinterpret_cast<unsigned char*>(out.data());
  BN_bn2binpad(ECDSA_SIG_get0_r(signature.get()), bytes, scalar_size);
  BN_bn2binpad(ECDSA_SIG_get0_s(signature.get()), bytes + scalar_size, scalar_size);
  return out;
}

std::string JoseToDer(std::string_view jose, int scalar_size) {
  if (jose.size() != 2 * static_cast<size_t>(scalar_size)) return {};
  const auto* bytes = reinterpret_cast<const unsigned char*>(jose.data());
  std::unique_ptr<ECDSA_SIG, Freer<ECDSA_SIG_free>> signature(ECDSA_SIG_new());
  ECDSA_SIG_set0(signature.get(), BN_bin2bn(bytes, scalar_size, nullptr),
                 BN_bin2bn(bytes + scalar_size, scalar_size, nullptr));
  unsigned char* der = nullptr;
  const int size = i2d_ECDSA_SIG(signature.get(), &der);
  std::string out(reinterpret_cast<char*>(der), static_cast<size_t>(std::max(size, 0)));
  OPENSSL_free(der);
  return out;
}

}  // namespace

std::string KeyId(EVP_PKEY* key) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(key, &der);
  CHECK(size > 0);
  unsigned char digest[EVP_MAX_MD_SIZE];
  unsigned digest_size = 0;
  EVP_Digest(der, static_cast<size_t>(size), digest, &digest_size, EVP_sha256(), nullptr);
  OPENSSL_free(der);
  return Base64UrlEncode({reinterpret_cast<char*>(digest), digest_size});
}

namespace {

class Signer final : public JwtSigner {
 public:
  explicit Signer(KeyPtr key) : key_(std::move(key)), algorithm_(*AlgorithmOf(key_.get())) {
    header_ =
        Base64UrlEncode("{\"alg\":\"" + std::string(algorithm_.name) + "\",\"kid\":\"" + KeyId(key_.get()) + "\"}");
  }

  std::string Sign(std::string_view claims_json) const override {
    std::string token = header_ + "." + Base64UrlEncode(claims_json);
    DigestPtr context(EVP_MD_CTX_new());
    CHECK(EVP_DigestSignInit(context.get(), nullptr, algorithm_.digest(), nullptr, key_.get()) == 1);
    const auto* bytes = reinterpret_cast<const unsigned char*>(token.data());
    size_t size = static_cast<size_t>(EVP_PKEY_get_size(key_.get()));
    std::string signature(size, '\0');
    CHECK(EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(signature.data()), &size, bytes,
                         token.size()) == 1)
        << TakeOpensslError();
    signature.resize(size);
    if (algorithm_.scalar_size > 0) signature = DerToJose(signature, algorithm_.scalar_size);
    return token + "." + Base64UrlEncode(signature);
  }

 private:
  KeyPtr key_;
  const Algorithm& algorithm_;
  std::string header_;
};

class Verifier final : public JwtVerifier {
 public:
  explicit Verifier(std::vector<KeyPtr> keys) : keys_(std::move(keys)) {}

  Result<std::string> Verify(std::string_view token) const override {
    const Status malformed(Code::kInvalidArgument, "token: not a JSON Web Token");
    const std::vector<std::string_view> parts = Split(token, '.');
    if (parts.size() != 3) return malformed;
    const auto header = Base64UrlDecode(parts[0]);
    auto claims = Base64UrlDecode(parts[1]);
    const auto signature = Base64UrlDecode(parts[2]);
    if (!header || !claims || !signature || header->empty() || header->front() != '{') return malformed;
    const std::string_view signed_part = token.substr(0, parts[0].size() + 1 + parts[1].size());
    for (const KeyPtr& key : keys_) {
      if (Matches(key.get(), *header, signed_part, *signature)) return std::move(*claims);
    }
    return Status(Code::kUnauthenticated, "token: signed with an unknown key");
  }

 private:
  // The algorithm is the key's, never the token's choice; a header that names another is refused.
  static bool Matches(EVP_PKEY* key, std::string header, std::string_view text, const std::string& signature) {
    const Algorithm& algorithm = *AlgorithmOf(key);
    std::erase_if(header, [](char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; });
    if (header.find("\"alg\":\"" + std::string(algorithm.name) + "\"") == std::string::npos) return false;
    const std::string der = algorithm.scalar_size > 0 ? JoseToDer(signature, algorithm.scalar_size) : signature;
    if (der.empty()) return false;
    DigestPtr context(EVP_MD_CTX_new());
    CHECK(EVP_DigestVerifyInit(context.get(), nullptr, algorithm.digest(), nullptr, key) == 1);
    const bool good = EVP_DigestVerify(context.get(), reinterpret_cast<const unsigned char*>(der.data()), der.size(),
                                       reinterpret_cast<const unsigned char*>(text.data()), text.size()) == 1;
    ERR_clear_error();
    return good;
  }

  std::vector<KeyPtr> keys_;
};

KeyPtr ReadAnyKey(std::string_view bytes) {
  const auto* der = reinterpret_cast<const unsigned char*>(bytes.data());
  const auto size = static_cast<long>(bytes.size());
  const unsigned char* at = der;
  KeyPtr key(d2i_PUBKEY(nullptr, &at, size));
  if (!key) key.reset(d2i_AutoPrivateKey(nullptr, &(at = der), size));
  if (!key) {
    CertificatePtr certificate(d2i_X509(nullptr, &(at = der), size));
    if (certificate) key.reset(X509_get_pubkey(certificate.get()));
  }
  return key;
}

const Status kBadKey(Code::kInvalidArgument, "key: RSA of 2048 bits or more, or EC P-256, P-384 or P-521, is needed");

}  // namespace

std::vector<KeyPtr> ReadTokenKeys(std::string_view pem) {
  std::vector<KeyPtr> keys;
  const BioPtr bio = ReadBio(pem);
  char* name = nullptr;
  char* header = nullptr;
  unsigned char* der = nullptr;
  long size = 0;
  while (PEM_read_bio(bio.get(), &name, &header, &der, &size) == 1) {
    KeyPtr key = RememberedKey({reinterpret_cast<char*>(der), static_cast<size_t>(size)}, ReadAnyKey);
    if (key && AlgorithmOf(key.get()) != nullptr) keys.push_back(std::move(key));
    OPENSSL_free(name);
    OPENSSL_free(header);
    OPENSSL_free(der);
  }
  ERR_clear_error();
  return keys;
}

Result<std::unique_ptr<JwtSigner>> JwtSigner::Create(std::string_view private_key_pem) {
  auto key = ReadPrivateKey(private_key_pem);
  if (!key) return key.status();
  if (AlgorithmOf(key->get()) == nullptr) return kBadKey;
  return std::unique_ptr<JwtSigner>(std::make_unique<Signer>(std::move(*key)));
}

Result<std::unique_ptr<JwtVerifier>> JwtVerifier::Create(const std::vector<std::string>& key_pems) {
  std::vector<KeyPtr> keys;
  for (const std::string& pem : key_pems) {
    std::vector<KeyPtr> more = ReadTokenKeys(pem);
    if (more.empty()) return kBadKey;
    std::move(more.begin(), more.end(), std::back_inserter(keys));
  }
  return std::unique_ptr<JwtVerifier>(std::make_unique<Verifier>(std::move(keys)));
}

}  // namespace kp::wire
