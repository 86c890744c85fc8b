// sidestep_interop: sends messages to real servers and records the result of each send.
#include <CLI/CLI.hpp>
#include <iostream>
#include <map>

#include "client/cli/access_options.h"
#include "client/tests/real_servers/kinds.h"

namespace sidestep::interop {

/// `proxy`: the type of the topic behind a proxy; empty without a proxy.
void send_kinds(client::Settings settings, const std::string& topic, const std::string& proxy,
                bool has_old_brokers, ResultLog& log) {
  Sender sender(std::move(settings), topic, log);
  if (proxy.empty()) {
    send_each_way(sender);
    send_each_content(sender, has_old_brokers);
    send_with_linger(sender);
  } else {
    send_through_proxy(sender, proxy == "FIFO");
  }
  sender.producer().shutdown();
  log.end(sender.sent());
}

const std::map<std::string, void (*)(Sender&)> kLoads{{"steady", send_steadily},
                                                      {"quick", send_quickly},
                                                      {"keys", send_with_keys},
                                                      {"burst", send_burst},
                                                      {"batches", send_burst_of_batches}};

void send_load(client::Settings settings, const std::string& topic, const std::string& load,
               ResultLog& log) {
  if (load == "keys") settings.linger = 5ms;
  Sender sender(std::move(settings), topic, log);
  kLoads.at(load)(sender);
  sender.producer().shutdown();
  log.end(sender.sent());
}

}  // namespace sidestep::interop

int main(int argc, char** argv) {
  CLI::App app(
      "Sends messages to real servers and writes each message and its result as a line of JSON.");
  std::string name_server, topic, file, proxy;
  app.add_option("--name-server", name_server, "host:port; separate several by ;")->required();
  app.add_option("--topic", topic)->required();
  app.add_option("--record", file, "the output file")->required();
  app.add_option("--proxy", proxy, "the name server is a proxy, and the topic has this type")
      ->check(CLI::IsMember({"NORMAL", "FIFO"}));
  bool has_old_brokers = false;
  app.add_flag("--old-brokers", has_old_brokers, "the brokers are older than 5.0");
  std::string load;
  app.add_option("--load", load, "send only this load")
      ->check(CLI::IsMember(sidestep::interop::kLoads));
  sidestep::cli::AccessArguments access;
  sidestep::cli::add_access_options(app, access);
  CLI11_PARSE(app, argc, argv);
  try {
    sidestep::interop::ResultLog log(file);
    sidestep::client::Settings settings{.name_servers = name_server, .group = "interop"};
    access.apply(settings);
    if (!load.empty())
      sidestep::interop::send_load(std::move(settings), topic, load, log);
    else
      sidestep::interop::send_kinds(std::move(settings), topic, proxy, has_old_brokers, log);
  } catch (const std::exception& error) {
    std::cerr << "sidestep_interop: " << error.what() << '\n';
    return 1;
  }
  return 0;
}
