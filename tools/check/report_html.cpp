// The report as one HTML page. It draws each case on a time line.
#include <pugixml.hpp>
#include <sstream>

#include "sidestep/support/text.h"
#include "tools/check/html_text.h"
#include "tools/check/report.h"

namespace sidestep::check {
namespace {

/// Without < > and &, which a browser does not unescape in a style sheet.
constexpr const char* kStyle = R"(
:root { color-scheme: light dark; --text: #1c2430; --page: #fff; --line: #cdd3dc; --good: #146c2e;
  --bad: #c01818; --skipped: #6b5800; --up: #e4f4e8; --absent: #e3e5ea; --busy: #fdeec4;
  --other: #8a93a1; }
@media (prefers-color-scheme: dark) {
  :root { --text: #e4e8ee; --page: #14181e; --line: #414a57; --good: #7fd497; --bad: #ff9c92;
    --skipped: #e3c95b; --up: #173523; --absent: #343a44; --busy: #473a10; }
}
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem;
  color: var(--text); background: var(--page); }
h1 { font-size: 1.6rem; } h2 { font-size: 1.2rem; margin: 2.2rem 0 .4rem; } p { margin: .4rem 0; }
.good { color: var(--good); } .bad { color: var(--bad); } .skipped { color: var(--skipped); }
details { border: 1px solid var(--line); border-radius: .4rem; padding: .5rem .7rem;
  margin: .6rem 0; }
summary { cursor: pointer; } a { color: inherit; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font: 14px/1.45 ui-monospace, monospace; }
summary, p { overflow-wrap: anywhere; } summary span { display: block; color: var(--text); }
td, th { border: 1px solid var(--line); padding: .1rem .4rem; text-align: left; }
table { border-collapse: collapse; } section { margin: 1rem 0; }
svg { width: 100%; font-size: 13px; } svg text { fill: var(--text); }
svg .lane { fill: var(--up); } svg .fault { fill: var(--busy); }
svg .absent { fill: var(--absent); } svg .other { fill: var(--other); }
svg .good { fill: var(--good); } svg .bad { fill: var(--bad); }
)";

/// Returns the body, which has `title` as its heading.
pugi::xml_node begin_page(pugi::xml_document& document, const std::string& title) {
  document.append_child(pugi::node_doctype).set_value("html");
  pugi::xml_node html = document.append_child("html");
  html.append_attribute("lang") = "en";
  pugi::xml_node head = html.append_child("head");
  head.append_child("meta").append_attribute("charset") = "utf-8";
  pugi::xml_node viewport = head.append_child("meta");
  viewport.append_attribute("name") = "viewport";
  viewport.append_attribute("content") = "width=device-width, initial-scale=1";
  add_text(head, "title", "sidestep: " + title);
  add_text(head, "style", kStyle);
  pugi::xml_node body = html.append_child("body");
  add_text(body, "h1", title);
  return body;
}

/// A lane for each server, and one for the sends. Places are in per cent of the width, so that the
/// picture fits a phone, and its labels keep their size.
class TimeLine {
 public:
  TimeLine(pugi::xml_node parent, const Verdict& verdict)
      : record_(verdict.record), svg_(parent.append_child("svg")) {
    if (record_.has_two_name_servers) servers_.push_back(kNameServers[1]);
    servers_.insert(servers_.end(), kBrokers.begin(), kBrokers.end());
    svg_.append_attribute("height") = (send_lane() + 1) * kLane + kLabel + 4;
    svg_.append_attribute("role") = "img";
    svg_.append_attribute("aria-label") = "time line";
    for (int lane = 0; lane < send_lane(); ++lane) draw_server(lane);
    for (const Millis at : record_.route_queries)
      marks_.push_back({.lane = 0, .span = {at, at}, .words = "a route query"});
    label(send_lane(), "sends");
    std::set<std::size_t> deciding;
    for (const Violation& violation : verdict.judgement.violations)
      deciding.insert(violation.sends.begin(), violation.sends.end());
    for (const SendRecord& send : record_.sends)
      add_send(send, deciding.contains(record_.number_of(send)));
    draw_marks();
    label(send_lane() + 1, in_seconds(0));
    label(send_lane() + 1, in_seconds(record_.end / 2), "50%", "middle");
    label(send_lane() + 1, in_seconds(record_.end), "99%", "end");
  }

