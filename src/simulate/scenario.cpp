#include "simulate/scenario.h"

#include <algorithm>
#include <limits>

#include "check/json/json_document.h"
#include "simulate/scenario_form.h"

namespace sidestep::simulate {

namespace {

constexpr std::int64_t kMaxDuration = 3'600'000;  ///< ms: an hour

void check_range(const std::string& path, std::int64_t value, std::int64_t least, std::int64_t most) {
  if (value < least || value > most)
    reject(path, std::to_string(value) + " is not from " + std::to_string(least) + " to " + std::to_string(most));
}

/// A member that some kinds of trouble have: its range, and which kind must have it.
struct TroubleMember {
  const char* name;
  std::optional<std::int64_t> Trouble::*member;
  TroubleKind kind;
  bool needed;
  std::int64_t least, most;
};

constexpr TroubleMember kTroubleMembers[] = {
    {"delay", &Trouble::delay, TroubleKind::slow, true, 1, kMaxDuration},
    {"one_in", &Trouble::one_in, TroubleKind::slow, false, 1, 1'000'000},
    {"queues", &Trouble::queues, TroubleKind::queues, true, 1, 1000},
    {"every", &Trouble::every, TroubleKind::refused_messages, true, 1, kMaxDuration},
    {"code", &Trouble::code, TroubleKind::refused_messages, true, 1, std::numeric_limits<std::int32_t>::max()},
};

void check_members(const Trouble& trouble, const std::string& path) {
  const std::string kind(check::word(trouble.kind));
  for (const TroubleMember& part : kTroubleMembers) {
    const auto& value = trouble.*part.member;
    const std::string where = path + "." + part.name;
    if (value && trouble.kind != part.kind) reject(where, "does not belong to a trouble of kind " + kind);
    if (!value && trouble.kind == part.kind && part.needed) reject(where, "is missing");
    if (value) check_range(where, *value, part.least, part.most);
  }
}

constexpr std::int32_t kLetters = 26;

bool is_broker(const std::string& name, std::int64_t brokers) {
  for (std::int64_t number = 0; number < brokers; ++number)
    if (broker_name(number) == name) return true;
  return false;
}
void check_brokers(const Scenario& scenario, const Trouble& trouble, const std::string& path) {
  if (trouble.kind == TroubleKind::refused_messages && !trouble.brokers.empty())
    reject(path, "does not belong to a trouble of kind refused_messages: every broker refuses them");
  for (std::size_t i = 0; i < trouble.brokers.size(); ++i) {
    const std::string& name = trouble.brokers[i];
    if (!is_broker(name, scenario.brokers))
      reject(path + "[" + std::to_string(i) + "]", "\"" + name + "\" is no broker: they are a to " + broker_name(scenario.brokers - 1));
  }
}

void check_trouble(const Scenario& scenario, const Trouble& trouble, const std::string& path) {
  check_range(path + ".from", trouble.from, 0, scenario.end - 1);
  if (trouble.to) check_range(path + ".to", *trouble.to, trouble.from + 1, scenario.end);
  check_brokers(scenario, trouble, path + ".brokers");
  check_members(trouble, path);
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

std::int64_t Scenario::first_change() const {
  std::int64_t first = end;
  for (const Trouble& trouble : troubles) first = std::min(first, trouble.from > 0 ? trouble.from : trouble.to.value_or(0));
  return troubles.empty() ? 0 : first;
}

std::int64_t Scenario::last_change() const {
  std::int64_t last = 0;
  for (const Trouble& trouble : troubles) last = std::max(last, trouble.to.value_or(trouble.from));
  return last;
}

void check_ranges(const Scenario& scenario) {
  check_range("brokers", scenario.brokers, 1, 100);
  check_range("queues", scenario.queues, 1, 1000);
  check_range("rate", scenario.rate, 1, 100'000);
  check_range("busy_after", scenario.busy_after, 1, kMaxDuration);
  check_range("producers", scenario.producers, 1, 10'000);
  check_range("load", scenario.load, 1, 1000);
  check_range("late", scenario.late, 1, kMaxDuration);
  check_range("end", scenario.end, 1000, kMaxDuration);
  for (std::size_t i = 0; i < scenario.troubles.size(); ++i)
    check_trouble(scenario, scenario.troubles[i], "troubles[" + std::to_string(i) + "]");
}

Scenario read_scenario(std::string_view text) {
  auto scenario = Form<Scenario>::read(check::parse_document(text), "");
  check_ranges(scenario);
  return scenario;
}

Scenario load_scenario(const std::string& file) { return read_from(file, read_scenario); }

}  // namespace sidestep::simulate
