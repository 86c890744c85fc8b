#include "simulator/scenario.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <initializer_list>
#include <limits>

#include "core/common/codes.h"
#include "simulator/scenario_json.h"
#include "util/json_document.h"

namespace sidestep::simulator {

namespace {

constexpr std::int64_t kMaxDuration = 3'600'000;  ///< ms: an hour
constexpr std::int64_t kMaxQueues = 1000, kMaxRate = 100'000, kMaxLoad = 1000;

void check_range(const std::string& path, std::int64_t value, std::int64_t least,
                 std::int64_t most) {
  if (value < least || value > most)
    reject(path, std::to_string(value) + " is not from " + std::to_string(least) + " to " +
                     std::to_string(most));
}

/// A set of kinds of fault, with a bit for each.
constexpr std::uint32_t kinds(std::initializer_list<FaultKind> all) {
  std::uint32_t bits = 0;
  for (const FaultKind kind : all) bits |= 1U << static_cast<std::uint32_t>(kind);
  return bits;
}

constexpr bool is_among(FaultKind kind, std::uint32_t set) { return (kinds({kind}) & set) != 0; }

/// A member that some kinds of fault have: the kinds that must have it, the kinds that may have
/// it, and its range.
struct FaultMember {
  const char* name;
  std::optional<std::int64_t> Fault::* member;
  std::uint32_t required_by, optional_for;
  std::int64_t least, most;
};

constexpr std::uint32_t kMayFlap = ~kinds({FaultKind::new_master, FaultKind::refused_messages});

constexpr FaultMember kFaultMembers[] = {
    {"period", &Fault::period, 0, kMayFlap, 2, kMaxDuration},
    {"lasts", &Fault::lasts, 0, kMayFlap, 1, kMaxDuration},
    {"delay", &Fault::delay, kinds({FaultKind::slow}), 0, 1, kMaxDuration},
    {"one_in", &Fault::one_in, 0,
     kinds({FaultKind::slow, FaultKind::error, FaultKind::refused_messages}), 1, 1'000'000},
    {"queues", &Fault::queues, kinds({FaultKind::queues}), 0, 1, kMaxQueues},
    {"every", &Fault::every, 0, kinds({FaultKind::refused_messages}), 1, kMaxDuration},
    {"code", &Fault::code, kinds({FaultKind::error, FaultKind::refused_messages}), 0, 1,
     std::numeric_limits<std::int32_t>::max()},
    {"rate", &Fault::rate, kinds({FaultKind::weak}), 0, 1, kMaxRate},
    {"load", &Fault::load, kinds({FaultKind::surge}), 0, 1, kMaxLoad},
};

[[noreturn]] void reject_for_kind(const std::string& path, FaultKind kind) {
  reject(path, "does not belong to a fault of kind " + std::string(sidestep::enum_name(kind)));
}

void check_members(const Fault& fault, const std::string& path) {
  for (const FaultMember& part : kFaultMembers) {
    const auto& value = fault.*part.member;
    const std::string where = path + "." + part.name;
    if (value && !is_among(fault.kind, part.required_by | part.optional_for))
      reject_for_kind(where, fault.kind);
    if (!value && is_among(fault.kind, part.required_by)) reject(where, "is missing");
    if (value) check_range(where, *value, part.least, part.most);
  }
  if (fault.code >= core::kFlushDiskTimeout && fault.code <= core::kFlushSlaveTimeout)
    reject(path + ".code", "is a store status; give an error code");
  if (fault.period.has_value() != fault.lasts.has_value())
    reject(path, "needs both period and lasts, or neither");
  if (fault.period) check_range(path + ".lasts", *fault.lasts, 1, *fault.period - 1);
  if (fault.kind == FaultKind::refused_messages &&
      fault.every.has_value() == fault.one_in.has_value())
    reject(path, "needs either every or one_in");
  if (fault.kind == FaultKind::client_pause && !fault.to && !fault.period)
    reject(path, "needs to or period, or no send ever ends");
}

constexpr std::int32_t kLetters = 26;

bool is_broker(const std::string& name, std::int64_t brokers) {
  for (std::int64_t number = 0; number < brokers; ++number)
    if (broker_name(number) == name) return true;
  return false;
}

void check_brokers(const Scenario& scenario, const std::vector<std::string>& names,
                   const std::string& path) {
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (!is_broker(names[i], scenario.brokers))
      reject(path + "[" + std::to_string(i) + "]", "\"" + names[i] +
                                                       "\" is not a broker: the brokers are a to " +
                                                       broker_name(scenario.brokers - 1));
  }
}

void check_fault(const Scenario& scenario, const Fault& fault, const std::string& path) {
  check_range(path + ".from", fault.from, 0, scenario.end - 1);
  if (fault.to) check_range(path + ".to", *fault.to, fault.from + 1, scenario.end);
  if (affects_producers(fault.kind) && !fault.brokers.empty())
    reject_for_kind(path + ".brokers", fault.kind);
  check_brokers(scenario, fault.brokers, path + ".brokers");
  check_members(fault, path);
  if (fault.kind == FaultKind::surge && scenario.threads > 0)
    reject(path, "a surge changes the load; remove it, or the threads");
}

void check_topic(const Scenario& scenario, const Topic& topic, const std::string& path) {
  check_brokers(scenario, topic.brokers, path + ".brokers");
  if (topic.queues) check_range(path + ".queues", *topic.queues, 1, kMaxQueues);
  if (topic.mode.value_or(scenario.mode) == core::Mode::async)
    reject(topic.mode ? path + ".mode" : "mode",
           "async sends are not simulated; give sync or oneway");
  if (topic.mode.value_or(scenario.mode) == core::Mode::oneway && scenario.threads > 0)
    reject(topic.mode ? path + ".mode" : "mode",
           "threads cannot wait for oneway sends; use load instead of threads");
}

}  // namespace

