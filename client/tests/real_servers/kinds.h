// Sends messages in every supported way to healthy servers.
#pragma once

#include "client/tests/real_servers/sender.h"

namespace sidestep::interop {

inline constexpr int kMessagesPerKind = 20;  ///< messages per kind, where one is not enough

/// In ways.cpp: sync; async with a callback, a future and a coroutine; oneway; in batches;
/// with each rule.
void send_each_way(Sender& sender);
/// In contents.cpp: to a named queue, by key, with properties, delayed, with small and large
/// bodies; and messages that must be refused.
void send_each_content(Sender& sender, bool has_old_brokers);
/// In batches.cpp: with automatic batches.
void send_with_linger(Sender& sender);
/// In batches.cpp: alone and in batches, with and without a key. The proxy must refuse the messages
/// that do not suit the topic's type.
void send_through_proxy(Sender& sender, bool is_fifo);

// The loads in loads.cpp start async sends. Unlike the functions above, they do not wait for them.

/// 20 messages a second, until the standard input ends.
void send_steadily(Sender& sender);
/// The same with 100 messages a second.
void send_quickly(Sender& sender);
/// 20 messages a second for each of 16 keys.
void send_with_keys(Sender& sender);
void send_burst(Sender& sender);
void send_burst_of_batches(Sender& sender);

}  // namespace sidestep::interop
