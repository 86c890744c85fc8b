// An adapter for the queue selector of the official Go client, which has no latency tables:
//
//	go mod init adapter && go mod tidy && go build
//	sidestep conform --rule round-robin -- ./adapter
package main

import (
	"bufio"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
)

func main() {
	var selector producer.QueueSelector
	topics := map[string][]*primitive.MessageQueue{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		switch topic := words[1]; words[0] { // this selector needs neither `update` nor `wait`
		case "case":
			selector = producer.NewRoundRobinQueueSelector()
		case "route":
			topics[topic] = nil
			for i := 2; i < len(words); i += 2 {
				count, _ := strconv.Atoi(words[i+1])
				for id := 0; id < count; id++ {
					queue := primitive.MessageQueue{Topic: topic, BrokerName: words[i], QueueId: id}
					topics[topic] = append(topics[topic], &queue)
				}
			}
		case "select":
			last := strings.TrimPrefix(words[2], "-")
			queue := selector.Select(&primitive.Message{Topic: topic}, topics[topic], last)
			fmt.Printf("sidestep: %s/%d\n", queue.BrokerName, queue.QueueId)
		}
	}
}
