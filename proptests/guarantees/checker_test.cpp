// The options and the errors of <sidestep/testing.h>. tests/consumer runs its example project.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <cstdlib>
#include <utility>

#include "proptests/guarantees/faulty_selectors.h"
#include "sidestep/fault_strategy.h"
#include "sidestep/testing.h"

namespace sidestep::testing::guarantees {
namespace {

using namespace std::chrono_literals;

/// `classic`, with its defects, and with a latency table of its own.
class CustomClassic : public Selector {
 public:
  explicit CustomClassic(bool enabled)
      : strategy_({.send_latency_fault_enable = enabled,
                   .latency_max = {{200ms, 900ms}},
                   .not_available_duration = {{1s, 7s}},
                   .seed = 1}) {}

  void set_route(const std::string& topic, const Route& route) override {
    topics_.insert_or_assign(topic, TopicPublishInfo(strategy_, route));
  }
  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation, bool,
              Time now) override {
    strategy_.update_fault_item(broker, latency, isolation, now);
  }
  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    if (topic == "X") throw std::runtime_error("out of luck");
    return strategy_.select_one_message_queue(topics_.at(topic), last, now);
  }

 private:
  MQFaultStrategy<Classic> strategy_;
  std::map<std::string, TopicPublishInfo<Classic>> topics_;
};

const SelectorFactory kFactory = [](bool on) { return std::make_unique<CustomClassic>(on); };
const LatencyTable kTable{{200ms, 1s}, {900ms, 7s}};

/// The guarantee that the corpus finds violated, or "none". Its script must fail again.
std::string violated_with(const Options& options) {
  const Checker checker(kFactory, options);
  try {
    checker.replay_corpus();
  } catch (const Violation& violation) {
    EXPECT_THROW(checker.replay(violation.script), Violation) << violation.what();
    return violation.guarantee;
  }
  return "none";
}

template <class Error>
std::string replay_error(const SelectorFactory& factory, const Options& options,
                         const std::string& script = "case on\nroute X a 1\nselect X -") {
  try {
    Checker(factory, options).replay(script);
  } catch (const Error& error) {
    return error.what();
  }
  return "no error";
}

template <class Port>
Checker checker_of(const Options& options = {}) {
  return Checker([](bool on) { return std::make_unique<Port>(on); }, options);
}

/// The first violation in a property with RapidCheck's default settings.
std::optional<Violation> found_by_a_property(const Checker& checker, std::uint64_t seed) {
  rc::Random random(seed);
  try {
    for (int size = 0; size < rc::kNominalSize; ++size)
      checker.check(rc::gen::arbitrary<std::vector<std::uint8_t>>()(random.split(), size).value());
  } catch (const Violation& violation) {
    return violation;
  }
  return std::nullopt;
}

TEST(Checker, FindsAndShrinksAStaleCache) {
  const Checker checker = checker_of<StaleCache>();
  EXPECT_THROW(checker.replay_corpus(), Violation);
  int found = 0;
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    const std::optional<Violation> violation = found_by_a_property(checker, seed);
    if (!violation) continue;
    ++found;
    EXPECT_EQ(violation->guarantee, "avoids") << violation->what();
    EXPECT_LE(std::ranges::count(violation->script, '\n'), 10) << violation->script;
    EXPECT_THROW(checker.replay(violation->script), Violation);
  }
  EXPECT_GE(found, 19);
}

/// The corpus and nearly every property must find the bug, and describe it briefly with `words`.
void expect_short_findings(const Checker& checker, const std::string& words) {
  // Shrinking these findings takes seconds with sanitizers.
  const int runs = std::getenv("SIDESTEP_LONG_TESTS") != nullptr ? 20 : 2;
  const int allowed_misses = runs / 10;
  constexpr std::size_t kMaxDescriptionBytes = 600;
  EXPECT_THROW(checker.replay_corpus(), Violation);
  int found = 0;
  for (std::uint64_t seed = 0; std::cmp_less(seed, runs); ++seed) {
    const std::optional<Violation> violation = found_by_a_property(checker, seed);
    if (!violation) continue;
    ++found;
    const std::string message = violation->what();
    const std::string description = message.substr(0, message.find("As a known failure"));
    EXPECT_LE(description.size(), kMaxDescriptionBytes) << description;
    EXPECT_NE(description.find(words), std::string::npos) << description;
    EXPECT_THROW(checker.replay(violation->script), Violation);
  }
  EXPECT_GE(found, runs - allowed_misses);
  ::testing::Test::RecordProperty("findings", found);
}

