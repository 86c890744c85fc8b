#include "cli/interrupt.h"

#include <csignal>
#include <initializer_list>

namespace sidestep::cli {

namespace {

volatile std::sig_atomic_t noted = 0;

extern "C" void note(int) {
  noted = 1;
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
}

}  // namespace

void catch_interrupts() {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, note);
}

bool interrupted() { return noted != 0; }

}  // namespace sidestep::cli
