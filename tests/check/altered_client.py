"""The sample clients, with one change in each request: altered_client.py CHANGE

CHANGE is a JSON object. The classes say what its members mean. The program ends at its first
failure, so that a test need not wait for more.
"""

import ctypes
import ctypes.util
import json
import struct
import sys
import zlib

from client import SEND, Client

CHANGE = json.loads(sys.argv[1])


def compressed(library, compress):
    """`compress` gets the library and a buffer, and returns the number of bytes that it wrote."""
    buffer = ctypes.create_string_buffer(1 << 17)
    size = compress(ctypes.CDLL(ctypes.util.find_library(library)), buffer, len(buffer))
    return buffer.raw[:size]


def lz4(body):
    return compressed("lz4", lambda lib, *out: lib.LZ4F_compressFrame(*out, body, len(body), None))


def linked_lz4(body):
    """By default, the functions for streams link the blocks of a frame."""
    stream = ctypes.c_void_p()
    version = 100
    ctypes.CDLL(ctypes.util.find_library("lz4")).LZ4F_createCompressionContext(
        ctypes.byref(stream), version
    )
    steps = [
        lambda lib, *out: lib.LZ4F_compressBegin(stream, *out, None),
        lambda lib, *out: lib.LZ4F_compressUpdate(stream, *out, body, len(body), None),
        lambda lib, *out: lib.LZ4F_compressEnd(stream, *out, None),
    ]
    return b"".join(compressed("lz4", step) for step in steps)


def zstd(body):
    return compressed("zstd", lambda lib, *out: lib.ZSTD_compress(*out, body, len(body), 1))


def batch(body):
    rest = bytes(12) + struct.pack(">I", len(body)) + body + bytes(2)
    return struct.pack(">I", 4 + len(rest)) + rest


ENCODINGS = {
    "plain": bytes,
    "empty": lambda body: b"",
    "oversized": lambda body: body + bytes(4 << 20),
    "zlib": zlib.compress,
    "padded zlib": lambda body: zlib.compress(body) + bytes(8),
    "lz4": lz4,
    "two lz4 frames": lambda body: lz4(body[:3]) + lz4(body[3:]),
    "cut lz4": lambda body: lz4(body)[:-1],
    "linked lz4": linked_lz4,
    "lz4 of another body": lambda body: lz4(body + b"?"),
    "zstd": zstd,
    "cut zstd": lambda body: zstd(body)[:-1],
    "batch": batch,
}


def changed(values, member):
    """A null removes a value."""
    return {k: v for k, v in (values | CHANGE.get(member, {})).items() if v is not None}


class Altered(Client):
    """`labels` changes the properties, and `body` names an encoding."""

    def labels(self, send):
        return changed(super().labels(send), "labels")

    def encode(self, send):
        return False, ENCODINGS[CHANGE.get("body", "plain")](send.body.encode())

    def give_up(self, error):
        sys.exit(str(error))


class AlteredRemoting(Altered):
    """`fields` changes those of a send. `header` has texts to replace in its JSON header."""

    def header(self, code, fields):
        if code != SEND:
            return super().header(code, fields)
        form, header = super().header(code, changed(fields, "fields"))
        for old, new in CHANGE.get("header", {}).items():
            assert old.encode() in header
            header = header.replace(old.encode(), new.encode())
        return form, header


def altered_grpc():
    from grpc_client import Grpc, field, varint  # only here, because it needs h2

    def fields(values):
        encoded = b""
        for number, value in values.items():
            if isinstance(value, int):
                encoded += varint(int(number) << 3) + varint(value)
            else:
                content = fields(value) if isinstance(value, dict) else value.encode()
                encoded += field(int(number), content)
        return encoded

    class AlteredGrpc(Altered, Grpc):
        """`system` and `query` add fields by their numbers, to a message's system properties and to
        a route query. Of two fields with one number, the last counts."""

        SERVICE = CHANGE.get("service", Grpc.SERVICE)

        def metadata(self):
            return changed(super().metadata(), "metadata")

        def system_properties(self, send, is_compressed):
            return super().system_properties(send, is_compressed) + fields(CHANGE.get("system", {}))

        def body_of(self, send):
            return self.encode(send)

        def framed(self, message):
            if not CHANGE.get("compresses_calls"):
                return super().framed(message)
            return b"\1" + super().framed(zlib.compress(message, wbits=31))[1:]

        def call(self, address, method, message):
            more = fields(CHANGE.get("query", {})) if method == "QueryRoute" else b""
            return super().call(address, method, message + more)

        def without_name_server(self, old):
            sys.exit(str(sys.exception()))

    return AlteredGrpc()


(altered_grpc() if CHANGE.get("grpc") else AlteredRemoting()).run()
