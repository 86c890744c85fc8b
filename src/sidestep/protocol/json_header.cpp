// Reads a JSON header without building a tree of values. Unknown fields are skipped, so large ones
// cost no memory.
#include <algorithm>
#include <array>
#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/serialize.hpp>
#include <limits>
#include <utility>

#include "sidestep/protocol/failure.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/header_fields.h"
#include "sidestep/support/json/parse.h"

namespace sidestep::protocol {
namespace {

namespace json = boost::json;
using boost::system::error_code;

constexpr std::size_t kTypicalSize = 512;  ///< in bytes; most headers are smaller

enum class ValueType : std::uint8_t { string, number, boolean, null };
enum class Member : std::uint8_t { code, version, opaque, flag, language, remark, ext, other };

/// Without gnu::flatten, GCC does not inline the string comparisons.
[[gnu::flatten]] Member member_of(std::string_view name) {
  using namespace std::string_view_literals;
  if (name == "code"sv) return Member::code;
  if (name == "version"sv) return Member::version;
  if (name == "opaque"sv) return Member::opaque;
  if (name == "flag"sv) return Member::flag;
  if (name == "language"sv) return Member::language;
  if (name == "remark"sv) return Member::remark;
  return name == "extFields"sv ? Member::ext : Member::other;
}

/// The characters that a JSON string holds without an escape.
constexpr auto kIsPlain = [] {
  std::array<bool, 256> plain{};
  for (std::size_t c = 0x20; c < plain.size(); ++c) plain[c] = c != '"' && c != '\\';
  return plain;
}();

/// Receives the parser's events and fills a command. Throws ErrorException if a known field has the
/// wrong type.
class HeaderHandler {
 public:
  // The limit on the size of a frame bounds all of these.
  static constexpr std::size_t max_object_size = std::numeric_limits<std::size_t>::max();
  static constexpr std::size_t max_array_size = std::numeric_limits<std::size_t>::max();
  static constexpr std::size_t max_key_size = std::numeric_limits<std::size_t>::max();
  static constexpr std::size_t max_string_size = std::numeric_limits<std::size_t>::max();

  HeaderHandler(std::string_view bytes, Command& command, ResponseFields* fields)
      : bytes_(bytes), command_(command), fields_(fields) {}

  bool on_document_begin(error_code&) { return true; }
  bool on_document_end(error_code&) { return true; }
  bool on_object_begin(error_code&) {
    if (depth_ > 0) reject_container();
    ++depth_;
    in_ext_ = in_ext_ || (depth_ == 2 && member_ == Member::ext);
    return true;
  }
  bool on_object_end(std::size_t, error_code&) {
    --depth_;
    in_ext_ = in_ext_ && depth_ >= 2;
    return true;
  }
  bool on_array_begin(error_code&) {
    if (depth_ == 0 || (depth_ == 1 && member_ == Member::ext)) fail_wrong_type("an object");
    reject_container();
    ++depth_;
    return true;
  }
  bool on_array_end(std::size_t, error_code&) {
    --depth_;
    return true;
  }
  bool on_key_part(json::string_view part, std::size_t, error_code&) { return collect(part); }
  bool on_key(json::string_view part, std::size_t, error_code&) {
    name_ = complete_text(part);
    // A name with an escape is in the parser's buffer, which its value will overwrite.
    const bool lasts = std::less_equal()(bytes_.data(), name_.data()) &&
                       std::less()(name_.data(), bytes_.data() + bytes_.size());
    if (!lasts) name_ = escaped_name_.assign(name_);
    if (depth_ == 1) member_ = member_of(name_);
    text_.clear();
    return true;
  }
  bool on_string_part(json::string_view part, std::size_t, error_code&) { return collect(part); }
  bool on_string(json::string_view part, std::size_t, error_code&) {
    return value(ValueType::string, part);
  }
  bool on_number_part(json::string_view part, error_code&) { return collect(part); }
  bool on_int64(std::int64_t number, json::string_view part, error_code&) {
    number_ = number;
    return value(ValueType::number, part);
  }
  bool on_uint64(std::uint64_t, json::string_view part, error_code&) { return large_number(part); }
  bool on_double(double, json::string_view part, error_code&) { return large_number(part); }
  bool on_bool(bool flag, error_code&) {
    return value(ValueType::boolean, flag ? "true" : "false");
  }
  bool on_null(error_code&) { return value(ValueType::null, ""); }
  bool on_comment_part(json::string_view, error_code&) { return true; }
  bool on_comment(json::string_view, error_code&) { return true; }

 private:
  std::string path() const {
    if (depth_ == 0) return "header";
    return (in_ext_ ? "header.extFields." : "header.") + std::string(name_);
  }
  [[noreturn]] void fail_wrong_type(const char* expected) const {
    fail(ErrorKind::wrong_type, path(), std::string("must be ") + expected);
  }

