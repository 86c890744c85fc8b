// Lets a command finish its work after Ctrl-C.
#pragma once

namespace sidestep::cli {

/// From now on the first SIGINT or SIGTERM only makes interrupted() true. The second one ends the
/// program.
void catch_interrupts();
bool interrupted();

}  // namespace sidestep::cli
