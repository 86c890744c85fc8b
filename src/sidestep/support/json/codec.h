// Converts between JSON and C++ types. A struct lists its members once, in Members<T>, for both the
// reader and the writer.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "parse.h"

namespace sidestep {

namespace json = boost::json;

/// An invalid value in a document. what() is "path: text", both shortened and printable.
struct ValueError : InvalidInput {
  enum class Kind : std::uint8_t { missing, wrong_type, out_of_range, illegal };
  ValueError(Kind error_kind, const std::string& error_path, std::string error_text);

  Kind kind;
  std::string path;  ///< `brokerDatas[1].brokerAddrs.0`, or `document`
  std::string text;
};

/// Throws ValueError. The empty path is the whole document.
[[noreturn]] void reject(const std::string& path, const std::string& text,
                         ValueError::Kind kind = ValueError::Kind::illegal);

/// Throws ValueError if `text` has more than `limit` bytes.
void check_size(std::string_view text, std::size_t limit, const std::string& path);

struct ReadOptions {
  /// For documents from servers and other clients: ignores unknown members, reads null as absent,
  /// and allows leading zeros in integer keys.
  bool lenient = false;
  /// The maximum size in bytes of a member that is listed with v.optional_name, and of a map's key
  /// if that is a string.
  std::size_t name_limit = std::numeric_limits<std::size_t>::max();
};

/// The members of one object. After reading, call done() to refuse the members that were not read.
class Fields {
 public:
  /// Throws InvalidInput if `value` is not an object.
  Fields(const json::value& value, std::string path, ReadOptions options = {});
  /// nullptr: absent.
  const json::value* find(std::string_view name);
  /// Throws InvalidInput if absent.
  const json::value& require(std::string_view name);
  std::string path_of(std::string_view name) const;
  const std::string& path() const { return path_; }
  const ReadOptions& options() const { return options_; }
  /// Throws InvalidInput for a member that was not read, unless the options are lenient.
  void done() const;

 private:
  const json::object* object_;
  std::string path_;
  ReadOptions options_;
  std::set<std::string, std::less<>> known_;
};

/// Specialisations have `template <class V> static void list(V& v)`. It calls one function of `v`
/// for each member, in the order of the protocol. v.optional does not write a default value;
/// v.optional_name is v.optional for a string that ReadOptions::name_limit applies to.
template <class T>
struct Members;

template <class T>
concept HasMembers = requires { sizeof(Members<T>); };

/// JsonCodec<T>::read(value, path) and JsonCodec<T>::write(t). The read() of a container or of a
/// listed struct also takes ReadOptions.
template <class T>
struct JsonCodec;

/// Calls JsonCodec<T>::read(), with the options if it takes them.
template <class T>
T read_value(const json::value& value, const std::string& path, const ReadOptions& options) {
  if constexpr (requires { JsonCodec<T>::read(value, path, options); })
    return JsonCodec<T>::read(value, path, options);
  else
    return JsonCodec<T>::read(value, path);
}

template <>
struct JsonCodec<bool> {
  static bool read(const json::value& value, const std::string& path);
  static json::value write(bool value) { return value; }
};
template <>
struct JsonCodec<std::int64_t> {
  static std::int64_t read(const json::value& value, const std::string& path);
  static json::value write(std::int64_t value) { return value; }
};
template <>
struct JsonCodec<std::int32_t> {
  static std::int32_t read(const json::value& value, const std::string& path);
  static json::value write(std::int32_t value) { return value; }
};
template <>
struct JsonCodec<std::string> {
  static std::string read(const json::value& value, const std::string& path);
  static json::value write(const std::string& value) { return json::value(value); }
};

/// For a null in a list or a map. Members that may be absent use v.optional.
template <class T>
struct JsonCodec<std::optional<T>> {
  static std::optional<T> read(const json::value& value, const std::string& path,
                               const ReadOptions& options = {}) {
    if (value.is_null()) return std::nullopt;
    return read_value<T>(value, path, options);
  }
  static json::value write(const std::optional<T>& value) {
    return value ? JsonCodec<T>::write(*value) : json::value(nullptr);
  }
};

template <class T>
struct JsonCodec<std::vector<T>> {
  static std::vector<T> read(const json::value& value, const std::string& path,
                             const ReadOptions& options = {}) {
    if (!value.is_array()) reject(path, "must be an array", ValueError::Kind::wrong_type);
    std::vector<T> all;
    for (const json::value& element : value.get_array())
      all.push_back(read_value<T>(element, path + "[" + std::to_string(all.size()) + "]", options));
    return all;
  }
  static json::value write(const std::vector<T>& all) {
    json::array array;
    for (const T& one : all) array.push_back(JsonCodec<T>::write(one));
    return array;
  }
};

/// Reads a member's name as a key of the map at `path`: a string, or a decimal int32 or int64.
template <class K>
K read_key(std::string_view name, const std::string& path, const ReadOptions& options);

/// An object whose member names are strings or decimal integers.
template <class K, class T>
struct JsonCodec<std::map<K, T>> {
  static std::map<K, T> read(const json::value& value, const std::string& path,
                             const ReadOptions& options = {}) {
    if (!value.is_object()) reject(path, "must be an object", ValueError::Kind::wrong_type);
    std::map<K, T> all;
    for (const auto& [name, element] : value.get_object()) {
      // Validate the key first, because it is copied into the path of every nested value.
      K key = read_key<K>(view(name), path, options);
      const std::string where = path + "." + std::string(view(name));
      if (!all.emplace(std::move(key), read_value<T>(element, where, options)).second)
        reject(where, "duplicate key");
    }
    return all;
  }
  static json::value write(const std::map<K, T>& all) {
    json::object object;
    for (const auto& [name, one] : all) {
      if constexpr (std::is_integral_v<K>)
        object[std::to_string(name)] = JsonCodec<T>::write(one);
      else
        object[name] = JsonCodec<T>::write(one);
    }
    return object;
  }
};

namespace detail {
template <class T>
struct IsOptional : std::false_type {};
template <class T>
struct IsOptional<std::optional<T>> : std::true_type {};
}  // namespace detail

/// Reads the members of `object` from `fields`.
template <class T>
class MemberReader {
 public:
  MemberReader(Fields& fields, T& object) : fields_(fields), object_(object) {}
  template <class M>
  void required(std::string_view name, M member) {
    read_member(fields_.require(name), name, member);
  }
  template <class M>
  void optional(std::string_view name, M member) {
    const json::value* value = fields_.find(name);
    if (value == nullptr) return;
    read_member(*value, name, member);
  }
  void optional_name(std::string_view name, std::optional<std::string> T::* member) {
    optional(name, member);
    if (const auto& text = object_.*member)
      check_size(*text, fields_.options().name_limit, fields_.path_of(name));
  }

