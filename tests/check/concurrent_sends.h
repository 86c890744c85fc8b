// The input and output of a program for `sidestep check` whose producer has a blocking send.
#pragma once

#include <future>
#include <iostream>
#include <map>
#include <mutex>
#include <optional>
#include <sstream>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace sidestep::check_program {

struct Line {
  explicit Line(const std::string& text) { std::istringstream(text) >> topic >> body >> key; }

  std::string topic;
  std::string body;
  std::string key;  // empty if the message has none
};

/// The text of the error, or nothing if the send has succeeded.
using Error = std::optional<std::string>;

inline void print_result(const Line& line, const Error& error) {
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  std::cout << (error ? "error " + line.body + " " + *error : "ok " + line.body) + "\n"
            << std::flush;
}

/// Calls `Error send(const Line&)` for each line of the input, and prints the results. It uses 16
/// threads, as the programs for Java and Python do. Messages with the same key keep their order.
template <class Send>
void send_concurrently(Send send) {
  constexpr int kThreads = 16;
  std::mutex input_mutex;
  std::map<std::string, std::future<void>> latest;  // the end of the latest send of each key
  std::cin.tie(nullptr);  // a read must not flush the output while another thread writes it

  const auto work = [&] {
    while (true) {
      std::unique_lock lock(input_mutex);
      std::string text;
      if (!std::getline(std::cin, text)) return;
      const Line line(text);
      std::promise<void> ended;
      std::future<void> previous;
      if (!line.key.empty()) previous = std::exchange(latest[line.key], ended.get_future());
      lock.unlock();

      if (previous.valid()) previous.wait();
      print_result(line, send(line));
      ended.set_value();
    }
  };
  std::vector<std::thread> threads;
  for (int i = 0; i < kThreads; ++i) threads.emplace_back(work);
  for (std::thread& thread : threads) thread.join();
}

}  // namespace sidestep::check_program
