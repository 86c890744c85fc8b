// The producer, with servers that may send any bytes. Each send ends in time, with a result or a
// SendError that agrees with what the servers have said.
//
// The first byte of an input chooses the rule and the settings. Each further line answers one
// request, and an empty line lets it time out. A line `{HEADER}<tab>BODY` gets the prefix of a
// frame, so that the fuzzer need not keep the lengths right. Any other line is a frame as it is.
#include <algorithm>
#include <boost/endian/conversion.hpp>

#include "fuzz/support/harness.h"
#include "sidestep/producer/producer.h"
#include "sidestep/protocol/decoder.h"
#include "sidestep/support/json/printable.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::producer;
using namespace std::chrono_literals;

namespace {

std::string frame_of(std::string_view line) {
  if (!line.starts_with('{')) return std::string(line);
  const std::string_view header = line.substr(0, line.find('\t'));
  const std::string_view body = line.substr(std::min(header.size() + 1, line.size()));
  unsigned char lengths[8];
  boost::endian::store_big_u32(lengths,
                               static_cast<std::uint32_t>(4 + header.size() + body.size()));
  boost::endian::store_big_u32(lengths + 4, static_cast<std::uint32_t>(header.size()));
  return std::string(lengths, lengths + 8).append(header).append(body);
}

class ArbitraryServers final : public Transport {
 public:
  explicit ArbitraryServers(std::string_view lines) : lines_(lines) {}

  Time time{1h};
  /// For each send request, the code of its response if it had one.
  std::vector<std::optional<std::int32_t>> codes;

  bool has_ended() const { return lines_.empty(); }
  Time now() override { return time; }

  protocol::Command call(const protocol::Address& server, const protocol::Command& request,
                         Time deadline, Reuse) override {
    require(protocol::encode(request).has_value(), "a request cannot be encoded");
    const bool is_send = request.code == to_int(protocol::RequestCode::send_message_v2);
    if (is_send) codes.emplace_back();
    const std::string_view line = lines_.substr(0, lines_.find('\n'));
    lines_.remove_prefix(std::min(line.size() + 1, lines_.size()));
    trace(printable_line(text(server)), " gets the request ", request.code,
          ", and sends: ", printable_line(line));

    protocol::Decoder decoder;
    decoder.feed(frame_of(line));
    auto response = decoder.next();
    if (!response) throw TransportError(AttemptOutcome::send_failed, describe(response.error()));
    if (!*response) {
      time = std::max(time, deadline);
      throw TransportError(AttemptOutcome::timed_out, "no response");
    }
    if (is_send) codes.back() = (*response)->code;
    return std::move(**response);
  }

 private:
  std::string_view lines_;
};

/// [TP-16] Whether a broker has said that it has not stored the message.
bool is_refusal(std::optional<std::int32_t> code) {
  return code && !std::set{0, 1, 10, 11, 12}.contains(*code);
}

template <class Rule>
void send_until_the_input_ends(std::uint8_t flags, std::string_view lines) {
  const auto servers = std::make_shared<ArbitraryServers>(lines);
  DefaultMQProducer<Rule> producer(
      {.namesrv_addr = "ns1:9876;ns2:9876",
       .retry_another_broker_when_not_store_ok = (flags & 2) != 0,
       .fault_strategy = {.send_latency_fault_enable = (flags & 4) != 0, .seed = 1}},
      servers);
  const Message message{.topic = "T", .body = "hello"};
  // Classic gives the timeout to the query and to each attempt.
  const Duration limit = std::same_as<Rule, Modern> ? 3s : 4 * 3s;

  for (int i = 0; i < 16 && !servers->has_ended(); ++i) {
    servers->codes.clear();
    const Time before_refresh = servers->time += 15s;
    if (i % 2 == 0) producer.refresh_routes();
    const Time start = servers->time;
    // [TP-7] Two name servers may each be asked for the topic and for the template.
    require(start - before_refresh <= 2 * 2 * 3s, "a refresh takes too long");
    try {
      const SendResult result = (flags & 8) != 0    ? producer.send(message, {"a", 0})
                                : (flags & 16) != 0 ? producer.send_by_key(message, "key")
                                                    : producer.send(message);
      const std::optional status = static_cast<std::int32_t>(result.send_status);
      require(!is_refusal(status) && std::ranges::count(servers->codes, status) > 0,
              "a send succeeds with a status that no broker has sent");
    } catch (const SendError& error) {
      require(error.may_be_stored || std::ranges::all_of(servers->codes, is_refusal),
              "a send reports that no broker has the message, but one may have it");
      const std::string_view text = error.what();
      require(text.size() <= 4100 && printable(text) == text && text.find('\n') == text.npos,
              "the text of an error is not one short, printable line");
    }
    require(servers->codes.size() <= 6, "a send makes too many requests");
    require(servers->time - start <= limit, "a send takes too long");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const std::string_view lines(reinterpret_cast<const char*>(data) + 1, size - 1);
  if ((data[0] & 1) == 0)
    send_until_the_input_ends<Modern>(data[0], lines);
  else
    send_until_the_input_ends<Classic>(data[0], lines);
  return 0;
}
