#include "sidestep/support/json/parse.h"

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/parse.hpp>
#include <set>
#include <utility>
#include <vector>

namespace sidestep {

JsonError::JsonError(std::string where, std::size_t at, std::string why)
    : path(std::move(where)), byte(at), text(std::move(why)) {}

namespace {

namespace json = boost::json;
using boost::system::error_code;

/// Follows a parser by keys and indices. Stops at a duplicate key if these are refused.
class PathTracker {
 public:
  static constexpr std::size_t max_object_size = std::size_t(-1), max_array_size = std::size_t(-1),
                               max_key_size = std::size_t(-1), max_string_size = std::size_t(-1);

  explicit PathTracker(DuplicateKeys duplicates) : duplicates_(duplicates) {}

  bool found_duplicate() const { return found_duplicate_; }
  std::string path() const {
    std::string all;
    for (const Level& level : levels_) {
      if (!level.object) all += "[" + std::to_string(level.index) + "]";
      if (level.object && !level.key.empty()) all += (all.empty() ? "" : ".") + level.key;
    }
    return all.empty() ? "document" : all;
  }

  bool on_document_begin(error_code&) { return true; }
  bool on_document_end(error_code&) { return true; }
  bool on_object_begin(error_code&) { return open(/*object=*/true); }
  bool on_object_end(std::size_t, error_code&) { return close(); }
  bool on_array_begin(error_code&) { return open(/*object=*/false); }
  bool on_array_end(std::size_t, error_code&) { return close(); }
  bool on_key_part(json::string_view part, std::size_t, error_code&) {
    key_ += view(part);
    return true;
  }
  bool on_key(json::string_view part, std::size_t, error_code& error) {
    Level& level = levels_.back();
    level.key = std::exchange(key_, "") + std::string(view(part));
    if (duplicates_ == DuplicateKeys::last_wins || level.keys.insert(level.key).second) return true;
    found_duplicate_ = true;
    error = json::error::syntax;
    return false;
  }
  bool on_string_part(json::string_view, std::size_t, error_code&) { return true; }
  bool on_string(json::string_view, std::size_t, error_code&) { return value(); }
  bool on_number_part(json::string_view, error_code&) { return true; }
  bool on_int64(std::int64_t, json::string_view, error_code&) { return value(); }
  bool on_uint64(std::uint64_t, json::string_view, error_code&) { return value(); }
  bool on_double(double, json::string_view, error_code&) { return value(); }
  bool on_bool(bool, error_code&) { return value(); }
  bool on_null(error_code&) { return value(); }
  bool on_comment_part(json::string_view, error_code&) { return true; }
  bool on_comment(json::string_view, error_code&) { return true; }

 private:
  struct Level {
    bool object = false;
    std::size_t index = 0;
    std::string key{};
    std::set<std::string> keys{};
  };

  bool open(bool object) {
    levels_.push_back({.object = object});
    return true;
  }
  bool close() {
    levels_.pop_back();
    return value();
  }
  bool value() {
    if (!levels_.empty()) ++levels_.back().index;
    return true;
  }

  DuplicateKeys duplicates_;
  std::vector<Level> levels_;
  std::string key_;
  bool found_duplicate_ = false;
};

std::string describe_syntax_error(std::string_view text, const error_code& error) {
  if (text.starts_with("\xEF\xBB\xBF"))
    return "starts with a byte order mark (U+FEFF), which JSON does not allow: remove it";
  if (error == json::error::extra_data) return "unexpected text after the end of the document";
  return "is not JSON: " + error.message();
}

}  // namespace

json::value parse_json(std::string_view text, DuplicateKeys duplicates) {
  error_code error;
  json::value document = json::parse(json::string_view(text.data(), text.size()), error);
  if (!error && duplicates == DuplicateKeys::last_wins) return document;

  // The parsed value shows neither places nor duplicate keys: a second pass looks for them.
  json::basic_parser<PathTracker> parser(json::parse_options{}, duplicates);
  error_code ignored;
  const std::size_t used = parser.write_some(/*more=*/false, text.data(), text.size(), ignored);
  const PathTracker& tracker = parser.handler();
  if (tracker.found_duplicate()) throw JsonError(tracker.path(), used, "duplicate key");
  if (error == json::error::extra_data)
    throw JsonError("document", text.find_first_not_of(" \t\r\n", used),
                    describe_syntax_error(text, error));
  if (error) throw JsonError(tracker.path(), used, describe_syntax_error(text, error));
  return document;
}

}  // namespace sidestep