 private:
  static constexpr int kLane = 40, kLabel = 18;         ///< pixels; a lane begins with its label
  static constexpr int kTallMark = 18, kShortMark = 8;  ///< pixels
  static constexpr int kColumns = 400;                  ///< on the time axis
  static constexpr int kWidestMark = 3;                 ///< places for a moment

  /// A route query, a send or an attempt.
  struct Mark {
    int lane = 0;
    Span span;
    std::string words;
    bool has_failed = false;
    bool decides = false;  ///< it shows a violation

    const char* style() const {
      if (decides) return "bad";
      return has_failed ? "other" : "good";
    }
  };

  int send_lane() const { return static_cast<int>(servers_.size()); }

  void draw_server(int lane) {
    const std::string& server = servers_[static_cast<std::size_t>(lane)];
    std::vector<StateChange> changes = record_.changes;
    std::erase_if(changes, [&](const StateChange& change) { return change.server != server; });
    std::vector<std::string> faults;
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const Span span{changes[i].at, i + 1 < changes.size() ? changes[i + 1].at : record_.end};
      if (span.begin == span.end) continue;
      const auto [style, words] = style_and_label(changes[i]);
      box(lane, span, kLane - kLabel, style, server + ": " + words);
      if (style != "lane" && std::ranges::count(faults, words) == 0) faults.push_back(words);
    }
    const std::string name = is_name_server(server) ? server : "broker " + server;
    label(lane, faults.empty() ? name : name + ": " + support::join(faults, ", "));
  }

  /// The style of a server's lane after this change, and its label.
  static std::pair<std::string, std::string> style_and_label(const StateChange& change) {
    if (change.state != State::healthy) return {"fault", enum_name(change.state)};
    if (is_name_server(change.server)) return {"lane", "healthy"};
    if (!change.entry) return {"absent", "not in the route"};
    if (!change.entry->is_writable()) return {"absent", "not writable"};
    return {"lane", describe(*change.entry)};
  }

  /// `decides`: the send is a witness of a violation.
  void add_send(const SendRecord& send, bool decides) {
    const std::string words = describe(record_, send);
    marks_.push_back({.lane = send_lane(),
                      .span = {send.began, send.ended},
                      .words = words,
                      .has_failed = !send.is_ok,
                      .decides = decides});
    for (const Attempt& attempt : send.attempts) {
      const auto server = std::ranges::find_if(servers_, [&](const std::string& name) {
        return attempt.queue.broker_name == name || attempt.queue.broker_name == slave_of(name);
      });
      const bool is_healthy = attempt.met == State::healthy && attempt.is_in_route;
      marks_.push_back({.lane = static_cast<int>(server - servers_.begin()),
                        .span = {attempt.at, attempt.at},
                        .words = words,
                        .has_failed = !attempt.is_stored,
                        .decides = decides && !is_healthy});
    }
  }

  /// Failures lie on top of successes. A red mark is taller, for readers who cannot tell the
  /// colours apart. Of equal marks at one place, only the first is drawn.
  void draw_marks() {
    const auto layer = [](const Mark& mark) { return std::pair(mark.has_failed, mark.decides); };
    std::ranges::stable_sort(marks_, {}, layer);
    std::set<std::tuple<int, int, int, std::pair<bool, bool>>> drawn;
    for (const Mark& mark : marks_) {
      const Span& span = mark.span;
      if (drawn.emplace(mark.lane, column_of(span.begin), column_of(span.end), layer(mark)).second)
        box(mark.lane, span, mark.decides ? kTallMark : kShortMark, mark.style(), mark.words);
    }
  }

