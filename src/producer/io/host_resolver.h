// Resolves host names. Private to asio_environment.h.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "producer/io/asio_streams.h"

namespace sidestep::producer {

/// The addresses of a host, at least one, or an error: `not_resolved`, or `failed` if this machine
/// lacks a resource.
using ResolveResult = std::variant<IoError, std::vector<boost::asio::ip::address>>;

/// Resolves names with the system's resolver, which may block for a long time. So each look-up runs
/// on its own thread, which is never joined: a silent DNS server delays neither other names nor the
/// producer's shutdown. Callers that wait for the same name share one look-up. [PR-4]
class HostResolver {
 public:
  using ResolveFunction = std::function<ResolveResult(const std::string& host)>;

  explicit HostResolver(const Strand& strand,
                        ResolveFunction resolve_host = &HostResolver::system_resolve);
  /// Callbacks of unfinished look-ups are not called.
  ~HostResolver();
  HostResolver(const HostResolver&) = delete;
  HostResolver& operator=(const HostResolver&) = delete;

  /// Calls `done` once on the strand, never from within this function.
  void resolve(const std::string& host, std::function<void(const ResolveResult&)> done);
  /// The number of addresses that the latest look-up found; 1 if there was none.
  std::size_t address_count(const std::string& host) const;
  /// From now on, the next address of the host comes first.
  void rotate(const std::string& host) { ++rotations_[host].first; }

 private:
  struct SharedState;
  struct Rotation {
    /// in the order of the first look-up that found them
    std::vector<boost::asio::ip::address> addresses;
    std::size_t first = 0;  ///< the index of the address that comes first now
  };

  /// a name server may invent host names without end [PR-52]
  static constexpr std::size_t kMaxRotations = 1000;

  /// Rotates the addresses so that the current one comes first.
  void apply_rotation(const std::string& host, std::vector<boost::asio::ip::address>& addresses);
  static ResolveResult system_resolve(const std::string& host);
  /// The work of a thread: looks up the first name, then the names that wait for a thread.
  static void run_worker(const std::shared_ptr<SharedState>& state,
                         const ResolveFunction& resolve_host, const std::string& first);

  Strand strand_;
  ResolveFunction resolve_host_;
  std::shared_ptr<SharedState> state_;
  std::map<std::string, Rotation> rotations_;
};

}  // namespace sidestep::producer
