// What the clients in C++ share: their arguments, and the line of JSON that they print.
#pragma once

#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <fstream>
#include <iostream>
#include <string>
#include <vector>

namespace sidestep::bench {

struct Section {
  std::string name_servers, topic, kind;
  std::size_t body = 0, warm_up = 0, count = 0;
  std::ptrdiff_t window = 0;
};

/// User and system time of this process.
inline double cpu_seconds() {
  const auto seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

inline std::int64_t peak_kib() {
  std::ifstream status("/proc/self/status");
  for (std::string word; status >> word;) {
    std::int64_t kib = 0;
    if (word == "VmHWM:" && status >> kib) return kib;
  }
  return 0;
}

/// `Client` has send_async(count), which waits for all results, send_sync(), and take_failed(),
/// which counts from its last call on.
template <class Client>
void measure(const Section& section) {
  using Clock = std::chrono::steady_clock;
  Client client(section);
  std::vector<double> micros;
  const auto send = [&](std::size_t count) {
    if (section.kind != "sync") return client.send_async(count);
    micros.clear();
    for (std::size_t i = 0; i < count; ++i) {
      const auto begin = Clock::now();
      client.send_sync();
      micros.push_back(std::chrono::duration<double, std::micro>(Clock::now() - begin).count());
    }
  };
  send(section.warm_up);
  client.take_failed();
  const auto begin = Clock::now();
  const double cpu = cpu_seconds();
  send(section.count);
  const double used = cpu_seconds() - cpu;
  const double elapsed = std::chrono::duration<double>(Clock::now() - begin).count();
  std::ranges::sort(micros);
  const auto percentile = [&micros](std::size_t percent) {
    return micros.empty() ? 0 : micros[(micros.size() * percent + 99) / 100 - 1];
  };
  std::cout << "{\"sent\": " << section.count << ", \"failed\": " << client.take_failed()
            << ", \"seconds\": " << elapsed << ", \"cpu_seconds\": " << used
            << ", \"p50_us\": " << percentile(50) << ", \"p99_us\": " << percentile(99)
            << ", \"peak_kib\": " << peak_kib() << "}\n";
}

template <class Client>
int run_client(int argc, char** argv) {
  CLI::App app("Sends messages and prints what they cost, as one line of JSON.");
  Section section;
  app.add_option("NAME_SERVER", section.name_servers, "host:port")->required();
  app.add_option("TOPIC", section.topic)->required();
  app.add_option(
         "KIND", section.kind,
         "async, batches (async with automatic batches), or sync (one message after the other)")
      ->required()
      ->check(CLI::IsMember({"async", "batches", "sync"}));
  app.add_option("BODY", section.body, "size of each body in bytes")
      ->required()
      ->check(CLI::PositiveNumber);
  app.add_option("WARM_UP", section.warm_up, "number of messages to send before the measurement")
      ->required()
      ->check(CLI::PositiveNumber);
  app.add_option("COUNT", section.count, "number of messages to measure")
      ->required()
      ->check(CLI::PositiveNumber);
  app.add_option("WINDOW", section.window, "largest number of async sends in flight")
      ->required()
      ->check(CLI::PositiveNumber);
  CLI11_PARSE(app, argc, argv);
  try {
    measure<Client>(section);
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
  return 0;
}

}  // namespace sidestep::bench
