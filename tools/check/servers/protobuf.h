// Reads and writes the fields of protobuf messages.
#pragma once

#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>
#include <string>
#include <vector>

#include "tools/check/servers/grpc_fields.h"

namespace sidestep::check {

/// Encodes a string or a nested message. A message is the concatenation of its fields.
inline std::string field(pb::Tag number, const std::string& bytes) {
  std::string encoded;
  protozero::pbf_writer(encoded).add_bytes(number, bytes);
  return encoded;
}

inline std::string field(pb::Tag number, std::int64_t value) {
  std::string encoded;
  protozero::pbf_writer(encoded).add_int64(number, value);
  return encoded;
}

inline std::vector<std::string> all_fields(const std::string& message, pb::Tag number) {
  std::vector<std::string> found;
  protozero::pbf_reader reader(message);
  while (reader.next(number, protozero::pbf_wire_type::length_delimited))
    found.push_back(reader.get_bytes());
  return found;
}

/// Follows the numbers into nested messages. Empty if a field is absent.
inline std::string field_at(std::string message, std::initializer_list<pb::Tag> numbers) {
  for (const auto number : numbers) {
    const std::vector<std::string> found = all_fields(message, number);
    message = found.empty() ? "" : found.back();
  }
  return message;
}

/// 0 if the field is absent. If it is repeated, the last one counts.
inline std::int64_t number_at(const std::string& message, pb::Tag number) {
  protozero::pbf_reader reader(message);
  std::int64_t value = 0;
  while (reader.next(number, protozero::pbf_wire_type::varint)) value = reader.get_int64();
  return value;
}

inline bool has_field(const std::string& message, pb::Tag number) {
  return protozero::pbf_reader(message).next(number);
}

}  // namespace sidestep::check
