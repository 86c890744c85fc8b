// sidestep-client: sends messages to RocketMQ servers.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <fstream>
#include <future>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <thread>

#include "client/cli/access_options.h"
#include "client/cli/send_tally.h"
#include "sidestep/client/producer.h"
#include "sidestep/core/strict/fault_table.h"
#include "sidestep/support/json/printable.h"
#include "tools/cli/commands.h"
#include "tools/cli/help_formatter.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"
#include "tools/common/files.h"

namespace sidestep::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr std::size_t kMaxBodySize = 64 * common::kMebibyte;  ///< larger than any server takes
constexpr std::chrono::seconds kInterruptGrace{3};

struct SendArguments {
  client::Settings settings;
  AccessArguments access;
  std::optional<Duration> timeout;
  client::Message message;
  std::size_t count = 1;
  double rate = 0;
  std::size_t size = 0;
  bool async = false, oneway = false;
  std::string results;

  /// Nobody confirms that a oneway message is stored.
  const char* success_name() const { return oneway ? "handed over" : "stored"; }
};

/// Counts the results of the sends, and writes them to the file of --results, if there is one.
class SendResults {
 public:
  explicit SendResults(const std::string& path) : path_(path) {
    if (!path.empty()) file_.open(path);
    flush();
  }
  void add(const client::SendResult& result) {
    tally.add(result);
    const std::lock_guard lock(mutex_);
    if (!file_.is_open()) return;
    const Time began = steady_clock::now() - result.duration;
    file_ << client::in_ms(began.time_since_epoch()) << ' ' << result.duration.count() << ' ';
    if (result.error)
      file_ << "error " << result.error->kind << '\n';
    else
      file_ << "ok " << printable_line(result.queue.broker_name) << '/' << result.queue.queue_id
            << '\n';
  }
  void flush() {
    if (!file_.flush()) throw std::runtime_error(path_ + ": cannot be written");
  }

  SendTally tally;

 private:
  std::string path_;
  std::mutex mutex_;
  std::ofstream file_;
};

/// Waits until message `i` is due. False: interrupted.
bool wait_until_due(const SendArguments& arguments, steady_clock::time_point begin, std::size_t i) {
  if (arguments.rate > 0) {
    const auto due =
        begin + std::chrono::duration_cast<steady_clock::duration>(
                    std::chrono::duration<double>(static_cast<double>(i) / arguments.rate));
    while (steady_clock::now() < due && !interrupted())
      std::this_thread::sleep_for(
          std::min<steady_clock::duration>(due - steady_clock::now(), kInterruptPoll));
  }
  return !interrupted();
}

/// After Ctrl-C, sends in progress have kInterruptGrace to end, whatever their timeout is. Then the
/// producer shuts down and ends them.
void shut_down_after_interrupt(std::future<void> all_have_ended, client::Producer& producer) {
  const auto end_within = [&all_have_ended](milliseconds time) {
    return all_have_ended.wait_for(time) == std::future_status::ready;
  };
  while (!interrupted())
    if (end_within(kInterruptPoll)) return;
  if (!end_within(kInterruptGrace)) producer.shutdown(Duration::zero());
}

void send_one_by_one(client::Producer& producer, const SendArguments& arguments,
                     SendResults& results) {
  Progress progress;
  const auto begin = steady_clock::now();
  for (std::size_t i = 0; i < arguments.count && wait_until_due(arguments, begin, i); ++i) {
    results.add(arguments.oneway ? producer.send_oneway(arguments.message)
                                 : producer.send(arguments.message));
    progress.print([&] { return results.tally.line(arguments.success_name()); });
  }
}

void send_async(client::Producer& producer, const SendArguments& arguments, SendResults& results) {
  Progress progress;
  const auto begin = steady_clock::now();
  for (std::size_t i = 0; i < arguments.count && wait_until_due(arguments, begin, i); ++i) {
    producer.async_send(arguments.message,
                        [&results](boost::system::error_code, const client::SendResult& result) {
                          results.add(result);
                        });
    progress.print([&] { return results.tally.line(arguments.success_name()); });
  }
  std::ignore = producer.flush(client::kMaxDuration);
}

int run_send(SendArguments& arguments) {
  arguments.access.apply(arguments.settings);
  if (arguments.timeout)
    arguments.settings.timeout = arguments.settings.async_timeout = *arguments.timeout;
  arguments.settings.block_when_full = true;
  // The producer is destroyed first, because its callbacks use the results.
  std::optional<SendResults> opened;
  client::Producer producer(arguments.settings);
  producer.start();
  // Only now, so that invalid settings leave no file.
  SendResults& results = opened.emplace(arguments.results);
  if (arguments.size > 0) arguments.message.body.assign(arguments.size, 'x');
  catch_interrupts();
  // if the results go to a pipe that closes, flush() reports it after the summary
  std::signal(SIGPIPE, SIG_IGN);
  {
    // Not std::jthread, which libc++ has only since version 20.
    std::future<void> interrupt_watcher;
    std::promise<void> all_have_ended;  // its destructor tells the watcher
    interrupt_watcher = std::async(std::launch::async, shut_down_after_interrupt,
                                   all_have_ended.get_future(), std::ref(producer));
    if (arguments.async)
      send_async(producer, arguments, results);
    else
      send_one_by_one(producer, arguments, results);
  }
  producer.shutdown();
  std::cout << results.tally.report(arguments.success_name());
  if (interrupted())
    std::cout << "interrupted: " << arguments.count - results.tally.ended() << " not sent\n";
  results.flush();
  return results.tally.stored() == arguments.count ? kExitSuccess : kExitFailure;
}

