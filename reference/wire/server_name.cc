#include "reference/wire/server_name.h"

#include "reference/wire/openssl.h"

namespace kp::wire {

struct ServerNameReader::State {
  ContextPtr context{SSL_CTX_new(TLS_server_method())};
};

namespace {

// Ends the handshake before any key is computed.
int NoteServerName(SSL* ssl, int*, void*) {
  const char* name = SSL_get_servername(ssl, TLSEXT_NAMETYPE_host_name);
  *static_cast<std::optional<std::string>*>(SSL_get_app_data(ssl)) = name == nullptr ? "" : name;
  return SSL_TLSEXT_ERR_ALERT_FATAL;
}

}  // namespace

ServerNameReader::ServerNameReader() : state_(std::make_unique<State>()) {
  CHECK(state_->context != nullptr) << TakeOpensslError();
  SSL_CTX_set_tlsext_servername_callback(state_->context.get(), NoteServerName);
}

ServerNameReader::~ServerNameReader() = default;

Result<std::optional<std::string>> ServerNameReader::Read(std::string_view bytes) {
  std::optional<std::string> name;
  const SslPtr ssl(SSL_new(state_->context.get()));
  CHECK(ssl != nullptr) << TakeOpensslError();
  BioPtr input = ReadBio(bytes);
  BIO_set_mem_eof_return(input.get(), -1);  // more may come
  SSL_set_bio(ssl.get(), input.release(), BIO_new(BIO_s_null()));
  SSL_set_app_data(ssl.get(), &name);
  ERR_clear_error();
  const bool incomplete = SSL_get_error(ssl.get(), SSL_accept(ssl.get())) == SSL_ERROR_WANT_READ;
  const std::string error = TakeOpensslError();
  if (name || incomplete) return name;
  return Status(Code::kInvalidArgument, "tls: " + error);
}

}  // namespace kp::wire
