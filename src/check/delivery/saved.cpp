#include "check/delivery/saved.h"

#include <algorithm>
#include <boost/crc.hpp>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "check/delivery/event_form.h"
#include "check/json/json_document.h"
#include "check/json/vectors.h"

namespace sidestep {
namespace {

/// Reads the event if its kind is that of E.
template <class E>
bool read_if(std::string_view kind, Fields& fields, check::delivery::Event& event) {
  if (kind != word(check::delivery::Event(E{}))) return false;
  E one;
  read_members(fields, one);
  event = std::move(one);
  return true;
}

}  // namespace

template <>
struct Form<check::delivery::Event> {
  using Event = check::delivery::Event;
  static Event read(const json::value& value, const std::string& path) {
    Fields fields(value, path);
    const auto kind = Form<std::string>::read(fields.require("do"), fields.path_of("do"));
    Event event;
    const bool known = [&]<std::size_t... I>(std::index_sequence<I...>) {
      return (read_if<std::variant_alternative_t<I, Event>>(kind, fields, event) || ...);
    }(std::make_index_sequence<std::variant_size_v<Event>>());
    if (!known) reject(fields.path_of("do"), "unknown event \"" + kind + "\"");
    fields.done();
    return event;
  }
  static json::value write(const Event& event) {
    json::object out{{"do", word(event)}};
    std::visit([&](const auto& one) { write_members(one, out); }, event);
    return out;
  }
};

namespace check::delivery {
namespace {

constexpr std::int64_t kVersion = 1;
constexpr std::int64_t kMostProcesses = 100;

std::string file_name(std::string_view requirement, const std::string& events) {
  boost::crc_32_type crc;
  crc.process_bytes(events.data(), events.size());
  std::ostringstream name;
  name << "delivery-" << requirement << "-" << std::hex << crc.checksum() << ".json";
  return name.str();
}

void check_broker(const std::string& name, const std::string& path) {
  if (name.size() != 1 || name.front() < 'a' || name.front() > 'z') reject(path, "a broker's name must be a letter from a to z");
}

/// The addresses in a route follow from the names of the brokers, and the queue list from the number of queues of each.
void check_names(const std::vector<Event>& events, const std::string& path) {
  if (events.empty() || !std::holds_alternative<NewList>(events.front())) reject(path, "must begin with the event \"route\"");
  for (std::size_t i = 0; i < events.size(); ++i) {
    const std::string where = path + "[" + std::to_string(i) + "]";
    if (const auto* down = std::get_if<Down>(&events[i]))
      for (const std::string& broker : down->brokers) check_broker(broker, where + ".brokers");
    const auto* list = std::get_if<NewList>(&events[i]);
    if (list == nullptr) continue;
    for (const std::string& broker : list->read_only) check_broker(broker, where + ".read_only");
    const core::QueueName* last = nullptr;
    for (const core::QueueName& queue : list->queues) {
      check_broker(queue.broker, where + ".queues");
      const bool next = last != nullptr && queue.broker == last->broker ? queue.id == last->id + 1
                                                                        : queue.id == 0 && (last == nullptr || last->broker < queue.broker);
      if (!next) reject(where + ".queues", "must be ordered by broker, and the queues of each broker must be numbered from 0");
      last = &queue;
    }
  }
}

DeliveryCase read_failure(const json::value& value, const std::string& path) {
  Fields fields(value, path);
  const auto id = Form<std::string>::read(fields.require("requirement"), fields.path_of("requirement"));
  const auto requirement = std::ranges::find(requirements(), id, &Requirement::id);
  if (requirement == requirements().end()) reject(fields.path_of("requirement"), "there is no requirement \"" + id + "\"");
  DeliveryCase c{requirement->id, Form<std::string>::read(fields.require("name"), fields.path_of("name")), {}};
  const auto processes = Form<std::int64_t>::read(fields.require("processes"), fields.path_of("processes"));
  if (processes < 1 || processes > kMostProcesses)
    reject(fields.path_of("processes"), "must be a number from 1 to " + std::to_string(kMostProcesses));
  c.processes = static_cast<std::size_t>(processes);
  c.events = Form<std::vector<Event>>::read(fields.require("events"), fields.path_of("events"));
  fields.done();
  check_names(c.events, fields.path_of("events"));
  return c;
}

DeliveryCase read_file_of_case(const std::string& file) {
  const std::string text = read_file(file);
  try {
    const json::value document = parse_document(text);
    Fields fields(document, "");
    const json::value* found = fields.find("delivery");
    if (found == nullptr) reject("", "is no saved failure of the profile delivery; check it with the profile that it was saved for");
    if (const auto version = Form<std::int64_t>::read(fields.require("version"), "version"); version != kVersion)
      reject("version", "is " + std::to_string(version) + "; this program supports " + std::to_string(kVersion));
    fields.done();
    return read_failure(*found, "delivery");
  } catch (const FormError& error) {
    throw FormError(file + ": " + error.what());
  }
}

}  // namespace

std::vector<std::string> save_failures(const DeliveryReport& report, const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  std::vector<std::string> files;
  for (const RequirementResult& result : report.results) {
    if (!result.failure) continue;
    json::value events = Form<std::vector<Event>>::write(result.failure->events);
    const std::string name = file_name(result.requirement->id, json::serialize(events));
    files.push_back((std::filesystem::path(folder) / name).string());
    std::ofstream out(files.back(), std::ios::binary);
    out << json::object{{"version", kVersion},
                        {"delivery",
                         {{"requirement", result.requirement->id},
                          {"name", result.failure->name},
                          {"processes", result.failure->processes},
                          {"events", std::move(events)}}}}
        << "\n";
    if (!out.flush()) throw FormError(files.back() + ": can't be written");
  }
  return files;
}

std::vector<DeliveryCase> load_failures(const std::vector<std::string>& paths) {
  std::vector<DeliveryCase> cases;
  for (const std::string& path : paths)
    for (const std::string& file : vector_files(path)) cases.push_back(read_file_of_case(file));
  return cases;
}

}  // namespace check::delivery
}  // namespace sidestep
