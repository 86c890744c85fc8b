
// definitions.py appends this to the theme's search worker. The index keeps a word with hyphens
// whole, but Lunr would split it in a query, and take the dashes of an option for its operator "not".
lunr.QueryLexer = class extends lunr.QueryLexer {
  static termSeparator = /\s/;
  constructor(query) {
    super(query.replace(/(^|\s)--/g, "$1  "));
  }
};
