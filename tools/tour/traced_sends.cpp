// The first part of the tour: three sends, step by step.
#include <iostream>

#include "tools/tour/classic_trace.h"

int main() { sidestep::tour::trace_classic_sends(std::cout); }
