#include <cstdlib>
#include <iostream>

#include "checker.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (std::getenv("PRINT_SCRIPT")) std::cout << checker.to_script({data, size}) << std::flush;
  checker.check({data, size});
  return 0;
}
