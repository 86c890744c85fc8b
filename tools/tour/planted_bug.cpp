// The third part of the tour: checks the selector of examples/testing, which has a bug if the
// environment variable INJECT_BUG is set. The exit code is 1 if it violates a guarantee.
#include <iostream>

#include "examples/testing/checker.h"

int main() try {
  checker.replay_corpus();
  std::cout << "The port keeps all guarantees.\n";
} catch (const sidestep::testing::Violation& violation) {
  std::cout << violation.what() << "\n";
  return 1;
}
