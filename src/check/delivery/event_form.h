// The members of the events in JSON, as saved cases have them. Private to the JSON form of the profile `delivery`.
#pragma once

#include "../json/form.h"
#include "event.h"

namespace sidestep {

template <>
inline constexpr auto check::kWords<check::delivery::Outage> = std::to_array<check::Word<check::delivery::Outage>>({
    {check::delivery::Outage::refused, "refused"},
    {check::delivery::Outage::silent, "silent"},
    {check::delivery::Outage::busy, "busy"},
});

template <>
struct Members<check::delivery::NewList> {
  template <class V>
  static void list(V& v) {
    v.required("queues", &check::delivery::NewList::queues);
    v.optional("read_only", &check::delivery::NewList::read_only);
    v.optional("backwards", &check::delivery::NewList::backwards);
  }
};
template <>
struct Members<check::delivery::Down> {
  template <class V>
  static void list(V& v) {
    v.required("brokers", &check::delivery::Down::brokers);
    v.always_written("how", &check::delivery::Down::how);
  }
};
template <>
struct Members<check::delivery::Up> {
  template <class V>
  static void list(V& v) {
    v.required("brokers", &check::delivery::Up::brokers);
  }
};
template <>
struct Members<check::delivery::Later> {
  template <class V>
  static void list(V& v) {
    v.required("now", &check::delivery::Later::now);
  }
};
template <>
struct Members<check::delivery::SendOne> {
  template <class V>
  static void list(V& v) {
    v.optional("key", &check::delivery::SendOne::key);
  }
};

}  // namespace sidestep
