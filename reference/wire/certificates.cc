#include "reference/wire/certificates.h"

#include <openssl/ec.h>
#include <openssl/rand.h>

#include "reference/base/strings.h"
#include "reference/wire/openssl.h"

namespace kp::wire {

namespace {

// For the keys of its newer interface, OpenSSL 3.0 searches all its encoders and decoders whenever one is written,
// which is most of the time for making a certificate.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
KeyPtr NewKey() {
  KeyPtr key(EVP_PKEY_new());
  EC_KEY* pair = EC_KEY_new_by_curve_name(NID_X9_62_prime256v1);
  CHECK(EC_KEY_generate_key(pair) == 1 && EVP_PKEY_assign_EC_KEY(key.get(), pair) == 1) << TakeOpensslError();
  return key;
}
#pragma GCC diagnostic pop

std::string KeyPem(EVP_PKEY* key) {
  BioPtr bio(BIO_new(BIO_s_mem()));
  const std::unique_ptr<PKCS8_PRIV_KEY_INFO, Freer<PKCS8_PRIV_KEY_INFO_free>> info(EVP_PKEY2PKCS8(key));
  CHECK(info != nullptr && PEM_write_bio_PKCS8_PRIV_KEY_INFO(bio.get(), info.get()) == 1);
  return TakeBio(bio.get());
}

std::string CertificatePem(X509* certificate) {
  BioPtr bio(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509(bio.get(), certificate) == 1);
  return TakeBio(bio.get());
}

// The same key in the newer interface, as it would be parsed.
KeyPtr AsParsed(const EVP_PKEY* key) {
  KeyPtr copy;
  const auto import = [](const OSSL_PARAM parameters[], void* to) {
    const std::unique_ptr<EVP_PKEY_CTX, Freer<EVP_PKEY_CTX_free>> context(
        EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr));
    EVP_PKEY* made = nullptr;
    if (EVP_PKEY_fromdata_init(context.get()) != 1) return 0;
    const int done = EVP_PKEY_fromdata(context.get(), &made, EVP_PKEY_KEYPAIR, const_cast<OSSL_PARAM*>(parameters));
    static_cast<KeyPtr*>(to)->reset(made);
    return done;
  };
  CHECK(EVP_PKEY_export(key, EVP_PKEY_KEYPAIR, import, &copy) == 1) << TakeOpensslError();
  return copy;
}

// Nearly every new certificate is read right away.
Credential CredentialOf(CertificatePtr certificate, EVP_PKEY* key) {
  Credential credential{.certificate_pem = CertificatePem(certificate.get()), .key_pem = KeyPem(key)};
  RememberCertificate(credential.certificate_pem, std::move(certificate));
  RememberPrivateKey(credential.key_pem, AsParsed(key));
  return credential;
}

void AddName(X509_NAME* name, const char* field, const std::string& text) {
  const auto* bytes = reinterpret_cast<const unsigned char*>(text.data());
  CHECK(X509_NAME_add_entry_by_txt(name, field, MBSTRING_UTF8, bytes, static_cast<int>(text.size()), -1, 0) == 1)
      << "certificate subject " << text << ": " << TakeOpensslError();
}

void AddExtension(X509* certificate, X509* issuer, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  ExtensionPtr extension(X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
  CHECK(extension != nullptr) << "certificate extension " << value << ": " << TakeOpensslError();
  X509_add_ext(certificate, extension.get(), -1);
}

time_t UnixSeconds(WallTime time) {
  return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

CertificatePtr NewCertificate(EVP_PKEY* key, const CertificateRequest& request) {
  CertificatePtr certificate(X509_new());
  X509_set_version(certificate.get(), X509_VERSION_3);
  unsigned char serial[8];
  // tidy: allow random, because OpenSSL draws from the seeded source as it does for keys
  CHECK(RAND_bytes(serial, sizeof serial) == 1);
  uint64_t number = 0;
  for (unsigned char byte : serial) number = number << 8 | byte;
  ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate.get()), number >> 1 | 1);  // positive
  ASN1_TIME_set(X509_getm_notBefore(certificate.get()), UnixSeconds(request.not_before));
  ASN1_TIME_set(X509_getm_notAfter(certificate.get()), UnixSeconds(request.not_after));
  X509_NAME* name = X509_get_subject_name(certificate.get());
  for (const std::string& organization : request.organizations) AddName(name, "O", organization);
  AddName(name, "CN", request.common_name);
  X509_set_pubkey(certificate.get(), key);
  return certificate;
}

bool IsIpAddress(const std::string& name) {
  ASN1_OCTET_STRING* ip = a2i_IPADDRESS(name.c_str());
  ERR_clear_error();
  ASN1_OCTET_STRING_free(ip);
  return ip != nullptr;
}

void AddAuthorityUsage(X509* certificate) {
  AddExtension(certificate, certificate, NID_basic_constraints, "critical,CA:TRUE");
  AddExtension(certificate, certificate, NID_key_usage, "critical,digitalSignature,keyCertSign");
  AddExtension(certificate, certificate, NID_subject_key_identifier, "hash");
}

void AddUsage(X509* certificate, X509* issuer, const CertificateRequest& request) {
  AddExtension(certificate, issuer, NID_basic_constraints, "critical,CA:FALSE");
  AddExtension(certificate, issuer, NID_key_usage, "critical,digitalSignature");
  std::vector<std::string> usages;
  if (request.server) usages.push_back("serverAuth");
  if (request.client) usages.push_back("clientAuth");
  if (!usages.empty()) AddExtension(certificate, issuer, NID_ext_key_usage, Join(usages, ","));
  AddExtension(certificate, issuer, NID_authority_key_identifier, "keyid");
  std::vector<std::string> names;
  for (const std::string& name : request.names) names.push_back((IsIpAddress(name) ? "IP:" : "DNS:") + name);
  if (!names.empty()) AddExtension(certificate, issuer, NID_subject_alt_name, Join(names, ","));
}

}  // namespace

