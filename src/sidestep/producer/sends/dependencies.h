// The parts of the producer that the send path uses.
#pragma once

#include "producer/io/connection_probes.h"
#include "producer/monitor/server_monitor.h"
#include "producer/routes/routes.h"
#include "producer/settings.h"

namespace sidestep::producer {

class Preparer;
class SendQueue;

/// All of them outlive the Dispatcher.
struct Dependencies {
  Environment& environment;
  const Settings& settings;
  SendQueue& queue;
  Preparer& preparer;
  Rule& rule;
  Routes& routes;
  const Brokers& brokers;
  Connections& connections;
  ConnectionProbes& probes;
  const Signer& signer;
  ServerMonitor& monitor;
};

}  // namespace sidestep::producer
