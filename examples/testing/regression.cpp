#include "checker.h"

int main() {
  checker.replay(R"(
      case on
      route T broker-a 1 broker-a2 1
      update broker-a 5 1 1
      update broker-a 5 0 1  # a fast response must not end the isolation
      select T -)");
}
