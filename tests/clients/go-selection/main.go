// Compares the queue selector of rocketmq-client-go with a Java client whose latency switch is off.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"sort"
	"unsafe"

	"github.com/apache/rocketmq-client-go/v2/internal"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
)

const hello = `{"hello":{"protocol":1,"name":"rocketmq-client-go","version":"newest","profile":"5.5.0","cursor":"random","selection":"queue",` +
	`"events":["route","select"],"exposes":[],"lacks":["isolation","clock","thread_cursor","static_topics"]}}`

// The client does not export the function that makes a queue list. The function does not use its receiver.
//
//go:linkname publishInfo github.com/apache/rocketmq-client-go/v2/internal.(*namesrvs).routeData2PublishInfo
func publishInfo(receiver unsafe.Pointer, topic string, route *internal.TopicRouteData) *internal.TopicPublishInfo

type testCase struct {
	Events []struct {
		Do, Topic, Last string
		Route           *internal.TopicRouteData
	}
}

// queueList sorts by broker, as Java does. The client's own order is as good, but the kit could not compare it.
func queueList(topic string, route *internal.TopicRouteData) []*primitive.MessageQueue {
	info := publishInfo(nil, topic, route)
	if list := info.MqList; !info.OrderTopic {
		sort.SliceStable(list, func(a, b int) bool { return list[a].BrokerName < list[b].BrokerName })
	}
	return info.MqList
}

func (c testCase) play(result map[string]any) {
	defer func() {
		if cause := recover(); cause != nil {
			result["error"] = fmt.Sprint("the client panics: ", cause)
		}
	}()
	lists, selector := map[string][]*primitive.MessageQueue{}, producer.NewRoundRobinQueueSelector()
	outcomes := make([]map[string]any, len(c.Events))
	for i, event := range c.Events {
		outcomes[i] = map[string]any{}
		if event.Do == "select" {
			queue := selector.Select(&primitive.Message{Topic: event.Topic}, lists[event.Topic], event.Last)
			outcomes[i]["queue"] = []any{queue.BrokerName, queue.QueueId}
		} else if event.Route != nil {
			lists[event.Topic] = queueList(event.Topic, event.Route)
		}
	}
	result["outcomes"] = outcomes
}

func main() {
	for requests := json.NewDecoder(os.Stdin); requests.More(); {
		var request struct{ Batch []testCase }
		if err := requests.Decode(&request); err != nil {
			panic(err)
		}
		if request.Batch == nil {
			fmt.Println(hello)
			continue
		}
		result := map[string]any{}
		request.Batch[0].play(result)
		json.NewEncoder(os.Stdout).Encode(map[string]any{"batch": []any{result}})
	}
}
