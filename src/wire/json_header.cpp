// Reads a JSON header without building a tree of values. Unknown fields are skipped, so large ones cost no memory.
#include <algorithm>
#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/serialize.hpp>
#include <limits>
#include <utility>

#include "json/parse.h"
#include "wire/failure.h"
#include "wire/header.h"
#include "wire/header_fields.h"

namespace sidestep::wire {
namespace {

namespace json = boost::json;
using boost::system::error_code;

constexpr std::size_t kUsualSize = 512;  ///< in bytes; most headers are smaller

enum class ValueType : std::uint8_t { string, number, boolean, null };

/// Receives the parser's events and fills a command. Throws ErrorException if a known field has the wrong type.
class HeaderHandler {
 public:
  static constexpr std::size_t max_object_size = std::size_t(-1), max_array_size = std::size_t(-1), max_key_size = std::size_t(-1),
                               max_string_size = std::size_t(-1);

  Command command{};

  bool on_document_begin(error_code&) { return true; }
  bool on_document_end(error_code&) { return true; }
  bool on_object_begin(error_code&) {
    if (depth_ > 0) reject_container();
    ++depth_;
    in_ext_ = in_ext_ || (depth_ == 2 && is("extFields"));
    return true;
  }
  bool on_object_end(std::size_t, error_code&) {
    --depth_;
    in_ext_ = in_ext_ && depth_ >= 2;
    return true;
  }
  bool on_array_begin(error_code&) {
    if (depth_ == 0 || (depth_ == 1 && is("extFields"))) fail_wrong_type("an object");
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
    text_.clear();
    return true;
  }
  bool on_string_part(json::string_view part, std::size_t, error_code&) { return collect(part); }
  bool on_string(json::string_view part, std::size_t, error_code&) { return value(ValueType::string, part); }
  bool on_number_part(json::string_view part, error_code&) { return collect(part); }
  bool on_int64(std::int64_t number, json::string_view part, error_code&) {
    number_ = number;
    return value(ValueType::number, part);
  }
  bool on_uint64(std::uint64_t, json::string_view part, error_code&) { return large_number(part); }
  bool on_double(double, json::string_view part, error_code&) { return large_number(part); }
  bool on_bool(bool flag, error_code&) { return value(ValueType::boolean, flag ? "true" : "false"); }
  bool on_null(error_code&) { return value(ValueType::null, ""); }
  bool on_comment_part(json::string_view, error_code&) { return true; }
  bool on_comment(json::string_view, error_code&) { return true; }

 private:
  std::string path() const {
    if (depth_ == 0) return "header";
    return in_ext_ ? "header.extFields." + name_ : "header." + name_;
  }
  [[noreturn]] void fail_wrong_type(const char* expected) const { fail(ErrorKind::wrong_type, path(), std::string("must be ") + expected); }

  bool collect(json::string_view part) {
    text_ += view(part);
    return true;
  }
  /// The text that ends with `last`. Most texts come in one part, and need no copy.
  std::string_view complete_text(json::string_view last) { return text_.empty() ? view(last) : std::string_view(text_ += view(last)); }
  /// Rejects an object or an array as the value of a known field.
  void reject_container() const {
    if (in_ext_) fail_wrong_type("a string, a number or a boolean");
    if (depth_ == 1 && is_number()) fail_wrong_type("an integer");
    if (depth_ == 1 && is("remark")) fail_wrong_type("a string");
  }
  /// Takes a number that does not fit into int64. In an extension field its text counts.
  bool large_number(json::string_view part) {
    number_.reset();
    return value(ValueType::number, part);
  }
  bool value(ValueType type, json::string_view last) {
    if (depth_ == 0) fail_wrong_type("an object");
    const std::string_view text = complete_text(last);
    if (in_ext_ && type == ValueType::null) command.ext.erase(name_);
    if (in_ext_ && type != ValueType::null) command.ext.insert_or_assign(command.ext.end(), name_, text);
    if (!in_ext_ && depth_ == 1 && type != ValueType::null) member(type, text);
    text_.clear();
    return true;
  }
  bool is(std::string_view name) const { return name_ == name; }
  bool is_number() const { return is("code") || is("version") || is("opaque") || is("flag"); }

  void member(ValueType type, std::string_view text) {
    if (is("code")) command.code = integer(type, text);
    if (is("version")) command.version = integer(type, text);
    if (is("opaque")) command.opaque = integer(type, text);
    if (is("flag")) set_flag(command, integer(type, text));
    if (is("language")) command.language = language_of(text);
    if (is("remark") && type != ValueType::string) fail_wrong_type("a string");
    if (is("remark")) command.remark = text.empty() ? std::nullopt : std::optional<std::string>(text);
    if (is("extFields")) fail_wrong_type("an object");
  }
  std::int32_t integer(ValueType type, std::string_view text) const {
    if (type != ValueType::number) fail_wrong_type("an integer");
    if (!number_ || *number_ < std::numeric_limits<std::int32_t>::min() || *number_ > std::numeric_limits<std::int32_t>::max())
      fail(ErrorKind::out_of_range, path(), std::string(text) + " does not fit into 32 bits");
    return static_cast<std::int32_t>(*number_);
  }

  int depth_ = 0;
  bool in_ext_ = false;
  std::string name_;  ///< the member name that was read last, at any depth
  std::string text_;  ///< the earlier parts of a text that comes in several parts
  std::optional<std::int64_t> number_;
};

/// Appends a text as a JSON string. Most texts need no escaping, which this function checks first.
void put_text(std::string& out, std::string_view text) {
  const auto is_plain = [](char c) { return static_cast<unsigned char>(c) >= 0x20 && c != '"' && c != '\\'; };
  if (!std::ranges::all_of(text, is_plain)) {
    out += json::serialize(json::string_view(text.data(), text.size()));
    return;
  }
  out += '"';
  out += text;
  out += '"';
}

}  // namespace

Command read_json_header(std::string_view bytes) {
  json::basic_parser<HeaderHandler> parser{json::parse_options{}};
  error_code error;
  const std::size_t used = parser.write_some(false, bytes.data(), bytes.size(), error);
  if (!error && bytes.find_first_not_of(" \t\r\n", used) != std::string_view::npos) error = json::error::extra_data;
  if (error) fail(ErrorKind::not_json, "header", "is not valid JSON: " + error.message() + " at byte " + std::to_string(used));
  return std::move(parser.handler().command);
}

JsonHeader::JsonHeader(std::int32_t code) {
  out_.reserve(kUsualSize);
  out_.append("{\"code\":").append(std::to_string(code)).append(",\"extFields\":{");
}

void JsonHeader::field(std::string_view name, std::string_view value) {
  if (out_.back() != '{') out_ += ',';
  put_text(out_, name);
  out_ += ':';
  put_text(out_, value);
}

std::string JsonHeader::end(const Command& rest) && {
  out_.append("},\"flag\":").append(std::to_string(flag_of(rest)));
  out_.append(",\"language\":\"").append(name_of(rest.language));
  out_.append("\",\"opaque\":").append(std::to_string(rest.opaque));
  if (rest.remark) put_text(out_.append(",\"remark\":"), *rest.remark);
  out_.append(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":").append(std::to_string(rest.version)).append("}");
  return std::move(out_);
}

std::string write_json_header(const Command& command) {
  JsonHeader header(command.code);
  for (const auto& [name, value] : command.ext) header.field(name, value);
  return std::move(header).end(command);
}

}  // namespace sidestep::wire
