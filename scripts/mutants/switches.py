"""Puts a switch at each operator, constant and statement of the rule, so that one program has all
mutants: python3 switches.py SOURCE TARGET

SOURCE is the folder src. TARGET gets a copy of core with the changed headers, and the list
mutants.tsv: number, file, line, place, change.

Left out: a declaration, because nothing compiles without it; nullptr and the operator &, because
the mutant would read invalid memory; and a number with a name, because the number is changed
wherever the rule uses the name.
"""
import json
import pathlib
import re
import shutil
import subprocess
import sys

from header import Header

# Operator: its function in switches.h, and the operator of the mutant.
OPERATORS = {
    "<": ("less", "<="),
    "<=": ("at_most", "<"),
    ">": ("more", ">="),
    ">=": ("at_least", ">"),
    "==": ("equal", "!="),
    "!=": ("differ", "=="),
    "+": ("plus", "-"),
    "-": ("minus", "+"),
    "*": ("times", "+"),
    "/": ("divided", "*"),
    "%": ("remainder", "nothing"),
    "&&": ("both", "||"),
    "||": ("either", "&&"),
    "&": ("common", "|"),
    "|": ("joined", "&"),
    "<<": ("left", ">>"),
    ">>": ("right", "<<"),
    "+=": ("add", "-="),
    "-=": ("subtract", "+="),
    "*=": ("multiply", "/="),
}
UNARY = {
    "!": ("flag", "nothing"),
    "-": ("negative", "nothing"),
    "++": ("up", "--"),
    "--": ("down", "++"),
}
LITERALS = {
    "IntegerLiteral": "number",
    "CharacterLiteral": "number",
    "CXXBoolLiteralExpr": "flag",
    "StringLiteral": "text",
}
BECOMES = {"number": "1 more", "flag": "the opposite", "text": '"?"'}
ASSIGNED = {"=", "+=", "-=", "*=", "++", "--"}
CALLS = {"CallExpr", "CXXMemberCallExpr"}
BINARY = {"BinaryOperator", "CompoundAssignOperator", "CXXOperatorCallExpr"}
LOOPS = {"ForStmt": 2, "WhileStmt": 0}  # the place of the condition
# the place of the first statement
BLOCKS = {
    "CompoundStmt": 0,
    "DefaultStmt": 0,
    "CaseStmt": 1,
    "IfStmt": 1,
    "ForStmt": -1,
    "WhileStmt": -1,
}
SCOPES = {
    "TranslationUnitDecl",
    "NamespaceDecl",
    "LinkageSpecDecl",
    "CXXRecordDecl",
    "FunctionTemplateDecl",
}
FUNCTIONS = {"FunctionDecl", "CXXMethodDecl", "CXXConstructorDecl"}
WRAPPERS = {
    "ImplicitCastExpr",
    "ParenExpr",
    "ExprWithCleanups",
    "MaterializeTemporaryExpr",
    "ConstantExpr",
}
# These have no value of their own, or their parts have the switches.
PLAIN = (
    WRAPPERS
    | CALLS
    | {
        "ArraySubscriptExpr",
        "BreakStmt",
        "CXXConstructExpr",
        "CXXDefaultInitExpr",
        "CXXDependentScopeMemberExpr",
        "CXXFunctionalCastExpr",
        "CXXNullPtrLiteralExpr",
        "CXXStaticCastExpr",
        "CXXThisExpr",
        "CaseStmt",
        "CompoundStmt",
        "ConditionalOperator",
        "ContinueStmt",
        "DeclRefExpr",
        "DeclStmt",
        "DefaultStmt",
        "IfStmt",
        "ImplicitValueInitExpr",
        "InitListExpr",
        "MemberExpr",
        "ReturnStmt",
        "SwitchStmt",
        "UnresolvedMemberExpr",
        "VarDecl",
    }
)
USED_OUTSIDE = ("kTimeEnd",)  # a number with a name that other parts of the core use
SHOWN = 90  # characters


def bare(node):
    """The expression without conversions and parentheses."""
    while node.get("kind") in WRAPPERS and node.get("inner"):
        node = node["inner"][0]
    return node


def callee(node):
    return bare(node["inner"][0]).get("referencedDecl", {}).get("name", "")


def operator(node):
    """The operator of an expression; "" if it has none."""
    if node["kind"] != "CXXOperatorCallExpr":
        return node.get("opcode", "")
    return callee(node).removeprefix("operator")


