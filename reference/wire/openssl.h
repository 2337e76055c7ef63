// Owners of OpenSSL objects.
// tidy: allow-file third-party-header, because only .cc files of this folder include it.
#pragma once

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::wire {

template <auto Free>
struct Freer {
  template <typename T>
  void operator()(T* object) const {
    Free(object);
  }
};

using BioPtr = std::unique_ptr<BIO, Freer<BIO_free_all>>;
using KeyPtr = std::unique_ptr<EVP_PKEY, Freer<EVP_PKEY_free>>;
using DigestPtr = std::unique_ptr<EVP_MD_CTX, Freer<EVP_MD_CTX_free>>;
using CertificatePtr = std::unique_ptr<X509, Freer<X509_free>>;
using RevocationsPtr = std::unique_ptr<X509_CRL, Freer<X509_CRL_free>>;
using ExtensionPtr = std::unique_ptr<X509_EXTENSION, Freer<X509_EXTENSION_free>>;
using ContextPtr = std::unique_ptr<SSL_CTX, Freer<SSL_CTX_free>>;
using StorePtr = std::unique_ptr<X509_STORE, Freer<X509_STORE_free>>;
using SslPtr = std::unique_ptr<SSL, Freer<SSL_free>>;

inline BioPtr ReadBio(std::string_view text) {
  return BioPtr(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

inline std::string TakeBio(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return std::string(data, static_cast<size_t>(size));
}

// The oldest queued error, in words; the queue is emptied.
inline std::string TakeOpensslError() {
  const unsigned long code = ERR_get_error();
  ERR_clear_error();
  const char* reason = code ? ERR_reason_error_string(code) : nullptr;
  return reason ? reason : "unknown error";
}

// Returns the key that `read` makes of `text`, or null. Keys may be shared: nobody may change them.
KeyPtr RememberedKey(std::string_view text, KeyPtr (*read)(std::string_view));
Result<KeyPtr> ReadPrivateKey(std::string_view pem);

// These two add an object to the cache, so that neither this process nor its forks have to parse `pem`.
void RememberPrivateKey(std::string_view pem, KeyPtr key);
void RememberCertificate(std::string_view pem, CertificatePtr certificate);

// The certificates of a text, up to the first that is unreadable. They are shared: nobody may change them.
std::vector<CertificatePtr> ReadCertificates(std::string_view pem);
// The first of them.
Result<CertificatePtr> ReadCertificate(std::string_view pem);

inline Result<WallTime> ReadTime(const ASN1_TIME* time) {
  const std::unique_ptr<ASN1_TIME, Freer<ASN1_TIME_free>> epoch(ASN1_TIME_set(nullptr, 0));
  int days = 0;
  int seconds = 0;
  if (ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) {
    return Status(Code::kInvalidArgument, "certificate: unreadable date");
  }
  return WallTime(days * 24h + std::chrono::seconds(seconds));
}

}  // namespace kp::wire
