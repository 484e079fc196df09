"""Usage: prepare.py DIRECTORY

Writes the input of Zensical for the checkout in the current directory: the pages, the search index, and the
configuration with the navigation of docs/README.md. Fails if a link or an anchor is broken.

Zensical's Markdown differs from GitHub's, for example in the indentation of lists. The pages are therefore parsed as
GitHub parses them, and Zensical gets their headings with the rest as HTML.
"""

import html
import json
import posixpath
import re
import shutil
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote, urlsplit

import yaml
from markdown_it import MarkdownIt
from markdown_it.token import Token
from mdit_py_plugins.anchors import anchors_plugin
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import TextLexer, get_lexer_by_alias
from pygments.util import ClassNotFound

SETTINGS = Path(__file__).parent
INDEX = "docs/README.md"
# The factor for a page's score in the search, by the first prefix that matches. The search omits all other pages.
SEARCH_WEIGHTS = {INDEX: 0, "docs/adr/": 0.3, "docs/reference/": 0.6, "docs/releas": 0.6, "docs/status": 0.6, "docs/": 1}
Navigation = list[dict[str, "str | Navigation"]]


def render_code(_renderer: object, tokens: list[Token], index: int, *_: object) -> str:
    try:
        lexer = get_lexer_by_alias(tokens[index].info.strip())
    except ClassNotFound:
        lexer = TextLexer()
    return str(highlight(tokens[index].content, lexer, HtmlFormatter(wrapcode=True)))


def render_cell(_renderer: object, tokens: list[Token], index: int, *_: object) -> str:
    """The Content-Security-Policy forbids the attribute style."""
    alignment = str(tokens[index].attrs.get("style", "")).removeprefix("text-align:")
    return f'<{tokens[index].tag} align="{alignment}">' if alignment else f"<{tokens[index].tag}>"


PARSER = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"]).use(anchors_plugin, max_level=6)
PARSER.add_render_rule("fence", render_code)
PARSER.add_render_rule("code_block", render_code)
# Zensical's style sheet expects these wrappers, which its scripts would add.
PARSER.add_render_rule("table_open", lambda *_: '<div class="md-typeset__scrollwrap"><div class="md-typeset__table"><table>')
PARSER.add_render_rule("table_close", lambda *_: "</table></div></div>\n")
PARSER.add_render_rule("th_open", render_cell)
PARSER.add_render_rule("td_open", render_cell)


@dataclass
class Page:
    """A page of the manual, or a file outside docs/ that the manual links to. The path is relative to the checkout."""

    path: str
    tokens: list[Token]

    @staticmethod
    def read(path: str) -> "Page":
        text = Path(path).read_text(encoding="utf-8")
        if path.endswith(".md"):
            return Page(path, PARSER.parse(re.sub(r"(?ms)^<!--.*?-->$", lambda c: "\n" * c[0].count("\n"), text)))
        code = Token("fence", "code", 0, content=text, info=Path(path).suffix[1:], block=True)
        return Page(path, [*PARSER.parse(f"# `{path}`"), code])

    def anchors(self) -> set[str]:
        return {str(token.attrs["id"]) for token in self.tokens if token.type == "heading_open"}

    def links(self) -> Iterator["Link"]:
        line = 0
        for block in self.tokens:
            line = block.map[0] + 1 if block.map else line
            children = block.children or []
            for index, token in enumerate(children):
                if token.type == "image":
                    yield Link(self, line, token, "src", None)
                elif token.type == "link_open":
                    yield Link(self, line, token, "href", next(t for t in children[index:] if t.type == "link_close"))


@dataclass
class Link:
    """A link or an image. Only a link has a closing token."""

    page: Page
    line: int
    token: Token
    attribute: str
    closing: Token | None

    def __post_init__(self) -> None:
        self.written = str(self.token.attrs[self.attribute])
        url = urlsplit(self.written)
        self.external = bool(url.scheme or url.netloc)
        self.anchor = unquote(url.fragment)
        relative = posixpath.join(posixpath.dirname(self.page.path), unquote(url.path))
        self.target = posixpath.normpath(relative) if url.path else self.page.path

    def problem(self, pages: dict[str, Page]) -> str | None:
        if self.external:
            return None if self.closing else "is an image on another host. Put the image into docs/"
        if self.target.startswith(("/", "../")) or not Path(self.target).exists():
            return f"is broken, because the checkout has no {self.target}"
        if self.anchor and self.target in pages and self.anchor not in pages[self.target].anchors():
            return f"is broken, because {self.target} has no heading with that anchor"
        return None

    def point_at(self, path: str) -> None:
        address = posixpath.relpath(path, posixpath.dirname(site_path(self.page.path)) or ".")
        self.token.attrs[self.attribute] = address + (f"#{self.anchor}" if self.anchor else "")

    def replace_with_text(self) -> None:
        """Words the link as the Markdown in the packages does."""
        self.token.type, self.token.content = "html_inline", ""
        if self.closing:
            self.closing.type = "html_inline"
            self.closing.content = f" (<code>{html.escape(self.target)}</code> in the sources)"


