
// definitions.py appends this to the theme's search worker. The index keeps a word with hyphens
// whole, but Lunr would split it in a query, and take the dashes of an option for its operator "not".
// It would also take a word before a colon, as in "DL-4:", for the name of a field. The theme first
// reads each word, whose positions must stay, and then again with a * at its end.
lunr.QueryLexer = class extends lunr.QueryLexer {
  static termSeparator = /\s/;
  constructor(query) {
    const withoutColons = query.replace(/:+\*/g, "*").replaceAll(":", " ");
    super(withoutColons.replace(/(^|\s)--/g, "$1  "));
  }
};
