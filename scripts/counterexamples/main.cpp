// Writes formal/counterexamples/known.json, a case for each known defect, and the tables of
// docs/java-bugs.md.
//
// The program writes nothing if core and model differ, or if a defect shows in other rules than the
// list says.
#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>

#include "core/executor.h"
#include "counterexample.h"
#include "known.h"
#include "scripts/vectors/program.h"
#include "scripts/vectors/runs.h"

namespace sidestep::vectors {

namespace {

namespace fs = std::filesystem;

std::vector<Counterexample> all_counterexamples() {
  std::vector<Counterexample> all;
  for (const auto& part :
       {selection_counterexamples(), wrap_counterexamples(), health_counterexamples(),
        send_counterexamples(), async_counterexamples()})
    all.insert(all.end(), part.begin(), part.end());
  return all;
}

/// Whether the case shows the defect with the latency switch on and off, or the list names the
/// position that the case has.
bool shows_with_switch(const Known& known, const Counterexample& made) {
  if (known.latency_switch != "any")
    return made.draft.c.settings.latency_switch == (known.latency_switch == "on");
  Case turned = made.draft.c;
  turned.settings.latency_switch = !turned.settings.latency_switch;
  return std::ranges::all_of(known.shown_by, [&](std::string_view release) {
    return made.shows(core::run(*core::find_rule(release), turned.settings, turned.events));
  });
}

/// The case of each defect, in the order of the list, with the list's words. Complains if list and
/// cases don't match.
File cases_of(const std::vector<Known>& known, std::vector<std::string>& complaints) {
  File file{"known", {}};
  std::vector<Counterexample> all = all_counterexamples();
  for (const Known& k : known) {
    if (k.kind != EvidenceKind::vector) continue;
    const auto made =
        std::ranges::find_if(all, [&](const Counterexample& c) { return c.draft.c.id == k.name; });
    if (made == all.end()) {
      complaints.push_back(k.name + ": in defects.tsv, but no code makes this case");
      continue;
    }
    if (const std::string complaint = misplaced(k, made->draft.c.group); !complaint.empty())
      complaints.push_back(complaint);
    if (!shows_with_switch(k, *made))
      complaints.push_back(k.name + ": does not show with the latency switch " + k.latency_switch);
    made->draft.c.why = k.what + " (" + k.range + ")";
    if (k.reports != "-") made->draft.c.issue = k.reports;
    made->draft.defect = Defect{k.shown_by, made->shows};
    file.drafts.push_back(made->draft);
    all.erase(made);
  }
  for (const Counterexample& made : all)
    complaints.push_back(made.draft.c.id + ": not in defects.tsv");
  return file;
}

std::string content(const fs::path& path) {
  std::ifstream in(path);
  return {std::istreambuf_iterator<char>(in), {}};
}

void write_page(const fs::path& page, const std::vector<Known>& known, bool check_only,
                std::vector<std::string>& complaints) {
  const std::string now = with_table(content(page), table_of(known));
  if (now == content(page)) return;
  if (check_only) {
    complaints.push_back(page.string() + ": out of date; regenerate it with: ./dev update");
    return;
  }
  std::ofstream out(page);
  out << now;
  if (!out.flush()) complaints.push_back(page.string() + ": can't be written");
}

int write_all(const fs::path& folder, bool check_only) {
  const fs::path root = folder / "../..";
  const std::vector<Known> known = read_known(folder / "defects.tsv");
  std::vector<std::string> complaints = unplayed(
      known, root / "tests/external/conversation/scenarios.json", root / "docs/conversations.md");
  const File file = cases_of(known, complaints);
  if (complaints.empty())
    complaints =
        write_files(folder, {file}, read_ranges(root / "spec"), core_and_model(), check_only);
  if (complaints.empty()) write_page(root / "docs/java-bugs.md", known, check_only, complaints);
  for (const std::string& complaint : complaints) std::cerr << complaint << "\n";
  std::cout << known.size() << " known defects\n";
  return complaints.empty() ? 0 : 1;
}

}  // namespace

}  // namespace sidestep::vectors

int main(int argc, char** argv) {
  return sidestep::vectors::run_program(argc, argv,
                                        "Writes known.json and the tables of docs/java-bugs.md "
                                        "from the defects.tsv in the same folder",
                                        sidestep::vectors::write_all);
}
