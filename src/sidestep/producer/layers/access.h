// A layer: access control [PR-32], and the addresses of brokers behind a NAT [PR-34].
#pragma once

#include "producer/centre/context.h"

namespace sidestep::producer {

/// Signs with these credentials. [PR-120] It also hides the token of the `previous` ones, which
/// responses to earlier requests may still quote.
Access make_access(const Credentials& credentials, const Access& previous);

/// Applies Settings::broker_addresses, which must outlive the result.
MapAddress make_address_mapping(const std::map<std::string, std::string>& addresses);

}  // namespace sidestep::producer
