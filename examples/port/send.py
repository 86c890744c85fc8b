"""The send loop of `modern` (spec/send.md). An outcome is a pair of a kind and a code, with the
names of spec/vectors/README.md. A send returns the outcome that decides it. Times are in ms.

It copies Java, and makes none of the loop's safe corrections in spec/vectors/flags.md."""

RETRIED_CODES = {1, 2, 14, 16, 17, 204, 205, 1500}
TRANSPORT_ERRORS = {"connect_failed", "timed_out", "request_failed"}
CALL_TIMEOUT = "call_timeout", None


def send_to_queue(queue, transport, options):
    return transport(queue, options["sendMsgTimeout"])


def send(strategy, topic, transport, clock, options, oneway=False):
    """`transport(queue, time_limit)` makes one attempt, and returns its outcome. All sends of a
    producer share its `strategy` and its `options`."""
    retries = 0 if oneway else options["retryTimesWhenSendFailed"]
    deadline = clock() + options["sendMsgTimeout"]
    per_request = options.get("sendMsgMaxTimeoutPerRequest", -1)  # negative: no limit
    last = stored = error = None
    for attempt in range(1 + retries):
        queue = strategy.select_one_message_queue(topic, last, attempt > 0, clock())
        last, start = queue.broker, clock()
        limit = deadline - start
        if limit < 0:
            return stored or CALL_TIMEOUT
        if per_request >= 0 and attempt < retries:
            limit = min(limit, per_request)

        kind, code = transport(queue, limit)
        if kind != "invalid_response":
            failed = kind == "error_code" or kind in TRANSPORT_ERRORS
            strategy.update_fault_item(last, clock() - start, failed, kind != "error_code", clock())

        if kind == "stored" and code != 0 and options["retryAnotherBrokerWhenNotStoreOK"]:
            stored = kind, code
        elif kind in TRANSPORT_ERRORS or kind in ("client_error", "error_code"):
            error = kind, code
            if kind == "error_code" and code not in RETRIED_CODES:
                break
        else:
            return kind, code
    return stored or error
