#include "cli/delivery_check.h"

#include <iostream>

#include "check/delivery/report.h"
#include "check/delivery/saved.h"
#include "cli/commands.h"
#include "cli/progress.h"

namespace sidestep::cli {

int run_delivery_check(check::delivery::Options options, const DeliveryFiles& files, bool allow_skips) {
  Progress progress;
  options.progress = [&](std::size_t done, std::size_t all) { progress.at("profile delivery", done, all); };
  const check::delivery::DeliveryReport report = check::delivery::check_delivery(options);
  std::cout << check::delivery::report_text(report);
  if (report.violated())
    std::cout << "\nDoes not conform.\n";
  else if (!report.clean())
    std::cout << "\nNo violation, but the incidents above need a look.\n";
  else if (report.skipped() && !allow_skips)
    std::cout << "\nNo violation, but not every requirement was judged. Pass --allow-skips to accept that.\n";
  else
    std::cout << "\nConforms.\n";
  std::cout.flush();
  if (!files.junit.empty()) check::delivery::write_junit(report, files.junit);
  if (!files.html.empty()) check::delivery::write_html(report, files.html);
  if (!files.markdown.empty()) check::delivery::write_markdown(report, files.markdown);
  if (!files.failures.empty())
    for (const std::string& file : check::delivery::save_failures(report, files.failures)) std::cout << "written to " << file << "\n";
  return report.clean() && (allow_skips || !report.skipped()) ? kExitSuccess : kExitFailure;
}

}  // namespace sidestep::cli
