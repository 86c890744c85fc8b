// Runs the real producer with its default async settings on each cluster of two or three brokers,
// in virtual time. The working brokers always have enough capacity, so no send may fail, and the
// duplicates must stop after the fault. known_failures.txt lists the exceptions. No configuration
// may store a message more than three times. [PR-70] [PR-71]
//
//   client_grid            the whole grid, which takes about three minutes
//   client_grid --sample   every 41st configuration
//   client_grid TEXT       the configurations whose name contains TEXT
//
// The figures go to stdout, and are the same in each run. Unexpected results go to stderr.
#include <algorithm>
#include <fstream>
#include <iostream>
#include <map>
#include <random>

#include "client/tests/unit/sim_cluster.h"
#include "sidestep/protocol/batch.h"
#include "tests/harm/clusters.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::harm {
namespace {

using client::Millis;
using test_cluster::Reaction;

// ---- The grid ----

constexpr Millis kFaultStart = 5000;
constexpr Millis kLongFault = 35000;  ///< outlasts the timeout of a send
constexpr Millis kRecovered = 70000;  ///< later messages must be stored only once
constexpr Millis kEnd = 80000;
constexpr int kRate = 50;  ///< messages a second that each working broker can store at least
constexpr std::size_t kSampleStride = 41;  ///< a prime, so that the sample has all workloads

struct BrokerKind {
  std::string name;
  bool works = true;          ///< its capacity counts
  Millis cost = 0;            ///< the service time of a message; 0: unlimited capacity
  Millis max_wait = kEnd;     ///< a request that would wait longer in the queue gets "busy"
  Millis lasts = kLongFault;  ///< the duration of the fault, which the members below describe
  Millis delay = 0, extra_cost = 0;
  unsigned busy_percent = 0;
  unsigned lost_percent = 0;  ///< the message is stored, but the response is lost
  bool frozen = false, silent = false, killed = false;
};

const std::vector<BrokerKind> kBrokerKinds = {
    {.name = "healthy"},
    {.name = "slow300", .delay = 300},
    {.name = "slow2000", .delay = 2000},
    {.name = "busy30%", .busy_percent = 30},
    {.name = "busy5s", .lasts = 5000, .busy_percent = 100},
    {.name = "queue", .cost = 1000 / kRate},
    {.name = "shed", .cost = 1000 / kRate, .max_wait = 200},
    {.name = "frozen5s", .cost = 1000 / kRate, .lasts = 5000, .frozen = true},
    {.name = "frozen9s", .cost = 1000 / kRate, .lasts = 9000, .frozen = true},
    {.name = "weak", .works = false, .extra_cost = 200},
    {.name = "loses_responses", .works = false, .lost_percent = 20},
    {.name = "silent", .works = false, .silent = true},
    {.name = "killed", .works = false, .killed = true}};

struct Configuration {
  std::vector<BrokerKind> brokers;
  bool burst = false, linger = false;

  /// In messages a second.
  int capacity() const {
    return kRate * static_cast<int>(std::ranges::count(brokers, true, &BrokerKind::works));
  }
  std::string name() const {
    std::string text;
    for (const BrokerKind& kind : brokers) text += (text.empty() ? "" : ",") + kind.name;
    return text + (burst ? " burst" : " steady") + (linger ? " linger" : " plain");
  }
  /// Steady: 80 % of the capacity. Burst: the work of 10 s as the fault begins, amid a trickle.
  std::vector<Millis> send_times() const {
    std::vector<Millis> times(static_cast<std::size_t>(burst ? 10 * capacity() : 0), kFaultStart);
    const double gap = burst ? 500 : 1000 / (0.8 * capacity());
    for (double at = 1000; at < kEnd; at += gap) times.push_back(static_cast<Millis>(at));
    std::ranges::sort(times);
    return times;
  }
};

std::vector<Configuration> grid() {
  std::vector<Configuration> all;
  for (const std::vector<BrokerKind>& brokers : small_clusters(kBrokerKinds))
    for (const bool burst : {false, true})
      for (const bool linger : {false, true}) all.push_back({brokers, burst, linger});
  std::erase_if(all, [](const Configuration& c) { return c.capacity() == 0; });
  return all;
}

// ---- One run ----

/// The body of each message is its number.
std::vector<std::size_t> messages_in(const protocol::Command& request) {
  if (protocol::RequestCode{request.code} != protocol::RequestCode::send_batch_message)
    return {std::stoul(request.body)};
  std::vector<std::size_t> numbers;
  const auto parts = test_cluster::read_batch(request.body);
  for (const auto& part : *parts) numbers.push_back(std::stoul(part.body));
  return numbers;
}

/// Adds the faults of its kind to a broker, and counts the copies of each message.
struct Responder {
  const BrokerKind& kind;
  test_cluster::Broker& broker;
  const test::SimEnvironment& clock;
  std::mt19937& random;
  std::vector<int>& copies;

  bool is_faulty(Millis at) const { return at >= kFaultStart && at < kFaultStart + kind.lasts; }