std::string broker_name(std::int64_t number) {
  const std::int64_t round = number / kLetters;
  return static_cast<char>('a' + number % kLetters) + (round == 0 ? "" : std::to_string(round + 1));
}

std::int32_t broker_number(const std::string& name) {
  const std::int32_t round = name.size() == 1 ? 0 : std::stoi(name.substr(1)) - 1;
  return name.front() - 'a' + round * kLetters;
}

bool includes(const std::vector<std::string>& brokers, const std::string& name) {
  return brokers.empty() || std::ranges::find(brokers, name) != brokers.end();
}

std::int64_t Scenario::first_change() const {
  std::int64_t first = end;
  for (const Fault& fault : faults)
    first = std::min(first, fault.from > 0 ? fault.from : fault.to.value_or(0));
  return faults.empty() ? 0 : first;
}

std::int64_t Scenario::last_change() const {
  std::int64_t last = 0;
  for (const Fault& fault : faults) last = std::max(last, fault.to.value_or(fault.from));
  return last;
}

void check_ranges(const Scenario& scenario) {
  check_range("brokers", scenario.brokers, 1, 100);
  check_range("queues", scenario.queues, 1, kMaxQueues);
  check_range("rate", scenario.rate, 1, kMaxRate);
  check_range("spread", scenario.spread, 0, 100);
  check_range("busy_after", scenario.busy_after, 1, kMaxDuration);
  check_range("busy_cost", scenario.busy_cost, 0, 100);
  check_range("round_trip_us", scenario.round_trip_us, 10, 10'000'000);
  check_range("producers", scenario.producers, 1, 10'000);
  check_range("load", scenario.load, 1, kMaxLoad);
  check_range("threads", scenario.threads, 0, 1000);
  check_range("timeout", scenario.timeout, 1, kMaxDuration);
  check_range("hedging_delay", scenario.hedging_delay, 0, 3'600'000);
  check_range("retries", scenario.retries, 0, 100);
  check_range("late", scenario.late, 1, kMaxDuration);
  check_range("end", scenario.end, 1000, kMaxDuration);
  if (scenario.count_from) check_range("count_from", *scenario.count_from, 0, scenario.end - 1);
  if (scenario.topics.empty() || scenario.topics.size() > 100)
    reject("topics", "must have from 1 to 100 topics");
  for (std::size_t i = 0; i < scenario.topics.size(); ++i)
    check_topic(scenario, scenario.topics[i], "topics[" + std::to_string(i) + "]");
  for (std::size_t i = 0; i < scenario.faults.size(); ++i)
    check_fault(scenario, scenario.faults[i], "faults[" + std::to_string(i) + "]");
}

Scenario read_scenario(std::string_view text) {
  auto scenario = JsonCodec<Scenario>::read(util::parse_document(text), "");
  check_ranges(scenario);
  return scenario;
}

Scenario load_scenario(const std::string& file) { return read_from(file, read_scenario); }

std::string write_scenario(const Scenario& scenario) {
  return json::serialize(JsonCodec<Scenario>::write(scenario));
}

}  // namespace sidestep::simulator
