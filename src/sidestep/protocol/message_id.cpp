#include "protocol/message_id.h"

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <chrono>

#include "protocol/bytes.h"

namespace sidestep::protocol {
namespace {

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
  std::string bytes(origin.address.begin(), origin.address.end());
  append_big_endian(bytes, static_cast<std::uint16_t>(origin.pid));
  append_big_endian(bytes, origin.instance);
  append_big_endian(bytes, since_month_began(now));
  append_big_endian(bytes, counter);
  std::string hex(2 * bytes.size(), '0');
  boost::algorithm::hex(bytes, hex.data());
  return hex;
}

}  // namespace

Result<std::string> message_id(const ClientOrigin& origin, std::int64_t now,
                               std::uint16_t counter) {
  return catch_as_result([&] { return id(origin, now, counter); });
}

bool is_message_id(std::string_view text) {
  const auto is_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'F'); };
  return (text.size() == 32 || text.size() == 56) && std::ranges::all_of(text, is_digit);
}

}  // namespace sidestep::protocol
