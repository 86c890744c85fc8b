#include "scripted_dns.h"

#ifdef __GLIBC__
#include <dlfcn.h>
#include <netdb.h>

#include <condition_variable>
#include <mutex>
#include <string_view>
#include <utility>

namespace sidestep::producer::test {
namespace {

// A lookup's thread may begin after its test has ended, so one lock guards all of this.
std::mutex dns_mutex;
std::condition_variable dns_changed;
ScriptedDns* current_dns = nullptr;

}  // namespace

ScriptedDns::ScriptedDns(std::vector<std::string> ips) : ips_(std::move(ips)) {
  const std::scoped_lock lock(dns_mutex);
  current_dns = this;
}

ScriptedDns::~ScriptedDns() {
  fail();
  const std::scoped_lock lock(dns_mutex);
  current_dns = nullptr;
}

void ScriptedDns::set(std::vector<std::string> ips) { enter(State::answers, std::move(ips)); }
void ScriptedDns::fail() { enter(State::fails, {}); }
void ScriptedDns::hang() { enter(State::hangs, {}); }

void ScriptedDns::enter(State state, std::vector<std::string> ips) {
  std::unique_lock lock(dns_mutex);
  state_ = state;
  ips_ = std::move(ips);
  dns_changed.notify_all();
  if (state != State::hangs) dns_changed.wait(lock, [this] { return hanging_ == 0; });
}

int ScriptedDns::lookups() const {
  const std::scoped_lock lock(dns_mutex);
  return lookups_;
}

std::optional<std::vector<std::string>> ScriptedDns::answer() {
  std::unique_lock lock(dns_mutex);
  ScriptedDns* const dns = current_dns;
  if (dns == nullptr) return std::nullopt;
  ++dns->lookups_;
  ++dns->hanging_;
  dns_changed.wait(lock, [dns] { return dns->state_ != State::hangs; });
  --dns->hanging_;
  dns_changed.notify_all();
  if (dns->state_ == State::fails) return std::nullopt;
  return dns->ips_;
}

}  // namespace sidestep::producer::test

/// Replaces the system's resolver in this program.
extern "C" int getaddrinfo(const char* host, const char* port, const addrinfo* hints,
                           addrinfo** found) {
  const auto look_up = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
  if (host == nullptr || !std::string_view(host).ends_with(".test"))
    return look_up(host, port, hints, found);
  const auto ips = sidestep::producer::test::ScriptedDns::answer();
  if (!ips) return EAI_AGAIN;
  for (const std::string& ip : *ips) {
    if (const int error = look_up(ip.c_str(), port, hints, found)) return error;
    found = &(*found)->ai_next;
  }
  return ips->empty() ? EAI_NONAME : 0;
}
#endif