Credential MakeAuthority(const std::string& common_name, WallTime not_before, WallTime not_after) {
  KeyPtr key = NewKey();
  CertificatePtr certificate =
      NewCertificate(key.get(), {.common_name = common_name, .not_before = not_before, .not_after = not_after});
  X509_set_issuer_name(certificate.get(), X509_get_subject_name(certificate.get()));
  AddAuthorityUsage(certificate.get());
  CHECK(X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0) << TakeOpensslError();
  // Not cached: parsing it sets up OpenSSL's decoders, which the forked components of a cluster then share.
  return {.certificate_pem = CertificatePem(certificate.get()), .key_pem = KeyPem(key.get())};
}

namespace {

Result<Credential> Issue(const Credential& authority, const CertificateRequest& request,
                         void (*add_extensions)(X509*, X509*, const CertificateRequest&)) {
  auto issuer = ReadCertificate(authority.certificate_pem);
  if (!issuer) return issuer.status();
  auto issuer_key = ReadPrivateKey(authority.key_pem);
  if (!issuer_key) return issuer_key.status();
  if (request.common_name.empty() || request.common_name.size() > 64) {
    return Status(Code::kInvalidArgument, "certificate: a common name has 1 to 64 bytes");
  }
  KeyPtr key = NewKey();
  CertificatePtr certificate = NewCertificate(key.get(), request);
  X509_set_issuer_name(certificate.get(), X509_get_subject_name(issuer->get()));
  add_extensions(certificate.get(), issuer->get(), request);
  CHECK(X509_sign(certificate.get(), issuer_key->get(), EVP_sha256()) > 0) << TakeOpensslError();
  return CredentialOf(std::move(certificate), key.get());
}

}  // namespace

Result<Credential> MakeIntermediate(const Credential& authority, const CertificateRequest& request) {
  return Issue(authority, request,
               [](X509* certificate, X509*, const CertificateRequest&) { AddAuthorityUsage(certificate); });
}

Result<Credential> MakeCertificate(const Credential& authority, const CertificateRequest& request) {
  return Issue(authority, request, AddUsage);
}

Result<std::string> MakeRevocations(const Credential& authority, const Credential& revoked, WallTime at) {
  const auto issuer = ReadCertificate(authority.certificate_pem);
  if (!issuer) return issuer.status();
  const auto issuer_key = ReadPrivateKey(authority.key_pem);
  if (!issuer_key) return issuer_key.status();
  const auto certificate = ReadCertificate(revoked.certificate_pem);
  if (!certificate) return certificate.status();
  const RevocationsPtr list(X509_CRL_new());
  X509_CRL_set_version(list.get(), X509_CRL_VERSION_2);
  X509_CRL_set_issuer_name(list.get(), X509_get_subject_name(issuer->get()));
  ASN1_TIME* time = ASN1_TIME_set(nullptr, UnixSeconds(at));
  X509_CRL_set1_lastUpdate(list.get(), time);
  X509_CRL_set1_nextUpdate(list.get(), time);
  X509_REVOKED* entry = X509_REVOKED_new();
  X509_REVOKED_set_serialNumber(entry, X509_get_serialNumber(certificate->get()));
  X509_REVOKED_set_revocationDate(entry, time);
  X509_CRL_add0_revoked(list.get(), entry);
  ASN1_TIME_free(time);
  CHECK(X509_CRL_sign(list.get(), issuer_key->get(), EVP_sha256()) > 0) << TakeOpensslError();
  const BioPtr bio(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_X509_CRL(bio.get(), list.get()) == 1);
  return TakeBio(bio.get());
}

std::string MakeKey() { return KeyPem(NewKey().get()); }

std::string TraditionalKey(const std::string& private_key_pem) {
  const auto key = ReadPrivateKey(private_key_pem);
  if (!key) return private_key_pem;
  const BioPtr bio(BIO_new(BIO_s_mem()));
  if (PEM_write_bio_PrivateKey_traditional(bio.get(), key->get(), nullptr, nullptr, 0, nullptr, nullptr) != 1) {
    ERR_clear_error();  // of a newer kind, which has one form only
    return private_key_pem;
  }
  return TakeBio(bio.get());
}

Result<std::string> PublicKeyOf(std::string_view private_key_pem) {
  auto key = ReadPrivateKey(private_key_pem);
  if (!key) return key.status();
  BioPtr bio(BIO_new(BIO_s_mem()));
  CHECK(PEM_write_bio_PUBKEY(bio.get(), key->get()) == 1);
  return TakeBio(bio.get());
}

}  // namespace kp::wire
