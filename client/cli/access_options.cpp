#include "client/cli/access_options.h"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cstdlib>
#include <fstream>
#include <stdexcept>

#include "sidestep/support/text.h"
#include "tools/cli/options.h"

namespace sidestep::cli {
namespace {

std::string from_environment(const char* name) {
  const char* value = std::getenv(name);
  return value ? value : "";
}

/// Null if the name is unknown.
std::string* member_named(const std::string& name, client::Credentials& credentials) {
  if (name == "accessKey") return &credentials.access_key;
  if (name == "secretKey") return &credentials.secret_key;
  if (name == "securityToken") return &credentials.security_token;
  return nullptr;
}

/// Reads lines such as `accessKey: me`, as in the file conf/tools.yml of RocketMQ's tools. Errors
/// never quote a line: it may be a key.
client::Credentials from_file(const std::string& path) {
  std::ifstream file(path);
  if (!file) throw std::runtime_error("--credentials: " + path + " cannot be read");
  client::Credentials found;
  int number = 0;
  for (std::string line; std::getline(file, line);) {
    ++number;
    line = boost::algorithm::trim_copy(std::string(support::without_byte_order_mark(line)));
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t colon = std::min(line.find(':'), line.size());
    const std::string name = line.substr(0, colon);
    std::string* const member = member_named(name, found);
    if (!member || colon == line.size())
      throw std::runtime_error(
          "--credentials: " + path + ", line " + std::to_string(number) +
          ": expected accessKey, secretKey or securityToken, a colon and the value, in UTF-8");
    *member = boost::algorithm::trim_copy_if(line.substr(colon + 1),
                                             boost::algorithm::is_any_of(" \t\"'"));
  }
  return found;
}

}  // namespace

void AccessArguments::apply(client::Settings& settings) const {
  const client::Credentials named{.access_key = from_environment("SIDESTEP_ACCESS_KEY"),
                                  .secret_key = from_environment("SIDESTEP_SECRET_KEY"),
                                  .security_token = from_environment("SIDESTEP_SECURITY_TOKEN")};
  if (!credentials.empty())
    settings.credentials = from_file(credentials);
  else if (!named.access_key.empty() || !named.secret_key.empty())
    settings.credentials = named;
  for (const std::string& mapping : broker_addresses) {
    const std::size_t equals = mapping.find('=');
    if (equals == std::string::npos)
      throw std::runtime_error("--broker-address: expected FROM=TO, not " + mapping);
    settings.broker_addresses[mapping.substr(0, equals)] = mapping.substr(equals + 1);
  }
  if (!encrypted) return;
  settings.tls = tls;
  settings.tls->verify = !insecure;
  settings.tls->key_password = from_environment("SIDESTEP_KEY_PASSWORD");
}

void add_access_options(CLI::App& command, AccessArguments& arguments) {
  command
      .add_option("--credentials", arguments.credentials,
                  "a file with the lines accessKey: … and secretKey: …")
      ->check(not_empty())
      ->type_name("FILE");
  add_repeated(command, "--broker-address", arguments.broker_addresses,
               "connect to TO instead of FROM; each is host or host:port")
      ->type_name("FROM=TO");
  const auto tls = command.add_flag("--tls", arguments.encrypted, "encrypt all connections");
  const auto file = [&](const char* name, std::string& value, const char* description) {
    return command.add_option(name, value, description)
        ->check(not_empty())
        ->needs(tls)
        ->type_name("FILE");
  };
  const auto authorities =
      file("--ca", arguments.tls.ca_file, "trust the CAs in this PEM file instead of the defaults");
  command
      .add_option("--server-name", arguments.tls.server_name,
                  "the name in the servers' certificates, if it is not the host's name")
      ->check(not_empty())
      ->needs(tls)
      ->type_name("NAME");
  command
      .add_flag_callback(
          "--any-server-name", [&arguments] { arguments.tls.verify_name = false; },
          "accept any certificate that a CA of --ca has signed, whatever its name")
      ->needs(authorities);
  const auto certificate = file("--certificate", arguments.tls.certificate_file,
                                "the client certificate, if the servers require one");
  const auto key =
      file("--key", arguments.tls.key_file, "the private key of the client certificate");
  key->needs(certificate);
  certificate->needs(key);
  command.add_flag("--insecure", arguments.insecure, "accept any certificate")->needs(tls);
}

}  // namespace sidestep::cli
