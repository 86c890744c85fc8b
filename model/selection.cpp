// Selection in the Java releases: up to 5.1.3, and from 5.1.4 (the requirements SE).
#include <algorithm>
#include <functional>

#include "model/producer_state.h"

namespace sidestep::model {
namespace {

using core::Fallback;
using core::FaultKind;
using core::LastBroker;
using core::Probe;
using core::QueueName;

using Filter = std::function<bool(const QueueName&)>;

bool not_last(const SelectionRequest& request, const QueueName& queue) {
  return !request.last || queue.broker != *request.last;
}

Selected entry(const PublishInfo& info, std::size_t position) {
  return {info.queues[position], position};
}

/// The list entry at the position that an index means.
Selected entry_at(ProducerState& producer, const PublishInfo& info, std::int32_t index) {
  return entry(info, position_of(producer, index, info.queues.size()));
}

/// Java's i++: returns the index and adds 1 to it, wrapping around.
std::int32_t post_increment(std::int32_t& index) {
  const std::int32_t before = index;
  index = static_cast<std::int32_t>(static_cast<std::uint32_t>(index) + 1U);
  return before;
}

/// Takes the next queue in turn.
Selected plain(ProducerState& producer, PublishInfo& info, const SelectionRequest& request) {
  return entry_at(producer, info, next_index(producer, info.cursors, request.slot));
}

/// Up to 5.1.3, latency switch off: takes the first queue of another broker than the last one, or
/// else the next queue in turn.
Selected walk_past_last(ProducerState& producer, PublishInfo& info,
                        const SelectionRequest& request) {
  if (!request.last) return plain(producer, info, request);
  std::int32_t local_index = 0;
  if (producer.choices.off_probe == Probe::local)
    local_index = next_index(producer, info.cursors, request.slot);
  for (std::size_t probe = 0; probe < info.queues.size(); ++probe) {
    const std::int32_t index = producer.choices.off_probe == Probe::local
                                   ? post_increment(local_index)
                                   : next_index(producer, info.cursors, request.slot);
    const Selected selected = entry_at(producer, info, index);
    if (!not_last(request, selected.queue)) continue;
    return selected;
  }
  return plain(producer, info, request);
}

/// Whether the search for an available broker may take this queue, as far as the last broker
/// decides it (SE-8).
bool last_broker_allows(const ProducerState& producer, const SelectionRequest& request,
                        const QueueName& queue) {
  switch (producer.choices.last) {
    case LastBroker::required: return !request.last || queue.broker == *request.last;
    case LastBroker::ignored: return true;
    case LastBroker::avoided: return not_last(request, queue);
  }
  return true;
}

/// The write queue number of a picked broker; -1 if the broker has no queue data in this topic
/// (SE-21).
std::int32_t write_queue_nums(const ProducerState& producer, const PublishInfo& info,
                              const std::string& broker) {
  if (!info.queue_datas) throw JavaError{FaultKind::null};
  for (const core::QueueData& data : *info.queue_datas) {
    const bool writable = (data.perm & 2) != 0;
    if (producer.choices.writable_only && !writable) continue;
    if (!data.broker_name) throw JavaError{FaultKind::null};
    if (*data.broker_name != broker) continue;
    return data.write_queue_nums;
  }
  return -1;
}

/// The fallback if no broker of the list is available: picks a broker from the fault table and
/// writes it into the next entry in turn. Returns nullopt if the picked broker has no queue in this
/// topic.
std::optional<Selected> select_picked(ProducerState& producer, PublishInfo& info,
                                      const SelectionRequest& request) {
  const std::optional<std::string> best = pick(producer, request.slot);
  if (!best) throw JavaError{FaultKind::null};
  const std::int32_t queues = write_queue_nums(producer, info, *best);
  if (queues <= 0) {
    remove_item(producer, *best);
    return std::nullopt;
  }
  const Selected found = plain(producer, info, request);
  const std::int32_t id = next_index(producer, info.cursors, request.slot) % queues;
  const QueueName written{*best, id};
  if (producer.choices.fallback == Fallback::pick_copy) return Selected{written, std::nullopt};
  info.queues[*found.element] = written;
  return Selected{written, found.element};
}

/// Up to 5.1.3, latency switch on: the counter steps once, and the search counts on with a copy.
/// After an error the selection is plain.
Selected walk_available(ProducerState& producer, PublishInfo& info,
                        const SelectionRequest& request) {
  try {
    std::int32_t local_index = next_index(producer, info.cursors, request.slot);
    for (std::size_t probe = 0; probe < info.queues.size(); ++probe) {
      const Selected selected = entry_at(producer, info, post_increment(local_index));
      if (!is_available(producer, selected.queue.broker) ||
          !last_broker_allows(producer, request, selected.queue))
        continue;
      return selected;
    }
    if (const std::optional<Selected> selected = select_picked(producer, info, request))
      return *selected;
  } catch (const JavaError&) {
    // Java only logs the error.
  }
  return plain(producer, info, request);
}

/// From 5.1.4: returns the first queue that passes, or nullopt. Each probe steps the counter.
std::optional<Selected> filtered(ProducerState& producer, PublishInfo& info,
                                 const SelectionRequest& request, const Filter& passes) {
  for (std::size_t probe = 0; probe < info.queues.size(); ++probe) {
    const Selected selected = plain(producer, info, request);
    if (passes(selected.queue)) return selected;
  }
  return std::nullopt;
}

Selected by_tiers(ProducerState& producer, PublishInfo& info, const SelectionRequest& request) {
  const auto other_broker = [&](const QueueName& queue) { return not_last(request, queue); };
  const auto available = [&](const QueueName& queue) {
    return other_broker(queue) && is_available(producer, queue.broker);
  };
  const auto reachable = [&](const QueueName& queue) {
    return other_broker(queue) && is_reachable(producer, queue.broker);
  };
  if (!producer.settings.latency_switch) {
    const auto selected = filtered(producer, info, request, other_broker);
    return selected ? *selected : plain(producer, info, request);
  }
  if (request.reset) reset_index(producer, info, request.slot);
  if (const auto selected = filtered(producer, info, request, available)) return *selected;
  if (const auto selected = filtered(producer, info, request, reachable)) return *selected;
  return plain(producer, info, request);
}

}  // namespace

Selected select(ProducerState& producer, PublishInfo& info, const SelectionRequest& request) {
  if (producer.choices.fallback == Fallback::tiers) return by_tiers(producer, info, request);
  return producer.settings.latency_switch ? walk_available(producer, info, request)
                                          : walk_past_last(producer, info, request);
}

}  // namespace sidestep::model