 private:
  template <class M>
  void read_member(const json::value& value, std::string_view name, M member) {
    auto& target = std::invoke(member, object_);
    using Target = std::remove_cvref_t<decltype(target)>;
    if constexpr (detail::IsOptional<Target>::value)
      target =
          read_value<typename Target::value_type>(value, fields_.path_of(name), fields_.options());
    else
      target = read_value<Target>(value, fields_.path_of(name), fields_.options());
  }
  Fields& fields_;
  T& object_;
};

/// Writes the members of `object`, except v.optional members with their default.
template <class T>
class MemberWriter {
 public:
  MemberWriter(const T& object, json::object& out) : object_(object), out_(out) {}
  template <class M>
  void required(std::string_view name, M member) {
    write_member(name, std::invoke(member, object_));
  }
  template <class M>
  void optional(std::string_view name, M member) {
    const T defaults{};
    if (std::invoke(member, object_) != std::invoke(member, defaults))
      write_member(name, std::invoke(member, object_));
  }
  void optional_name(std::string_view name, std::optional<std::string> T::* member) {
    optional(name, member);
  }

 private:
  template <class V>
  void write_member(std::string_view name, const V& value) {
    out_[json::string_view(name.data(), name.size())] = JsonCodec<V>::write(value);
  }
  const T& object_;
  json::object& out_;
};

template <class T>
void read_members(Fields& fields, T& object) {
  MemberReader<T> reader(fields, object);
  Members<T>::list(reader);
}

template <class T>
void write_members(const T& object, json::object& out) {
  MemberWriter<T> writer(object, out);
  Members<T>::list(writer);
}

template <HasMembers T>
struct JsonCodec<T> {
  static T read(const json::value& value, const std::string& path,
                const ReadOptions& options = {}) {
    Fields fields(value, path, options);
    T object{};
    read_members(fields, object);
    fields.done();
    return object;
  }
  static json::value write(const T& object) {
    json::object out;
    write_members(object, out);
    return out;
  }
};

}  // namespace sidestep
