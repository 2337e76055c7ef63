#include "reference/wire/certificates.h"

#include <gtest/gtest.h>

#include "reference/wire/openssl.h"

namespace kp::wire {
namespace {

const WallTime kStart = *ParseRfc3339("2025-01-01T00:00:00Z");
const WallTime kEnd = *ParseRfc3339("2026-01-01T00:00:00Z");

time_t Seconds(WallTime time) {
  return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

// The same PEM in a text that must be parsed, because no cache has it.
std::string Unknown(const std::string& pem) { return pem + "\n"; }

class Certificates : public testing::Test {
 protected:
  CertificatePtr Make(CertificateRequest request) const {
    request.common_name = "leaf";
    request.not_before = kStart;
    request.not_after = kEnd;
    return *ReadCertificate(Unknown(MakeCertificate(authority_, request)->certificate_pem));
  }

  const Credential authority_ = MakeAuthority("ca", kStart, kEnd);
};

TEST_F(Certificates, NewOnesAreRememberedAsTheyWouldBeParsed) {
  const Credential leaf =
      *MakeCertificate(authority_, {.common_name = "leaf", .not_before = kStart, .not_after = kEnd});
  const auto& [certificate, key] = leaf;
  EXPECT_EQ(X509_cmp(ReadCertificate(certificate)->get(), ReadCertificate(Unknown(certificate))->get()), 0);
  EXPECT_EQ(*PublicKeyOf(key), *PublicKeyOf(Unknown(key)));
  EXPECT_EQ(TraditionalKey(key), TraditionalKey(Unknown(key)));
  EXPECT_NE(EVP_PKEY_get0_provider(ReadPrivateKey(key)->get()), nullptr) << "a legacy key lacks some parameters";
}

TEST_F(Certificates, AreThoseOfAnAuthority) {
  const CertificatePtr issuer = *ReadCertificate(Unknown(authority_.certificate_pem));
  EXPECT_EQ(X509_check_ca(issuer.get()), 1);
  EXPECT_EQ(X509_get_key_usage(issuer.get()), uint32_t{KU_DIGITAL_SIGNATURE | KU_KEY_CERT_SIGN});
  EXPECT_NE(X509_get0_subject_key_id(issuer.get()), nullptr);
  const CertificatePtr leaf = Make({});
  EXPECT_EQ(X509_check_ca(leaf.get()), 0);
  EXPECT_EQ(X509_get_key_usage(leaf.get()), uint32_t{KU_DIGITAL_SIGNATURE});
  EXPECT_EQ(X509_check_issued(issuer.get(), leaf.get()), X509_V_OK);
  EXPECT_EQ(X509_verify(leaf.get(), X509_get0_pubkey(issuer.get())), 1);
  ASSERT_NE(X509_get0_authority_key_id(leaf.get()), nullptr);
  EXPECT_EQ(ASN1_OCTET_STRING_cmp(X509_get0_authority_key_id(leaf.get()), X509_get0_subject_key_id(issuer.get())), 0);
  for (const X509* each : {issuer.get(), leaf.get()}) {
    EXPECT_EQ(X509_get_version(each), X509_VERSION_3);
    EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_get0_notBefore(each), Seconds(kStart)), 0);
    EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_get0_notAfter(each), Seconds(kEnd)), 0);
  }
}

TEST_F(Certificates, SayWhatTheyAreFor) {
  const auto purposes = [this](const CertificateRequest& request) {
    const CertificatePtr leaf = Make(request);
    std::string text;
    if (X509_check_purpose(leaf.get(), X509_PURPOSE_SSL_SERVER, 0) == 1) text += "server ";
    if (X509_check_purpose(leaf.get(), X509_PURPOSE_SSL_CLIENT, 0) == 1) text += "client ";
    return text;
  };
  EXPECT_EQ(purposes({.server = true}), "server ");
  EXPECT_EQ(purposes({.client = true}), "client ");
  EXPECT_EQ(purposes({.server = true, .client = true}), "server client ");
  EXPECT_EQ(purposes({}), "server client ") << "where nothing is said";
}

TEST_F(Certificates, HoldNamesAndAddresses) {
  const CertificatePtr leaf = Make({.names = {"a.example", "10.0.0.1", "::1"}});
  EXPECT_EQ(X509_check_host(leaf.get(), "a.example", 0, 0, nullptr), 1);
  EXPECT_EQ(X509_check_host(leaf.get(), "b.example", 0, 0, nullptr), 0);
  for (const char* address : {"10.0.0.1", "::1"}) EXPECT_EQ(X509_check_ip_asc(leaf.get(), address, 0), 1) << address;
}

