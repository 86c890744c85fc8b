// Replaces grpc.cpp in a build without nghttp2 and protozero.
#include "tools/check/servers/protocol.h"

namespace sidestep::check {
namespace {

class MissingGrpc final : public Protocol {
 public:
  void receive(std::string_view bytes) override {
    // Other bytes that begin like the preface must not end the check.
    if (!bytes.starts_with("PRI * HTTP/2")) throw std::runtime_error("not HTTP/2");
    throw UnsupportedProtocol(
        "the program uses gRPC, but this build of sidestep has no gRPC servers. Run ./dev build, "
        "or install nghttp2 and protozero and configure with -DSIDESTEP_GRPC=ON");
  }
};

}  // namespace

std::unique_ptr<Protocol> make_grpc(Link&, const ServerContext&) {
  return std::make_unique<MissingGrpc>();
}

}  // namespace sidestep::check
