// The subcommands of `sidestep`. Each function adds one; the subcommand stores its exit code in
// `exit_code`.
#pragma once

namespace CLI {
class App;
}

namespace sidestep::cli {

inline constexpr int kExitSuccess = 0;  ///< the command succeeded
inline constexpr int kExitFailure = 1;  ///< the command ran and found a failure
/// wrong arguments, an unreadable file, or an unusable adapter
inline constexpr int kExitCouldNotRun = 2;

void add_check(CLI::App& app, int& exit_code);
void add_conform(CLI::App& app, int& exit_code);
void add_send(CLI::App& app, int& exit_code);
void add_demo(CLI::App& app, int& exit_code);
void add_serve(CLI::App& app, int& exit_code);

}  // namespace sidestep::cli
