"""MkDocs hooks that make pages which are written for GitHub work on the site."""

import re
from pathlib import Path

from mkdocs.structure.files import File

TITLES = {"errors": "Error codes", "decisions": "Design decisions"}
FOLDER_LINK = re.compile(rf"\]\(((?:\.\./)?(?:{'|'.join(TITLES)}))\)")


def on_files(files, config):
    """Adds an index page to each folder that pages link to. GitHub lists a folder by itself."""
    for folder, title in TITLES.items():
        lines = [f"# {title}", ""]
        for page in sorted(Path(config.docs_dir, folder).glob("*.md")):
            heading = page.read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
            lines.append(f"- [{heading}]({page.name})")
        files.append(File.generated(config, f"{folder}/index.md", content="\n".join(lines)))
    return files


def on_page_markdown(markdown, **_):
    return FOLDER_LINK.sub(r"](\1/index.md)", markdown)


def on_page_content(html, **_):
    """Removes the backslash that GitHub needs before a pipe in a table cell, even in code."""
    return re.sub(r"<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)
