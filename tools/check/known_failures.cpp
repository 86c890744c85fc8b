#include "tools/check/known_failures.h"

#include <sstream>

namespace sidestep::check {
namespace {

std::string word_of(DataLoss loss) { return loss == DataLoss::false_ok ? "false-ok" : "damaged"; }

}  // namespace

KnownFailures read_known_failures(const std::set<std::string>& entries) {
  KnownFailures known;
  for (const std::string& entry : entries) {
    const auto invalid = [&entry](const std::string& why) {
      return InvalidInput("\"" + entry + "\": " + why);
    };
    std::istringstream words(entry);
    std::string id, grade;
    words >> id >> grade;
    if (grade != enum_name(Grade::weak) && grade != enum_name(Grade::broken))
      throw invalid("weak or broken must follow the case. --write-known-failures writes the list");
    Severity severity{grade == enum_name(Grade::weak) ? Grade::weak : Grade::broken};
    for (std::string word; words >> word;) {
      const DataLoss loss =
          word == word_of(DataLoss::false_ok) ? DataLoss::false_ok : DataLoss::damaged;
      if (word != word_of(loss) || severity.grade != Grade::broken)
        throw invalid("only false-ok and damaged may follow a grade, which must be broken");
      severity.data_loss.insert(loss);
    }
    if (!known.emplace(id, severity).second) throw invalid("another entry has this case");
  }
  return known;
}

std::string entry_of(const std::string& id, const Severity& severity) {
  std::string entry = id + " " + enum_name(severity.grade);
  for (const DataLoss loss : severity.data_loss) entry += " " + word_of(loss);
  return entry;
}

}  // namespace sidestep::check
