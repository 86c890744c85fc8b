// The report as one HTML page. It draws each case on a time line.
#include <pugixml.hpp>
#include <regex>
#include <sstream>

#include "check/report.h"
#include "protocol/json/printable.h"

namespace sidestep::check {
namespace {

/// Without < > and &, which a browser does not unescape in a style sheet.
constexpr const char* kStyle = R"(
:root { color-scheme: light dark; --text: #1c2430; --page: #fff; --line: #cdd3dc; --good: #146c2e;
  --bad: #a01515; --skipped: #6b5800; --up: #e4f4e8; --silent: #e3e5ea; --busy: #fdeec4; }
@media (prefers-color-scheme: dark) {
  :root { --text: #e4e8ee; --page: #14181e; --line: #414a57; --good: #7fd497; --bad: #ff9c92;
    --skipped: #e3c95b; --up: #173523; --silent: #343a44; --busy: #473a10; }
}
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem;
  color: var(--text); background: var(--page); }
h1 { font-size: 1.6rem; } h2 { font-size: 1.2rem; margin: 2.2rem 0 .4rem; } p { margin: .4rem 0; }
table { border-collapse: collapse; display: block; overflow-x: auto; }
td { padding: .25rem .8rem; border-bottom: 1px solid var(--line); }
.good { color: var(--good); } .bad { color: var(--bad); } .skipped { color: var(--skipped); }
details { border: 1px solid var(--line); border-radius: .4rem; padding: .5rem .9rem;
  margin: .6rem 0; }
summary { cursor: pointer; } a { color: inherit; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font: 14px/1.45 ui-monospace, monospace; }
.words { overflow-wrap: anywhere; } .scrolls { overflow-x: auto; }
svg { width: 100%; min-width: 40rem; font-size: 13px; } svg text { fill: var(--text); }
svg .lane { fill: var(--up); } svg .trouble { fill: var(--busy); }
svg .absent { fill: var(--silent); } svg .warm-up { fill: var(--line); }
svg .good { fill: var(--good); } svg .bad { fill: var(--bad); }
)";

/// Appends an element with text of any origin. `style` is a class of kStyle.
pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text,
                        const char* style = nullptr) {
  pugi::xml_node node = parent.append_child(tag);
  if (style != nullptr) node.append_attribute("class") = style;
  node.append_child(pugi::node_pcdata).set_value(printable(text).c_str());
  return node;
}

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

/// A lane for each server, and one for the sends.
class TimeLine {
 public:
  TimeLine(pugi::xml_node parent, const Record& record)
      : record_(record), svg_(add_text(parent, "div", "", "scrolls").append_child("svg")) {
    svg_.append_attribute("viewBox") =
        ("0 0 " + std::to_string(kLeft + kWidth + 20) + " " + std::to_string(6 * kLane)).c_str();
    svg_.append_attribute("role") = "img";
    svg_.append_attribute("aria-label") = "time line";
    for (int lane = 0; lane < kSendLane; ++lane) draw_server(lane);
    for (const Millis at : record.route_queries) mark(0, {at, at}, "good", "a route query");
    label(0, kSendLane, "sends");
    for (const bool is_failure : {false, true})  // failures are drawn on top
      for (const Sent& send : record.sends) draw_send(send, is_failure);
    const Millis step = record.end > 30000 ? 10000 : record.end > 6000 ? 2000 : 500;
    for (Millis at = 0; at <= record.end; at += step)
      label(x_of(at) - 10, kSendLane + 1, in_seconds(at));
  }

 private:
  static constexpr int kLeft = 90, kWidth = 800, kLane = 34, kSendLane = 4;

  void draw_server(int lane) {
    const std::string& server = kServers[static_cast<std::size_t>(lane)];
    label(0, lane, lane == 0 ? "name server" : "broker " + server);
    std::vector<StateChange> changes = record_.changes;
    std::erase_if(changes, [&](const StateChange& change) { return change.server != server; });
    std::string shown;
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const Span span{changes[i].at, i + 1 < changes.size() ? changes[i + 1].at : record_.end};
      const State state = changes[i].state;
      const std::optional<RouteEntry>& entry = changes[i].entry;
      const bool is_writable = lane == 0 || (entry && entry->role == Role::master);
      if (x_of(span.end) == x_of(span.begin)) continue;
      box(span, lane * kLane, kLane - 3,
          state != State::healthy ? "trouble"
          : is_writable           ? "lane"
                                  : "absent",
          server + " " + describe(state));
      const std::string words = state != State::healthy ? word(state)
                                : lane == 0             ? ""
                                : entry                 ? describe(*entry)
                                                        : "not in the route";
      if (x_of(span.end) - x_of(span.begin) > 7 * std::ssize(words) &&
          std::exchange(shown, words) != words)
        label(x_of(span.begin) + 3, lane, words);
    }
  }

  void draw_send(const Sent& send, bool is_failure) {
    const std::string words = describe(record_, send);
    if (send.is_ok != is_failure)
      mark(kSendLane, {send.began, send.ended},
           !send.step   ? "warm-up"
           : is_failure ? "bad"
                        : "good",
           words);
    for (const Attempt& attempt : send.attempts) {
      const auto lane =
          static_cast<int>(std::ranges::find(kServers, attempt.queue.broker) - kServers.begin());
      if (attempt.is_stored != is_failure)
        mark(lane, {attempt.at, attempt.at}, is_failure ? "bad" : "good", words);
    }
  }

