#include "sidestep/support/json/codec.h"

#include <charconv>
#include <cmath>

#include "sidestep/support/json/printable.h"

namespace sidestep {
namespace {

using Kind = ValueError::Kind;

// a path and a text may repeat text of any length from the document
constexpr std::size_t kShownBytes = 300;

}  // namespace

ValueError::ValueError(Kind error_kind, const std::string& error_path, std::string error_text)
    : InvalidInput(printable_line(error_path, kShownBytes) + ": " +
                   printable_line(error_text, kShownBytes)),
      kind(error_kind),
      path(error_path),
      text(std::move(error_text)) {}

void reject(const std::string& path, const std::string& text, Kind kind) {
  throw ValueError(kind, path.empty() ? "document" : path, text);
}

void check_size(std::string_view text, std::size_t limit, const std::string& path) {
  if (text.size() > limit)
    reject(path,
           "has " + std::to_string(text.size()) + " bytes, more than the limit of " +
               std::to_string(limit),
           Kind::out_of_range);
}

Fields::Fields(const json::value& value, std::string path, ReadOptions options)
    : object_(value.if_object()), path_(std::move(path)), options_(options) {
  if (object_ == nullptr) reject(path_, "must be an object", Kind::wrong_type);
}

const json::value* Fields::find(std::string_view name) {
  const json::value* value = object_->if_contains(json::string_view(name.data(), name.size()));
  if (options_.lenient) return value != nullptr && value->is_null() ? nullptr : value;
  known_.emplace(name);
  return value;
}

const json::value& Fields::require(std::string_view name) {
  const json::value* value = find(name);
  if (value == nullptr) reject(path_of(name), "is missing", Kind::missing);
  return *value;
}

std::string Fields::path_of(std::string_view name) const {
  return path_.empty() ? std::string(name) : path_ + "." + std::string(name);
}

void Fields::done() const {
  if (options_.lenient) return;
  for (const auto& member : *object_)
    if (!known_.contains(view(member.key()))) reject(path_of(view(member.key())), "unknown member");
}

bool JsonCodec<bool>::read(const json::value& value, const std::string& path) {
  if (!value.is_bool()) reject(path, "must be true or false", Kind::wrong_type);
  return value.get_bool();
}

std::int64_t JsonCodec<std::int64_t>::read(const json::value& value, const std::string& path) {
  // the parser turns longer integers into doubles
  const bool beyond = value.is_double() && std::abs(value.get_double()) >= 0x1p63;
  if (value.is_uint64() || beyond) reject(path, "is out of the range of int64", Kind::out_of_range);
  if (!value.is_int64())
    reject(path, "must be an integer without fraction or exponent",
           value.is_number() ? Kind::out_of_range : Kind::wrong_type);
  return value.get_int64();
}

std::int32_t JsonCodec<std::int32_t>::read(const json::value& value, const std::string& path) {
  const std::int64_t wide = JsonCodec<std::int64_t>::read(value, path);
  if (wide < std::numeric_limits<std::int32_t>::min() ||
      wide > std::numeric_limits<std::int32_t>::max())
    reject(path, "is out of the range of int32", Kind::out_of_range);
  return static_cast<std::int32_t>(wide);
}

std::string JsonCodec<std::string>::read(const json::value& value, const std::string& path) {
  if (!value.is_string()) reject(path, "must be a string", Kind::wrong_type);
  return std::string(view(value.get_string()));
}

template <class K>
K read_key(std::string_view name, const std::string& path, const ReadOptions& options) {
  if constexpr (std::is_integral_v<K>) {
    K key{};
    const char* end = name.data() + name.size();
    const auto [stop, error] = std::from_chars(name.data(), end, key);
    if (error != std::errc() || stop != end || (!options.lenient && std::to_string(key) != name))
      reject(path + "." + std::string(name), "the member's name must be an integer",
             Kind::wrong_type);
    return key;
  } else {
    check_size(name, options.name_limit, path + "." + printable_line(name, 40));
    return K(name);
  }
}
template std::int32_t read_key(std::string_view, const std::string&, const ReadOptions&);
template std::int64_t read_key(std::string_view, const std::string&, const ReadOptions&);
template std::string read_key(std::string_view, const std::string&, const ReadOptions&);

}  // namespace sidestep
