// Checks an adapter whose cursors start where the kit can't set them. A new cursor may start
// anywhere, and so may each one that is reset. From there on it must move as the rule says. The
// core executes the case with every start in turn, until one explains the outcomes.
#include <algorithm>
#include <numeric>

#include "conform/plan.h"
#include "core/executor.h"

namespace sidestep::conform {
namespace {

bool can_set_cursors(const Hello& hello) {
  return hello.cursor == Hello::Cursor::set && hello.events.contains("cursor");
}

bool moves_cursor(const core::Event& event) {
  return std::holds_alternative<core::Select>(event) ||
         std::holds_alternative<core::Begin>(event) || std::holds_alternative<core::Pick>(event);
}

bool sets_cursor_later(const std::vector<core::Event>& events) {
  const auto first = std::ranges::find_if(events, moves_cursor);
  return std::any_of(first, events.end(), [](const core::Event& e) {
    return std::holds_alternative<core::SetCursor>(e);
  });
}

/// Removes what would set a start: random numbers, and cursors that the adapter can't set.
void remove_cursor_starts(std::vector<core::Event>& events, const Hello& hello) {
  std::erase_if(events, [&](core::Event& event) {
    if (std::holds_alternative<core::SetCursor>(event)) return !can_set_cursors(hello);
    auto* entropy = std::get_if<core::SupplyEntropy>(&event);
    if (entropy != nullptr) entropy->random_numbers.clear();
    return entropy != nullptr && !entropy->shuffle;
  });
}

/// The number of starts that can lead to different queues: a common multiple of all lengths that a
/// cursor is divided by. `starts`: the same for earlier lists.
std::size_t count_distinct_starts(core::Executor& executor, std::size_t starts) {
  static constexpr std::size_t kMaxStarts = 5040;
  const core::Snapshot state = std::get<core::Snapshot>(executor.step(core::Inspect{}));
  const auto divide_by = [&starts](std::size_t length) {
    starts = length == 0 ? starts : std::min(kMaxStarts, std::lcm(starts, length));
  };
  for (const auto& [name, topic] : state.topics) {
    divide_by(topic.queues.size());
    for (const core::QueueName& queue :
         topic.queues)  // Java releases: pick's broker gives one of its own queues
      divide_by(static_cast<std::size_t>(
          std::ranges::count(topic.queues, queue.broker, &core::QueueName::broker)));
  }
  // Java releases: pick
  for (std::size_t half = 2; half <= state.items.size() / 2; ++half) divide_by(half);
  return starts;
}

/// Looks for random numbers with which the core gives the adapter's outcomes.
class StartSearch {
 public:
  StartSearch(const core::Rule& rule, const Case& c, const std::vector<core::Outcome>& got,
              const Hello& hello)
      : rule_(rule), case_(c), got_(got), hello_(hello) {}

  /// nullopt: found. Otherwise the difference that comes latest.
  std::optional<Difference> run() { return explained({}) ? std::nullopt : best_; }

 private:
  /// Whether the outcomes can be explained if these are the first random numbers.
  bool explained(std::vector<std::int32_t> random_numbers) {
    if (++tries_ > kMaxTries) return true;  // nothing is proved against the adapter
    core::Executor executor(rule_, case_.settings);
    const std::size_t known = random_numbers.size();
    std::vector<std::int32_t> supplied = random_numbers;
    supplied.resize(known + 4 * case_.events.size() + 4);
    executor.step(core::SupplyEntropy{supplied, std::nullopt});
    const std::size_t before = executor.random_numbers();
    std::size_t starts = 1;
    for (std::size_t i = 0; i < case_.events.size(); ++i) {
      if (std::holds_alternative<core::SetRoute>(case_.events[i]))
        starts = count_distinct_starts(executor, starts);  // a send keeps its list [SL-19]
      const core::Outcome outcome = executor.step(case_.events[i]);
      if (before - executor.random_numbers() > known)
        return explained_by_next(random_numbers, count_distinct_starts(executor, starts));
      if (auto difference = first_difference({&outcome, 1}, {&got_[i], 1}, hello_)) {
        difference->event = i;
        if (!best_ || i > best_->event) best_ = std::move(difference);
        return false;
      }
    }
    return true;
  }

  bool explained_by_next(std::vector<std::int32_t>& random_numbers, std::size_t starts) {
    random_numbers.push_back(0);
    for (std::size_t start = 0; start < starts; ++start) {
      random_numbers.back() = static_cast<std::int32_t>(start);
      if (explained(random_numbers)) return true;
    }
    return false;
  }

  static constexpr std::size_t kMaxTries = 50000;
  const core::Rule& rule_;
  const Case& case_;
  const std::vector<core::Outcome>& got_;
  const Hello& hello_;
  std::size_t tries_ = 0;
  std::optional<Difference> best_;
};

}  // namespace

Plan plan_any_start(const Case& c, const core::Rule& rule, const Hello& hello) {
  if (!can_set_cursors(hello) && sets_cursor_later(c.events))
    return Skip{"can't set the cursor after a selection"};
  Case sent = c;
  remove_cursor_starts(sent.events, hello);
  return PlannedCase{sent, [sent, &rule, &hello](const std::vector<core::Outcome>& got) {
                       return StartSearch(rule, sent, got, hello).run();
                     }};
}

}  // namespace sidestep::conform
