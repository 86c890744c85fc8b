#include "conform/report/page.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <set>
#include <stdexcept>

#include "protocol/json/printable.h"

namespace sidestep::conform {
namespace {

/// Without < > and &, which a browser does not unescape in a style sheet.
constexpr const char* kStyle = R"(
:root { color-scheme: light dark; --text: #1c2430; --page: #fff; --line: #cdd3dc; --faint: #5a6472; --good: #146c2e; --bad: #a01515;
  --skipped: #6b5800; --up: #e4f4e8; --silent: #e3e5ea; --busy: #fdeec4; --isolated: #dfe6fb; --box: #fff; }
@media (prefers-color-scheme: dark) {
  :root { --text: #e4e8ee; --page: #14181e; --line: #414a57; --faint: #a3adba; --good: #7fd497; --bad: #ff9c92; --skipped: #e3c95b;
    --up: #173523; --silent: #343a44; --busy: #473a10; --isolated: #25325c; --box: #14181e; }
}
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; color: var(--text); background: var(--page); }
h1 { font-size: 1.6rem; } h2 { font-size: 1.2rem; margin: 2.2rem 0 .4rem; } p { margin: .4rem 0; }
table { border-collapse: collapse; display: block; overflow-x: auto; } th, td { padding: .25rem .8rem; border-bottom: 1px solid var(--line); text-align: right; }
th:nth-child(-n+2), td:nth-child(-n+2), .texts td, .texts th { text-align: left; }
.good { color: var(--good); } .bad { color: var(--bad); } .skipped { color: var(--skipped); } .faint { color: var(--faint); }
details { border: 1px solid var(--line); border-radius: .4rem; padding: .5rem .9rem; margin: .6rem 0; } summary { cursor: pointer; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font: 14px/1.45 ui-monospace, monospace; }
.steps { padding-left: 1.6rem; } .steps li.step { margin: .9rem 0; } .words { overflow-wrap: anywhere; }
.brokers { display: flex; flex-wrap: wrap; gap: .5rem; margin-top: .3rem; }
.broker { border: 1px solid var(--line); border-radius: .4rem; padding: .3rem .5rem .45rem; max-width: 100%; box-sizing: border-box; }
.up { background: var(--up); } .isolated { background: var(--isolated); border-style: dashed; }
.unlisted { background: none; } .state { font-size: .85rem; margin-left: .4rem; }
.queues { display: flex; flex-wrap: wrap; gap: .3rem; margin: .2rem 0 0; padding: 0; list-style: none; }
.queue { background: var(--box); border: 1px solid var(--line); border-radius: .25rem; min-width: 1.6rem; padding: 0 .35rem; text-align: center; font-size: .9rem; }
.used { border: 2px solid var(--text); font-weight: 600; }
.mark { margin-left: .3rem; padding: 0 .35rem; border-radius: .8rem; font-size: .8rem; background: var(--good); color: var(--page); }
.wrong { background: var(--bad); } a { color: inherit; } .scrolls { overflow-x: auto; }
svg { width: 100%; min-width: 40rem; font-size: 13px; } svg text { fill: var(--text); }
svg .lane { fill: var(--up); } svg .trouble { fill: var(--busy); } svg .absent { fill: var(--silent); }
svg .good { fill: var(--good); } svg .bad { fill: var(--bad); } svg .warm-up { fill: var(--line); }
)";

constexpr std::size_t kShownBoxes = 16;  ///< of a broker, besides those with a mark

struct ConditionStyle {
  const char* style;
  const char* words;
};

std::vector<const QueueLabel*> labels_of(const StepDiagram& diagram, const core::QueueName& queue) {
  std::vector<const QueueLabel*> labels;
  for (const QueueLabel& label : diagram.labels)
    if (label.queue == queue) labels.push_back(&label);
  return labels;
}

void add_queues(pugi::xml_node box, const StepDiagram& diagram,
                const std::set<core::QueueName>& queues) {
  pugi::xml_node list = box.append_child("ul");
  list.append_attribute("class") = "queues";
  std::size_t shown = 0, hidden = 0;
  for (const core::QueueName& queue : queues) {
    const std::vector<const QueueLabel*> labels = labels_of(diagram, queue);
    if (labels.empty() && ++shown > kShownBoxes) {
      ++hidden;
      continue;
    }
    pugi::xml_node item =
        add_text(list, "li", std::to_string(queue.id) + (labels.empty() ? "" : " "),
                 labels.empty() ? "queue" : "queue used");
    for (const QueueLabel* label : labels)
      add_text(item, "span", label->text, label->wrong ? "mark wrong" : "mark");
  }
  if (hidden > 0) add_text(list, "li", "and " + std::to_string(hidden) + " more", "faint");
}

void add_brokers(pugi::xml_node step, const StepDiagram& diagram) {
  std::map<std::string, std::set<core::QueueName>> brokers;
  for (const core::QueueName& queue : diagram.queues) brokers[queue.broker].insert(queue);
  const std::size_t listed = brokers.size();
  for (const QueueLabel& label : diagram.labels) brokers[label.queue.broker].insert(label.queue);
  if (brokers.empty()) return;
  pugi::xml_node row = step.append_child("div");
  row.append_attribute("class") = "brokers";
  for (const auto& [name, queues] : brokers) {
    ConditionStyle look{"broker up", "is up"};
    if (diagram.isolated.contains(name)) look = {"broker isolated", "is isolated"};
    if (brokers.size() > listed &&
        std::ranges::find(diagram.queues, name, &core::QueueName::broker) == diagram.queues.end())
      look = {"broker unlisted", "is not in the list"};
    pugi::xml_node box = row.append_child("div");
    box.append_attribute("class") = look.style;
    add_text(box, "b", in_brief(name, 40));
    add_text(box, "span", look.words, "state");
    add_queues(box, diagram, queues);
  }
}

}  // namespace

pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text,
                        const char* style) {
  pugi::xml_node node = parent.append_child(tag);
  if (style != nullptr) node.append_attribute("class") = style;
  node.append_child(pugi::node_pcdata).set_value(printable(text).c_str());
  return node;
}

void add_diagrams(pugi::xml_node parent, const std::vector<StepDiagram>& diagrams) {
  pugi::xml_node list = parent.append_child("ol");
  list.append_attribute("class") = "steps";
  for (const StepDiagram& diagram : diagrams) {
    pugi::xml_node step = list.append_child("li");
    step.append_attribute("class") = "step";
    for (const std::string& line : diagram.words) add_text(step, "div", line, "words");
    add_brokers(step, diagram);
  }
}

Page::Page(const std::string& title) {
  document_.append_child(pugi::node_doctype).set_value("html");
  pugi::xml_node html = document_.append_child("html");
  html.append_attribute("lang") = "en";
  pugi::xml_node head = html.append_child("head");
  head.append_child("meta").append_attribute("charset") = "utf-8";
  pugi::xml_node viewport = head.append_child("meta");
  viewport.append_attribute("name") = "viewport";
  viewport.append_attribute("content") = "width=device-width, initial-scale=1";
  add_text(head, "title", "sidestep: " + title);
  add_text(head, "style", kStyle);
  body_ = html.append_child("body");
  add_text(body_, "h1", title);
}

void Page::save(const std::string& file) const {
  std::ofstream out(file, std::ios::binary);
  document_.save(out, "", pugi::format_raw | pugi::format_no_declaration);
  if (!out.flush()) throw std::runtime_error(file + ": can't be written");
}

}  // namespace sidestep::conform
