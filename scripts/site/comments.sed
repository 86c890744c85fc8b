# Adapts a header for Doxygen, and keeps its line numbers.

# The opening comment describes the file. Markdown needs four blanks before an example.
1,/^#pragma once/ {
  s|^//   |//     |
  s|^//|///|
  s|^#pragma once|/// @file|
}

# The name of a page becomes a link into the site.
\|///| s#\b((docs|spec)/[a-zA-Z/-]+)\.md#<a href="../\1.html">\1.md</a>#g
