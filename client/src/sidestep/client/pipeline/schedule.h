// Objects in the order of their due times.
#pragma once

#include <boost/intrusive/set.hpp>

#include "sidestep/client/assertion.h"
#include "sidestep/client/durations.h"

namespace sidestep::client {

/// The base class of the elements of a Schedule. Their destructor removes them from it.
class Scheduled {
 public:
  /// Takes the element out of its schedule, if it is in one.
  void unschedule() { hook_.unlink(); }

 private:
  template <class T>
  friend class Schedule;
  using Hook =
      boost::intrusive::set_member_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;

  friend bool operator<(const Scheduled& a, const Scheduled& b) { return a.due_ < b.due_; }

  Hook hook_;
  Time due_{};
};

/// It does not own its elements. Those with equal times keep the order in which they were set.
template <class T>
class Schedule {
 public:
  /// Adds the element, or changes its time. Takes constant time if no other one is due later.
  void set(Scheduled& element, Time due) {
    if (element.hook_.is_linked() && element.due_ == due) return;
    element.unschedule();
    element.due_ = due;
    elements_.insert(elements_.end(), element);
  }

  /// The earliest time, or Time::max() if the schedule is empty.
  Time next_time() const { return elements_.empty() ? Time::max() : elements_.begin()->due_; }

  /// The element with that time.
  T& next() {
    SIDESTEP_ASSERT(!elements_.empty());
    return static_cast<T&>(*elements_.begin());
  }

 private:
  boost::intrusive::multiset<
      Scheduled, boost::intrusive::member_hook<Scheduled, Scheduled::Hook, &Scheduled::hook_>,
      boost::intrusive::constant_time_size<false>>
      elements_;
};

}  // namespace sidestep::client
