// See known.h.
#include "known.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

#include "core/rule.h"
#include "support/json_document.h"

namespace sidestep::vectors {

namespace {

constexpr std::string_view kHead =
    "what happens\treleases\tlatency switch\treports\tcase\tseen on the jar";
constexpr std::string_view kRun = "run", kRead = "read";  ///< other words are scenarios
constexpr std::string_view kReports = "apache/rocketmq#";
constexpr std::string_view kBegin = "<!-- table -->\n", kEnd = "<!-- end of table -->\n";

std::vector<std::string> columns(const std::string& line) {
  std::vector<std::string> all;
  std::istringstream in(line);
  for (std::string column; std::getline(in, column, '\t');) all.push_back(column);
  return all;
}

EvidenceKind kind_of(const std::string& name) {
  if (name == "-") return EvidenceKind::sockets;
  return name.starts_with("race-") ? EvidenceKind::race : EvidenceKind::vector;
}

/// Reads the list line by line.
class DefectListReader {
 public:
  explicit DefectListReader(std::string file) : file_(std::move(file)) {}

  void read(const std::string& line) {
    ++number_;
    if (number_ == 1) {
      if (line != kHead) complain("the first line is not the expected header");
      return;
    }
    const std::vector<std::string> c = columns(line);
    if (c.size() != 6 || std::ranges::any_of(c, &std::string::empty))
      complain("needs six columns; write - for an unknown value");
    Known known{c[0],          c[1], read_range(file_, number_, c[1]), c[2], c[3], c[4],
                kind_of(c[4]), c[5]};
    if (c[2] != "on" && c[2] != "off" && c[2] != "any")
      complain("latency switch: " + c[2] + " is neither on, off nor any");
    if (c[3] != "-" && !c[3].starts_with(kReports))
      complain("reports must begin with " + std::string(kReports));
    if (known.kind != EvidenceKind::sockets && !names_.insert(known.name).second)
      complain("duplicate case " + known.name);
    if ((known.kind == EvidenceKind::race) != (known.on_jar == "-"))
      complain("a race needs - in the column \"seen on the jar\", other lines a value");
    if (known.kind == EvidenceKind::sockets && known.on_jar == kRun)
      complain("./dev run needs a case");
    all.push_back(std::move(known));
  }

  std::vector<Known> all;

 private:
  [[noreturn]] void complain(const std::string& what) const {
    throw RangeError(file_ + ":" + std::to_string(number_) + ": " + what);
  }

