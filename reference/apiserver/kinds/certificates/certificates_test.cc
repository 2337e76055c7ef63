#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGroup[] = "certificates.k8s.io";
constexpr char kRequests[] = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
// PKCS #10 in PEM for CN=ann, the same with O=system:masters, and one in DER without a name; all for one key.
constexpr char kRequest[] =
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISE1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RFlXNXVNRmt3RXdZSEtvWkl6ajBD"
    "QVFZSUtvWkl6ajBEQVFjRApRZ0FFS2pSdW1rcG1LOXFYMWhITVN1ZFd4ZE45RDNmdmF4Zm95WVcycENRNlQ2U0Z6TnZaUVptT3R3eFdoVGNaCnRX"
    "ajZjKzMzVm9Ka1FDV0JkUzF0SmRWV2lxQUFNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJRjFNUGo0N0JQT3YKak5GM2V2NExQaVRnTFAyZCt2Yk03"
    "dDFrUW1XZEdoT3RBaUE3c0k4SWlwVFNocEloYzFCQks4ZkdrbFlWS2VpbgozWlR6RUhJV1JhV2NQUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJF"
    "UVVFU1QtLS0tLQo=";
constexpr char kMasters[] =
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIaU1JR0pBZ0VBTUNjeEZ6QVZCZ05WQkFvTURuTjVjM1JsYlRwdFlYTjBaWEp6"
    "TVF3d0NnWURWUVFEREFOaApibTR3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFxTkc2YVNtWXIycGZXRWN4SzUxYkYwMzBQCmQr"
    "OXJGK2pKaGJha0pEcFBwSVhNMjlsQm1ZNjNERmFGTnhtMWFQcHo3ZmRXZ21SQUpZRjFMVzBsMVZhS29BQXcKQ2dZSUtvWkl6ajBFQXdJRFNBQXdS"
    "UUloQU1pSk1MRXdxYzFaRm1jcUpGMkVEUHRCZENpUGNGcUhkMjh6bDNTQgo2eUtyQWlBd2hsbnQxVVN2M2JKbFhrbGllY0Z4d3Zpb0kwUkVHQWo1"
    "ZEVZTmE3dHdyUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=";
constexpr char kPodRequest[] =
    "MIG6MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCo0bppKZival9YRzErnVsXTfQ9372sX6MmFtqQkOk+khczb2UGZjrcMVoU3GbVo"
    "+nPt91aCZEAlgXUtbSXVVoqgADAKBggqhkjOPQQDAgNIADBFAiEAyTMvfyCVfhzRBrYe2/ebuVj0+u0LPp4wVZyZ4DIm8iYCIAVMD5YOdcLy6ZCv"
    "6G6/nxVhcgHRtkeuJpEg8HLn2Vt9";
// For the same key: an authority's certificate, and one of a user.
constexpr char kRoot[] =
    "-----BEGIN CERTIFICATE-----\n"
    "MIIBdTCCARugAwIBAgIUPBkqjilTu3QnUoyJ3klVSQhtw8AwCgYIKoZIzj0EAwIw\n"
    "DzENMAsGA1UEAwwEcm9vdDAgFw0yNjEyMjEyMTE3MTdaGA8yMTI2MTEyNzIxMTcx\n"
    "N1owDzENMAsGA1UEAwwEcm9vdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCo0\n"
    "bppKZival9YRzErnVsXTfQ9372sX6MmFtqQkOk+khczb2UGZjrcMVoU3GbVo+nPt\n"
    "91aCZEAlgXUtbSXVVoqjUzBRMB0GA1UdDgQWBBRAWTBJJfOUJtlMemHVqwWo2NAc\n"
    "GDAfBgNVHSMEGDAWgBRAWTBJJfOUJtlMemHVqwWo2NAcGDAPBgNVHRMBAf8EBTAD\n"
    "AQH/MAoGCCqGSM49BAMCA0gAMEUCIBpQA0USl+30UQ5yeLpW++7/2F/Lu8+qEY2N\n"
    "MrUocDwGAiEA/kGqVHwAyogmxfdO21EZ469qvjHhTIAk53Y1BgfUSe4=\n"
    "-----END CERTIFICATE-----\n";
