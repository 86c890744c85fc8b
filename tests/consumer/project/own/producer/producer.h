// A header of the user's project. It has the name of a header of sidestep.
#pragma once

inline const char* own_topic() { return "orders"; }