  std::string file_;
  std::set<std::string> names_;
  int number_ = 0;
};

bool is_scenario(const std::string& on_jar) {
  return on_jar != "-" && on_jar != kRun && on_jar != kRead;
}

/// Links to the reports: `apache/rocketmq#1576 #2046`.
std::string links_of(const std::string& reports) {
  if (reports == "-") return "";
  std::string links;
  std::istringstream in(reports.substr(kReports.size() - 1));
  for (std::string report; in >> report;)
    links += (links.empty() ? "[" : ", [") + report +
             "](https://github.com/apache/rocketmq/issues/" + report.substr(1) + ")";
  return links;
}

/// What shows the defect: the case for `sidestep explain`, the interleaving, or the scenario of the
/// conversations.
std::string place_of(const Known& known) {
  switch (known.kind) {
    case EvidenceKind::vector: return "`" + known.name + "`";
    case EvidenceKind::race: return "[two threads](interleavings.md)";
    case EvidenceKind::sockets:
    default: return "[conversation](conversations.md) *" + known.on_jar + "*";
  }
}

/// The ids of a file of scenarios.
std::set<std::string> ids_of(const std::filesystem::path& scenarios) {
  std::ifstream in(scenarios);
  if (!in) throw RangeError(scenarios.string() + ": can't be read");
  const std::string text{std::istreambuf_iterator<char>(in), {}};
  const boost::json::value all = support::parse_document(text);
  std::set<std::string> ids;
  for (const auto& scenario : all.as_array()) ids.emplace(scenario.at("id").as_string());
  return ids;
}

/// The cells of a line of a table in Markdown.
std::vector<std::string> cells(const std::string& line) {
  std::vector<std::string> all;
  std::istringstream in(line);
  for (std::string cell; std::getline(in, cell, '|');) {
    const std::size_t first = cell.find_first_not_of(' '), last = cell.find_last_not_of(' ');
    all.push_back(first == std::string::npos ? "" : cell.substr(first, last - first + 1));
  }
  return all;
}

/// Of each scenario the releases in which it was equal.
std::map<std::string, std::set<std::string>> equal_in(const std::filesystem::path& results) {
  std::ifstream in(results);
  if (!in) throw RangeError(results.string() + ": can't be read");
  std::map<std::string, std::set<std::string>> equal;
  std::vector<std::string> head;
  for (std::string line; std::getline(in, line);) {
    if (!line.starts_with("| ")) continue;
    const std::vector<std::string> row = cells(line);
    if (head.empty()) head = row;
    for (std::size_t i = 2; i < std::min(row.size(), head.size()); ++i)
      if (row[i] == "=") equal[row[1]].insert(head[i]);
  }
  return equal;
}

}  // namespace

std::vector<Known> read_known(const std::filesystem::path& file) {
  std::ifstream in(file);
  if (!in) throw RangeError(file.string() + ": can't be read");
  DefectListReader list(file.filename().string());
  for (std::string line; std::getline(in, line);) list.read(line);
  if (list.all.empty()) throw RangeError(file.string() + ": the list is empty");
  return list.all;
}

std::string misplaced(const Known& known, const std::string& group) {
  const bool executed = group != "send_loop";
  if (known.kind != EvidenceKind::vector || executed == (known.on_jar == kRun)) return "";
  return known.name + (executed ? ": ./dev run executes this case; write \"run\""
                                : ": ./dev run executes no case of the send loop");
}

std::vector<std::string> unplayed(const std::vector<Known>& known,
                                  const std::filesystem::path& scenarios,
                                  const std::filesystem::path& results) {
  const std::set<std::string> ids = ids_of(scenarios);
  const std::map<std::string, std::set<std::string>> equal = equal_in(results);
  std::vector<std::string> complaints;
  for (const Known& k : known) {
    if (!is_scenario(k.on_jar)) continue;
    const auto found = equal.find(k.on_jar);
    const auto shows = [&](const std::string& release) { return k.shown_by.contains(release); };
    if (!ids.contains(k.on_jar))
      complaints.push_back("unknown scenario: " + k.on_jar);
    else if (found == equal.end() || std::ranges::none_of(found->second, shows))
      complaints.push_back("scenario " + k.on_jar +
                           ": no release that has the defect agrees with the core");
  }
  return complaints;
}

std::string table_of(const std::vector<Known>& known) {
  const std::string_view newest = core::rules().end()[-2].name;  // strict is the last
  std::ostringstream current, fixed;
  for (const Known& k : known) {
    std::ostringstream& table = k.shown_by.contains(newest) ? current : fixed;
    table << "| " << k.what << " | " << (k.range == "Java releases" ? "all" : k.range) << " | "
          << (k.latency_switch == "any" ? "" : k.latency_switch) << " | " << links_of(k.reports)
          << " | " << place_of(k) << " |\n";
  }
  const std::string head =
      "\n\n| what happens | releases | switch | reports | case |\n|---|---|---|---|---|\n";
  return "## Bugs in " + std::string(newest) + head + current.str() + "\n## Gone in " +
         std::string(newest) + head + fixed.str();
}

std::string with_table(const std::string& page, const std::string& table) {
  const std::size_t begin = page.find(kBegin), end = page.find(kEnd);
  if (begin == std::string::npos || end == std::string::npos || end < begin)
    throw RangeError("the page lacks the marks <!-- table --> and <!-- end of table -->");
  return page.substr(0, begin + kBegin.size()) + table + page.substr(end);
}

}  // namespace sidestep::vectors
