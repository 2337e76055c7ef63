#include <map>

#include "reference/wire/openssl.h"

namespace kp::wire {
namespace {

constexpr size_t kMostRemembered = 64;
constexpr size_t kLongestRemembered = 16384;

std::vector<CertificatePtr> Parse(std::string_view pem) {
  std::vector<CertificatePtr> certificates;
  const BioPtr bio = ReadBio(pem);
  while (X509* certificate = PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr)) {
    certificates.emplace_back(certificate);
  }
  ERR_clear_error();
  return certificates;
}

using KnownCertificates = std::map<std::string, std::vector<CertificatePtr>, std::less<>>;

KnownCertificates& Certificates() {
  static auto& certificates = *new KnownCertificates();
  return certificates;
}

KnownCertificates::iterator KeepCertificates(std::string_view pem, std::vector<CertificatePtr> certificates) {
  if (Certificates().size() == kMostRemembered) Certificates().clear();
  return Certificates().emplace(pem, std::move(certificates)).first;
}

}  // namespace

void RememberCertificate(std::string_view pem, CertificatePtr certificate) {
  std::vector<CertificatePtr> one;
  one.push_back(std::move(certificate));
  KeepCertificates(pem, std::move(one));
}

// OpenSSL 3.0 takes a third of a millisecond for a certificate, and every connection needs that of its authority.
std::vector<CertificatePtr> ReadCertificates(std::string_view pem) {
  if (pem.size() > kLongestRemembered) return Parse(pem);
  auto known = Certificates().find(pem);
  if (known == Certificates().end()) known = KeepCertificates(pem, Parse(pem));
  std::vector<CertificatePtr> shared;
  for (const CertificatePtr& certificate : known->second) {
    X509_up_ref(certificate.get());
    shared.emplace_back(certificate.get());
  }
  return shared;
}

Result<CertificatePtr> ReadCertificate(std::string_view pem) {
  std::vector<CertificatePtr> certificates = ReadCertificates(pem);
  if (certificates.empty()) return Status(Code::kInvalidArgument, "certificate: no readable PEM block");
  return std::move(certificates.front());
}

}  // namespace kp::wire
