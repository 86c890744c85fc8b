// The switches that plant.cpp and scripts/mutants put into a copy of the rule. Each stands for an
// operator, a constant or a statement, and changes it if the mutant with its number is on. In a
// constant expression no mutant is on. Where the change makes no difference, nobody asks which
// mutant is on: so the runner knows which cases can't notice a mutant.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <type_traits>
#include <utility>

namespace sidestep::mutants {

/// Whether the mutant is on. The runner defines this function.
bool is_on(int mutant);

constexpr bool on(int mutant) { return !std::is_constant_evaluated() && is_on(mutant); }

/// A variable of the rule that has switches in its value.
class Table {
 public:
  explicit Table(void (*fill)()) : fill_(fill), next_(std::exchange(first, this)) {}
  static void fill_all() {
    for (const Table* table = first; table != nullptr; table = table->next_) table->fill_();
  }

 private:
  void (*fill_)();
  const Table* next_;
  static inline constinit const Table* first = nullptr;
};
template <class T>
void assign(T& to, const T& from) {
  if constexpr (std::is_array_v<T>)
    std::copy(std::begin(from), std::end(from), std::begin(to));
  else
    to = from;
}
/// Declares the variable `name` of the rule. The lambda has a variable of the same name, whose
/// value depends on the mutant that is on. `unchanged::name` is its value for constant expressions.
#define MUTANTS_TABLE(name, ...)                            \
  namespace unchanged {                                     \
  inline constexpr __VA_ARGS__;                             \
  }                                                         \
  inline constinit __VA_ARGS__;                             \
  inline const ::sidestep::mutants::Table table_##name{[] { \
    __VA_ARGS__;                                            \
    ::sidestep::mutants::assign(core::name, name);          \
  }};

// ---- Comparisons ----

constexpr bool either_way(int m, bool original, bool changed) {
  return original != changed && on(m) ? changed : original;
}

template <class L, class R>
constexpr bool less(int m, const L& l, const R& r) {
  return either_way(m, l < r, !(r < l));
}
template <class L, class R>
constexpr bool at_most(int m, const L& l, const R& r) {
  return either_way(m, l <= r, l < r);
}
template <class L, class R>
constexpr bool more(int m, const L& l, const R& r) {
  return either_way(m, l > r, l >= r);
}
template <class L, class R>
constexpr bool at_least(int m, const L& l, const R& r) {
  return either_way(m, l >= r, l > r);
}
template <class L, class R>
constexpr bool equal(int m, const L& l, const R& r) {
  return (l == r) != on(m);
}
template <class L, class R>
constexpr bool differ(int m, const L& l, const R& r) {
  return (l == r) == on(m);
}

// ---- Numbers ----

template <class L, class R>
constexpr auto plus(int m, const L& l, const R& r) -> decltype(l + r) {
  return on(m) ? l - r : l + r;
}
template <class L, class R>
constexpr auto minus(int m, const L& l, const R& r) -> decltype(l - r) {
  return on(m) ? l + r : l - r;
}
template <class L, class R>
constexpr auto times(int m, const L& l, const R& r) -> decltype(l * r) {
  return on(m) ? l + r : l * r;
}
template <class L, class R>
constexpr auto divided(int m, const L& l, const R& r) -> decltype(l / r) {
  return on(m) ? l * r : l / r;
}
/// Without the remainder, the value stays as it is.
template <class L, class R>
constexpr auto remainder(int m, const L& l, const R& r) -> decltype(l % r) {
  return on(m) ? l : l % r;
}
template <class L, class R>
constexpr auto common(int m, const L& l, const R& r) -> decltype(l & r) {
  return on(m) ? l | r : l & r;
}
template <class L, class R>
constexpr auto joined(int m, const L& l, const R& r) -> decltype(l | r) {
  return on(m) ? l & r : l | r;
}
template <class L, class R>
constexpr auto left(int m, const L& l, const R& r) -> decltype(l << r) {
  return on(m) ? l >> r : l << r;
}
template <class L, class R>
constexpr auto right(int m, const L& l, const R& r) -> decltype(l >> r) {
  return on(m) ? l << r : l >> r;
}
template <class L, class R>
constexpr L& add(int m, L& l, const R& r) {
  return on(m) ? l -= r : l += r;
}
template <class L, class R>
constexpr L& subtract(int m, L& l, const R& r) {
  return on(m) ? l += r : l -= r;
}
template <class L, class R>
constexpr L& multiply(int m, L& l, const R& r) {
  return on(m) ? l /= r : l *= r;
}
template <class T>
constexpr T& up(int m, T& value) {
  return on(m) ? --value : ++value;
}
template <class T>
constexpr T& down(int m, T& value) {
  return on(m) ? ++value : --value;
}
template <class T>
constexpr T negative(int m, T value) {
  return on(m) ? value : -value;
}

/// `choose` is min or max. Mutant m gives the first value, and mutant m + 1 the second.
template <class T>
constexpr T extreme(int m, T (*choose)(T, T), std::type_identity_t<T> first,
                    std::type_identity_t<T> second) {
  const T chosen = choose(first, second);
  if (chosen != first && on(m)) return first;
  return chosen != second && on(m + 1) ? second : chosen;
}

// ---- Conditions ----

template <class L, class R>
constexpr bool both(int m, L l, R r) {
  return l() ? r() || on(m) : on(m) && r();
}
template <class L, class R>
constexpr bool either(int m, L l, R r) {
  return l() ? !on(m) || r() : r() && !on(m);
}
constexpr bool always(int m, bool condition) { return condition || on(m); }
constexpr bool never(int m, bool condition) { return condition && !on(m); }

// ---- Constants ----

constexpr bool flag(int m, bool value) { return value != on(m); }
template <class T>
constexpr T number(int m, T value) {
  return on(m) ? static_cast<T>(value + 1) : value;
}
constexpr const char* text(int m, const char* value) { return on(m) ? "?" : value; }
/// The enumerator before this one, or else the second.
template <class T>
constexpr T other(int m, T value) {
  if (!on(m)) return value;
  return static_cast<T>(value == T{} ? 1 : static_cast<int>(value) - 1);
}

/// The value of a switch. Mutant m + k takes away the label number k.
template <class T>
constexpr T label(int m, T value, std::initializer_list<std::type_identity_t<T>> labels) {
  for (const T& one : labels) {
    if (value == one && on(m)) return static_cast<T>(0x7E);
    ++m;
  }
  return value;
}

}  // namespace sidestep::mutants
