// The statements about the classic algorithm hold at each step of every history. Injected bug n
// makes statement n false.
#include "fuzz/support/harness.h"
#include "proptests/classic_statements.h"

using namespace sidestep;
using namespace sidestep::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  std::vector<proptests::FourBytes> bytes;
  for (InputReader reader(data, size); !reader.ended();) {
    const InputRecord record = reader.next();
    bytes.push_back({record.kind, record.target, record.x, record.y});
  }
  proptests::run_classic(bytes, [](proptests::Classic state, proptests::ClassicCall call) {
    for (const auto& [name, holds, false_with] : proptests::statements::kAll) {
      const bool is_injected = injected == static_cast<int>(false_with);
      state.bug = is_injected ? false_with : proptests::ClassicBug::none;
      if (holds(state, call) == false)
        throw PropertyViolation(std::string(name) + " is false with " + state.to_text());
    }
  });
  return 0;
}
