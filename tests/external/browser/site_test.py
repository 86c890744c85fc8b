"""Opens the built site in Chromium, and saves screenshots of the main pages.

site_test.py SITE SCREENSHOTS
"""

import functools
import http.server
import json
import pathlib
import re
import shutil
import sys
import threading
import unittest
import urllib.parse

from playwright.sync_api import expect, sync_playwright

SITE, SCREENSHOTS = (pathlib.Path(sys.argv.pop(1)).resolve() for _ in range(2))
CASES = pathlib.Path(__file__).parents[3] / "tools/check/cases.json"
PHONE = {"width": 360, "height": 740}
DESKTOP = {"width": 1400, "height": 900}
LAPTOP = {"width": 1280, "height": 650}  # what a browser leaves of 768 lines
PAGES = sorted(
    str(file.relative_to(SITE))
    for file in SITE.rglob("*.html")
    if file.name != "404.html" and file.relative_to(SITE).parts[0] not in ("source", "api")
)
SHOWN = (
    "index.html",
    "README.zh-CN.html",
    "docs/rule.html",
    "docs/clients.html",
    "docs/test-your-client.html",
)
# The theme draws each diagram into a closed shadow tree, which a test cannot read.
OPEN_SHADOWS = (
    "const attach = Element.prototype.attachShadow; Element.prototype.attachShadow = function () {"
    " return attach.call(this, {mode: 'open'}); };"
)
# A wide table or block of code may scroll within its own box.
TOO_WIDE = """() => {
  const scrolls = (e) => e.matches('article *') &&
    (getComputedStyle(e).overflowX === 'auto' || scrolls(e.parentElement));
  return [...document.querySelectorAll('article *')]
    .filter((e) => e.getBoundingClientRect().right > document.documentElement.clientWidth + 1 &&
      !scrolls(e.parentElement))
    .map((e) => e.outerHTML.slice(0, 80));
}"""
# A line may end after a hyphen, but not within an id such as DL-13.
BROKEN_WORDS = """(table) => {
  const broken = [];
  const texts = document.createTreeWalker(table, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    for (const word of texts.currentNode.data.matchAll(/\\w+(-\\d+)?/g)) {
      const range = new Range();
      range.setStart(texts.currentNode, word.index);
      range.setEnd(texts.currentNode, word.index + word[0].length);
      if (range.getClientRects().length > 1) broken.push(word[0]);
    }
  }
  return broken;
}"""
PROSE = (
    "() => { const copy = document.querySelector('article').cloneNode(true);"
    " copy.querySelectorAll('code, pre').forEach((e) => e.replaceWith('code')); return"
    " copy.textContent; }"
)
RAW_MARKDOWN = re.compile(r"\| ?---|```|\*\*|\]\(|^ *[-#]+ \S", re.MULTILINE)

