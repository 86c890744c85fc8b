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
          unless sum without (broker, outcome)
          (rate(rocketmq_producer_attempts_total{outcome=~"stored|written"}[1m])) > 0
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "All brokers are busy, failing, unresponsive or unreachable"}
      - alert: RocketMQBrokerUnhealthy
        # A broker that gets no attempts any more, such as a read-only one, keeps its last state.
        expr: >
          count without (state) (rocketmq_producer_broker_health{state!="healthy"})
          and sum without (outcome) (rate(rocketmq_producer_attempts_total[2m])) > 0
        for: 3m
        labels: {severity: warning}
        annotations: {summary: "Broker {{ $labels.broker }} is unhealthy; the log has the cause"}
