# Alerting rules for the metrics of prometheus.h.
groups:
  - name: rocketmq-producer
    rules:
      - alert: RocketMQSendsFail
        expr: increase(rocketmq_producer_failed_sends_total[5m]) > 0
        labels: {severity: critical}
        annotations: {summary: "Sends fail with {{ $labels.kind }}"}
      - alert: RocketMQNoHealthyBroker
        expr: >
          count without (broker, state) (rocketmq_producer_broker_health)
          unless count without (broker, state) (rocketmq_producer_broker_health{state="healthy"})
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "All brokers are busy, failing, unresponsive or unreachable"}
      - alert: RocketMQBrokerUnhealthy
        expr: count without (state) (rocketmq_producer_broker_health{state!="healthy"})
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Broker {{ $labels.broker }} is unhealthy; the log has the cause"}
