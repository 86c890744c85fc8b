// A list that does not own its elements, and allocates nothing.
#pragma once

#include <boost/intrusive/list.hpp>

namespace sidestep::client {

/// The base class of the elements of an IntrusiveList. Their destructor removes them from it.
using ListHook =
    boost::intrusive::list_base_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;

template <class T>
using IntrusiveList = boost::intrusive::list<T, boost::intrusive::base_hook<ListHook>,
                                             boost::intrusive::constant_time_size<false>>;

}  // namespace sidestep::client