TEST_F(Certificates, NumbersAreTheirOwn) {
  uint64_t one = 0;
  uint64_t other = 0;
  ASSERT_EQ(ASN1_INTEGER_get_uint64(&one, X509_get0_serialNumber(Make({}).get())), 1);
  ASSERT_EQ(ASN1_INTEGER_get_uint64(&other, X509_get0_serialNumber(Make({}).get())), 1);
  EXPECT_NE(one, other);
  EXPECT_LT(one, uint64_t{1} << 63) << "else it takes a byte more";
}

// RFC 5280, upper bound of a common name.
TEST_F(Certificates, CommonNamesHaveABound) {
  const auto error = [this](size_t size) {
    return MakeCertificate(authority_, {.common_name = std::string(size, 'a')}).status().message();
  };
  for (size_t good : {1, 64}) EXPECT_EQ(error(good), "");
  for (size_t bad : {0, 65}) EXPECT_EQ(error(bad), "certificate: a common name has 1 to 64 bytes");
}

TEST_F(Certificates, UnreadableMaterialIsNamed) {
  const CertificateRequest request{.common_name = "a"};
  const Credential no_certificate{.certificate_pem = "x", .key_pem = authority_.key_pem};
  const Credential no_key{.certificate_pem = authority_.certificate_pem, .key_pem = "x"};
  for (const auto& [bad, message] : {std::pair(no_certificate, "certificate: no readable PEM block"),
                                     std::pair(no_key, "key: no readable PEM block")}) {
    EXPECT_EQ(MakeCertificate(bad, request).status().message(), message);
    EXPECT_EQ(MakeIntermediate(bad, request).status().message(), message);
    EXPECT_EQ(MakeRevocations(bad, authority_, kStart).status().message(), message);
  }
  EXPECT_FALSE(MakeRevocations(authority_, no_certificate, kStart).ok());
  EXPECT_FALSE(PublicKeyOf("x").ok());
}

TEST_F(Certificates, ARevocationNamesOne) {
  const Credential revoked =
      *MakeCertificate(authority_, {.common_name = "a", .not_before = kStart, .not_after = kEnd});
  const std::string pem = *MakeRevocations(authority_, revoked, kEnd);
  const RevocationsPtr list(PEM_read_bio_X509_CRL(ReadBio(pem).get(), nullptr, nullptr, nullptr));
  ASSERT_NE(list, nullptr);
  const CertificatePtr issuer = *ReadCertificate(authority_.certificate_pem);
  EXPECT_EQ(X509_CRL_verify(list.get(), X509_get0_pubkey(issuer.get())), 1);
  EXPECT_EQ(X509_NAME_cmp(X509_CRL_get_issuer(list.get()), X509_get_subject_name(issuer.get())), 0);
  EXPECT_EQ(X509_CRL_get_version(list.get()), X509_CRL_VERSION_2);
  EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_CRL_get0_lastUpdate(list.get()), Seconds(kEnd)), 0);
  EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_CRL_get0_nextUpdate(list.get()), Seconds(kEnd)), 0);
  X509_REVOKED* entry = nullptr;
  ASSERT_EQ(X509_CRL_get0_by_cert(list.get(), &entry, ReadCertificate(revoked.certificate_pem)->get()), 1);
  EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_REVOKED_get0_revocationDate(entry), Seconds(kEnd)), 0);
  EXPECT_EQ(X509_CRL_get0_by_cert(list.get(), &entry, issuer.get()), 0);
}

TEST(Keys, HaveAnOlderFormWhereThereIsOne) {
  const std::string key = MakeKey();
  EXPECT_TRUE(key.starts_with("-----BEGIN PRIVATE KEY-----"));
  const std::string older = TraditionalKey(key);
  EXPECT_TRUE(older.starts_with("-----BEGIN EC PRIVATE KEY-----")) << older.substr(0, 40);
  EXPECT_EQ(*PublicKeyOf(older), *PublicKeyOf(key));
  EXPECT_EQ(TraditionalKey("x"), "x");
  const KeyPtr newer(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
  const BioPtr out(BIO_new(BIO_s_mem()));
  ASSERT_EQ(PEM_write_bio_PrivateKey(out.get(), newer.get(), nullptr, nullptr, 0, nullptr, nullptr), 1);
  const std::string pem = TakeBio(out.get());
  EXPECT_EQ(TraditionalKey(pem), pem);
}

}  // namespace
}  // namespace kp::wire
