// Writes the inputs of the harnesses `selection`, `send` and `model` as cases, so that clients in any language can be tested with them:
// sidestep_fuzz_cases CORPUS FOLDER, then sidestep check --cases FOLDER -- ADAPTER
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <set>

#include "check/json/json_document.h"
#include "check/plan.h"
#include "core/executor.h"
#include "fuzz/model_input.h"
#include "fuzz/selection_state.h"
#include "fuzz/send_caller.h"
#include "tests/check/fixtures.h"

namespace sidestep::fuzz {
namespace {

/// Collects the events of a case. An event that is impossible at its point is left out: kits skip cases that have one.
class Recorder {
 public:
  Recorder(const Revision& revision, const Settings& settings) : executor_(revision, settings) { case_.settings = settings; }

  Outcome add(const core::Event& event) {
    Outcome outcome = executor_.step(event);
    keep(event, outcome);
    return outcome;
  }
  void keep(const core::Event& event, const Outcome& outcome) {
    if (!check::ill_formed(outcome)) case_.events.push_back(event);
  }
  check::Case finish(const std::string& harness, const std::string& input) {
    add(Inspect{});
    const bool sends = std::ranges::any_of(case_.events, [](const auto& e) { return std::holds_alternative<Begin>(e); });
    case_.group = sends ? "send_loop" : "selection";
    case_.id = harness + "/" + input;
    case_.why = "an input of the fuzzer";
    return std::move(case_);
  }

 private:
  core::Executor executor_;
  check::Case case_;
};

/// The first `count` brokers: a, b, c and so on.
std::vector<std::string> names(std::uint32_t count) {
  std::vector<std::string> all;
  for (std::uint32_t b = 0; b < count; ++b) all.emplace_back(1, static_cast<char>('a' + b));
  return all;
}

SetRoute route_event(const std::string& topic, std::uint32_t brokers, std::uint32_t queues) {
  SetRoute event;
  event.topic = topic;
  event.route = check::route_of(names(brokers), static_cast<std::int32_t>(queues));
  return event;
}

check::Case selection_case(InputReader events, const std::string& input) {
  SelectionState state(events.next());
  const std::vector<std::string> brokers = names(state.brokers);
  Recorder recorder(revisions().back(), {});
  SetRoute route = route_event("T", state.brokers, 0);
  for (const Queue& queue : state.queues) ++route.route->queue_datas->at(queue.broker).write_queue_nums;
  recorder.add(route);
  recorder.add(SupplyEntropy{{state.cursor}, std::nullopt});
  Select select{"T", 0, std::nullopt, false, {}, {}};
  while (!events.ended()) {
    const InputRecord e = events.next();
    recorder.add(SetClock{state.now.time});
    if (const int kind = e.kind % 8; kind < 3) {
      const InputObservation seen = state.observation_of(e);
      recorder.add(Observe{brokers[seen.broker], 0, seen.sent, seen.what, seen.code, 0, false, {}, {}});
    } else if (kind == 3) {
      state.pass_time(e);
    } else if (kind == 4) {
      select.tried.clear(), select.refused.clear();
      if (e.x % 4 == 0) recorder.add(SetCursor{"T", 0, e.y - 64});
    } else {
      const Outcome outcome = recorder.add(select);
      const auto* const chosen = std::get_if<Chosen>(&outcome);
      if (chosen != nullptr && (e.x & 1U) != 0) select.tried.push_back(chosen->queue.broker);
      if (chosen != nullptr && (e.x & 6U) == 6) select.refused.push_back(chosen->queue.broker);
    }
  }
  return recorder.finish("selection", input);
}

/// An event of the send in a slot, as the core's executor wants it. The executor selects the queues.
core::Event of_send(const SendEvent& e, const std::string& topic, std::int32_t slot) {
  if (e.kind == SendEventKind::timer) return Timer{slot};
  if (e.kind == SendEventKind::observed) return Observe{std::nullopt, slot, 0, e.what, e.code, e.attempt, false, {}, {}};
  if (e.kind == SendEventKind::looked_up) {
    SetRoute event = route_event(topic, Caller::kBrokers, e.lookup == LookupResult::queues ? 2 : 0);
    event.slot = slot;
    event.for_send = true;
    if (e.lookup == LookupResult::failed) event.failure = e.failure;
    if (e.lookup == LookupResult::fault) event.route->broker_datas.reset();
    if (event.failure) event.route.reset();
    return event;
  }
  const SendRequest& r = e.request;
  const Validate message{true, topic, r.verdict.ok ? 10 : 0, 4194304};
  Begin event{slot, message, r.mode, r.service, r.timeout, r.retries, r.retry_not_ok, r.cap, std::nullopt};
  if (r.explicit_queue) event.queue = QueueName{"b", 1};
  return event;
}

check::Case send_case(InputReader events, const std::string& input) {
  Recorder recorder(revisions().back(), {});
  recorder.add(route_event("empty", Caller::kBrokers, 0));
  recorder.add(route_event("queues", Caller::kBrokers, 2));
  Caller caller;
  for (std::int32_t slot = 0; !events.ended(); ++slot) {
    recorder.add(SetClock{caller.now});
    SendEvent next = caller.begin(events.next());
    const Cached cached = next.request.cached;
    const std::string topic = cached == Cached::nothing ? "new" + std::to_string(slot) : cached == Cached::empty ? "empty" : "queues";
    for (InputRecord bytes;; bytes = events.next(), next = caller.event_of(bytes)) {
      recorder.add(SetClock{caller.now});
      recorder.add(of_send(next, topic, slot));
      if (caller.step(next).kind == SendActionKind::select) caller.step(caller.select(bytes));
      if (events.ended() || caller.send.phase == SendPhase::done) break;
    }
  }
  return recorder.finish("send", input);
}

check::Case model_case(InputReader events, const std::string& name) {
  ModelInput input{events};
  Recorder recorder(input.revision, input.settings);
  input.play([&recorder](const core::Event& event, const Outcome& outcome) { recorder.keep(event, outcome); });
  return recorder.finish("model", name);
}

void convert(const std::filesystem::path& corpus, const std::filesystem::path& folder) {
  const std::pair<const char*, check::Case (*)(InputReader, const std::string&)> harnesses[] = {
      {"selection", selection_case}, {"send", send_case}, {"model", model_case}};
  std::filesystem::create_directories(folder);
  for (const auto& [harness, convert_one] : harnesses) {
    std::vector<check::Case> cases;
    const std::filesystem::directory_iterator inputs(corpus / harness);
    for (const std::filesystem::path& file : std::set<std::filesystem::path>(begin(inputs), end(inputs))) {
      const std::string bytes = check::read_file(file.string());
      cases.push_back(convert_one({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()}, file.filename().string()));
    }
    check::save_cases((folder / harness).string() + ".json", cases);
    std::cout << harness << ": " << cases.size() << " cases\n";
  }
}

}  // namespace
}  // namespace sidestep::fuzz

int main(int argc, char** argv) {
  try {
    if (argc != 3)
      throw std::runtime_error("sidestep_fuzz_cases needs two arguments: the folder of the corpora, and a folder for the cases");
    sidestep::fuzz::convert(argv[1], argv[2]);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
