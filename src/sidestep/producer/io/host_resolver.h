// Resolves host names. Private to asio_environment.h.
#pragma once

#include <deque>
#include <map>
#include <mutex>

#include "producer/io/asio_streams.h"

namespace sidestep::producer {

using IpAddresses = std::vector<boost::asio::ip::address>;
/// The addresses of a host, at least one, or an error: `not_resolved`, or `failed` if this machine
/// lacks a resource.
using ResolveResult = std::variant<IoError, IpAddresses>;

/// Resolves names with the system's resolver, which may block for a long time. Asio's own resolver
/// has one thread for all names. Here each look-up runs on its own thread, which is never joined: a
/// hung DNS server delays neither other names nor the producer's shutdown. Callers that wait for
/// the same name share one look-up. [PR-4]
class HostResolver {
 public:
  using ResolveFunction = std::function<ResolveResult(const std::string& host)>;
  using Callback = std::function<void(const ResolveResult&)>;

  explicit HostResolver(const Strand& strand,
                        ResolveFunction resolve_host = &HostResolver::system_resolve);
  /// Callbacks of unfinished look-ups are not called.
  ~HostResolver();
  HostResolver(const HostResolver&) = delete;
  HostResolver& operator=(const HostResolver&) = delete;

  /// Call this on the strand. Calls `done` once on the strand, never from within this function.
  void resolve(const std::string& host, Callback done);
  /// The number of addresses that the latest look-up found; 1 if there was none.
  std::size_t address_count(const std::string& host) const;
  /// From now on, the next address of the host comes first.
  void rotate(const std::string& host) { ++rotations_[host].first; }

 private:
  /// The threads may outlive this object and its io_context.
  struct Shared {
    std::mutex mutex;
    HostResolver* resolver = nullptr;  ///< null after the destructor
  };
  struct Rotation {
    IpAddresses addresses;  ///< in the order of the first look-up that found them
    std::size_t first = 0;  ///< the index of the address that comes first now
  };

  static constexpr std::size_t kMaxThreads = 64;
  /// a name server may invent host names without end [PR-52]
  static constexpr std::size_t kMaxRotations = 1000;

  /// Rotates the addresses so that the current one comes first.
  void apply_rotation(const std::string& host, IpAddresses& addresses);
  static ResolveResult system_resolve(const std::string& host);
  /// Begins the look-up of the next name that waits, if a thread is free.
  void begin_next();
  void post_result(const std::string& host, ResolveResult result);

  Strand strand_;
  ResolveFunction resolve_host_;
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
  std::map<std::string, std::vector<Callback>> callbacks_;
  std::deque<std::string> waiting_;  ///< the names without a thread
  std::map<std::string, Rotation> rotations_;
};

}  // namespace sidestep::producer
