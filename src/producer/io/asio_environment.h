// The environment of a real producer, built on Boost.Asio. All its callbacks run on one strand, so
// any number of threads may run the io_context.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <memory>
#include <random>

#include "environment.h"

namespace sidestep::producer {

class HostResolver;

class AsioEnvironment final : public Environment {
 public:
  /// `context` must outlive the environment. The caller must run it.
  /// The destructor waits at most `helper_timeout` ms for functions of run_blocking(). Throws
  /// boost::system::system_error if this process has no file descriptor left.
  explicit AsioEnvironment(boost::asio::io_context& context, Millis helper_timeout = 10000);
  ~AsioEnvironment() override;
  /// Waits for the functions of run_blocking() as the destructor does. Functions that return later
  /// no longer use the context.
  void detach_helpers();

  Millis now() const override;
  Millis wall_clock() const override;
  std::int32_t random_number() override;
  void post(std::function<void()> work) override;
  void run_blocking(std::function<std::function<void()>()> work) override;
  bool running_in_this_thread() const override;
  std::unique_ptr<Timer> after(Millis delay, std::function<void()> work) override;
  std::unique_ptr<Connecting> connect(const Address& to, std::shared_ptr<const TlsContext> tls,
                                      Millis limit, Connected done) override;
  std::size_t address_count(const std::string& host) const override;
  void rotate_addresses(const std::string& host) override;
  std::unique_ptr<Listener> listen(const Address& at,
                                   std::function<void(std::unique_ptr<Stream>)> accepted) override;

 private:
  struct HelperPool;

  boost::asio::strand<boost::asio::io_context::executor_type> strand_;
  std::mt19937 random_;
  std::unique_ptr<HostResolver> resolver_;
  Millis helper_timeout_;
  std::shared_ptr<HelperPool> helpers_;
};

}  // namespace sidestep::producer