def site_path(path: str) -> str:
    """The place of a file below Zensical's docs_dir."""
    inside = path.removeprefix("docs/") if path.startswith("docs/") else f"source/{path}"
    return re.sub(r"(^|/)README\.md$", r"\1index.md", inside)


def page_path(path: str) -> str:
    return site_path(path).removesuffix(".md") + ".md"


def listed_pages(index: Page, position: int) -> Iterator[tuple[str, str]]:
    """If a table row begins at this position, the titles and paths of the pages that its first column links to."""
    if index.tokens[position].type == "tr_open":
        for title, target in re.findall(r"\[([^]]+)]\(([^)#]+)\)", index.tokens[position + 2].content):
            yield title, posixpath.normpath(f"docs/{target}")


def navigation(index: Page) -> Navigation:
    """Each heading of the index is a section, with the pages of its table."""
    root: Navigation = [{"Contents": page_path(INDEX)}]
    sections = [root]
    for position, token in enumerate(index.tokens):
        if token.type == "heading_open" and token.tag != "h1":
            del sections[int(token.tag[1]) - 1 :]
            section: Navigation = []
            sections[-1].append({index.tokens[position + 1].content: section})
            sections.append(section)
        sections[-1].extend({title: page_path(path)} for title, path in listed_pages(index, position))
    return root


def plain_text(token: Token) -> str:
    if token.children is None:
        return token.content
    return "".join(" " if child.type == "softbreak" else child.content for child in token.children)


def search_index(pages: dict[str, Page]) -> Iterator[dict[str, object]]:
    """The entries have the type Page of ranking.js. A page's summary is the second column of its row in the index."""
    index = pages[INDEX]
    summaries = {
        path: plain_text(index.tokens[position + 5])
        for position in range(len(index.tokens))
        for _, path in listed_pages(index, position)
    }
    for page in pages.values():
        weight = next((weight for prefix, weight in SEARCH_WEIGHTS.items() if page.path.startswith(prefix)), 0)
        starts = [position for position, token in enumerate(page.tokens) if token.type == "heading_open"]
        sections = [
            {
                "anchor": page.tokens[start].attrs["id"],
                "heading": plain_text(page.tokens[start + 1]),
                "text": " ".join(" ".join(map(plain_text, page.tokens[start + 3 : end])).split()),
            }
            for start, end in zip(starts, [*starts[1:], len(page.tokens)])
        ]
        if weight and sections:
            yield {
                "address": page_path(page.path).removesuffix(".md") + ".html",
                "title": sections[0]["heading"],
                "summary": summaries.get(page.path, ""),
                "weight": weight,
                "sections": sections,
            }


def for_zensical(page: Page) -> str:
    parts: list[str] = []
    start = 0

    def add_html(tokens: list[Token]) -> None:
        if tokens:
            parts.append(PARSER.renderer.render(tokens, PARSER.options, {}))

    for index, token in enumerate(page.tokens):
        if token.type == "heading_open" and token.level == 0:
            add_html(page.tokens[start:index])
            parts.append(f"{'#' * int(token.tag[1])} {page.tokens[index + 1].content} {{#{token.attrs['id']}}}\n")
            start = index + 3
    add_html(page.tokens[start:])
    return "\n".join(parts)


def main(output: Path) -> None:
    pages = {path.as_posix(): Page.read(path.as_posix()) for path in sorted(Path("docs").rglob("*.md"))}
    # The site also shows the files that the manual links to, but not the files that those link to.
    for link in [link for page in pages.values() for link in page.links()]:
        if link.closing and not link.external and link.target not in pages and not link.problem(pages):
            if Path(link.target).is_file() and not link.target.startswith("docs/"):
                pages[link.target] = Page.read(link.target)

    links = [link for page in pages.values() for link in page.links()]
    problems = [
        f"{link.page.path}:{link.line}: {link.written} {problem}." for link in links if (problem := link.problem(pages))
    ]
    if problems:
        sys.exit("\n".join(problems))

    def place(path: str) -> Path:
        file = output / "pages" / path
        file.parent.mkdir(parents=True, exist_ok=True)
        return file

    place("assets/search-index.json").write_text(json.dumps(list(search_index(pages))), encoding="utf-8")
    for link in links:
        if link.external:
            continue
        if link.target in pages:
            link.point_at(page_path(link.target))
        elif link.target.startswith("docs/") and Path(link.target).is_file():
            shutil.copyfile(link.target, place(site_path(link.target)))
            link.point_at(site_path(link.target))
        else:
            link.replace_with_text()
    for page in pages.values():
        place(page_path(page.path)).write_text(for_zensical(page), encoding="utf-8")

    configuration = yaml.safe_load((SETTINGS / "zensical.yaml").read_text(encoding="utf-8"))
    configuration["nav"] = navigation(pages[INDEX])
    (output / "mkdocs.yml").write_text(yaml.safe_dump(configuration), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
