#include "resolver.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <future>
#include <stdexcept>
#include <thread>

#include "platform.h"

namespace sidestep::client {

std::vector<std::string> look_up_host(const std::string& host) {
  asio::io_context unused;
  boost::system::error_code error;
  const auto found = asio::ip::tcp::resolver(unused).resolve(host, "", error);
  if (found.empty()) throw std::runtime_error("host not found: " + error.message());
  std::vector<std::string> ips;
  for (const auto& entry : found) ips.push_back(entry.endpoint().address().to_string());
  return ips;
}

/// One lookup on its own thread.
class Resolver::Lookup {
 public:
  Lookup(const LookUp& look_up, const std::string& host)
      : task_(std::bind_front(look_up, host)),
        result_(task_.get_future()),
        thread_(start_thread(std::ref(task_))) {}
  Lookup(Lookup&&) = delete;
  ~Lookup() { thread_.join(); }

  bool has_ended() const { return result_.wait_for(0s) == std::future_status::ready; }
  std::vector<std::string> result() const { return result_.get(); }

 private:
  std::packaged_task<std::vector<std::string>()> task_;
  std::shared_future<std::vector<std::string>> result_;
  std::thread thread_;
};

awaitable<std::vector<std::string>> Resolver::resolve(std::string host) {
  constexpr Duration kFirstPause = 250us;
  constexpr Duration kMaxPause = 20ms;
  boost::system::error_code not_numeric;
  asio::ip::make_address(host, not_numeric);
  if (!not_numeric) co_return std::vector(1, host);

  if (!lookups_.contains(host)) lookups_.emplace(host, std::make_shared<Lookup>(look_up_, host));
  const std::shared_ptr<Lookup> lookup = lookups_.at(host);
  // The thread cannot post its result, because the executor's context may be destroyed first.
  asio::steady_timer timer(executor_);
  for (Duration pause = kFirstPause; !lookup->has_ended(); pause = std::min(2 * pause, kMaxPause)) {
    timer.expires_after(pause);
    co_await timer.async_wait(asio::use_awaitable);
  }
  std::erase_if(lookups_, [](const auto& entry) { return entry.second->has_ended(); });
  co_return lookup->result();
}

}  // namespace sidestep::client
