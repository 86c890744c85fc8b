#include "sidestep/protocol/message_id.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <chrono>

#include "sidestep/protocol/failure.h"

namespace sidestep::protocol {
namespace {

constexpr std::size_t kShortIdDigits = 32;  ///< with an IPv4 address
constexpr std::size_t kLongIdDigits = 56;   ///< with an IPv6 address

/// Writes two digits for each byte of the number, and returns their end.
char* write_hex(auto number, char* out) { return boost::algorithm::hex(&number, &number + 1, out); }

/// Milliseconds since the month began (UTC): at most 31 days, which fit into 32 bits.
std::uint32_t since_month_began(std::int64_t now) {
  using namespace std::chrono;
  const sys_time<milliseconds> moment{milliseconds{now}};
  const year_month_day day{floor<days>(moment)};
  return static_cast<std::uint32_t>((moment - sys_days{day.year() / day.month() / 1}).count());
}

std::string id(const ClientOrigin& origin, std::int64_t now, std::uint16_t counter) {
  const std::size_t size = origin.address.size();
  if (size != 4 && size != 16)
    fail(ErrorKind::out_of_range, "address", "has " + std::to_string(size) + " bytes, not 4 or 16");
  if (now < 0) fail(ErrorKind::out_of_range, "now", std::to_string(now) + " is before 1970");
  std::array<char, kLongIdDigits> digits{};
  char* end = boost::algorithm::hex(origin.address, digits.data());
  end = write_hex(static_cast<std::uint16_t>(origin.pid), end);
  end = write_hex(origin.instance, end);
  end = write_hex(since_month_began(now), end);
  end = write_hex(counter, end);
  return {digits.data(), end};
}

}  // namespace

Result<std::string> message_id(const ClientOrigin& origin, std::int64_t now,
                               std::uint16_t counter) {
  return catch_as_result([&] { return id(origin, now, counter); });
}

bool is_message_id(std::string_view text) {
  if (text.size() != kShortIdDigits && text.size() != kLongIdDigits) return false;
  return std::ranges::all_of(
      text, [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'F'); });
}

}  // namespace sidestep::protocol
