// Sends ten messages to a topic.
#include <sidestep/client/producer.h>

#include <iostream>
#include <string>

int send_messages(const std::string& name_servers, const std::string& topic) {
  sidestep::client::Producer producer({.name_servers = name_servers, .group = "example"});
  producer.start();
  for (int i = 0; i < 10; ++i) {
    const auto result =
        producer.send({.topic = topic, .body = "hello " + std::to_string(i), .tags = "greeting"});
    if (result.error) {
      std::cerr << result.error->kind << ": " << result.error->text << "\n";
      return 1;
    }
    std::cout << result.queue.broker_name << "/" << result.queue.queue_id << " after "
              << result.attempts.size() << " attempt(s)\n";
  }
  return 0;
}

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: send NAME_SERVER TOPIC\n";
    return 2;
  }
  try {
    return send_messages(argv[1], argv[2]);
  } catch (const sidestep::client::SettingsError& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
}