constexpr char kLeaf[] =
    "-----BEGIN CERTIFICATE-----\n"
    "MIIBbjCCARWgAwIBAgIUfm1jiIdwt1LTpUJPHnZpAE3FIdYwCgYIKoZIzj0EAwIw\n"
    "DzENMAsGA1UEAwwEbGVhZjAgFw0yNjEyMjEyMTE3MTdaGA8yMTI2MTEyNzIxMTcx\n"
    "N1owDzENMAsGA1UEAwwEbGVhZjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCo0\n"
    "bppKZival9YRzErnVsXTfQ9372sX6MmFtqQkOk+khczb2UGZjrcMVoU3GbVo+nPt\n"
    "91aCZEAlgXUtbSXVVoqjTTBLMB0GA1UdDgQWBBRAWTBJJfOUJtlMemHVqwWo2NAc\n"
    "GDAfBgNVHSMEGDAWgBRAWTBJJfOUJtlMemHVqwWo2NAcGDAJBgNVHRMEAjAAMAoG\n"
    "CCqGSM49BAMCA0cAMEQCIF6hc3JGgf3faFwM8cFVKyobYu9W6lkmSgWEiHHKHQzb\n"
    "AiBNWXacZ2qjrrkeSWYR3GEx1vuaoc1aO7PJU5olbVLojg==\n"
    "-----END CERTIFICATE-----\n";

std::string RequestWith(const std::string& fields) {
  return "{spec: {request: " + std::string(kRequest) + ", " + fields + "}}";
}

TEST(CertificateSigningRequest, SaysWhatTheCertificateIsFor) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("CertificateSigningRequest", kGroup).validate(FromYaml(RequestWith(fields))), "spec.");
  };
  const std::string signer = "signerName: example.com/a, usages: ";
  ExpectComplaints(judge, {{signer + "[client auth]", ""},
                           {signer + "[client auth], expirationSeconds: 600", ""},
                           {signer + "[client auth], expirationSeconds: 599", "expirationSeconds Invalid"},
                           {signer + "[]", "usages Required"},
                           {signer + "[any, any]", "usages[1] Duplicate"},
                           {signer + "[dancing]", "usages[0] NotSupported"},
                           {"usages: [any], signerName: a", "signerName Invalid"},
                           {"usages: [any], signerName: a/b", "signerName Invalid"},
                           {"usages: [any], signerName: kubernetes.io/legacy-unknown", "signerName Invalid"},
                           {signer + "[any], request: bm8=", "request Invalid"}});
}

TEST(CertificateSigningRequest, IsDecidedOnce) {
  const auto judge = [](const std::string& conditions) {
    const Value object =
        FromYaml(RequestWith("signerName: example.com/a, usages: [any]}, status: {conditions: [" + conditions + "]"));
    return Listed(HooksFor("CertificateSigningRequest", kGroup).validate(object), "status.conditions");
  };
  ExpectComplaints(judge, {{"{type: Approved, status: 'True'}", ""},
                           {"{type: Approved, status: 'False'}", "[0].status NotSupported"},
                           {"{type: Seen, status: 'False'}", ""},
                           {"{type: Seen, status: Perhaps}", "[0].status NotSupported"},
                           {"{type: Approved, status: 'True'}, {type: Denied, status: 'True'}", " Invalid"}});
}

std::string Sent(const std::string& request) {
  return R"({"metadata":{"name":"ann"},"spec":{"request":")" + request +
         R"(","signerName":"kubernetes.io/kube-apiserver-client","usages":["client auth"],"username":"bob"}})";
}

TEST(CertificateSigningRequest, IsApprovedAndSignedByOthers) {
  TestServer t;
  const Value made = t.Do("POST", kRequests, Sent(kRequest))->Json();
  EXPECT_NE(made["spec"]["username"], Value("bob")) << "the server knows who asks";
  const std::string path = std::string(kRequests) + "/ann";
  const Value condition = FromYaml("{type: Approved, status: 'True', reason: Known}");
  const Value approved = made.With({"status", "conditions"}, Value().Append(condition));
  EXPECT_EQ(t.Do("PUT", path + "/status", api::ToJson(approved))->status, 422) << "approval has its own subresource";
  const Value noted = approved.With({"metadata", "annotations"}, api::Obj({{"by", "me"}}));
  const auto answer = t.Do("PUT", path + "/approval", api::ToJson(noted));
  ASSERT_EQ(answer->status, 200) << answer->body;
  const Value now = answer->Json();
  EXPECT_EQ(now["metadata"]["annotations"]["by"], Value("me"));
  EXPECT_FALSE(now["status"]["conditions"][0]["lastTransitionTime"].empty());
  const auto sign = [&](const std::string& certificate) {
    return t.Do("PUT", path + "/status", api::ToJson(now.With({"status", "certificate"}, Base64Encode(certificate))))
        ->status;
  };
  EXPECT_EQ(sign("no certificate"), 422);
  EXPECT_EQ(sign(kLeaf), 200);
}