expect.set_options(timeout=60_000)


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Site(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # GitHub Pages also serves the site below a folder.
        server = cls.enterClassContext(
            http.server.ThreadingHTTPServer(
                ("127.0.0.1", 0), functools.partial(QuietHandler, directory=SITE.parent)
            )
        )
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cls.addClassCleanup(server.shutdown)
        cls.address = f"http://127.0.0.1:{server.server_port}/{SITE.name}/"
        cls.browser = cls.enterClassContext(sync_playwright()).chromium.launch(
            executable_path=shutil.which("chromium"),
            args=["--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
        )

    def tab(self, viewport, scheme="light"):
        """The test fails if this tab asks another host, misses a file, or has an error in a
        script."""
        context = self.browser.new_context(viewport=viewport, color_scheme=scheme)
        errors = []
        context.set_default_timeout(120_000)
        context.add_init_script(OPEN_SHADOWS)

        def check_request(request):
            if not request.url.startswith(self.address):
                errors.append(f"asks for {request.url}")

        def check_response(response):
            if response.status >= http.HTTPStatus.BAD_REQUEST:
                errors.append(f"misses {response.url}")

        context.on("request", check_request)
        context.on("response", check_response)
        context.on("weberror", lambda error: errors.append(str(error.error)))
        self.addCleanup(lambda: self.assertEqual(errors, []))
        self.addCleanup(context.close)
        return context.new_page()

    def show(self, tab, page):
        """Opens a page, and waits until its diagrams are drawn."""
        tab.goto(self.address + page)
        diagrams = (SITE / page).read_text(encoding="utf-8").count('class="mermaid"')
        expect(
            tab.locator(".mermaid svg[aria-roledescription]:not([aria-roledescription=error])")
        ).to_have_count(diagrams)

    def test_each_page_fits_a_phone(self):
        tab = self.tab(PHONE)
        for page in PAGES:
            with self.subTest(page):
                self.show(tab, page)
                self.assertEqual(tab.evaluate(TOO_WIDE), [])
                self.assertEqual(
                    tab.evaluate(
                        "[...document.images].filter((image) => !image.naturalWidth).map((image) =>"
                        " image.src)"
                    ),
                    [],
                )
                self.assertEqual(RAW_MARKDOWN.findall(tab.evaluate(PROSE)), [])

    def test_the_results_need_no_horizontal_scrolling(self):
        tab = self.tab(LAPTOP)
        for page in "docs/clients.html", "docs/rule.html":
            with self.subTest(page):
                self.show(tab, page)
                for table in tab.locator("article table").all():
                    self.assertEqual(table.evaluate("(e) => e.scrollWidth - e.clientWidth"), 0)
                    box = table.bounding_box()
                    self.assertLessEqual(box["x"] + box["width"], LAPTOP["width"])

    def test_main_pages_have_their_pictures_and_tables(self):
        wanted = {
            "index.html": "img",
            "docs/rule.html": ".mermaid svg",
            "docs/clients.html": "table",
        }
        for name, viewport in {"phone": PHONE, "desktop": DESKTOP}.items():
            tab = self.tab(viewport)
            for page in SHOWN:
                with self.subTest(page, width=name):
                    self.show(tab, page)
                    expect(tab.locator("article " + wanted.get(page, "h1")).first).to_be_visible()
                    tab.screenshot(
                        path=SCREENSHOTS / f"{pathlib.Path(page).stem}-{name}.png", full_page=True
                    )

    def test_the_scorecard_links_to_a_list_of_all_cases(self):
        cases = json.loads(CASES.read_bytes())
        tab = self.tab(DESKTOP)
        self.show(tab, "docs/clients.html")
        tab.locator("article").get_by_role("link", name=re.compile(r"^\d+ cases$")).click()
        expect(tab.locator("article td:nth-child(1)")).to_have_text([case["id"] for case in cases])
        expect(tab.locator("article td:nth-child(2)")).to_have_text(
            [case["title"] for case in cases]
        )
        tab.get_by_role("row", name="one-errs").get_by_role("link").first.click()
        expect(tab.locator(":target")).to_contain_text("DL-3 MUST")

    def test_a_case_lists_the_requirements_of_its_expectations(self):
        tab = self.tab(DESKTOP)
        self.show(tab, "docs/cases.html")
        for case, requirement in (("one-slow", "DL-13"), ("healthy", "DL-12"), ("keys", "DL-35")):
            with self.subTest(case):
                row = tab.locator("tr", has=tab.get_by_role("cell", name=case, exact=True))
                self.assertIn(requirement, row.get_by_role("link").all_text_contents())

    def test_the_list_of_cases_links_to_the_requirements_of_every_case(self):
        tab = self.tab(DESKTOP)
        self.show(tab, "docs/cases.html")
        link = tab.locator("article").get_by_role("link", name="in every case")
        self.assertEqual(link.count(), 1)
        link.click()
        expect(tab.locator(":target")).to_contain_text("In every case")

    def test_the_list_of_cases_breaks_no_word_on_a_phone(self):
        for width in PHONE["width"], 375:
            with self.subTest(width):
                tab = self.tab({**PHONE, "width": width})
                self.show(tab, "docs/cases.html")
                tab.screenshot(path=SCREENSHOTS / f"cases-{width}.png")
                self.assertEqual(tab.locator("article table").evaluate(BROKEN_WORDS), [])
                box = tab.locator("article table").bounding_box()
                self.assertLessEqual(box["x"] + box["width"], width)

    def stepper(self, viewport=LAPTOP, scheme="light", query=""):
        """Opens the stepper. Its timers run only when the test moves the clock."""
        tab = self.tab(viewport, scheme)
        tab.clock.install(time=0)
        tab.goto(self.address + "docs/playground.html" + query)
        expect(tab.locator("#stepper")).to_have_attribute("aria-busy", "false")
        tab.clock.pause_at(24 * 3600)
        return tab

    def finish_scenario(self, tab):
        """Returns the queues that were chosen."""
        for _ in range(20):
            if tab.locator("[name=pause]").is_hidden():
                return tab.locator(".chosen").text_content()
            tab.clock.fast_forward(10_000)
        self.fail("the scenario does not end")

    def test_the_stepper_runs_each_scenario_with_both_rules(self):
        tab = self.stepper()
        in_turn = "a/0 a/1 b/0 b/1 c/0 c/1 a/0"
        # The queues, a part of the last reason, and the broken guarantees.
        for scenario, classic, modern in (
            ("Round robin", (in_turn, "12 mod 6 = 0", []), (in_turn, "12 mod 6 = 0", [])),
            (
                "Isolation and return",
                ("a/0 b/0 b/0 b/1 c/0 c/1 a/0", "in turn, a/0", []),
                ("a/0 b/0 b/1 c/0 c/1 a/0 a/1", "in turn, a/1", []),
            ),
            (
                "A hot queue",
                ("…" + " b/0 b/0 b/1 c/0 c/1 b/0" * 2, "b/0", ["shares"]),
                ("…" + " c/0 c/1 b/0 b/1" * 3, "b/1", []),
            ),
            (
                "pickOneAtLeast",
                ("a/0 b/0 c/0 a/1", "pickOneAtLeast takes the best broker", []),
                ("a/0 b/0 c/0 c/1", "never calls pickOneAtLeast", []),
            ),
            (
                "Retrying the failed broker",
                ("a/0 a/1 a/0", "A retry accepts only the last broker", ["moves-on"]),
                ("a/0 b/0", "skips broker a (lastBrokerName)", []),
            ),
        ):
            tab.get_by_role("radio", name="classic").check()
            for control, (queues, reason, broken) in (
                (tab.get_by_role("button", name=scenario), classic),
                (tab.get_by_role("radio", name="modern"), modern),
            ):
                with self.subTest(scenario, queues=queues):
                    control.click()
                    self.assertEqual(self.finish_scenario(tab), queues)
                    self.assertIn(reason, tab.locator(".reason").text_content())
                    self.assertEqual(tab.locator(".violation code").all_text_contents(), broken)

    def test_the_stepper_says_that_modern_keeps_an_isolation(self):
        tab = self.stepper()
        tab.get_by_role("radio", name="modern").check()
        tab.get_by_role("button", name="pickOneAtLeast").click()
        self.finish_scenario(tab)
        for name in "a is slow", "a is dead", "Send a message":
            tab.get_by_role("button", name=name).click()
        self.assertEqual(
            tab.locator(".result").text_content(),
            (
                "Broker a stores the message in 5 ms."
                " updateFaultItem keeps the earlier isolation, which ends in 0.195 s."
            ),
        )

    def test_the_stepper_says_when_a_guarantee_broke(self):
        tab = self.stepper()
        tab.get_by_role("button", name="Retrying the failed broker").click()
        tab.get_by_role("button", name="Pause").focus()
        self.finish_scenario(tab)
        tab.keyboard.press("Space")  # too late for Pause
        tab.get_by_role("button", name="Wait 1 s").click()
        self.assertRegex(tab.locator(".verdict").text_content(), r"moves-on broke at 0\.01 s: ")

    def test_the_stepper_works_with_the_keyboard(self):
        tab = self.stepper()

        def press(name):
            tab.get_by_role("button", name=name).press("Enter")

        def cells(row):
            return tab.locator(f"#stepper {row} td").all_text_contents()

        press("Round robin")
        press("Pause")
        tab.clock.fast_forward(10_000)
        self.assertEqual(tab.locator(".chosen").text_content(), "a/0")
        press("a is fast")
        press("Send a message")
        self.assertEqual(tab.locator(".taken").text_content(), "1a/1")
        self.assertEqual(cells(".applies"), ["from 550 ms", "30 s"])
        press("Wait 1 s")
        self.assertEqual(cells("tr.isolated"), ["a", "600 ms", "30.605 s", "in 29 s"])
        press("Wait 30 s")
        self.assertEqual(cells("tr.isolated"), [])

        tab.get_by_role("checkbox", name="sendLatencyFaultEnable").press("Space")
        for name in "a is slow", "Send a message", "Retry the message":
            press(name)
        self.assertEqual(tab.locator(".chosen").text_content(), "a/0 b/0")
        self.assertEqual(cells("tr.isolated") + cells(".applies"), [])

    def test_the_brokers_stay_as_they_are_when_the_rule_changes(self):
        tab = self.stepper()
        brokers = tab.locator("[name=broker]")
        for name in "a is fast", "a is slow", "b is fast":
            tab.get_by_role("button", name=name).click()
        for control in tab.get_by_role("radio", name="modern"), tab.get_by_role("checkbox"):
            control.click()
            self.assertEqual(brokers.all_text_contents(), ["a is dead", "b is slow", "c is fast"])
        tab.get_by_role("button", name="Send a message").click()
        self.assertEqual(tab.locator(".result").text_content(), "Broker a refuses the connection.")
        tab.get_by_role("button", name="Reset").click()
        self.assertEqual(brokers.all_text_contents(), ["a is fast", "b is fast", "c is fast"])

    def test_the_stepper_says_that_a_change_of_the_rule_ends_the_run(self):
        tab = self.stepper()
        for control in tab.get_by_role("radio", name="modern"), tab.get_by_role("checkbox"):
            tab.get_by_role("button", name="Send a message").click()
            control.click()
            self.assertEqual(tab.locator(".chosen").text_content(), "")
            self.assertIn("starts anew", tab.locator(".reason").text_content())

    def test_the_stepper_names_the_setting_that_has_changed(self):
        tab = self.stepper()
        for control, words in (
            (tab.get_by_role("checkbox"), "sendLatencyFaultEnable is off now"),
            (tab.get_by_role("radio", name="modern"), "The rule has changed"),
            (tab.get_by_role("checkbox"), "sendLatencyFaultEnable is on now"),
        ):
            control.click()
            self.assertIn(words, tab.locator(".reason").text_content())

    def test_a_scenario_says_that_it_turns_isolation_on(self):
        tab = self.stepper()
        words = "turns sendLatencyFaultEnable on"
        tab.get_by_role("checkbox").uncheck()
        tab.get_by_role("button", name="A hot queue").click()
        expect(tab.get_by_role("checkbox")).to_be_checked()
        self.assertIn(words, tab.locator(".reason").text_content())
        self.assertIn("Broker a is slow now", tab.locator(".reason").text_content())
        tab.get_by_role("button", name="A hot queue").click()
        self.assertNotIn(words, tab.locator(".reason").text_content())

    def test_a_button_works_when_the_search_has_highlighted_its_text(self):
        tab = self.stepper(query="?h=reset")
        tab.get_by_role("button", name="Send a message").click()
        tab.locator("[name=restart] mark").click()
        self.assertEqual(tab.locator(".chosen").text_content(), "")

    def test_the_stepper_says_that_a_file_is_missing(self):
        for file, cause in ("stepper.wasm", "stepper.wasm .* 404"), ("producer.js", "fetch"):
            with self.subTest(file), self.browser.new_page() as tab:
                tab.route(f"**/{file}", lambda route: route.fulfill(status=404))
                tab.goto(self.address + "docs/playground.html")
                expect(tab.locator("#stepper")).to_have_attribute("aria-busy", "false")
                self.assertRegex(tab.locator(".reason").text_content(), f"not be loaded: .*{cause}")
                expect(tab.get_by_role("button", name="Send a message")).to_be_disabled()

    def test_the_stepper_fits_in_light_and_dark(self):
        for name, viewport in {"phone": PHONE, "laptop": LAPTOP}.items():
            for scheme in "light", "dark":
                tab = self.stepper(viewport, scheme)
                tab.get_by_role("button", name="Retrying the failed broker").click()
                self.finish_scenario(tab)
                tab.screenshot(path=SCREENSHOTS / f"stepper-{name}-{scheme}.png")
                self.assertEqual(tab.evaluate(TOO_WIDE), [])
                # A phone shows the buttons together with the sentence, and the tables below.
                shown = tab.locator("#stepper" if viewport == LAPTOP else ".reason").bounding_box()
                bottom = tab.evaluate("scrollY") + shown["y"] + shown["height"]
                self.assertLessEqual(bottom, viewport["height"])
                if (name, scheme) == ("laptop", "light"):  # the picture in the README
                    tab.locator("#stepper").screenshot(path=SCREENSHOTS / "stepper.png")
                tab.close()

    def test_search(self):
        tab = self.tab(DESKTOP)
        for query, page in {
            "pickOneAtLeast": "spec/classic.html",
            "one-grey": "docs/clients.html",
            "--write-known-failures": "spec/guarantees.html",
            "隔离": "README.zh-CN.html",
        }.items():
            with self.subTest(query):
                tab.goto(self.address)
                tab.get_by_role("textbox", name="Search").press_sequentially(query)
                expect(
                    tab.locator(f".md-search-result__link[href*='{page}']").first
                ).to_be_visible()

    def test_search_shows_the_definition_of_a_name_with_a_hyphen_first(self):
        tab = self.tab(DESKTOP)
        tab.goto(self.address)
        for query, page, anchor in (
            ("ST-14", "spec/strict/selection.html", "ST-14"),
            ("DL-4", "spec/check.html", "DL-4"),
            ("ST-1", "spec/strict/fault-table.html", "ST-1"),
            ("IX-12", "spec/send.html", "IX-12"),
            ("DL-4:", "spec/check.html", "DL-4"),  # as in a report
            ("moves-on", "spec/guarantees.html", "GU-4"),
            ("rocketmq-client-go", "docs/clients.html", "rocketmq-client-go"),
        ):
            with self.subTest(query):
                field = tab.get_by_role("textbox", name="Search")
                field.clear()
                field.press_sequentially(query)
                # The first link names the page, and the second its best section.
                section = tab.locator(".md-search-result__link").nth(1)
                expect(section).to_have_attribute("href", re.compile(rf"{page}\?.*#{anchor}\b"))

    def test_search_shows_a_case_with_its_own_description_and_leads_to_its_row(self):
        titles = {case["id"]: case["title"] for case in json.loads(CASES.read_bytes())}
        tab = self.tab(DESKTOP)
        for case in "connect-hangs", "one-slow":
            with self.subTest(case):
                tab.goto(self.address)
                tab.get_by_role("textbox", name="Search").press_sequentially(case)
                hits = tab.locator(f".md-search-result__link[href*='cases.html?h={case}']:visible")
                expect(hits.first).to_be_visible()
                shown = " ".join(hits.all_text_contents())
                self.assertEqual([name for name in titles if titles[name] in shown], [case])
                hits.last.click()
                expect(tab.locator("tr:target td").first).to_have_text(case)
                expect(tab.locator("tr:target")).to_be_in_viewport()

    def test_each_local_link_has_a_target(self):
        for page in set(SITE.rglob("*.html")) - {SITE / "404.html"}:
            links = re.findall(
                r'<a href="(?!https?:|mailto:|javascript:)([^"#?]+)', page.read_text("utf-8")
            )
            targets = {page.parent / urllib.parse.unquote(link) for link in links}
            self.assertEqual([path for path in targets if not path.exists()], [], page)

    def api_reference(self):
        tab = self.tab(DESKTOP)
        tab.goto(self.address)
        tab.locator(".md-tabs").get_by_role("link", name="API").click()
        return tab

    def test_the_api_reference_shows_the_example_of_a_header(self):
        tab = self.api_reference()
        tab.get_by_role("link", name="fault_strategy.h").click()
        expect(tab.locator(".fragment").first).to_contain_text("/*isolation=*/false")
        tab.screenshot(path=SCREENSHOTS / "api.png", full_page=True)

    def test_the_api_reference_links_to_the_line_of_a_declaration(self):
        tab = self.api_reference()
        tab.get_by_role("link", name="sidestep::testing::Checker").click()
        tab.locator(".definition a").first.click()
        line = tab.locator(".line:has(:target)")
        expect(line).to_contain_text("class Checker {")
        expect(line).to_be_in_viewport()

    def test_the_api_reference_has_a_search(self):
        tab = self.api_reference()
        tab.locator("#MSearchField").press_sequentially("async_send_batch")
        # Older releases of Doxygen show the results in a frame.
        frames = tab.locator("iframe#MSearchResults")
        results = frames.content_frame if frames.count() else tab
        expect(results.get_by_role("link", name="async_send_batch").first).to_be_visible()

    def test_no_page_exists_twice(self):
        titles = [
            re.search(r"<h1[^>]*>(.*?)<a ", (SITE / page).read_text(encoding="utf-8"))[1]
            for page in PAGES
        ]
        self.assertEqual([title for title in set(titles) if titles.count(title) > 1], [])


if __name__ == "__main__":
    unittest.main()