TEST(Checker, AcceptsARefreshThatRestartsAtARandomQueue) {
  EXPECT_NO_THROW(checker_of<SoundSelector>().replay_corpus());
}

TEST(Checker, FindsARefreshThatRestartsAtTheFirstQueue) {
  expect_short_findings(checker_of<RestartsAtTheFirstQueue>(), "refresh the unchanged route");
}

TEST(Checker, FindsALatencyOf16Bits) {
  expect_short_findings(checker_of<LatencyOf16Bits>(), "responds after");
}

TEST(Checker, FindsABugInALongOutage) {
  expect_short_findings(checker_of<DropsThe20thFaultInARow>(), " times: ");
}

TEST(Checker, FindsAMaskOf32Bits) {
  expect_short_findings(checker_of<MaskOf32Bits>(), "1 queue on each of");
}

#ifndef _WIN32
TEST(Checker, ShrinksACrash) {
  const Checker checker = checker_of<CrashesAtTheLastQueue>({.catches_crashes = true});
  const std::vector<std::uint8_t> input{0x0A, 0xFF, 0xFF, 0xFF, 0x0A, 0xFF, 0x0A, 0xFF};
  EXPECT_GT(std::ranges::count(checker.to_script(input), '\n'), 100);
  try {
    checker.check(input);
    ADD_FAILURE() << "no violation";
  } catch (const Violation& violation) {
    EXPECT_EQ(violation.guarantee, "answers");
    EXPECT_NE(std::string(violation.what()).find("^ a crash: Abort"), std::string::npos);
    EXPECT_LE(std::ranges::count(violation.script, '\n'), 5) << violation.what();
    EXPECT_THROW(checker.replay(violation.script), Violation);
  }
}

TEST(Checker, JudgesTheAnswersOfAChildProcess) {
  const Options options{.catches_crashes = true};
  EXPECT_NO_THROW(checker_of<SoundSelector>(options).check({}));
  const std::string stays = "case on\nroute T a 1 b 1\nupdate a 65536 0 1\nselect T -\nselect T -";
  EXPECT_THROW(checker_of<LatencyOf16Bits>(options).replay(stays), Violation);
  const std::string message = replay_error<Violation>(kFactory, options);
  EXPECT_NE(message.find("^ an exception: out of luck"), std::string::npos) << message;
}
#endif

/// Writes down its selections, with their times.
class Recorder : public CustomClassic {
 public:
  Recorder(bool enabled, std::string& selections) : CustomClassic(enabled), lines_(selections) {}

  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    lines_ += topic + " " + last + " " + std::to_string(now.time_since_epoch().count()) + "\n";
    return CustomClassic::select(topic, last, now);
  }

 private:
  std::string& lines_;
};

TEST(Checker, TurnsAnInputIntoAScriptWithoutRunningIt) {
  std::string selections;
  const Checker checker([&](bool on) { return std::make_unique<Recorder>(on, selections); },
                        {.rule = "classic", .latency_table = kTable});
  const std::vector<std::uint8_t> input{3, 1, 4, 1, 5, 9, 2, 6, 5, 3, 5, 8, 9, 7, 9, 3};
  const std::string script = checker.to_script(input);
  EXPECT_EQ(selections, "");
  checker.check(input);
  const std::string checked = std::exchange(selections, "");
  checker.replay(script);  // runs it several times
  EXPECT_TRUE(!checked.empty() && selections.starts_with(checked + checked)) << script;
}

