// A map by broker and topic whose lookups allocate nothing.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <tuple>

namespace sidestep::producer {

/// The keys are tuples of `Prefix...`, a broker and a topic. find() takes the names as views.
template <typename Value, typename... Prefix>
struct ByTarget {
  using View = std::tuple<Prefix..., std::string_view, std::string_view>;
  struct Less {  // std::less<> would compare tuples of different types, which Clang 14 cannot
    using is_transparent = void;
    [[gnu::flatten]] bool operator()(const View& a, const View& b) const { return a < b; }
  };
  using Key = std::tuple<Prefix..., std::string, std::string>;
  using Map = std::map<Key, Value, Less>;
};

}  // namespace sidestep::producer