def neighbours(node, found):
    """Finds for the id of each enumerator the name of the one before it; for the first one, of the
    second."""
    if node.get("kind") == "EnumDecl":
        values = [part for part in node.get("inner", []) if part["kind"] == "EnumConstantDecl"]
        found.update(
            {
                value["id"]: values[max(at - 1, 0) if at else min(1, len(values) - 1)]["name"]
                for at, value in enumerate(values)
            }
        )
    for part in node.get("inner", []):
        neighbours(part, found)
    return found


class Switches(Header):
    def __init__(self, path, first, tree):
        super().__init__(path, first)
        self.seen, self.neighbours = set(), neighbours(tree, {})
        self.declarations(tree)

    # ---- Outside of functions ----

    def declarations(self, node):
        for part in (part for part in node.get("inner", []) if not part.get("isImplicit")):
            kind, span = part["kind"], self.span(part)
            self.place = node.get("name", "") if kind == "FieldDecl" else part.get("name", "")
            if kind in SCOPES:
                self.declarations(part)
            elif span and kind in FUNCTIONS:
                for body in (
                    body for body in part.get("inner", []) if body["kind"] == "CompoundStmt"
                ):
                    self.visit(body, {"ReturnStmt": self.span(body)[1]})
            elif span and kind == "FieldDecl" or kind == "VarDecl" and self.table(part, span):
                for value in (
                    value for value in part.get("inner", []) if value["kind"] != "FullComment"
                ):
                    self.visit(value, {}, self.shown(span)[:SHOWN])

    def table(self, node, span):
        """Whether a variable is an array, a struct or a text. If a mutant changes a value of it,
        the variable is filled again."""
        if span is None:
            return False
        if (
            re.fullmatch(r"const (Millis|BrokerId|std::\w+)", node["type"]["qualType"])
            and node["name"] not in USED_OUTSIDE
        ):
            value = bare(node["inner"][0])
            if value.get("referencedDecl", {}).get("name") in USED_OUTSIDE:
                self.wrap(self.span(value), "unchanged::", "")
            return False
        self.replace(span[0], span[0] + len("inline constexpr "), f"MUTANTS_TABLE({node['name']}, ")
        self.replace(span[1], span[1] + 1, ")")
        return True

    # ---- Statements ----

    def statement(self, node, ends):
        """A statement that can be left out. `ends`: where the function and the switch or loop end.
        A return or break just before has no effect."""
        span, inner = self.span(node), bare(node)
        if span is None:
            return
        semicolon = self.text.find(";", span[1]) + 1
        leaves = re.sub(r"//.*|[\s}]", "", self.text[semicolon : ends.get(inner["kind"], 0)])
        if leaves or inner["kind"] in CALLS or operator(inner) in ASSIGNED:
            self.wrap(
                (span[0], semicolon),
                f"{{ if (!mutants::on({self.mutant(span[0], f'without {self.shown(span)}')})) ",
                " }",
            )

    def switch(self, node):
        labels = []

        def collect(part):
            if part.get("kind") == "CaseStmt":
                labels.append(self.span(part["inner"][0]))
            for inner in part.get("inner", []):
                collect(inner)

        collect(node["inner"][-1])
        texts = [self.shown(label) for label in labels]
        numbers = [
            self.mutant(begin, f"the label {text} is gone")
            for (begin, _), text in zip(labels, texts)
        ]
        self.wrap(
            self.span(node["inner"][0]),
            f"mutants::label({numbers[0]}, ",
            f", {{{', '.join(texts)}}})",
        )

    def condition(self, node, around, values=("always", "never")):
        """`around`: the text that shows which condition it is."""
        span = self.span(node)
        for value in values:
            self.wrap(
                span,
                (
                    f"mutants::{value}("
                    f"{self.mutant(span[0], f'{self.shown(span)} {value} holds in {around}')}, "
                ),
                ")",
            )

    # ---- Expressions ----

    def binary(self, node, span):
        sign = operator(node)
        function, other = OPERATORS[sign]
        left = self.span(node["inner"][-2])
        number = self.mutant(left[1], f"{sign} becomes {other} in {self.shown(span)}")
        begin = self.text.index(sign, left[1])
        lazy = sign in ("&&", "||")
        for operand in node["inner"] if lazy else ():
            if operator(bare(operand)) != sign:
                self.condition(
                    operand, self.shown(span)[:SHOWN], ("always",) if sign == "&&" else ("never",)
                )
        self.wrap(
            span,
            f"mutants::{function}({number}, " + ("[&] { return bool(" if lazy else ""),
            "); })" if lazy else ")",
        )
        self.replace(begin, begin + len(sign), "); }, [&] { return bool(" if lazy else ", ")

    def unary(self, node, span):
        function, other = UNARY[node["opcode"]]
        number = self.mutant(span[0], f"{node['opcode']} becomes {other} in {self.shown(span)}")
        self.wrap(span, f"mutants::{function}({number}, ", ")")
        if function != "flag":
            self.replace(span[0], span[0] + len(node["opcode"]), "")

    def extreme(self, node, span):
        """A call of min or max gives always its first value, or always its second."""
        numbers = [
            self.mutant(span[0], f"{self.shown(span)} gives its {which} value")
            for which in ("first", "second")
        ]
        self.replace(
            span[0],
            self.text.index("(", span[0]) + 1,
            f"mutants::extreme({numbers[0]}, {callee(node)}, ",
        )

    def constant(self, node, span, around):
        function, named = LITERALS.get(node["kind"]), node.get("referencedDecl", {})
        if named.get("kind") == "EnumConstantDecl":
            other = self.shown(span).rpartition("::")[0] + "::" + self.neighbours[named["id"]]
            self.wrap(
                span,
                (
                    "mutants::other("
                    f"{self.mutant(span[0], f'{self.shown(span)} becomes {other} in {around}')}, "
                ),
                ")",
            )
        elif (
            named.get("kind") == "VarDecl"
            and re.match("k[A-Z]", named["name"])
            and not re.search(r"[\[*]", node["type"]["qualType"])
        ):
            function = "number"
        if function:
            change = f"{self.shown(span)} becomes {BECOMES[function]} in {around}"
            self.wrap(span, f"mutants::{function}({self.mutant(span[0], change)}, ", ")")

    def visit(self, node, ends, around=""):
        """`ends`: see statement(). `around`: the start of the text of what has the node."""
        kind, parts, span = node.get("kind"), node.get("inner", []), self.span(node)
        if span is None or (kind, span) in self.seen:
            return
        if kind not in WRAPPERS:  # a conversion may have another one inside, with the same text
            self.seen.add((kind, span))
        text = self.shown(span)[:SHOWN]
        if kind in BINARY and operator(node) in OPERATORS:
            self.binary(node, span)
        elif kind == "UnaryOperator" and node["opcode"] in UNARY and not node.get("isPostfix"):
            self.unary(node, span)
        elif kind == "CallExpr" and callee(node) in ("min", "max"):
            self.extreme(node, span)
        elif kind in LOOPS:
            self.condition(parts[LOOPS[kind]], text, ("never",))
        elif (
            kind not in PLAIN
            and kind not in LITERALS
            and (kind, operator(node))
            not in {("BinaryOperator", "="), ("CXXOperatorCallExpr", "="), ("UnaryOperator", "&")}
        ):
            sys.exit(
                f"{self.name}:{self.line(span[0])}: switches.py has no switch for"
                f" {kind} {operator(node)} in {text}"
            )
        if kind == "SwitchStmt":
            self.switch(node)
        if kind in ("IfStmt", "ConditionalOperator"):
            self.condition(parts[0], text)
        if kind in LOOPS or kind == "SwitchStmt":
            ends = {**ends, "BreakStmt": span[1]}
        if kind in BLOCKS:
            for part in parts[BLOCKS[kind] :]:
                # a condition that never holds also leaves out its return
                self.statement(part, {} if kind == "IfStmt" else ends)
        if kind == "ReturnStmt" and parts and parts[0].get("type", {}).get("qualType") == "void":
            begin, close = self.span(parts[0])
            self.wrap(
                (begin, close),
                (
                    f"mutants::on({self.mutant(begin, f'without {self.shown((begin, close))}')}) ?"
                    " void() : "
                ),
                "",
            )
        self.constant(node, span, around)
        for part in parts[1 if kind == "CaseStmt" else 0 :]:
            self.visit(part, ends, around if kind in WRAPPERS else text)


def main(source, target):
    source, target = pathlib.Path(source), pathlib.Path(target)
    shutil.copytree(source / "core", target / "core", dirs_exist_ok=True)
    mutants = []
    headers = [*source.glob("core/strict/*.h"), *source.glob("core/common/*.h")]
    for path in sorted(headers, key=lambda header: header.name):
        if path.name == "endings.h":
            continue  # only names
        command = [
            "clang++-16",
            "-std=c++20",
            f"-I{source}",
            "-fsyntax-only",
            "-Xclang",
            "-ast-dump=json",
            "-x",
            "c++",
            "-Wno-pragma-once-outside-header",
        ]
        tree = json.loads(subprocess.run([*command, path], check=True, capture_output=True).stdout)
        header = Switches(path, len(mutants) + 1, tree)
        (target / path.relative_to(source)).write_text(header.changed(), encoding="utf-8")
        mutants += header.mutants
    (target / "mutants.tsv").write_text(
        "".join("\t".join(map(str, mutant)) + "\n" for mutant in mutants), encoding="utf-8"
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
