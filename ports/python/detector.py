"""One round of the detector, which probes brokers that could not be reached. Spec: spec/strict.md (DT)."""


def detect(table, now, resolved):
    """Probes each broker that is isolated and unreachable. `resolved` lists the brokers that have an address. [DT-6] [DT-7]"""
    probed = []
    for broker, item in table.items.items():
        due = item.isolated_until > now and not item.reachable and not item.probing and now >= item.next_check
        if due and broker in resolved:
            item.probing = True
            probed.append(broker)
    return {"probed": sorted(probed), "removed": []}
