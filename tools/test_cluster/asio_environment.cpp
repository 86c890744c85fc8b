#include "tools/test_cluster/asio_environment.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <system_error>

namespace sidestep::test_cluster {

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// The pause after a failed accept. It keeps the listener from spinning while the process is out of
/// file descriptors.
constexpr std::chrono::milliseconds kAcceptPause{100};
/// A client that leaves so many bytes unread is disconnected. The largest frame has half as many.
constexpr std::size_t kMaxUnread = 32 << 20;

/// What the operations in progress share with their AsioSocket, which they may outlive.
struct OpenSocket : std::enable_shared_from_this<OpenSocket> {
  explicit OpenSocket(tcp::socket accepted) : socket(std::move(accepted)) {}

  void read() {
    socket.async_read_some(asio::buffer(received),
                           [this, self = shared_from_this()](error_code error, std::size_t size) {
                             if (is_abandoned) return;
                             on_bytes({received.data(), size});
                             if (!error && !is_abandoned) read();
                           });
  }

  /// Responses that come during a write share the next one.
  void write_or_close() {
    error_code ignored;
    if (waiting.size() > kMaxUnread) socket.close(ignored);
    if (!writing.empty()) return;
    if (waiting.empty() && is_abandoned) socket.close(ignored);
    if (waiting.empty()) return;
    writing.swap(waiting);
    asio::async_write(socket, asio::buffer(writing),
                      [this, self = shared_from_this()](error_code, std::size_t) {
                        writing.clear();
                        write_or_close();
                      });
  }

  tcp::socket socket;
  std::array<char, 65536> received;
  std::function<void(std::string_view)> on_bytes;
  std::string writing, waiting;
  bool is_abandoned = false;
};

class AsioSocket final : public Socket {
 public:
  explicit AsioSocket(tcp::socket socket) : open_(std::make_shared<OpenSocket>(std::move(socket))) {
    error_code ignored;
    open_->socket.set_option(tcp::no_delay(true), ignored);
  }
  ~AsioSocket() override {
    open_->is_abandoned = true;
    open_->write_or_close();
  }

  void start_reading(std::function<void(std::string_view)> on_bytes) override {
    open_->on_bytes = std::move(on_bytes);
    open_->read();
  }
  void write(std::string_view bytes) override {
    open_->waiting += bytes;
    open_->write_or_close();
  }

 private:
  std::shared_ptr<OpenSocket> open_;
};

class AsioListener final : public Listener {
 public:
  AsioListener(asio::io_context& context, const Address& at, Accepted accepted)
      : accepted_(std::make_shared<Accepted>(std::move(accepted))),
        acceptor_(context,
                  *tcp::resolver(context).resolve(at.host, std::to_string(at.port)).begin()),
        pause_(context) {
    accept();
  }

  Address address() const override {
    const auto endpoint = acceptor_.local_endpoint();
    return {endpoint.address().to_string(), endpoint.port()};
  }

 private:
  void accept() {
    acceptor_.async_accept(
        [this, alive = std::weak_ptr(accepted_)](error_code error, tcp::socket socket) {
          if (alive.expired()) return;
          if (error) return pause();
          accept();
          (*alive.lock())(std::make_unique<AsioSocket>(std::move(socket)));
        });
  }

  void pause() {
    pause_.expires_after(kAcceptPause);
    pause_.async_wait([this, alive = std::weak_ptr(accepted_)](error_code) {
      if (!alive.expired()) accept();
    });
  }

  std::shared_ptr<Accepted> accepted_;
  tcp::acceptor acceptor_;
  asio::steady_timer pause_;
};

}  // namespace

Millis AsioEnvironment::now() const {
  return std::chrono::steady_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
}

void AsioEnvironment::after(Millis delay, std::function<void()> work) {
  const auto timer =
      std::make_shared<asio::steady_timer>(context_, std::chrono::milliseconds(delay));
  timer->async_wait([timer, held = std::move(work)](error_code) { held(); });
}

std::unique_ptr<Listener> AsioEnvironment::listen(const Address& at, Accepted accepted) {
  try {
    return std::make_unique<AsioListener>(context_, at, std::move(accepted));
  } catch (const boost::system::system_error& error) {
    throw std::system_error(error.code(), protocol::text(at));
  }
}

}  // namespace sidestep::test_cluster
