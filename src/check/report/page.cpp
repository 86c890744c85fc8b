#include "check/report/page.h"

#include <algorithm>
#include <fstream>
#include <set>
#include <stdexcept>

#include "json/printable.h"

namespace sidestep::check {
namespace {

/// Without < > and &, which a browser does not unescape in a style sheet.
constexpr const char* kStyle = R"(
:root { color-scheme: light dark; --text: #1c2430; --page: #fff; --line: #cdd3dc; --faint: #5a6472; --good: #146c2e; --bad: #a01515;
  --skipped: #6b5800; --up: #e4f4e8; --refuses: #fbdedb; --silent: #e3e5ea; --busy: #fdeec4; --isolated: #dfe6fb; --box: #fff; }
@media (prefers-color-scheme: dark) {
  :root { --text: #e4e8ee; --page: #14181e; --line: #414a57; --faint: #a3adba; --good: #7fd497; --bad: #ff9c92; --skipped: #e3c95b;
    --up: #173523; --refuses: #4d201d; --silent: #343a44; --busy: #473a10; --isolated: #25325c; --box: #14181e; }
}
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; color: var(--text); background: var(--page); }
h1 { font-size: 1.6rem; } h2 { font-size: 1.2rem; margin: 2.2rem 0 .4rem; } p { margin: .4rem 0; }
table { border-collapse: collapse; } th, td { padding: .25rem .8rem; border-bottom: 1px solid var(--line); text-align: right; }
th:nth-child(-n+2), td:nth-child(-n+2), .texts td { text-align: left; }
.texts td { white-space: nowrap; } .texts td:nth-child(2) { white-space: normal; }
.good { color: var(--good); } .bad { color: var(--bad); } .skipped { color: var(--skipped); } .faint { color: var(--faint); }
details { border: 1px solid var(--line); border-radius: .4rem; padding: .5rem .9rem; margin: .6rem 0; } summary { cursor: pointer; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font: 14px/1.45 ui-monospace, monospace; }
.steps { padding-left: 1.6rem; } .steps li.step { margin: .9rem 0; } .words { overflow-wrap: anywhere; }
.brokers { display: flex; flex-wrap: wrap; gap: .5rem; margin-top: .3rem; }
.broker { border: 1px solid var(--line); border-radius: .4rem; padding: .3rem .5rem .45rem; max-width: 100%; box-sizing: border-box; }
.up { background: var(--up); } .refuses { background: var(--refuses); border-style: dashed; } .silent { background: var(--silent); border-style: dotted; }
.busy { background: var(--busy); border-style: double; border-width: 3px; } .isolated { background: var(--isolated); border-style: dashed; }
.unlisted { background: none; } .state { font-size: .85rem; margin-left: .4rem; }
.queues { display: flex; flex-wrap: wrap; gap: .3rem; margin: .2rem 0 0; padding: 0; list-style: none; }
.queue { background: var(--box); border: 1px solid var(--line); border-radius: .25rem; min-width: 1.6rem; padding: 0 .35rem; text-align: center; font-size: .9rem; }
.used { border: 2px solid var(--text); font-weight: 600; }
.mark { margin-left: .3rem; padding: 0 .35rem; border-radius: .8rem; font-size: .8rem; background: var(--good); color: var(--page); }
.wrong { background: var(--bad); }
)";

constexpr std::size_t kShownBoxes = 16;  ///< of a broker, besides those with a mark

struct Look {
  const char* style;
  const char* words;
};
Look look_of(Trouble trouble) {
  switch (trouble) {
    case Trouble::refuses: return {"broker refuses", "refuses connections"};
    case Trouble::silent: return {"broker silent", "does not answer"};
    case Trouble::busy: return {"broker busy", "is busy"};
    case Trouble::isolated: return {"broker isolated", "is isolated"};
  }
  return {"broker", ""};
}

std::vector<const Mark*> marks_of(const Scene& scene, const core::QueueName& queue) {
  std::vector<const Mark*> marks;
  for (const Mark& mark : scene.marks)
    if (mark.queue == queue) marks.push_back(&mark);
  return marks;
}

void add_queues(pugi::xml_node box, const Scene& scene, const std::set<core::QueueName>& queues) {
  pugi::xml_node list = box.append_child("ul");
  list.append_attribute("class") = "queues";
  std::size_t shown = 0, hidden = 0;
  for (const core::QueueName& queue : queues) {
    const std::vector<const Mark*> marks = marks_of(scene, queue);
    if (marks.empty() && ++shown > kShownBoxes) {
      ++hidden;
      continue;
    }
    pugi::xml_node item =
        add_text(list, "li", std::to_string(queue.id) + (marks.empty() ? "" : " "), marks.empty() ? "queue" : "queue used");
    for (const Mark* mark : marks) add_text(item, "span", mark->text, mark->wrong ? "mark wrong" : "mark");
  }
  if (hidden > 0) add_text(list, "li", "and " + std::to_string(hidden) + " more", "faint");
}

void add_brokers(pugi::xml_node step, const Scene& scene) {
  std::map<std::string, std::set<core::QueueName>> brokers;
  for (const core::QueueName& queue : scene.queues) brokers[queue.broker].insert(queue);
  const std::size_t listed = brokers.size();
  for (const Mark& mark : scene.marks) brokers[mark.queue.broker].insert(mark.queue);
  if (brokers.empty()) return;
  pugi::xml_node row = step.append_child("div");
  row.append_attribute("class") = "brokers";
  for (const auto& [name, queues] : brokers) {
    const auto trouble = scene.trouble.find(name);
    Look look = trouble == scene.trouble.end() ? Look{"broker up", "is up"} : look_of(trouble->second);
    if (brokers.size() > listed && std::ranges::find(scene.queues, name, &core::QueueName::broker) == scene.queues.end())
      look = {"broker unlisted", "is not in the list"};
    pugi::xml_node box = row.append_child("div");
    box.append_attribute("class") = look.style;
    add_text(box, "b", in_brief(name, 40));
    add_text(box, "span", look.words, "state");
    add_queues(box, scene, queues);
  }
}

}  // namespace

pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text, const char* style) {
  pugi::xml_node node = parent.append_child(tag);
  if (style != nullptr) node.append_attribute("class") = style;
  node.append_child(pugi::node_pcdata).set_value(printable(text).c_str());
  return node;
}

void add_scenes(pugi::xml_node parent, const std::vector<Scene>& scenes) {
  pugi::xml_node list = parent.append_child("ol");
  list.append_attribute("class") = "steps";
  for (const Scene& scene : scenes) {
    pugi::xml_node step = list.append_child("li");
    step.append_attribute("class") = "step";
    for (const std::string& line : scene.words) add_text(step, "div", line, "words");
    add_brokers(step, scene);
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

}  // namespace sidestep::check
