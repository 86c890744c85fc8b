// The list of known defects, formal/counterexamples/defects.tsv, and the page made from it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scripts/vectors/ranges.h"

namespace sidestep::vectors {

/// What shows a defect: a case, a race of two threads, or only a conversation over sockets.
enum class EvidenceKind { vector, race, sockets };

/// One line of the list.
struct Known {
  std::string what;   ///< what a user of the client sees
  std::string range;  ///< the rules that have the defect, written as in a requirement's line
  Range shown_by;     ///< the same, read
  std::string latency_switch;  ///< the position in which the defect shows: on, off or any
  std::string reports;         ///< apache/rocketmq#1576 #2046; `-`: none is known
  std::string name;            ///< id of the case, name of the race, or `-`
  EvidenceKind kind = EvidenceKind::vector;
  std::string
      /// what showed the defect on a published client: `run`, a scenario of the conversations,
      /// `read`: nothing; a race: `-`
      on_jar;
};

/// Reads the list. Throws RangeError with file and line if a line is malformed.
std::vector<Known> read_known(const std::filesystem::path& file);

/// Checks the word `run` in the list: ./dev run executes the cases of all groups except the send
/// loop's. Returns a complaint, or an empty text.
std::string misplaced(const Known& known, const std::string& group);

/// One complaint for each scenario of the list that does not exist, or that no release with the
/// defect agreed with. `results`: the page that the conversations write.
std::vector<std::string> unplayed(const std::vector<Known>& known,
                                  const std::filesystem::path& scenarios,
                                  const std::filesystem::path& results);

/// The tables of the page, in Markdown: defects of the newest release, then the older ones.
std::string table_of(const std::vector<Known>& known);
/// Replaces what is between the marks of the page. Throws RangeError if the page has no marks.
std::string with_table(const std::string& page, const std::string& table);

}  // namespace sidestep::vectors
