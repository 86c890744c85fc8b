// Finds out which properties each row of the Java releases has: sidestep_property_table [--check]
// ROOT
//
// A property fails if it has a counterexample. The saved ones are replayed. For the other cells the
// program searches a fixed series of stories, so no seed decides the table. It writes the
// counterexamples and the page. With --check it searches less and writes nothing.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>

#include "proptests/stories.h"
#include "support/files.h"

namespace sidestep::proptests {
namespace {

constexpr const char* kCasesFile = "formal/counterexamples/properties/java.json";
constexpr const char* kPageFile = "docs/property-table.md";
constexpr std::size_t kSearched = 2000, kSearchedByCheck = 100;
constexpr std::size_t kColumns = kPropertiesOfReleases + 1;

std::string property_of_column(std::size_t column) {
  return std::string(column + 1 < kColumns ? kProperties[column].name : kNamesAndDates);
}

/// Releases with the same selection and the same send loop, and one position of the latency switch.
struct TableRow {
  const core::Rule* rule;  ///< the first of the releases
  std::string_view last;
  bool latency_switch;
  std::array<Finding::Kind, kColumns> cells{};
  std::array<std::size_t, kColumns> case_numbers{};
};

std::vector<TableRow> table_rows() {
  std::vector<TableRow> rows;
  for (const bool on : {true, false}) {
    for (const core::Rule& rule : core::rules().first(core::rules().size() - 1)) {
      if (rows.empty() || rows.back().rule->selection != rule.selection ||
          rows.back().rule->send != rule.send)
        rows.push_back({&rule, {}, on});
      rows.back().last = rule.name;
    }
  }
  rows.push_back({&core::rules().back(), "strict", true});
  return rows;
}

class TableMaker {
 public:
  TableMaker(std::vector<spec::Case> saved, std::size_t searched) : saved_(std::move(saved)) {
    for (std::size_t k = 0; k < searched; ++k) stories_.push_back(fixed_story(k).value());
  }

  void fill(TableRow& row) {
    for (std::size_t column = 0; column < kColumns; ++column) {
      for (const spec::Case& c : saved_) {
        if (row.cells[column] != Finding::broken && shows(c, row, column)) enter(c, row, column);
      }
    }
    search(row);
  }

  const std::vector<spec::Case>& cases() const { return cases_; }

 private:
  /// A case counts for another release only if its outcomes are the same there. Or else its replies
  /// and timers would make no sense.
  static bool shows(const spec::Case& c, const TableRow& row, std::size_t column) {
    const std::string property = property_of_column(column);
    return c.id.starts_with(property + "/") && c.settings.latency_switch == row.latency_switch &&
           core::run(*row.rule, c.settings, c.events) == c.expect.at(0).outcomes &&
           finding_of(property, *row.rule, c).kind == Finding::broken;
  }

  void enter(const spec::Case& c, TableRow& row, std::size_t column) {
    auto known = std::ranges::find(cases_, c.id, &spec::Case::id);
    if (known == cases_.end()) {
      known = cases_.insert(known, c);
      known->expect.at(0).rules.clear();
    }
    known->expect.at(0).rules.emplace_back(row.rule->name);
    row.cells[column] = Finding::broken;
    row.case_numbers[column] = static_cast<std::size_t>(known - cases_.begin());
  }

  /// Shrinks the first few stories that break a property, and keeps the shortest case.
  void search(TableRow& row) {
    const core::Rule& rule = *row.rule;
    std::array<std::vector<spec::Case>, kColumns> found;
    for (std::size_t k = 0; k < stories_.size(); ++k) {
      const auto findings = findings_in(stories_[k], rule, row.latency_switch);
      for (std::size_t column = 0; column < kColumns; ++column) {
        const Finding::Kind finding = findings.at(property_of_column(column));
        if (finding != Finding::broken)
          row.cells[column] = std::max(row.cells[column], finding);
        else if (row.cells[column] != Finding::broken && found[column].size() < 10)
          found[column].push_back(
              shrunk_case(fixed_story(k), property_of_column(column), rule, row.latency_switch));
      }
    }
    for (std::size_t column = 0; column < kColumns; ++column) {
      if (found[column].empty()) continue;
      spec::Case c = std::ranges::min(found[column], {},
                                      [](const spec::Case& one) { return one.events.size(); });
      c.id = property_of_column(column) + "/" + std::string(rule.name) +
             (row.latency_switch ? "-on" : "-off");
      c.expect = {{{}, core::run(rule, c.settings, c.events)}};
      enter(saved_.emplace_back(c), row, column);
    }
  }