/// The text of the error, with the name that the user has typed instead of the setting's name.
std::string in_terms_of_options(const client::SettingsError& error, const AccessArguments& access) {
  const bool has_file = !access.credentials.empty();
  const std::map<std::string, std::string> options{
      {"broker_addresses", "--broker-address"},
      {"credentials.access_key", has_file ? "--credentials: accessKey" : "SIDESTEP_ACCESS_KEY"},
      {"credentials.secret_key", has_file ? "--credentials: secretKey" : "SIDESTEP_SECRET_KEY"},
      {"credentials.security_token",
       has_file ? "--credentials: securityToken" : "SIDESTEP_SECURITY_TOKEN"},
      {"group", "--group"},
      {"name_servers", "--name-server"},
      {"name_space", "--namespace"},
      {"tls", "--tls"},
      {"tls.ca_file", "--ca"},
      {"tls.certificate_file", "--certificate"},
      {"tls.key_file", "--key"}};
  std::string text = error.what();
  if (options.contains(error.part)) text.replace(0, error.part.size(), options.at(error.part));
  return text;
}

/// An option in ms. `value` is a Duration, or an optional one.
CLI::Option* add_duration(CLI::App& command, const char* name, auto& value,
                          const char* description) {
  const auto set = [&value](std::int64_t ms) { value = milliseconds(ms); };
  return command.add_option_function<std::int64_t>(name, set, description)->type_name("MS");
}

void add_options(CLI::App& command, SendArguments& arguments) {
  // Otherwise --tls=false would satisfy the options that need --tls.
  command.option_defaults()->disable_flag_override();
  arguments.message.body = "hello";
  command
      .add_option("--name-server", arguments.settings.name_servers,
                  "host:port; separate several with ; or ,")
      ->envname("NAMESRV_ADDR")
      ->required()
      ->type_name("LIST");
  command.add_option("--topic", arguments.message.topic, "the topic")
      ->required()
      ->type_name("TOPIC");
  command.add_option("--count", arguments.count, "number of messages")
      ->capture_default_str()
      ->check(within<std::size_t>(1, 1'000'000'000'000, "a number of messages"))
      ->type_name("N");
  command.add_option("--rate", arguments.rate, "messages per second; 0: as fast as possible")
      ->capture_default_str()
      ->check(rate())
      ->type_name("R");
  const auto body = command.add_option("--body", arguments.message.body, "the body")
                        ->capture_default_str()
                        ->type_name("TEXT");
  command.add_option("--size", arguments.size, "send a body of this many bytes instead")
      ->check(within<std::size_t>(1, kMaxBodySize, "a number of bytes"))
      ->excludes(body)
      ->type_name("BYTES");
  command.add_option("--tags", arguments.message.tags, "the message's tag")->type_name("WORD");
  command.add_option("--group", arguments.settings.group, "the producer group")
      ->capture_default_str()
      ->type_name("NAME");
  command
      .add_option("--namespace", arguments.settings.name_space, "the namespace of topic and group")
      ->type_name("NAME");
  add_duration(command, "--timeout", arguments.timeout, "time limit of a send")
      ->check(time_limit())
      ->default_str("3000, or 30000 with --async");
  const auto async = command.add_flag("--async", arguments.async,
                                      "do not wait for a response before the next send");
  add_duration(command, "--linger", arguments.settings.linger,
               "collect async messages for this long and send them as one batch")
      ->check(within<std::int64_t>(0, client::kMaxLinger.count(), "a number of ms"))
      ->needs(async);
  command.add_flag("--oneway", arguments.oneway, "do not request a response")->excludes(async);
  add_duration(command, "--tolerance", arguments.settings.tolerance,
               "isolate brokers slower than twice the best latency plus this")
      ->check(within<std::int64_t>(1, core::strict::kMaxCost, "a number of ms"))
      ->default_str(std::to_string(core::strict::kDefaultTolerance));
  add_file(command, "--results", arguments.results, "write a line for each send");
  add_access_options(command, arguments.access);
  command.footer(
      R"(Without --credentials, the keys are read from the variables SIDESTEP_ACCESS_KEY,
SIDESTEP_SECRET_KEY and SIDESTEP_SECURITY_TOKEN. SIDESTEP_KEY_PASSWORD is the password for --key.
The summary is also printed after Ctrl-C. Each line of --results contains the start time on the
monotonic clock and the duration, both in ms, followed by "ok QUEUE" or "error KIND".

Exit code: 0 all messages were stored, or with --oneway, written; 1 the run was interrupted or a
send failed, as with an invalid message or no reachable server; 2 the command itself failed, as
with an invalid option or an unwritable file.)");
}

int run(int argc, char** argv) {
  CLI::App app{"Sends messages with the full client, and shows which brokers stored them.",
               "sidestep-client"};
  app.formatter(std::make_shared<HelpFormatter>());
  app.set_version_flag("--version", "sidestep-client " PROJECT_VERSION);
  SendArguments arguments;
  add_options(app, arguments);
  try {
    app.parse(argc, argv);
    return run_send(arguments);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kExitSuccess : kExitCouldNotRun;
  } catch (const client::SettingsError& error) {
    std::cerr << "sidestep-client: " << in_terms_of_options(error, arguments.access) << "\n";
  } catch (const std::exception& error) {
    std::cerr << "sidestep-client: " << error.what() << "\n";
  }
  return kExitCouldNotRun;
}

}  // namespace
}  // namespace sidestep::cli

int main(int argc, char** argv) {
  using namespace sidestep::cli;
  PrintableStream out(std::cout), err(std::cerr);
  const int exit_code = run(argc, argv);
  if (out.finish()) return exit_code;
  std::cerr << "sidestep-client: standard output cannot be written\n";
  return kExitCouldNotRun;
}