TEST(Checker, JudgesByTheTablesOfTheUser) {
  EXPECT_EQ(violated_with({.rule = "classic", .latency_table = kTable}), "none");
  EXPECT_EQ(violated_with({.rule = "classic"}), "returns");
  EXPECT_EQ(violated_with({.rule = "classic", .latency_table = kTable, .failure_isolation = 8s}),
            "avoids");
}

TEST(Checker, ReportsJavasDefectsOnRequest) {
  EXPECT_EQ(violated_with({.rule = "classic", .latency_table = kTable, .fail_on_inherited = true}),
            "moves-on");
}

TEST(Checker, AcceptsOnlyKnownFailuresAndReturnsStaleOnes) {
  Options options{.rule = "classic",
                  .latency_table = kTable,
                  .fail_on_inherited = true,
                  .known_failures = {"exists always", "moves-on retry", "returns isolation",
                                     "returns retry", "shares isolation", "shares retry"}};
  EXPECT_EQ(violated_with(options), "avoids");
  options.known_failures.insert("avoids isolation");
  EXPECT_EQ(Checker(kFactory, options).replay_corpus(), std::set<std::string>{"exists always"});
}

/// The entry that would accept the first violation in the corpus, or "none".
std::string entry_of_violation(const Checker& checker) {
  try {
    checker.replay_corpus();
  } catch (const Violation& violation) {
    return violation.known_failure;
  }
  return "none";
}

TEST(Checker, AKnownFailureHidesNoOtherBug) {
  EXPECT_EQ(entry_of_violation(checker_of<RestartsAtTheFirstQueue>()), "returns refresh");
  const Options options{.known_failures = {"returns refresh"}};
  EXPECT_EQ(entry_of_violation(checker_of<RestartsAtTheFirstQueue>(options)), "none");
  EXPECT_EQ(entry_of_violation(checker_of<AlsoUsesOnlyQueue0>(options)), "returns always");
}

TEST(Checker, RoundRobinExpectsNoIsolation) {
  const SelectorFactory never_isolates = [](bool) {
    return kFactory(/*send_latency_fault_enable=*/false);
  };
  EXPECT_NO_THROW(Checker(never_isolates, {.rule = "round-robin"}).replay_corpus());
  EXPECT_THROW(Checker(never_isolates).replay_corpus(), Violation);
  EXPECT_NE(violated_with({.rule = "round-robin"}), "none");
}

TEST(Checker, ShowsTheMessageOfAnException) {
  const std::string message = replay_error<Violation>(kFactory, {});
  EXPECT_NE(message.find("^ an exception: out of luck"), std::string::npos) << message;
}

TEST(Checker, NamesInvalidInput) {
  EXPECT_EQ(replay_error<InputError>({}, {}), "factory: must not be empty");
  EXPECT_EQ(replay_error<InputError>([](bool) { return nullptr; }, {}),
            "factory: returned no selector");
  EXPECT_EQ(replay_error<InputError>(kFactory, {.latency_table = LatencyTable{{1s, -1ms}}}),
            "latency_table: -1 ms is not from 0 to 24 hours");
  EXPECT_EQ(replay_error<InputError>(kFactory, {.failure_isolation = 25h}),
            "failure_isolation: 90000000 ms is not from 0 to 24 hours");
  EXPECT_EQ(replay_error<InputError>(kFactory, {.known_failures = {"avoid"}}),
            "known_failures: avoid is not a guarantee");
  EXPECT_TRUE(replay_error<InputError>(kFactory, {.known_failures = {"avoids"}})
                  .starts_with("known_failures: avoids needs its conditions"));
  EXPECT_TRUE(replay_error<InputError>(kFactory, {.known_failures = {"avoids often"}})
                  .starts_with("known_failures: often is not a condition"));
  EXPECT_EQ(replay_error<InputError>(kFactory, {.rule = "round-robin", .latency_table = kTable}),
            "rule: round-robin takes no latency_table or failure_isolation");
  EXPECT_EQ(replay_error<InputError>(kFactory, {}, "case on\nselect T -"),
            "line 2: the topic T has no route yet");
}

}  // namespace
}  // namespace sidestep::testing::guarantees
