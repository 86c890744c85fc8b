#include "checker.h"

int main() {
  // A fast response must not end an isolation.
  checker.replay(R"(
      case on
      route T broker-a 1 broker-a2 1
      update broker-a 5 1 1
      update broker-a 5 0 1
      select T -)");
}
