"""Java behaviour that the rule depends on: UTF-16 strings, String.split, Integer.parseInt."""
from members import INT32


def utf16(text):
    """A sort key that orders strings like String.compareTo: by UTF-16 code units."""
    return text.encode("utf-16-be", "surrogatepass")


def length(text):
    return len(utf16(text)) // 2


def split(text, separator):
    """String.split: drops empty parts at the end. A text without the separator is one part, even if
    empty."""
    if separator not in text:
        return [text]
    parts = text.split(separator)
    while parts and parts[-1] == "":
        parts.pop()
    return parts


def parse_int(text):
    """Integer.parseInt for ASCII digits (Java accepts the digits of every script). Raises
    ValueError."""
    digits = text[1:] if text[:1] in ("+", "-") else text
    if not digits.isascii() or not digits.isdigit() or len(digits.lstrip("0")) > 10:
        raise ValueError(text)
    value = int(digits.lstrip("0") or "0")
    value = -value if text[0] == "-" else value
    if not INT32[0] <= value <= INT32[1]:
        raise ValueError(text)
    return value
