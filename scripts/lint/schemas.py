"""Validates each file of spec/vectors against the JSON schema that its header names."""

import json
import pathlib

import jsonschema

from . import tree


def check(root):
    complaints = []
    for file in sorted(pathlib.Path(root, "spec/vectors").glob("*.json")):
        vectors = json.loads(file.read_bytes())
        schema = json.loads((file.parent / vectors["schema"]).read_bytes())
        jsonschema.Draft202012Validator.check_schema(schema)
        for error in jsonschema.Draft202012Validator(schema).iter_errors(vectors):
            place = "/".join(map(str, error.absolute_path))
            complaints.append(f"{file.name}: /{place}: {error.message[:200]}")
    return complaints


if __name__ == "__main__":
    tree.main("schemas", check, __doc__)
