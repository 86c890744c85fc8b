// Changes JSON text so that it stays JSON. Most of libFuzzer's own changes already end in the
// parser.
#include <algorithm>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>

extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t most);

namespace {

constexpr std::string_view kValues[] = {
    "null", "true",  "false",  "[]",          "{}",
    "0.5",  R"("")", R"("a")", R"("\u0000")", R"("\ud835\udcb3")"};

/// One of kValues or, as often, a number next to a power of two.
std::string any_value(std::minstd_rand& random) {
  if (random() % 2 == 0) return std::string(kValues[random() % std::size(kValues)]);
  const std::string sign = random() % 8 == 0 ? "-" : "";
  const std::uint64_t power = std::uint64_t{1} << random() % 64;
  return sign + std::to_string(power - 1 + random() % 3);
}

}  // namespace

/// Every other change replaces the value of one member.
extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t most, unsigned seed) {
  std::minstd_rand random(seed);
  std::string text(data, data + size);
  const std::size_t name_end = text.find("\":", random() % (size + 1));
  const std::size_t end = text.find_first_of(",}[{", name_end);
  const bool is_simple = end != std::string::npos && (text[end] == ',' || text[end] == '}');
  if (!is_simple || random() % 2 == 0) return LLVMFuzzerMutate(data, size, most);
  text.replace(name_end + 2, end - name_end - 2, any_value(random));
  if (text.size() > most) return LLVMFuzzerMutate(data, size, most);
  std::ranges::copy(text, data);
  return text.size();
}