TEST(CertificateSigningRequest, NeverMakesAnAdministrator) {
  TestServer t;
  const auto refused = t.Do("POST", kRequests, Sent(kMasters));
  EXPECT_EQ(refused->status, 403);
  EXPECT_NE(refused->body.find("signer with system:masters group is not allowed"), std::string::npos) << refused->body;
}

TEST(ClusterTrustBundle, HasRootsAndANameThatFitsTheSigner) {
  const auto judge = [](const std::string& fields) {
    const size_t slash = fields.find(" / ");
    Value bundle = FromYaml("{metadata: {name: '" + fields.substr(0, slash) + "'}}");
    bundle = bundle.With({"spec", "signerName"}, fields.substr(slash + 3));
    return Listed(
        HooksFor("ClusterTrustBundle", kGroup).validate(bundle.With({"spec", "trustBundle"}, std::string(kRoot))));
  };
  ExpectComplaints(judge, {{"roots / ", ""},
                           {"a:roots / ", "metadata.name Invalid"},
                           {"example.com:ca:roots / example.com/ca", ""},
                           {"roots / example.com/ca", "metadata.name Invalid"}});
  const auto roots = [](const std::string& pem) {
    const Value bundle = FromYaml("metadata: {name: a}").With({"spec", "trustBundle"}, pem);
    return Listed(HooksFor("ClusterTrustBundle", kGroup).validate(bundle));
  };
  EXPECT_EQ(roots(std::string(kRoot) + kRoot), "spec.trustBundle Invalid") << "the same twice";
  EXPECT_EQ(roots(kLeaf), "spec.trustBundle Invalid") << "no authority";
  EXPECT_EQ(roots("text"), "spec.trustBundle Invalid");
}

TEST(PodCertificateRequest, ProvesThatThePodHasTheKey) {
  const auto judge = [](const std::string& fields) {
    const Value object =
        FromYaml("spec: {podName: a, podUID: b, serviceAccountName: c, serviceAccountUID: d, " + fields);
    return Listed(HooksFor("PodCertificateRequest", kGroup).validate(object), "spec.");
  };
  const std::string proof = ", stubPKCS10Request: " + std::string(kPodRequest) + "}";
  ExpectComplaints(
      judge, {{"signerName: example.com/a, maxExpirationSeconds: 3600" + proof, ""},
              {"signerName: example.com/a, maxExpirationSeconds: 3599" + proof, "maxExpirationSeconds Invalid"},
              {"signerName: example.com/a, maxExpirationSeconds: 86401" + proof, ""},
              {"signerName: kubernetes.io/a, maxExpirationSeconds: 86401" + proof, "maxExpirationSeconds Invalid"},
              {"signerName: example.com/a, maxExpirationSeconds: 3600, stubPKCS10Request: bm8=}",
               "stubPKCS10Request Invalid"}});
}

TEST(PodCertificateRequest, EndsWithOneDecision) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const auto request = [](const std::string& status) { return FromYaml("{spec: {}, status: {" + status + "}}"); };
    return Listed(HooksFor("PodCertificateRequest", kGroup)
                      .validate_status(request(given.substr(slash + 3)), request(given.substr(0, slash))));
  };
  const std::string denied = "conditions: [{type: Denied, status: 'True'}]";
  const std::string issued = "conditions: [{type: Issued, status: 'True'}]";
  ExpectComplaints(judge,
                   {{" / " + denied, ""},
                    {" / " + denied + ", certificateChain: a", "status Invalid"},
                    {" / certificateChain: a", "status Invalid"},
                    {" / " + issued, "status.certificateChain Invalid"},
                    {denied + " / " + issued, "status Invalid"},
                    {" / conditions: [{type: Late, status: 'True'}]", "status.conditions[0].type NotSupported"}});
}

}  // namespace
}  // namespace kp::apiserver
