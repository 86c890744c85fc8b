def translate(table, warn):
    return table
