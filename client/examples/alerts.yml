# Alerting rules for the metrics of prometheus.h.
groups:
  - name: rocketmq-producer
    rules:
      - alert: RocketMQSendsFail
        expr: increase(rocketmq_producer_failed_sends_total{kind!="cancelled"}[5m]) > 0
        labels: {severity: critical}
        annotations: {summary: "Sends fail with {{ $labels.kind }}; the log has the topic"}
      - alert: RocketMQSendsStall
        # Async sends wait for up to 30 s before they fail.
        expr: >
          min_over_time(rocketmq_producer_pending_sends[1m]) > 0
          and rate(rocketmq_producer_sends_total[1m]) == 0
        labels: {severity: critical}
        annotations: {summary: "Sends are pending, but none has succeeded for a minute"}
      - alert: RocketMQBrokerUnhealthy
        # A rejected attempt is the problem of its message or topic. A slow broker fails no attempt.
        expr: >
          sum without (outcome)
          (rate(rocketmq_producer_attempts_total{outcome!~"stored|written|rejected|cancelled"}[2m]))
          / sum without (outcome) (rate(rocketmq_producer_attempts_total[2m])) > 0.05
          or rocketmq_producer_broker_isolated == 1
        for: 3m
        labels: {severity: warning}
        annotations: {summary: "Broker {{ $labels.broker }} is unhealthy; the log has the cause"}
