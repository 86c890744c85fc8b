// Numbers the broker names, because the rule works on numbers. Not part of the public interface.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "../core/common/types.h"

namespace sidestep::detail {

class BrokerNames {
 public:
  using BrokerId = core::BrokerId;

  /// The number of a name. It is valid until each hold() has had its release().
  BrokerId hold(std::string_view name) { return hold(id(name)); }
  BrokerId hold(BrokerId id) {
    ++holds_[id];
    return id;
  }
  /// True if that was the last hold. The name is then forgotten, and its number is free.
  /// Destructors call this, so it must not allocate.
  bool release(BrokerId id) {
    if (--holds_[id] > 0) return false;
    ids_.erase(names_[id]);
    if (id < first_candidate_) first_candidate_ = id;
    return true;
  }

  /// The number of a name; nullopt for a new name.
  std::optional<BrokerId> find(std::string_view name) const {
    const auto known = ids_.find(name);
    return known == ids_.end() ? std::nullopt : std::optional(known->second);
  }
  const std::string& name(BrokerId id) const { return names_[id]; }
  /// All numbers are smaller than this.
  std::size_t size() const { return names_.size(); }

 private:
  /// The number of a name. A new name gets the smallest free number.
  BrokerId id(std::string_view name) {
    if (const std::optional<BrokerId> known = find(name)) return *known;
    while (first_candidate_ < holds_.size() && holds_[first_candidate_] > 0) ++first_candidate_;
    const BrokerId id = first_candidate_;
    // If one of these allocations fails, the number has no hold, and so is still free.
    holds_.resize(std::max<std::size_t>(holds_.size(), id + 1));
    names_.resize(holds_.size());
    names_[id] = name;
    ids_.emplace(name, id);
    return id;
  }

  std::map<std::string, BrokerId, std::less<>> ids_;
  std::vector<std::string> names_;   ///< by number; a free number may have an old name
  std::vector<std::int64_t> holds_;  ///< by number; a number without holds is free
  BrokerId first_candidate_ = 0;     ///< no smaller number is free
};

/// One hold on a broker's number, which ends with this object, and so also after an exception.
/// `Owner` has hold() and release(). Its mutex must be locked whenever a hold begins or ends.
template <class Owner>
class BrokerHold {
 public:
  BrokerHold(Owner& owner, std::string_view name) : owner_(&owner), id_(owner.hold(name)) {}
  BrokerHold(BrokerHold&& other) noexcept
      : owner_(std::exchange(other.owner_, nullptr)), id_(other.id_) {}
  BrokerHold& operator=(BrokerHold other) noexcept {
    std::swap(owner_, other.owner_);
    std::swap(id_, other.id_);
    return *this;
  }
  ~BrokerHold() {
    if (owner_ != nullptr) owner_->release(id_);
  }

  core::BrokerId id() const { return id_; }

 private:
  Owner* owner_;
  core::BrokerId id_;
};

}  // namespace sidestep::detail
