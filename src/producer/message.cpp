#include "producer/message.h"

#include <string_view>

#include "core/routes/utf16.h"

namespace sidestep::producer {

Selector by_key(std::string_view key) {
  return KeySelector{std::string(key), static_cast<std::int32_t>(core::java_hash(key))};
}

/// Same formula as Java's SelectMessageQueueByHash: Java producers choose the same queue for the
/// same key.
std::size_t KeySelector::operator()(std::span<const core::QueueName> queues) const {
  const auto remainder = std::int64_t{hash} % std::ssize(queues);
  return static_cast<std::size_t>(remainder < 0 ? -remainder : remainder);
}

}  // namespace sidestep::producer
