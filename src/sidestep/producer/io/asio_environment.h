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

class AsioEnvironment : public virtual Environment {
 public:
  /// `context` must outlive the environment. The caller must run it.
  /// Throws boost::system::system_error if this process has no file descriptor left.
  explicit AsioEnvironment(boost::asio::io_context& context);
  ~AsioEnvironment() override;

  /// The strand on which all callbacks run.
  const boost::asio::strand<boost::asio::io_context::executor_type>& get_executor() const {
    return strand_;
  }

  Millis now() const override;
  Millis wall_clock() const override;
  std::int32_t random_number() override;
  void post(std::function<void()> work) override;
  bool running_in_this_thread() const override;
  std::unique_ptr<Timer> after(Millis delay, std::function<void()> work) override;
  std::unique_ptr<Connecting> connect(const Address& to, std::shared_ptr<const TlsContext> tls,
                                      Millis limit, Connected done) override;
  std::size_t address_count(const std::string& host) const override;
  void rotate_addresses(const std::string& host) override;

 protected:
  boost::asio::strand<boost::asio::io_context::executor_type> strand_;

 private:
  std::mt19937 random_;
  std::unique_ptr<HostResolver> resolver_;
};

}  // namespace sidestep::producer
