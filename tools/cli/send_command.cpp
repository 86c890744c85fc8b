// sidestep send: sends messages to RocketMQ servers.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
#include <stdexcept>
#include <stop_token>
#include <thread>

#include "cli/access_options.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "cli/send_tally.h"
#include "cli/terminal.h"
#include "producer/producer.h"

namespace sidestep::cli {
namespace {

using std::chrono::steady_clock;

constexpr std::size_t kMaxBodySize = 67108864;  ///< larger than any server takes

struct SendArguments {
  producer::Settings settings;
  AccessArguments access;
  core::LatencyTable latency_table;
  producer::Message message;
  std::size_t count = 1;
  double rate = 0;
  std::size_t size = 0;
  bool async = false, oneway = false;
};

/// Waits until message `i` is due. False: interrupted.
bool wait_until_due(const SendArguments& arguments, steady_clock::time_point begin, std::size_t i) {
  if (arguments.rate > 0) {
    const auto due =
        begin + std::chrono::duration_cast<steady_clock::duration>(
                    std::chrono::duration<double>(static_cast<double>(i) / arguments.rate));
    while (steady_clock::now() < due && !interrupted())
      std::this_thread::sleep_for(std::min<steady_clock::duration>(due - steady_clock::now(),
                                                                   std::chrono::milliseconds(50)));
  }
  return !interrupted();
}

/// After Ctrl-C, sends in progress have 3 s to end, whatever their timeout is. Then the producer
/// shuts down and ends them.
void shut_down_after_interrupt(const std::stop_token& all_have_ended,
                               producer::Producer& producer) {
  const auto wait_until = [&all_have_ended](auto condition) {
    while (!all_have_ended.stop_requested() && !condition())
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
  };
  wait_until(interrupted);
  const auto begin = steady_clock::now();
  wait_until([begin] { return steady_clock::now() - begin > std::chrono::seconds(3); });
  if (!all_have_ended.stop_requested()) producer.shutdown(0);
}

void send_one_by_one(producer::Producer& producer, const SendArguments& arguments,
                     SendTally& tally) {
  Progress progress;
  const auto begin = steady_clock::now();
  for (std::size_t i = 0; i < arguments.count && wait_until_due(arguments, begin, i); ++i) {
    tally.add(arguments.oneway ? producer.send_oneway(arguments.message)
                               : producer.send(arguments.message));
    progress.print([&tally] { return tally.line(); });
  }
}

void send_async(producer::Producer& producer, const SendArguments& arguments, SendTally& tally) {
  Progress progress;
  const auto begin = steady_clock::now();
  for (std::size_t i = 0; i < arguments.count && wait_until_due(arguments, begin, i); ++i) {
    producer.async_send(arguments.message, {},
                        [&tally](const producer::SendResult& result) { tally.add(result); });
    progress.print([&tally] { return tally.line(); });
  }
  producer.flush(producer::kLongest);
}

int run_send(SendArguments& arguments) {
  arguments.access.apply(arguments.settings);
  if (!arguments.latency_table.latency.empty()) {
    if (core::find_rule(arguments.settings.rule)->strict() || !arguments.settings.latency_switch)
      throw std::runtime_error(
          "--latency-max: the tables need a Java release with the latency switch on; add, for "
          "example, --rule 5.5.0");
    arguments.settings.latency_table = arguments.latency_table;
  }
  arguments.settings.timeout =
      arguments.settings.async_timeout.value_or(arguments.settings.timeout);
  arguments.settings.wait_for_room = true;

  catch_interrupts();
  SendTally tally;
  {
    producer::Producer producer(arguments.settings);
    producer.start();
    const std::jthread interrupt_watcher(
        [&producer](const std::stop_token& stop) { shut_down_after_interrupt(stop, producer); });
    arguments.async ? send_async(producer, arguments, tally)
                    : send_one_by_one(producer, arguments, tally);
  }
  std::cout << tally.report(arguments.oneway ? "handed over" : "stored");
  if (interrupted())
    std::cout << "interrupted: " << arguments.count - tally.ended() << " not sent\n";
  return tally.stored() == arguments.count ? kExitSuccess : kExitFailure;
}

}  // namespace

void add_send(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("send", "Send messages, and show which brokers stored them");
  const auto arguments = std::make_shared<SendArguments>();
  arguments->message.body = "hello";
  command
      ->add_option("--name-server", arguments->settings.name_servers,
                   "host:port; separate several with ; or ,")
      ->required()
      ->type_name("LIST");
  command->add_option("--topic", arguments->message.topic, "the topic")
      ->required()
      ->type_name("TOPIC");
  command->add_option("--count", arguments->count, "number of messages")
      ->capture_default_str()
      ->check(within<std::size_t>(1, 1'000'000'000'000, "a number of messages"))
      ->type_name("N");
  command->add_option("--rate", arguments->rate, "messages per second; 0: as fast as possible")
      ->capture_default_str()
      ->check(rate())
      ->type_name("R");
  const auto body = command->add_option("--body", arguments->message.body, "the body")
                        ->capture_default_str()
                        ->type_name("TEXT");
  command->add_option("--size", arguments->size, "send a body of this many bytes instead")
      ->check(within<std::size_t>(1, kMaxBodySize, "a number of bytes"))
      ->excludes(body)
      ->type_name("BYTES");
  command->add_option("--tags", arguments->message.tags, "the message's tag")->type_name("WORD");
  command->add_option("--group", arguments->settings.group, "the producer group")
      ->capture_default_str()
      ->type_name("NAME");
  command
      ->add_option("--namespace", arguments->settings.name_space,
                   "the namespace of topic and group")
      ->type_name("NAME");
  command
      ->add_option("--timeout", arguments->settings.async_timeout,
                   "time limit of a send, in ms: 3000, or 30000 with --async and strict")
      ->type_name("MS");
  const auto async = command->add_flag("--async", arguments->async,
                                       "do not wait for an answer before the next send");
  command
      ->add_option("--linger", arguments->settings.linger,
                   "collect async messages for so many ms, and send them as one batch")
      ->needs(async)
      ->type_name("MS");
  command->add_flag("--oneway", arguments->oneway, "request no answer")->excludes(async);
  add_rule(*command, arguments->settings);
  command
      ->add_option("--tolerance", arguments->settings.tolerance,
                   "strict isolates a broker beyond twice the best latency plus this time")
      ->default_str(std::to_string(core::kDefaultTolerance))
      ->type_name("MS");
  const auto add_table = [command](const char* name, std::vector<std::int64_t>& table,
                                   const char* description) {
    return command->add_option(name, table, description)->delimiter(',')->type_name("MS,MS");
  };
  const auto latency = add_table("--latency-max", arguments->latency_table.latency,
                                 "Java's table latencyMax: ascending latencies");
  const auto isolation =
      add_table("--not-available-duration", arguments->latency_table.isolation,
                "Java's table notAvailableDuration: the isolation for each latency");
  latency->needs(isolation);
  isolation->needs(latency);
  command->add_flag("--detector", arguments->settings.detector,
                    "Java's startDetectorEnable, from 5.1.4 on");
  add_access_options(*command, arguments->access);
  command->footer(
      R"(Without --credentials, the keys are read from the variables SIDESTEP_ACCESS_KEY,
SIDESTEP_SECRET_KEY and SIDESTEP_SECURITY_TOKEN. SIDESTEP_KEY_PASSWORD has the password of --key.
After Ctrl-C the summary is still printed.

Exit code: 0 all messages were stored; 1 some were not; 2 nothing could be sent.)");
  command->callback([arguments, &exit_code] { exit_code = run_send(*arguments); });
}

}  // namespace sidestep::cli
