// Random cases: brokers fail and recover in any order, and the queue list changes. No broker is silent, because that may cost real time.
#include <algorithm>
#include <utility>

#include "check/delivery/cases.h"
#include "check/delivery/history.h"
#include "check/random/random.h"

namespace sidestep::check::delivery {
namespace {

class CaseMaker {
 public:
  explicit CaseMaker(SeededRandom dice) : dice_(std::move(dice)) {}

  std::vector<Event> make() {
    change_list();
    for (std::size_t steps = 3 + dice_.below(8); steps > 0; --steps) step();
    return std::move(events_);
  }

 private:
  void step() {
    const std::size_t kind = dice_.below(12);
    if (kind < 4) {
      events_.push_back(Down{some_brokers(), dice_.percent(70) ? Outage::refused : Outage::busy});
    } else if (kind < 8) {
      events_.push_back(Up{some_brokers()});
    } else if (kind < 10) {
      pass_an_hour();
    } else if (kind < 11) {
      change_list();
      pass_an_hour();
    }
    events_.insert(events_.end(), 1 + dice_.below(6), SendOne{});
  }
  /// One to five brokers with one to four queues each.
  void change_list() {
    brokers_ = {"a", "b", "c", "d", "e"};
    dice_.shuffle(brokers_);
    brokers_.resize(1 + dice_.below(brokers_.size()));
    std::ranges::sort(brokers_);
    Queues queues;
    for (const std::string& broker : brokers_)
      std::ranges::copy(list_of(static_cast<std::int32_t>(1 + dice_.below(4)), broker), std::back_inserter(queues));
    events_.push_back(NewList{std::move(queues)});
  }
  std::vector<std::string> some_brokers() {
    std::vector<std::string> some = dice_.some(brokers_, 60);
    if (some.empty()) some.push_back(dice_.of(brokers_));
    std::ranges::sort(some);
    return some;
  }
  void pass_an_hour() { events_.push_back(Later{now_ += kHour}); }

  SeededRandom dice_;
  std::vector<std::string> brokers_;
  std::int64_t now_ = 0;
  std::vector<Event> events_;
};

}  // namespace

std::vector<DeliveryCase> random_cases(std::uint64_t seed, std::size_t count) {
  std::vector<DeliveryCase> cases;
  for (std::size_t k = 0; k < count; ++k)
    cases.push_back(
        {"DL-4", "random case " + std::to_string(k + 1) + " of seed " + std::to_string(seed), CaseMaker(SeededRandom(seed, k)).make()});
  return cases;
}

}  // namespace sidestep::check::delivery
