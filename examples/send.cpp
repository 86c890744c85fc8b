// Sends ten messages to a topic.
#include <sidestep/producer/producer.h>

#include <iostream>

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: send NAME_SERVER TOPIC\n";
    return 2;
  }
  sidestep::producer::Settings settings;
  settings.name_servers = argv[1];
  settings.group = "example";
  sidestep::producer::Producer producer(settings);
  try {
    producer.start();
  } catch (const sidestep::producer::SettingsError& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
  for (int i = 0; i < 10; ++i) {
    const auto result =
        producer.send({.topic = argv[2], .body = "hello " + std::to_string(i), .tags = "greeting"});
    if (result.error) {
      std::cerr << result.error->kind << ": " << result.error->text << "\n";
      return 1;
    }
    std::cout << result.queue.broker_name << "/" << result.queue.queue_id << " after "
              << result.attempts.size() << " attempt(s)\n";
  }
}
