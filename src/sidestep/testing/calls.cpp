#include "sidestep/testing/calls.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <set>
#include <sstream>

namespace sidestep::testing {

namespace {

constexpr std::int64_t kMaxQueuesPerBroker = 1024;

using Words = std::vector<std::string>;

std::int64_t number_in(const std::string& word, std::int64_t least, std::int64_t most) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  if (error != std::errc{} || end != word.data() + word.size() || number < least || number > most) {
    throw InputError(word + " is not a number from " + std::to_string(least) + " to " +
                     std::to_string(most));
  }
  return number;
}

SetRoute route_in(const Words& words) {
  SetRoute route{words[1], {}};
  for (std::size_t i = 2; i < words.size(); i += 2) {
    if (!route.brokers.empty() && route.brokers.back().name >= words[i])
      throw InputError("the brokers must be sorted by name");
    const std::int64_t queues = number_in(words[i + 1], 1, kMaxQueuesPerBroker);
    route.brokers.push_back({words[i], static_cast<std::int32_t>(queues)});
  }
  return route;
}

Call call_in(const Words& words) {
  const std::string& kind = words[0];
  if (kind == "route" && words.size() >= 4 && words.size() % 2 == 0) return route_in(words);
  if (kind == "update" && words.size() == 5) {
    return Update{words[1], number_in(words[2], 0, kMaxWait), number_in(words[3], 0, 1) == 1,
                  number_in(words[4], 0, 1) == 1};
  }
  if (kind == "wait" && words.size() == 2) return Wait{number_in(words[1], 0, kMaxWait)};
  if (kind == "select" && words.size() == 3)
    return Select{words[1], words[2] == "-" ? "" : words[2]};
  throw InputError("expected a line route, update, wait or select, with all its words");
}

bool switch_in(const Words& words) {
  if (words != Words{"case", "on"} && words != Words{"case", "off"})
    throw InputError("expected `case on` or `case off`");
  return words[1] == "on";
}

}  // namespace

Answers run_script(Selector& selector, const Script& script, Time now,
                   const std::function<void(const std::string&)>& on_answer) {
  using std::chrono::milliseconds;
  Answers answers;
  const auto answer = [&](std::string text) {
    if (on_answer) on_answer(text);
    answers.push_back(std::move(text));
  };
  try {
    for (const Call& call : script.calls) {
      if (const auto* select = std::get_if<Select>(&call)) {
        const MessageQueue queue = selector.select(select->topic, select->last, now);
        answer(name_of({queue.broker_name, queue.queue_id}));
      } else if (const auto* update = std::get_if<Update>(&call)) {
        selector.update(update->broker, milliseconds(update->latency), update->failed,
                        update->reachable, now);
      } else if (const auto* route = std::get_if<SetRoute>(&call)) {
        Route queues;
        for (const Broker& broker : route->brokers) queues[broker.name] = broker.queues;
        selector.set_route(route->topic, queues);
      } else {
        now += milliseconds(std::get<Wait>(call).time);
      }
    }
  } catch (const std::exception& error) {
    answer(std::string("an exception: ") + error.what());
  }
  return answers;
}

std::string name_of(const model::Queue& queue) {
  return queue.broker + "/" + std::to_string(queue.id);
}

std::optional<model::Queue> queue_of(std::string_view answer) {
  const std::size_t slash = answer.find_first_of("/ ");
  if (slash == 0 || slash == std::string_view::npos || answer[slash] != '/') return std::nullopt;
  model::Queue queue{std::string(answer.substr(0, slash))};
  const char* const last = answer.data() + answer.size();
  const auto [end, error] = std::from_chars(answer.data() + slash + 1, last, queue.id);
  if (error != std::errc{} || end != last) return std::nullopt;
  return queue;
}

std::vector<std::string> queues_of(const std::vector<Broker>& brokers) {
  std::vector<std::string> queues;
  for (const Broker& broker : brokers)
    for (std::int32_t id = 0; id < broker.queues; ++id)
      queues.push_back(name_of({broker.name, id}));
  return queues;
}

std::string line_of(const Call& call) {
  if (const auto* select = std::get_if<Select>(&call))
    return "select " + select->topic + " " + (select->last.empty() ? "-" : select->last);
  if (const auto* update = std::get_if<Update>(&call)) {
    return "update " + update->broker + " " + std::to_string(update->latency) +
           (update->failed ? " 1" : " 0") + (update->reachable ? " 1" : " 0");
  }
  if (const auto* wait = std::get_if<Wait>(&call)) return "wait " + std::to_string(wait->time);
  const auto& route = std::get<SetRoute>(call);
  std::string line = "route " + route.topic;
  for (const Broker& broker : route.brokers)
    line += " " + broker.name + " " + std::to_string(broker.queues);
  return line;
}

std::string lines_of(const Script& script) {
  std::string lines = script.send_latency_fault_enable ? "case on\n" : "case off\n";
  for (const Call& call : script.calls) lines += line_of(call) + "\n";
  return lines;
}

Script script_of(const std::string& lines) {
  std::optional<Script> script;
  std::set<std::string> topics;
  std::istringstream in(lines);
  std::size_t number = 0;
  for (std::string line; std::getline(in, line);) {
    ++number;
    try {
      std::istringstream line_in(line);
      Words words{std::istream_iterator<std::string>(line_in), {}};
      const auto starts_a_comment = [](const std::string& word) { return word.starts_with('#'); };
      words.erase(std::ranges::find_if(words, starts_a_comment), words.end());
      if (words.empty()) continue;
      if (!script) {
        script = Script{switch_in(words), {}};
        continue;
      }
      const Call& call = script->calls.emplace_back(call_in(words));
      if (const auto* route = std::get_if<SetRoute>(&call)) topics.insert(route->topic);
      const auto* select = std::get_if<Select>(&call);
      if (select != nullptr && !topics.contains(select->topic))
        throw InputError("the topic " + select->topic + " has no route yet");
    } catch (const InputError& error) {
      throw InputError("line " + std::to_string(number) + ": " + error.what());
    }
  }
  if (!script || script->calls.empty() || !std::holds_alternative<Select>(script->calls.back()))
    throw InputError("the last line must be a `select`");
  return *script;
}

}  // namespace sidestep::testing
