// The seven guarantees, as a judge that watches calls and answers. The judge never predicts a
// queue, and knows nothing of counters. Spec: spec/guarantees.md. `avoids` is its form of the
// central invariant (spec/invariant.md).
#pragma once

#include <array>
#include <map>
#include <set>

#include "sidestep/testing/calls.h"

namespace sidestep::testing {

enum class Guarantee : std::uint8_t {
  answers,
  exists,
  avoids,
  moves_on,
  last_resort,
  returns,
  shares
};

struct GuaranteeText {
  Guarantee guarantee;
  std::string_view id;
  std::string_view name;
  std::string_view sentence;
};

/// In the order of the enumerators.
inline constexpr std::array<GuaranteeText, 7> kGuarantees{{
    {Guarantee::answers, "GU-1", "answers",
     "no call crashes or hangs, and each selection returns a queue"},
    {Guarantee::exists, "GU-2", "exists", "the queue is in the topic's route"},
    {Guarantee::avoids, "GU-3", "avoids",
     "no isolated broker is chosen while a reachable alternative exists"},
    {Guarantee::moves_on, "GU-4", "moves-on",
     "a retry leaves the last broker while a reachable alternative exists"},
    {Guarantee::last_resort, "GU-5", "last-resort",
     "a reachable broker other than the last is preferred to an isolated one that is unreachable "
     "or was just tried"},
    {Guarantee::returns, "GU-6", "returns",
     "each queue of a broker that is not isolated gets messages"},
    {Guarantee::shares, "GU-7", "shares",
     "the queues in use get equal shares, even during an isolation"},
}};

constexpr const GuaranteeText& text_of(Guarantee guarantee) {
  return kGuarantees[static_cast<std::size_t>(guarantee)];
}

/// `returns` and `shares` look at so many first attempts for each queue of the topic.
inline constexpr std::int32_t kRounds = 3;
/// In these rounds, the counts of queues with equal shares may differ by so many messages.
inline constexpr std::int32_t kSlack = 2;
/// `returns` looks at so many if retries or refreshes come in between. Each may move the counter to
/// a random position, so a correct port misses a given queue with a probability below e^-32.
inline constexpr std::int32_t kInterruptedRounds = 32;

/// How updates isolate a broker. All times are in ms.
struct IsolationRule {
  /// The two tables: a latency of at least the key isolates for the value.
  std::map<Millis, Millis> levels;
  Millis after_failure = 0;  ///< the isolation after a failed attempt
  /// As from Java 5.1.4: an update never shortens an isolation, and it says whether the broker is
  /// reachable.
  bool is_modern = false;

  Millis after_latency(Millis latency) const;
  /// Whether any update isolates a broker.
  bool isolates() const;
  bool operator==(const IsolationRule&) const = default;
};

/// All that the calls so far say about the brokers.
class Cluster {
 public:
  Cluster(IsolationRule rule, bool send_latency_fault_enable)
      : rule_(std::move(rule)), send_latency_fault_enable_(send_latency_fault_enable) {}

  void apply(const Call& call);

  /// Whether the call gives a topic the route that it already has.
  bool is_refresh(const Call& call) const;
  /// The topic must have a route.
  const std::vector<Broker>& route(const std::string& topic) const { return routes_.at(topic); }
  /// The ms until the broker's isolation ends; 0 if it is not isolated.
  Millis isolation_left(const std::string& broker) const;
  std::vector<Broker> not_isolated(const std::string& topic) const;
  std::vector<Broker> reachable(const std::string& topic) const;
  /// The brokers of the route that are not isolated, not unreachable and not the last broker.
  std::vector<Broker> reachable_eligible(const Select& select) const;
  /// [GU-7] The queues of each group must get equal shares of the first attempts.
  std::vector<std::vector<std::string>> share_groups(const std::string& topic) const;
  /// The first broker of the route that is not unreachable and not the last broker.
  const Broker* reachable_other(const Select& select) const;
  /// The guarantee that the choice of this broker of the route would break; nullopt: none.
  std::optional<Guarantee> forbids(const Select& select, const std::string& broker) const;

 private:
  IsolationRule rule_;
  bool send_latency_fault_enable_;
  Millis now_ = 0;
  std::map<std::string, std::vector<Broker>> routes_;
  std::map<std::string, Millis> isolated_until_;
  std::set<std::string> unreachable_;
};

struct GuaranteeViolation {
  Guarantee guarantee = Guarantee::answers;
  std::size_t call = 0;  ///< the index of the Select whose answer shows it
  std::string why;
};

/// The first violation of each guarantee, in the order of the calls. If `exercised` is set, adds
/// the guarantees to it that other answers would have broken.
std::vector<GuaranteeViolation> judge(const IsolationRule& rule, const Script& script,
                                      const Answers& answers,
                                      std::set<Guarantee>* exercised = nullptr);

}  // namespace sidestep::testing
