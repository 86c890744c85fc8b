// Changes an input step by step. libFuzzer's own changes seldom keep the records of four bytes in
// their places.
#include <algorithm>
#include <random>
#include <string>

#include "sidestep/support/input_reader.h"

extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t most);

extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t most, unsigned seed) {
  constexpr std::size_t kRecord = sizeof(sidestep::support::InputRecord);
  std::mt19937 random(seed);
  const auto random_bytes = [&](std::size_t count) {
    std::string bytes(count, 0);
    for (char& byte : bytes) byte = static_cast<char>(random());
    return bytes;
  };
  std::string input(data, data + size);
  const std::size_t place = random() % (size / kRecord + 1) * kRecord;
  switch (random() % 8) {
    // A wrong number reaches no new code, so coverage does not lead to it. New scenarios do.
    case 0:
    case 1: input = random_bytes(most); break;
    case 2: input.insert(place, random_bytes(kRecord)); break;
    case 3: input.erase(place, kRecord); break;
    case 4:  // a counter overflows only after many equal steps
      for (auto left = random() % 10; left > 0; --left)
        input.insert(place, input.substr(place, kRecord));
      break;
    default: return LLVMFuzzerMutate(data, size, most);
  }
  input.resize(std::min(input.size(), most));
  std::ranges::copy(input, data);
  return input.size();
}
