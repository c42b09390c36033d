"""An MkDocs hook that highlights `ded` code blocks with the editors' TextMate grammar."""

import json
import sys
from pathlib import Path
from types import ModuleType

from pygments.lexer import RegexLexer
from pygments.lexers import LEXERS
from pygments.token import Comment, Keyword, Name, Number, String, Text

GRAMMAR = Path(__file__).parents[2] / "editors/vscode/dedalus.tmLanguage.json"
TOKENS = {
    "comment": Comment,
    "constant": Number,
    "entity": Name.Function,
    "keyword": Keyword,
    "storage": Name.Builtin,
    "string": String,
}


def expression(rule: dict[str, str]) -> str:
    return rule.get("match") or rf"{rule['begin']}[\s\S]*?{rule['end']}"


class DedalusLexer(RegexLexer):
    name = "Dedalus"
    aliases = ["ded"]
    tokens = {
        "root": [
            (expression(rule), TOKENS[rule["name"].split(".")[0]])
            for rule in json.loads(GRAMMAR.read_text(encoding="utf-8"))["patterns"]
        ]
        + [(r"\w+|\s+|.", Text)]
    }


def on_startup(**_: object) -> None:
    """Registers the lexer, which Pygments imports by the name of a module."""
    module = sys.modules["dedalus_lexer"] = ModuleType("dedalus_lexer")
    vars(module).update(DedalusLexer=DedalusLexer, __all__=["DedalusLexer"])
    LEXERS["DedalusLexer"] = (module.__name__, DedalusLexer.name, ("ded",), (), ())
