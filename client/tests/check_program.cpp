// The client as a program for `sidestep check`. It sends from several threads with the blocking
// call, or with the argument --async from one thread that does not wait for the results.
#include <cstdlib>
#include <iostream>

#include <sidestep/client/producer.h>

#include "tests/check/concurrent_sends.h"

using namespace sidestep::client;
namespace program = sidestep::check_program;

namespace {

Message message_of(const program::Line& line) {
  return {.topic = line.topic,
          .body = line.body,
          .tags = "TagA",
          .keys = {"order-1"},
          .properties = {{"colour", "blue"}}};
}

SendOptions options_for(const program::Line& line) {
  return {.selector = line.key.empty() ? Selector() : by_key(line.key)};
}

program::Error error_of(const SendResult& result) {
  return result.error ? program::Error(result.error->text) : std::nullopt;
}

}  // namespace

int main(int argc, char**) {
  Producer producer({.name_servers = std::getenv("NAMESRV_ADDR")});
  producer.start();
  if (argc > 1) {
    for (std::string text; std::getline(std::cin, text);) {
      const program::Line line(text);
      producer.async_send(message_of(line), options_for(line),
                          [line](boost::system::error_code, const SendResult& result) {
                            program::print_result(line, error_of(result));
                          });
    }
  } else {
    program::send_concurrently([&](const program::Line& line) {
      return error_of(producer.send(message_of(line), options_for(line)));
    });
  }
}