  /// A failure is taller, for readers who can't tell the colours apart. Of equal marks at one
  /// place, only the first is drawn.
  void mark(int lane, const Span& span, const std::string& style, const std::string& words) {
    const int height = style == "bad" ? 15 : 8;
    if (marks_.emplace(lane, x_of(span.begin), x_of(span.end), height).second)
      box(span, (lane + 1) * kLane - 3 - height, height, style.c_str(), words);
  }

  void box(const Span& span, int y, int height, const char* style, const std::string& words) {
    pugi::xml_node rect = add_text(svg_, "rect", "", style);
    const int x = x_of(span.begin);
    for (const auto& [name, value] : {std::pair{"x", x},
                                      {"y", y},
                                      {"width", std::max(x_of(span.end) - x - 1, 2)},
                                      {"height", height}})
      rect.append_attribute(name) = value;
    add_text(rect, "title", words);
  }

  void label(int x, int lane, const std::string& words) {
    pugi::xml_node text = add_text(svg_, "text", words);
    text.append_attribute("x") = x;
    text.append_attribute("y") = lane * kLane + (x == 0 ? 24 : 14);
  }

  int x_of(Millis at) const {
    return kLeft + static_cast<int>(kWidth * at / std::max<Millis>(record_.end, 1));
  }

  const Record& record_;
  pugi::xml_node svg_;
  std::set<std::tuple<int, int, int, int>> marks_;
};

const char* style_of(Grade grade) {
  return grade == Grade::good ? "good" : grade == Grade::broken ? "bad" : "skipped";
}

void add_link(pugi::xml_node parent, const std::string& text, const std::string& id) {
  add_text(parent, "a", text).append_attribute("href") = ("#" + id).c_str();
}

/// Links each requirement that the advice names, and adds it to `cited`.
void add_advice(pugi::xml_node parent, std::string advice, std::set<std::string>& cited) {
  static const std::regex kRequirement("[A-Z]{2}-\\d+");
  const pugi::xml_node paragraph = add_text(parent, "p", "Instead: ");
  for (std::smatch found; std::regex_search(advice, found, kRequirement); advice = found.suffix()) {
    add_text(paragraph, "span", found.prefix());
    add_link(paragraph, found.str(), *cited.insert(found.str()).first);
  }
  add_text(paragraph, "span", advice);
}

void add_case(pugi::xml_node body, const Report& report, const Verdict& verdict,
              std::set<std::string>& cited) {
  const Judgement& judgement = verdict.judgement;
  pugi::xml_node details = body.append_child("details");
  if (verdict.has_failed()) details.append_attribute("open") = "open";
  pugi::xml_node summary =
      add_text(details, "summary", word(judgement.grade) + ": " + verdict.played.title,
               style_of(judgement.grade));
  summary.append_attribute("id") = verdict.played.id.c_str();
  if (!verdict.record.sends.empty()) TimeLine(details, verdict.record);
  add_text(details, "pre", verdict.has_failed() ? report.story(verdict) : judgement.figures);
  if (!verdict.has_failed()) return;
  add_text(details, "p",
           "Required by " + judgement.requirement + ": " + report.demand(judgement.requirement));
  add_advice(details, report.advice(judgement.requirement), cited);
}

}  // namespace

void write_html(const Report& report, const std::string& file) {
  pugi::xml_document document;
  pugi::xml_node body = begin_page(document, report.summary());
  add_text(body, "pre", report.command + (report.is_grpc ? " (gRPC)" : " (remoting)"));
  pugi::xml_node table = body.append_child("table");
  for (const Verdict& verdict : report.verdicts) {
    pugi::xml_node row = table.append_child("tr");
    add_text(row, "td", word(verdict.judgement.grade), style_of(verdict.judgement.grade));
    add_link(row.append_child("td"), verdict.played.title, verdict.played.id);
    add_text(row, "td", verdict.judgement.figures, "words");
  }
  add_text(body, "h2", "The cases, the worst first");
  add_text(body, "p",
           "A low green mark is a stored message, or a send that says ok. A tall red mark is a "
           "failure. Grey sends are the warm-up. Point "
           "at a mark to read more.");
  add_text(body, "p",
           "An attempt leaves no mark at a broker that is killed or frozen, or on a connection "
           "that is dropped.");
  std::set<std::string> cited;
  for (const Verdict* failure : report.failures()) add_case(body, report, *failure, cited);
  for (const Verdict& verdict : report.verdicts)
    if (!verdict.has_failed()) add_case(body, report, verdict, cited);
  if (!cited.empty()) add_text(body, "h2", "The rule of sidestep");
  for (const std::string& id : cited)
    add_text(body, "pre", id + ": " + report.requirement(id)).append_attribute("id") = id.c_str();
  std::ostringstream text;
  document.save(text, "", pugi::format_raw | pugi::format_no_declaration);
  support::write_file(file, text.str());
}

}  // namespace sidestep::check
