// Describes a failing case in words.
#include <map>
#include <sstream>
#include <utility>

#include "check/delivery/report.h"
#include "check/text.h"
#include "json/printable.h"

namespace sidestep::check::delivery {
namespace {

constexpr std::size_t kShownSends = 4;   ///< of a row of sends; the others are summed up
constexpr std::size_t kShownQueues = 8;  ///< of a list

std::string told(const core::QueueName& queue) { return in_brief(queue.broker, 40) + "/" + std::to_string(queue.id); }

std::string told(const Queues& queues) {
  std::vector<std::string> words;
  for (const core::QueueName& queue : queues) {
    if (words.size() == kShownQueues) {
      words.push_back("… (" + std::to_string(queues.size()) + " queues)");
      break;
    }
    words.push_back(told(queue));
  }
  return join(words, " ");
}

std::string told(Outage how) {
  switch (how) {
    case Outage::refused: return "refuses connections";
    case Outage::silent: return "does not answer";
    case Outage::busy: return "answers \"system busy\" (code 2)";
  }
  return "";
}

BrokerCondition trouble_of(Outage how) {
  switch (how) {
    case Outage::silent: return BrokerCondition::silent;
    case Outage::busy: return BrokerCondition::busy;
    default: return BrokerCondition::refuses;
  }
}

/// Equal sends that follow each other.
struct Group {
  std::string words;
  Queues attempts;  ///< of one send
  std::size_t times = 0;
};

class CaseTeller {
 public:
  explicit CaseTeller(const Failure& failure) : failure_(failure) {}

  std::vector<StepDiagram> scenes() {
    for (const Event& event : failure_.events) std::visit([this](const auto& one) { tell_one(one); }, event);
    end_row();
    return std::move(scenes_);
  }

 private:
  /// Adds a scene with the present state.
  StepDiagram& show(std::vector<std::string> words) {
    return scenes_.emplace_back(StepDiagram{.words = std::move(words), .queues = queues_, .conditions = trouble_});
  }
  void tell_one(const NewList& list) {
    end_row();
    queues_ = list.queues;
    std::string line = list.queues.empty() ? "the topic has no queues" : "the topic has the queues " + told(list.queues);
    for (const std::string& broker : list.read_only) line += "; broker " + broker + " is read-only";
    show({line + (list.backwards ? "; the route names the brokers in reverse order" : "")});
  }
  void tell_one(const Down& down) {
    end_row();
    std::vector<std::string> lines;
    for (const std::string& broker : down.brokers) {
      lines.push_back("broker " + broker + " " + told(down.how));
      trouble_[broker] = trouble_of(down.how);
    }
    show(std::move(lines));
  }
  void tell_one(const Up& up) {
    end_row();
    std::vector<std::string> lines;
    for (const std::string& broker : up.brokers)
      if (trouble_.erase(broker) > 0) lines.push_back("broker " + broker + " is up again");
    if (!lines.empty()) show(std::move(lines));
  }
  void tell_one(const Later&) {
    end_row();
    show({"an hour passes"});
  }
  void tell_one(const SendOne& send) {
    Group group{"send", {}, 1};
    if (told_ < failure_.answers.size()) {
      const SendAnswer& answer = failure_.answers[told_++];
      group.attempts = answer.attempts;
      std::vector<std::string> words;
      for (const core::QueueName& queue : answer.attempts)
        words.push_back(told(queue) + (trouble_.contains(queue.broker) ? " fails" : " stores it"));
      if (words.empty()) words.emplace_back("no attempt");
      group.words += send.key ? " with the key " + in_brief(*send.key, 40) : "";
      group.words += ": " + join(words, ", ") + (answer.error ? "; error: " + in_brief(*answer.error, 100) : "");
    }
    if (!row_.empty() && row_.back().words == group.words)
      ++row_.back().times;
    else
      row_.push_back(std::move(group));
  }
  /// Adds the sends since the last other event. Of a long row only the first and the last ones are shown, and the others are summed up.
  void end_row() {
    const std::vector<Group> row = std::exchange(row_, {});
    const bool is_long = row.size() > kShownSends;
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (is_long && i == kShownSends - 1) {
        show_sum({row.begin() + static_cast<std::ptrdiff_t>(i), row.end() - 1});
        i = row.size() - 1;
      }
      StepDiagram& scene = show({row[i].words + (row[i].times > 1 ? "  (" + std::to_string(row[i].times) + " times)" : "")});
      for (const core::QueueName& queue : row[i].attempts)
        scene.labels.push_back({queue, std::to_string(scene.labels.size() + 1), trouble_.contains(queue.broker)});
    }
  }
  void show_sum(const std::vector<Group>& groups) {
    std::size_t sends = 0;
    std::map<core::QueueName, std::size_t> attempts;
    for (const Group& group : groups) {
      sends += group.times;
      for (const core::QueueName& queue : group.attempts) attempts[queue] += group.times;
    }
    StepDiagram& scene = show({"… " + counted(sends, "more send")});
    for (const auto& [queue, times] : attempts)
      scene.labels.push_back({queue, std::to_string(times) + "×", trouble_.contains(queue.broker)});
  }

  const Failure& failure_;
  std::size_t told_ = 0;
  Queues queues_;
  std::map<std::string, BrokerCondition> trouble_;
  std::vector<Group> row_;
  std::vector<StepDiagram> scenes_;
};

}  // namespace

std::vector<StepDiagram> scenes_of(const Failure& failure) { return CaseTeller(failure).scenes(); }

std::vector<std::string> tell(const Failure& failure) {
  std::vector<std::string> lines;
  for (const StepDiagram& scene : scenes_of(failure)) lines.insert(lines.end(), scene.words.begin(), scene.words.end());
  std::istringstream words("=> " + failure.words);
  for (std::string line; std::getline(words, line);)
    if (!line.empty()) lines.push_back(line);
  return lines;
}

}  // namespace sidestep::check::delivery