  void box(int lane, const Span& span, int height, const std::string& style,
           const std::string& words) {
    const auto in_percent = [](int places) {
      return std::to_string(100.0 * places / kColumns) + "%";
    };
    const int begin = column_of(span.begin);
    const int least = style == "bad" ? kWidestMark : 1;
    pugi::xml_node rect = add_text(svg_, "rect", "", style.c_str());
    rect.append_attribute("x") = in_percent(begin).c_str();
    rect.append_attribute("width") =
        in_percent(std::max(column_of(span.end) - begin, least)).c_str();
    rect.append_attribute("y") = (lane + 1) * kLane - height;
    rect.append_attribute("height") = height;
    add_text(rect, "title", words);
  }

  void label(int lane, const std::string& words, const char* x = "0",
             const char* anchor = "start") {
    pugi::xml_node text = add_text(svg_, "text", words);
    text.append_attribute("x") = x;
    text.append_attribute("y") = lane * kLane + kLabel - 3;
    text.append_attribute("text-anchor") = anchor;
  }

  /// Leaves room for a mark at the end.
  int column_of(Millis at) const {
    return static_cast<int>((kColumns - kWidestMark - 1) * at / std::max<Millis>(record_.end, 1));
  }

  const Record& record_;
  pugi::xml_node svg_;
  std::vector<std::string> servers_{kNameServers[0]};
  std::vector<Mark> marks_;
};

const char* style_of(Grade grade) {
  if (grade == Grade::good) return "good";
  return grade == Grade::broken ? "bad" : "skipped";
}

void add_case(pugi::xml_node body, const Report& report, const Verdict& verdict, bool is_open,
              std::set<std::string>& cited) {
  const Judgement& judgement = verdict.judgement;
  pugi::xml_node details = body.append_child("details");
  if (is_open) details.append_attribute("open") = "open";
  pugi::xml_node summary = add_text(details, "summary",
                                    report.grade_of(verdict) + ": " + verdict.definition.title +
                                        " (" + verdict.definition.id + ")",
                                    style_of(judgement.grade));
  summary.append_attribute("id") = verdict.definition.id.c_str();
  add_text(summary, "span", judgement.figures);
  if (const std::string comparison = report.comparison_with_entry(verdict); !comparison.empty())
    add_text(summary, "span", comparison);
  for (const Verdict& run : verdict.forgiven)
    add_text(summary, "span", "forgiven: " + describe_forgiven(run));
  if (!verdict.record.sends.empty()) TimeLine(details, verdict);
  add_text(details, "pre", steps_of(verdict));
  for (const Violation& violation : judgement.violations) {
    add_text(details, "pre", evidence_of(violation, verdict.record));
    const std::string& id = violation.requirement;
    add_markdown(details, "Required by " + id + ": " + report.demand(id));
    add_markdown(details, "Instead: " + report.advice(id), &cited);
  }
}

}  // namespace

void write_html(const Report& report, const std::string& file) {
  pugi::xml_document document;
  pugi::xml_node body = begin_page(document, report.summary());
  add_text(body, "pre", report.command + (report.is_grpc ? " (gRPC)" : " (remoting)"));
  add_text(body, "p",
           "Tall red marks are the sends that decide a grade. Green marks are other successes, and "
           "grey ones other failures. An attempt that no broker reads leaves no mark at a broker. "
           "A server's band is yellow during a fault, and grey while its route offers no queue.");
  for (const std::string& regression : {report.lost_labels(), report.rise_of_sum()})
    if (!regression.empty()) add_text(body, "p", regression, "bad");
  for (const Limitation& limitation : report.limitations)
    add_text(body, "p", limitation.text, "skipped");
  std::set<std::string> cited;
  std::set<const Verdict*> examples;
  for (const Problem& problem : report.problems()) examples.insert(problem[0].verdict);
  for (const Verdict* verdict : report.sorted())
    add_case(body, report, *verdict, examples.contains(verdict), cited);
  if (!cited.empty()) add_text(body, "h2", "The rule of sidestep");
  for (const std::string& id : cited) {
    pugi::xml_node section = body.append_child("section");
    section.append_attribute("id") = id.c_str();
    add_markdown(section, "**" + id + ":** " + report.requirement(id));
  }
  std::ostringstream text;
  document.save(text, "", pugi::format_raw | pugi::format_no_declaration);
  common::write_file(file, text.str());
}

}  // namespace sidestep::check
