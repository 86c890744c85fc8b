#include <rapidcheck.h>

#include "checker.h"

int main() {
  return !rc::check([](const std::vector<std::uint8_t>& bytes) { checker.check(bytes); });
}
