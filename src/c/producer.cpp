#include "c/producer.h"

#include <algorithm>

#include "c/settings.h"
#include "net/producer.h"

using sidestep::net::Message;
using sidestep::net::Producer;
using sidestep::net::SendOptions;
using sidestep::net::SendResult;

struct sidestep_producer {
  Producer producer;
};

namespace sidestep::c {
namespace {

/// Copies a text to a member of a result. Cuts a text that is too long, but not within a character of UTF-8.
template <std::size_t size>
void copy_text(char (&to)[size], std::string_view text) {
  std::size_t length = std::min(text.size(), size - 1);
  if (length < text.size())
    while (length > 0 && (static_cast<unsigned char>(text[length]) & 0xC0) == 0x80) --length;
  std::copy_n(text.data(), length, to);
  to[length] = '\0';
}

sidestep_result result_of(const SendResult& sent) {
  sidestep_result result{};
  if (sent.error) {
    copy_text(result.error, net::text(sent.error->kind));
    copy_text(result.text, sent.error->text.starts_with(sent.error->part) ? sent.error->text : sent.error->part + ": " + sent.error->text);
  }
  result.may_be_stored = sent.may_be_stored;
  result.queue = sent.queue.id;
  copy_text(result.broker, sent.queue.broker);
  result.offset = sent.queue_offset;
  copy_text(result.message_id, sent.message_id);
  return result;
}

sidestep_result failure(std::string_view kind, std::string_view text) {
  sidestep_result result{};
  copy_text(result.error, kind);
  copy_text(result.text, text);
  return result;
}

std::string or_empty(const char* text) { return text ? text : ""; }

Message message_of(const sidestep_message& input) {
  Message message{.topic = or_empty(input.topic), .body = {}, .tags = or_empty(input.tag), .delay = input.delay};
  if (input.body) message.body.assign(input.body, input.body_size);
  if (input.key) message.keys.emplace_back(input.key);
  for (const char* const* pair = input.properties; pair && *pair; pair += 2) {
    if (!pair[1]) throw std::invalid_argument("the property '" + std::string(*pair) + "' has no value");
    message.properties[pair[0]] = pair[1];
  }
  return message;
}

SendOptions options_of(const sidestep_message& input) {
  SendOptions options;
  if (input.order_key) options.selector = net::by_key(input.order_key);
  return options;
}

/// Runs `work`, whose exceptions must not reach C. Returns the failure, if there is one.
template <class Work>
std::optional<sidestep_result> catch_errors(Work&& work) {
  try {
    work();
    return std::nullopt;
  } catch (const net::SettingsError& error) {
    return failure("bad_setting", error.what());
  } catch (const std::invalid_argument& error) {
    return failure("invalid_message", error.what());
  } catch (const std::logic_error& error) {
    return failure("called_from_callback", error.what());
  } catch (const std::exception& error) {
    return failure("failed", error.what());
  }
}

}  // namespace
}  // namespace sidestep::c

using namespace sidestep::c;

sidestep_producer* sidestep_create(const char* const* settings, sidestep_result* result) {
  std::unique_ptr<sidestep_producer> created;
  const auto failed = catch_errors([&] {
    created.reset(new sidestep_producer{Producer(read_settings(settings))});
    created->producer.start();
  });
  *result = failed.value_or(sidestep_result{});
  return failed ? nullptr : created.release();
}

int sidestep_send(sidestep_producer* producer, const sidestep_message* message, sidestep_result* result) {
  const auto failed = catch_errors([&] { *result = result_of(producer->producer.send(message_of(*message), options_of(*message))); });
  if (failed) *result = *failed;
  return result->error[0] == '\0' ? 0 : 1;
}

void sidestep_send_async(sidestep_producer* producer, const sidestep_message* message, sidestep_done done, void* context) {
  const auto failed = catch_errors([&] {
    producer->producer.async_send(message_of(*message), options_of(*message), [done, context](const SendResult& sent) {
      const sidestep_result result = result_of(sent);
      done(context, &result);
    });
  });
  if (failed) done(context, &*failed);
}

int sidestep_flush(sidestep_producer* producer, int64_t limit) {
  bool ended = false;
  const auto failed = catch_errors([&] { ended = producer->producer.flush(limit); });
  return ended && !failed ? 0 : 1;
}

void sidestep_destroy(sidestep_producer* producer) { delete producer; }
