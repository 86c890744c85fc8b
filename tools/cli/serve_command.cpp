// sidestep serve: runs the test cluster, for users without a RocketMQ cluster.
#include <CLI/CLI.hpp>
#include <chrono>
#include <iostream>
#include <memory>
#include <set>
#include <stdexcept>
#include <string>
#include <system_error>
#include <thread>

#include "sidestep/protocol/text.h"
#include "sidestep/support/json/printable.h"
#include "sidestep/validation.h"
#include "tools/cli/commands.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"
#include "tools/common/text_layout.h"
#include "tools/test_cluster/cluster.h"

namespace sidestep::cli {
namespace {

using test_cluster::Reaction;

struct ServeArguments {
  std::string topic;
  std::size_t brokers = 3;
  std::int32_t queues = 4;
  std::uint16_t port = 0;
  double rate = 0;
  core::Millis busy_after = test_cluster::kMaxQueueWait;
  std::vector<std::string> faults;
};

/// Accepts a topic that passes validation.
CLI::Validator topic() {
  return {[](std::string& text) {
            const auto problem = validate_topic(text);
            return problem ? "'" + text + "' is not a valid topic: it " + std::string(*problem)
                           : std::string();
          },
          "", "topic"};
}

std::unique_ptr<test_cluster::Cluster> start_cluster(const ServeArguments& arguments) {
  try {
    return std::make_unique<test_cluster::Cluster>(arguments.brokers, arguments.port);
  } catch (const std::system_error& error) {
    throw std::runtime_error("cannot listen on 127.0.0.1:" + std::to_string(arguments.port) + ": " +
                             error.code().message());
  }
}

Reaction stays_silent(const protocol::Command&) { return {.kind = Reaction::Kind::silence}; }

Reaction is_busy(const protocol::Command& request) {
  return test_cluster::is_send(request) ? test_cluster::busy() : Reaction{};
}

Reaction is_grey(const protocol::Command& request) {
  return test_cluster::is_send(request) ? stays_silent(request) : Reaction{};
}

/// `how` names a fault of spec/vocabulary.md.
void cause_fault(test_cluster::Broker& broker, const std::string& how) {
  if (how == "killed") return broker.stop();
  if (how == "silent") return broker.react(stays_silent);
  if (how == "busy") return broker.react(is_busy);
  if (how == "frozen") return broker.freeze(true);
  if (how == "grey") return broker.react(is_grey);
  const std::string slow = "slow:";
  if (!how.starts_with(slow))
    throw std::invalid_argument("the fault '" + how +
                                "' is not killed, silent, busy, frozen, grey or slow:MS");
  const auto delay = protocol::to_integer<std::int32_t>(how.substr(slow.size()));
  if (!delay || *delay < 1)
    throw std::invalid_argument("the fault 'slow' needs a delay: a whole number of ms, from 1");
  broker.slow_down(*delay);
}

/// `fault`: BROKER=FAULT, or BROKER=slow:MS.
void apply_fault(test_cluster::Cluster& servers, const std::string& fault) {
  const std::size_t separator = fault.find('=');
  if (separator == std::string::npos)
    throw std::invalid_argument("write BROKER=FAULT, such as b=frozen");
  const auto broker = static_cast<std::size_t>(fault[0] - 'a');
  if (separator != 1 || broker >= servers.size())
    throw std::invalid_argument("the brokers are a to " +
                                servers.broker(servers.size() - 1).name());
  cause_fault(servers.broker(broker), fault.substr(2));
}

void print_unreadable(const protocol::Error& error) {
  std::cerr << "cannot read a request: " << printable_line(protocol::describe(error)) << "\n";
}

int run_serve(const ServeArguments& arguments) {
  catch_interrupts(SecondInterrupt::is_ignored);
  const std::unique_ptr<test_cluster::Cluster> cluster = start_cluster(arguments);
  test_cluster::Cluster& servers = *cluster;
  servers.with([&](test_cluster::Cluster& s) {
    s.publish(arguments.topic, arguments.queues);
    s.name_server().on_unreadable(print_unreadable);
    for (std::size_t i = 0; i < s.size(); ++i) {
      s.broker(i).have_only(arguments.topic, arguments.queues);
      s.broker(i).on_unreadable(print_unreadable);
      s.broker(i).discard_messages(true);
      s.broker(i).limit(arguments.rate, arguments.busy_after);
    }
  });
  std::set<char> faulty;
  for (const std::string& fault : arguments.faults) {
    try {
      servers.with([&](test_cluster::Cluster& s) { apply_fault(s, fault); });
      if (!faulty.insert(fault[0]).second)
        throw std::invalid_argument("this broker already has a fault");
    } catch (const std::invalid_argument& error) {
      throw std::invalid_argument("--fault " + fault + ": " + error.what());
    }
  }
  std::cout << servers.name_servers() << "\n" << std::flush;
  while (!interrupted()) std::this_thread::sleep_for(kInterruptPoll);
  std::vector<std::vector<std::string>> rows{{"broker", "stored"}};
  servers.with([&](test_cluster::Cluster& s) {
    for (std::size_t i = 0; i < s.size(); ++i)
      rows.push_back({s.broker(i).name(), std::to_string(s.broker(i).count())});
  });
  std::cerr << common::table(rows, /*left=*/1);
  return kExitSuccess;
}

}  // namespace

void add_serve(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("serve", "Run local test servers, and print their address");
  const auto arguments = std::make_shared<ServeArguments>();
  command->add_option("--topic", arguments->topic, "the topic")
      ->required()
      ->check(topic())
      ->type_name("TOPIC");
  command
      ->add_option("--fault", arguments->faults,
                   "a fault, such as b=frozen or c=slow:600; repeatable")
      ->type_name("BROKER=FAULT");
  command->add_option("--brokers", arguments->brokers, "number of brokers, from 1 to 26")
      ->capture_default_str()
      ->check(within(1, 26, "a number of brokers"))
      ->type_name("N");
  command->add_option("--queues", arguments->queues, "queues of the topic on each broker")
      ->capture_default_str()
      ->check(within(1, 1024, "a number of queues"))
      ->type_name("N");
  command->add_option("--port", arguments->port, "port of the name server; 0: any free port")
      ->capture_default_str()
      ->check(within(0, 65535, "a port"))
      ->type_name("PORT");
  command
      ->add_option("--rate", arguments->rate,
                   "send requests per second that each broker accepts; 0: no limit")
      ->capture_default_str()
      ->check(rate())
      ->type_name("R");
  command
      ->add_option("--busy-after", arguments->busy_after,
                   "with --rate, respond \"busy\" to requests that have waited this long")
      ->capture_default_str()
      ->check(within(1, 3'600'000, "a number of ms"))
      ->type_name("MS");
  command->footer(
      R"(The servers listen on this machine only. They count messages but do not store them.
They speak the remoting protocol, and no gRPC.
The brokers are named a, b, c and so on. Ctrl-C stops them and prints their counts.

FAULT is one of:
  killed    the broker refuses connections
  silent    it reads requests but never responds
  busy      it rejects sends as busy
  frozen    it accepts connections, but processes nothing
  grey      it responds to everything except sends
  slow:MS   it confirms each message MS milliseconds late)");
  command->callback([arguments, &exit_code] { exit_code = run_serve(*arguments); });
}

}  // namespace sidestep::cli
