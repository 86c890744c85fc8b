#include "fixtures.h"

namespace sidestep::conform {

AdapterOptions misbehaving(const std::string& way) {
  AdapterOptions options;
  options.command = {TEST_PYTHON, "-B", TEST_ADAPTERS "/misbehave.py", way};
  options.limits.line = 1 << 20;
  return options;
}

}  // namespace sidestep::conform
