"""Lets MkDocs build the site from pages that are written for GitHub, and that stay where they are.

- Each Markdown file and picture has the same path in the site, except those of tests and .github.
- A link to any other file leads to the repository. While that has no address, it leads to a
  copy of the file, or a listing of the folder, in source/. A link to a missing file is an error.
- Doxygen's output, which site.sh has built, becomes api/.
- A line that ends with `<!-- form: NAME -->` becomes tools/playground/NAME.html.
- A line that ends with `<!-- list: cases -->` becomes a table of the cases of `sidestep check`.
"""

import logging
import os
import pathlib
import posixpath
import re

from mkdocs.structure.files import File, Files

from scripts.lint import tree
from scripts.site import cases, definitions, sources

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))
API = pathlib.Path(ROOT, "build/site/api")

LOG = logging.getLogger("mkdocs.hooks")
LINKED_SOURCES = set()
ASSETS = {
    "assets/site.css": "scripts/site/site.css",
    "assets/mermaid.js": "build/site/mermaid/dist/mermaid.min.js",
    **{
        "assets/playground/" + posixpath.basename(path): path
        for path in (
            "tools/playground/producer.js",
            "tools/playground/stepper.css",
            "tools/playground/stepper.js",
            "tools/playground/scenarios.js",
            "build/site/stepper.wasm",
        )
    },
}
FENCE = re.compile(r"^( *```[^\n]*\n.*?^ *```)$", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"(?<=\]\()(?!\w+:|#)([^)#\s]+)(#[^)\s]*)?(?=\))")
FORM = re.compile(r"<p>.*<!-- form: (\w+) --></p>")
ITEM = re.compile(r" *(?:[-*]|\d+\.) ")


def on_files(files, config):
    def served(path):
        # Only the first README is an index page.
        target = "index.html" if path == "README.md" else re.sub(r"\.md$", ".html", path)
        return File(path, ROOT, config.site_dir, use_directory_urls=False, dest_uri=target)

    def is_served(path):
        return path.endswith((".md", ".png", ".svg")) and not path.startswith(
            ("tests/", "client/tests/", ".github/")
        )

    return Files(
        [
            *(file for file in files if file.src_dir != config.docs_dir),
            *(served(path) for path in tree.files(ROOT) if is_served(path)),
            *(
                File.generated(config, f"api/{file.relative_to(API)}", abs_src_path=str(file))
                for file in API.rglob("*.*")
            ),
            *(
                File.generated(config, path, abs_src_path=os.path.join(ROOT, source))
                for path, source in ASSETS.items()
            ),
        ]
    )


def resolve(page, link):
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def site_link(page, found, files, repository):
    path = resolve(page, found[1])
    anchor = found[2] or ""
    if path in files.src_uris:
        return found[0]
    if path + "/README.md" in files.src_uris:
        return posixpath.join(found[1], "README.md") + anchor
    if not os.path.exists(os.path.join(ROOT, path)):
        LOG.warning("%s links to %s, which does not exist", page, path)
        return found[0]
    if repository:
        return f"{repository}/blob/HEAD/{path}{anchor}"
    LINKED_SOURCES.add(path)
    # The scheme keeps MkDocs from looking for a page that is written only after the build.
    return f"source:{sources.link(page, path)}{anchor}"


def python_markdown(text):
    """Unlike GitHub, Python-Markdown needs an empty line around a table and before a list, and four
    blanks before a nested item."""
    lines = [""]
    in_list = False
    for line in text.split("\n"):
        is_item = bool(ITEM.match(line))
        if lines[-1] and (
            line.startswith("|") != lines[-1].startswith("|") or is_item and not in_list
        ):
            lines.append("")
        in_list = is_item or in_list and bool(line)
        lines.append(re.sub(r"^ {2,3}(?=\S)", "    ", line) if is_item or not lines[-1] else line)
    return "\n".join(lines[1:])


def on_page_markdown(markdown, page, config, files):
    path = page.file.src_uri
    parts = FENCE.split(cases.with_list(markdown, ROOT))
    parts[0::2] = [
        python_markdown(
            LINK.sub(lambda found: site_link(path, found, files, config.extra["repository"]), prose)
        )
        for prose in parts[0::2]
    ]
    # without the marks for scripts/lint/readme.py
    parts[1::2] = [re.sub(r"^( *```\w*)[^\n]*", r"\1", block) for block in parts[1::2]]
    return "".join(parts)


def on_page_content(html, page, **_):
    html = definitions.with_anchors(html, page.url)
    html = html.replace('<a href="source:', '<a href="')
    return FORM.sub(lambda found: tree.text(ROOT, f"tools/playground/{found[1]}.html"), html)


def on_post_page(output, page, config):
    if page.file.src_uri.endswith(".zh-CN.md"):
        output = output.replace('<html lang="en"', '<html lang="zh-CN"', 1)
    # The theme would fetch Mermaid from another host. It is large, so only pages with diagrams load
    # it.
    if 'class="mermaid"' in output:
        script = posixpath.relpath(
            "assets/mermaid.js", posixpath.dirname(page.file.dest_uri) or "."
        )
        output = output.replace("</head>", f'<script src="{script}"></script></head>', 1)
    return output


def on_post_build(config):
    sources.write(ROOT, LINKED_SOURCES, config.site_dir)
    definitions.add_to_search(config.site_dir, cases.search_entries(ROOT))
