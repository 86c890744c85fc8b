#include "core/rule.h"

#include <algorithm>
#include <array>

#include "core/releases/selection_rows.h"
#include "core/releases/send_rows.h"
#include "core/releases/validation_rows.h"

namespace sidestep::core {

namespace {

constexpr std::array kSelectionRows{
    SelectionRow{"4.0.0", selection_row::r4_0_0()}, SelectionRow{"4.8.0", selection_row::r4_8_0()},
    SelectionRow{"4.9.0", selection_row::r4_9_0()}, SelectionRow{"4.9.3", selection_row::r4_9_3()},
    SelectionRow{"4.9.4", selection_row::r4_9_4()}, SelectionRow{"4.9.8", selection_row::r4_9_8()},
    SelectionRow{"5.0.0", selection_row::r5_0_0()}, SelectionRow{"5.1.0", selection_row::r5_1_0()},
    SelectionRow{"5.1.1", selection_row::r5_1_1()}, SelectionRow{"5.1.4", selection_row::r5_1_4()},
    SelectionRow{"5.2.0", selection_row::r5_2_0()},
};

constexpr std::array kSendRows{
    SendRow{"4.0.0", true, send_row::r4_0_0()}, SendRow{"4.1.0", true, send_row::r4_1_0()},
    SendRow{"4.3.0", true, send_row::r4_3_0()}, SendRow{"4.3.1", true, send_row::r4_3_1()},
    SendRow{"4.6.0", true, send_row::r4_6_0()}, SendRow{"4.7.0", true, send_row::r4_7_0()},
    SendRow{"4.9.3", true, send_row::r4_9_3()}, SendRow{"5.1.3", true, send_row::r5_1_3()},
    SendRow{"5.1.4", true, send_row::r5_1_4()}, SendRow{"5.2.0", true, send_row::r5_2_0()},
    SendRow{"5.3.0", true, send_row::r5_3_0()}, SendRow{"5.3.1", true, send_row::r5_3_1()},
    SendRow{"5.3.2", true, send_row::r5_3_2()}, SendRow{"5.3.3", true, send_row::r5_3_3()},
    SendRow{"5.4.0", true, send_row::r5_4_0()},
};

// The row of each table that a release has. `strict` has a row for validation only.
struct Release {
  std::string_view name, selection, send, validation;
};

constexpr std::array kReleases{
    Release{"4.0.0", "4.0.0", "4.0.0", "4.0.0"}, Release{"4.1.0", "4.0.0", "4.1.0", "4.0.0"},
    Release{"4.2.0", "4.0.0", "4.1.0", "4.0.0"}, Release{"4.3.0", "4.0.0", "4.3.0", "4.3.0"},
    Release{"4.3.1", "4.0.0", "4.3.1", "4.3.1"}, Release{"4.6.0", "4.0.0", "4.6.0", "4.3.1"},
    Release{"4.6.1", "4.0.0", "4.6.0", "4.6.1"}, Release{"4.7.0", "4.0.0", "4.7.0", "4.6.1"},
    Release{"4.7.1", "4.0.0", "4.7.0", "4.7.1"}, Release{"4.8.0", "4.8.0", "4.7.0", "4.7.1"},
    Release{"4.9.0", "4.9.0", "4.7.0", "4.7.1"}, Release{"4.9.2", "4.9.0", "4.7.0", "4.7.1"},
    Release{"4.9.3", "4.9.3", "4.9.3", "4.9.3"}, Release{"4.9.4", "4.9.4", "4.9.3", "4.9.4"},
    Release{"4.9.7", "4.9.4", "4.9.3", "4.9.4"}, Release{"4.9.8", "4.9.8", "4.9.3", "4.9.4"},
    Release{"5.0.0", "5.0.0", "4.9.3", "4.9.4"}, Release{"5.1.0", "5.1.0", "4.9.3", "4.9.4"},
    Release{"5.1.1", "5.1.1", "4.9.3", "4.9.4"}, Release{"5.1.2", "5.1.1", "4.9.3", "4.9.4"},
    Release{"5.1.3", "5.1.1", "5.1.3", "4.9.4"}, Release{"5.1.4", "5.1.4", "5.1.4", "4.9.4"},
    Release{"5.2.0", "5.2.0", "5.2.0", "4.9.4"}, Release{"5.3.0", "5.2.0", "5.3.0", "4.9.4"},
    Release{"5.3.1", "5.2.0", "5.3.1", "4.9.4"}, Release{"5.3.2", "5.2.0", "5.3.2", "4.9.4"},
    Release{"5.3.3", "5.2.0", "5.3.3", "4.9.4"}, Release{"5.4.0", "5.2.0", "5.4.0", "5.4.0"},
    Release{"5.5.0", "5.2.0", "5.4.0", "5.4.0"}, Release{"strict", "", "", "strict"},
};

/// The row with this name; nullptr if there is none.
template <class Rows>
constexpr auto row_named(const Rows& rows, std::string_view name) {
  const auto found = std::find_if(std::begin(rows), std::end(rows), [&](const auto& row) {
    return std::string_view(row.name) == name;
  });
  return found == std::end(rows) ? nullptr : &*found;
}

constexpr auto kRules = [] {
  std::array<Rule, kReleases.size()> all{};
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Release& release = kReleases[i];
    all[i] = {release.name, row_named(kSelectionRows, release.selection),
              row_named(kSendRows, release.send), row_named(kValidationRows, release.validation)};
  }
  return all;
}();
static_assert(std::count_if(kRules.begin(), kRules.end(), [](const Rule& r) {
                return r.selection == nullptr || r.send == nullptr;
              }) == 1);
static_assert(kRules.back().strict());

}  // namespace

std::span<const Rule> rules() { return kRules; }

std::span<const SelectionRow> selection_rows() { return kSelectionRows; }

std::span<const SendRow> send_rows() { return kSendRows; }

}  // namespace sidestep::core
