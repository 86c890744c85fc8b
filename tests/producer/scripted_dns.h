// Lets a test play DNS for the host names that end in ".test". It needs glibc.
#pragma once

#include <optional>
#include <string>
#include <vector>

#ifdef __GLIBC__
namespace sidestep::producer::test {

/// While it exists, it answers the lookups of this program. Each name has the same addresses.
class ScriptedDns {
 public:
  explicit ScriptedDns(std::vector<std::string> ips);
  ScriptedDns(ScriptedDns&&) = delete;
  /// Ends the lookups that hang, and waits for them.
  ~ScriptedDns();

  /// The result of later lookups, and of those that hang. Without addresses, the name is gone.
  void set(std::vector<std::string> ips);
  /// Lookups fail at once, as if no DNS server could be reached.
  void fail();
  /// Lookups hang until the next set() or fail().
  void hang();
  int lookups() const;

  /// For getaddrinfo(): waits while DNS hangs, and returns nothing if it fails.
  static std::optional<std::vector<std::string>> answer();

 private:
  enum class State : unsigned char { answers, fails, hangs };
  void enter(State state, std::vector<std::string> ips);

  State state_ = State::answers;
  std::vector<std::string> ips_;
  int lookups_ = 0;
  int hanging_ = 0;
};

}  // namespace sidestep::producer::test
#endif