  std::vector<spec::Case> saved_, cases_;
  std::vector<Story> stories_;
};

std::string table_page(const std::vector<TableRow>& rows) {
  std::string page = R"(# Which release has which property

`./dev update` writes this page. [properties.md](properties.md) explains the properties. )"
                     R"(The switch is `sendLatencyFaultEnable`.

The stories run on our reproduction of each release, in `src/core/releases`. They were not )"
                     R"(replayed on the published clients.

- **fails** links to a shrunk counterexample for the first release of the line. `./dev )"
                     R"(test` replays one for each row of releases.
- **holds**: none of 2,000 random stories breaks the property. That is a test, and no proof.
- A dash means that no story meets the condition of the property.

To read a counterexample, type: `sidestep explain --vectors )"
                     R"(formal/counterexamples/properties/java.json CASE`

| release | switch | 1 isolated | 2 avoidance | 3 return | 4 delivery | 5 equal shares | 6 )"
                     R"(no harm | 7 copies | 8 honest result | 9 queue exists | 9 names, dates |
|---|---|---|---|---|---|---|---|---|---|---|---|
)";
  for (auto row = rows.begin(); row != rows.end();) {
    const auto next = std::find_if(row, rows.end(), [&](const TableRow& r) {
      return r.cells != row->cells || r.latency_switch != row->latency_switch;
    });
    const std::string first(row->rule->name), last((next - 1)->last);
    page += "| " + first + (first == last ? "" : " to " + last) + " | " +
            (row->rule->strict()   ? ""
             : row->latency_switch ? "on"
                                   : "off") +
            " |";
    for (std::size_t column = 0; column < kColumns; ++column) {
      const std::string link = "[fails](../" + std::string(kCasesFile) + "#L" +
                               std::to_string(row->case_numbers[column] + 2) + ")";
      page += " " + std::array<std::string, 3>{"–", "holds", link}[row->cells[column]] + " |";
    }
    page += "\n";
    row = next;
  }
  return page;
}

void make_table(const std::filesystem::path& root, bool only_checks) {
  const std::string cases_file = (root / kCasesFile).string(),
                    page_file = (root / kPageFile).string();
  const std::vector<spec::Case> saved = std::filesystem::exists(cases_file)
                                            ? spec::load_cases(cases_file)
                                            : std::vector<spec::Case>{};
  TableMaker maker(saved, only_checks ? kSearchedByCheck : kSearched);
  std::vector<TableRow> rows = table_rows();
  for (TableRow& row : rows) maker.fill(row);
  if (only_checks) {
    if (maker.cases() != saved || table_page(rows) != support::read_file(page_file))
      throw std::runtime_error(page_file +
                               " or its counterexamples are out of date; run: ./dev update");
    return;
  }
  spec::save_cases(cases_file, maker.cases());
  if (!(std::ofstream(page_file) << table_page(rows) << std::flush))
    throw std::runtime_error(page_file + " can't be written");
}

}  // namespace
}  // namespace sidestep::proptests

int main(int argc, char** argv) {
  try {
    const bool only_checks = argc == 3 && std::string_view(argv[1]) == "--check";
    if (argc != 2 && !only_checks)
      throw std::runtime_error("usage: sidestep_property_table [--check] ROOT");
    sidestep::proptests::make_table(argv[argc - 1], only_checks);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