  bool collect(json::string_view part) {
    text_ += view(part);
    return true;
  }
  /// Returns the whole string, given its last chunk. Most strings are one chunk and need no copy.
  std::string_view complete_text(json::string_view last) {
    if (text_.empty()) return view(last);
    text_ += view(last);
    return text_;
  }
  /// Rejects an object or an array as the value of a known field.
  void reject_container() const {
    if (in_ext_) fail_wrong_type("a string, a number or a boolean");
    if (depth_ == 1 && member_ <= Member::flag) fail_wrong_type("an integer");
    if (depth_ == 1 && member_ == Member::remark) fail_wrong_type("a string");
  }
  /// Handles a number that does not fit into int64. An extension field keeps it as a string.
  bool large_number(json::string_view part) {
    number_.reset();
    return value(ValueType::number, part);
  }
  bool value(ValueType type, json::string_view last) {
    if (depth_ == 0) fail_wrong_type("an object");
    const std::string_view text = complete_text(last);
    if (in_ext_) {
      if (type == ValueType::null)
        erase_field();
      else
        set_field(text);
    } else if (depth_ == 1 && type != ValueType::null) {
      member(type, text);
    }
    text_.clear();
    return true;
  }
  /// An extension field goes to `fields_` if the caller has given them, or else to the command.
  void set_field(std::string_view text) {
    if (fields_ == nullptr)
      command_.ext.insert_or_assign(command_.ext.end(), std::string(name_), text);
    else if (std::optional<std::string>* const known = fields_->find(name_))
      known->emplace(text);
  }
  /// A null cancels an earlier field of the same name.
  void erase_field() {
    if (fields_ == nullptr)
      command_.ext.erase(std::string(name_));
    else if (std::optional<std::string>* const known = fields_->find(name_))
      known->reset();
  }
  void member(ValueType type, std::string_view text) {
    switch (member_) {
      case Member::code: command_.code = integer(type, text); break;
      case Member::version: command_.version = integer(type, text); break;
      case Member::opaque: command_.opaque = integer(type, text); break;
      case Member::flag: set_flag(command_, integer(type, text)); break;
      case Member::language: command_.language = language_of(text); break;
      case Member::remark:
        if (type != ValueType::string) fail_wrong_type("a string");
        command_.remark = text.empty() ? std::nullopt : std::optional<std::string>(text);
        break;
      case Member::ext: fail_wrong_type("an object");
      case Member::other: break;
    }
  }
  std::int32_t integer(ValueType type, std::string_view text) const {
    if (type != ValueType::number) fail_wrong_type("an integer");
    if (!number_ || *number_ < std::numeric_limits<std::int32_t>::min() ||
        *number_ > std::numeric_limits<std::int32_t>::max())
      fail(ErrorKind::out_of_range, path(), std::string(text) + " does not fit into 32 bits");
    return static_cast<std::int32_t>(*number_);
  }

  std::string_view bytes_;
  Command& command_;
  ResponseFields* fields_;
  int depth_ = 0;
  bool in_ext_ = false;
  Member member_ = Member::other;  ///< the member of the header itself that was read last
  std::string_view name_;          ///< the member name that was read last, at any depth
  std::string escaped_name_;       ///< holds that name if it is not a view into `bytes_`
  std::string text_;               ///< the earlier chunks of the current string
  std::optional<std::int64_t> number_;
};

}  // namespace

/// The properties of each message have the separators \x01 and \x02. Other characters that need an
/// escape are rare.
void put_text(std::string& out, std::string_view text) {
  const auto is_plain = [](char c) { return kIsPlain[static_cast<unsigned char>(c)]; };
  out += '"';
  while (true) {
    const auto plain = static_cast<std::size_t>(
        std::find_if_not(text.begin(), text.end(), is_plain) - text.begin());
    out += text.substr(0, plain);
    if (plain == text.size()) break;
    if (text[plain] != '\x01' && text[plain] != '\x02') {
      const json::string_view rest(text.data() + plain, text.size() - plain);
      out.append(json::serialize(rest), 1);  // without its opening quote
      return;
    }
    out += text[plain] == '\x01' ? "\\u0001" : "\\u0002";
    text.remove_prefix(plain + 1);
  }
  out += '"';
}

Command read_json_header(std::string_view bytes, ResponseFields* fields) {
  Command command;
  if (fields != nullptr) *fields = {};
  json::basic_parser<HeaderHandler> parser{json::parse_options{}, bytes, command, fields};
  error_code error;
  const std::size_t used = parser.write_some(/*more=*/false, bytes.data(), bytes.size(), error);
  if (!error && bytes.find_first_not_of(" \t\r\n", used) != std::string_view::npos)
    error = json::error::extra_data;
  if (error)
    fail(ErrorKind::not_json, "header",
         "is not valid JSON: " + error.message() + " at byte " + std::to_string(used));
  return command;
}

std::string write_json_header(const Command& command) {
  std::string out;
  out.reserve(kTypicalSize);
  out.append("{\"code\":").append(std::to_string(command.code)).append(",\"extFields\":{");
  for (const auto& [name, value] : command.ext) {
    if (out.back() != '{') out += ',';
    put_text(out, name);
    out += ':';
    put_text(out, value);
  }
  out.append("},\"flag\":").append(std::to_string(flag_of(command)));
  out.append(",\"language\":\"").append(name_of(command.language));
  out.append("\",\"opaque\":").append(std::to_string(command.opaque));
  if (command.remark) {
    out += ",\"remark\":";
    put_text(out, *command.remark);
  }
  out.append(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":")
      .append(std::to_string(command.version))
      .append("}");
  return out;
}

}  // namespace sidestep::protocol
