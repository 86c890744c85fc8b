# Alerting rules for the metrics of prometheus.h.
groups:
  - name: rocketmq-producer
    rules:
      - alert: RocketMQSendsFail
        # A topic's series begins with its first failure, which increase() does not see.
        expr: >
          increase(rocketmq_producer_topic_failed_sends_total[5m]) > 0
          or rocketmq_producer_topic_failed_sends_total
          unless rocketmq_producer_topic_failed_sends_total offset 5m
        labels: {severity: critical}
        annotations: {summary: "Sends to topic {{ $labels.topic }} fail with {{ $labels.kind }}"}
      - alert: RocketMQNoHealthyBroker
        expr: >
          count without (broker, state) (rocketmq_producer_broker_health)
          unless count without (broker, state) (rocketmq_producer_broker_health{state="healthy"})
          unless sum without (broker, outcome)
          (rate(rocketmq_producer_attempts_total{outcome=~"stored|not_durable|written"}[1m])) > 0
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "No broker is healthy, and none stores messages"}
      - alert: RocketMQBrokerUnhealthy
        # A rejected attempt is the problem of its message or topic. A slow broker fails no attempt.
        expr: >
          sum without (outcome)
          (rate(rocketmq_producer_attempts_total{outcome!~"stored|written|rejected|cancelled"}[2m]))
          / sum without (outcome) (rate(rocketmq_producer_attempts_total[2m])) > 0.05
          or count without (state) (rocketmq_producer_broker_health{state=~"slow|unresponsive"})
          and sum without (outcome) (rate(rocketmq_producer_attempts_total[2m])) > 0
        for: 3m
        labels: {severity: warning}
        annotations: {summary: "Broker {{ $labels.broker }} is unhealthy; the log has the cause"}
      - alert: RocketMQBrokerAbsent
        expr: rocketmq_producer_broker_health{state="absent"}
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The master of broker {{ $labels.broker }} has left the routes"}
      - alert: RocketMQNameServersUnreachable
        expr: rocketmq_producer_name_servers_unreachable == 1
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "No name server responds, so failovers go unnoticed"}