  Reaction operator()(const protocol::Command& request) {
    const Millis now = clock.now();
    const bool faulty = is_faulty(now);
    if (faulty && kind.silent) return {.kind = Reaction::Kind::silence};
    const Millis awake = faulty && kind.frozen ? kFaultStart + kind.lasts : now;
    if (!test_cluster::is_send(request)) return {.delay = awake - now};
    if (faulty && random() % 100 < kind.busy_percent) return test_cluster::busy(5);
    if (broker.is_overloaded()) return test_cluster::busy(kind.max_wait);
    broker.stall(std::max<Millis>(0, awake - now - broker.backlog()));
    for (const std::size_t number : messages_in(request)) {
      ++copies[number];
      if (is_faulty(now + broker.backlog())) broker.stall(kind.extra_cost);
      broker.enqueue();
    }
    if (faulty && random() % 100 < kind.lost_percent) return {.kind = Reaction::Kind::silence};
    // A broker's threads reorder the responses.
    const Millis jitter = 1 + static_cast<Millis>(random()) % (5 + 2 * kind.cost);
    return {.delay = broker.backlog() + jitter + (faulty ? kind.delay : 0)};
  }
};

struct Figures {
  std::int64_t sends = 0, stored = 0;
  int duplicates = 0, late_duplicates = 0, most_copies = 0;
  Millis total_latency = 0, max_latency = 0;

  std::int64_t failed() const { return sends - stored; }
};

std::ostream& operator<<(std::ostream& out, const Figures& f) {
  return out << "sends " << f.sends << " failed " << f.failed() << " duplicates " << f.duplicates
             << " late " << f.late_duplicates << " copies " << f.most_copies << " mean "
             << f.total_latency / f.sends << " max " << f.max_latency;
}

Figures run(const Configuration& configuration) {
  const std::vector<Millis> times = configuration.send_times();
  Figures figures{.sends = std::ssize(times)};
  std::vector<int> copies(times.size());
  std::mt19937 random(1);
  test::SimCluster sim(configuration.brokers.size(), 4);
  for (std::size_t i = 0; const BrokerKind& kind : configuration.brokers) {
    test_cluster::Broker& broker = sim.broker(i++);
    broker.discard_messages(true);
    broker.limit(kind.cost > 0 ? 1000 / static_cast<double>(kind.cost) : 0, kind.max_wait);
    broker.react(Responder{kind, broker, sim.environment, random, copies});
    if (!kind.killed) continue;
    sim.environment.at(kFaultStart, [&broker] { broker.stop(); });
    sim.environment.at(kFaultStart + kind.lasts, [&broker] { broker.start(); });
  }
  client::Settings settings;
  if (configuration.linger) settings.linger = std::chrono::milliseconds(50);
  sim.start(settings);

  const auto count = [&figures](boost::system::error_code, const client::SendResult& result) {
    if (result.ok()) ++figures.stored;
    figures.total_latency += result.duration.count();
    figures.max_latency = std::max<Millis>(figures.max_latency, result.duration.count());
  };
  for (std::size_t i = 0; i < times.size(); ++i) {
    if (times[i] > sim.environment.now()) sim.environment.run_until(times[i]);
    sim.producer->async_send({.topic = "T", .body = std::to_string(i)}, {}, count);
  }
  sim.environment.run_for(31000);  // the timeout of the last send

  for (std::size_t i = 0; i < times.size(); ++i) {
    figures.most_copies = std::max(figures.most_copies, copies[i]);
    if (copies[i] > 1) ++figures.duplicates;
    if (copies[i] > 1 && times[i] >= kRecovered) ++figures.late_duplicates;
  }
  return figures;
}

// ---- The verdict ----

/// By the name of a configuration: the limit on its failed sends and late duplicates.
using KnownFailures = std::map<std::string, int>;

KnownFailures read_known_failures() {
  std::ifstream file(KNOWN_FAILURES);
  if (!file) throw std::runtime_error("cannot read " KNOWN_FAILURES);
  KnownFailures known;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    const std::size_t colon = line.find(':');
    known[line.substr(0, colon)] = std::stoi(line.substr(colon + 1));
  }
  return known;
}

/// Returns what is unexpected about the figures, if anything.
std::optional<std::string> judge(const Figures& figures, int limit) {
  const std::int64_t harmed = figures.failed() + figures.late_duplicates;
  if (figures.most_copies > 3) return "stores a message more than three times";
  if (harmed > limit)
    return "has " + std::to_string(harmed) + " failed sends and late duplicates; the limit is " +
           std::to_string(limit);
  if (harmed == 0 && limit > 0) return "passes; remove it from " KNOWN_FAILURES;
  return std::nullopt;
}

bool check_grid(const std::string& filter) {
  KnownFailures known = read_known_failures();
  int runs = 0, unexpected = 0;
  for (std::size_t i = 0; const Configuration& configuration : grid()) {
    const std::string name = configuration.name();
    const bool is_included =
        filter == "--sample" ? i++ % kSampleStride == 0 : name.find(filter) != name.npos;
    if (!is_included) continue;
    const Figures figures = run(configuration);
    ++runs;
    std::cout << name << ": " << figures << '\n';
    if (const auto problem = judge(figures, known[name])) {
      std::cerr << "FAILED: " << name << ' ' << *problem << '\n';
      ++unexpected;
    }
  }
  std::cerr << unexpected << " of " << runs << " configurations have an unexpected result\n";
  return runs > 0 && unexpected == 0;
}

}  // namespace
}  // namespace sidestep::harm

int main(int argc, char** argv) {
  return sidestep::harm::check_grid(argc > 1 ? argv[1] : "") ? 0 : 1;
}
