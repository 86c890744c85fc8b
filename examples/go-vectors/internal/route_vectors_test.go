package internal

import (
	"context"
	"encoding/json"
	"fmt"
	"sort"
	"testing"

	"github.com/apache/rocketmq-client-go/v2/internal/remote"
	"github.com/apache/rocketmq-client-go/v2/internal/vectors"
	"github.com/apache/rocketmq-client-go/v2/primitive"
)

func TestRouteVectors(t *testing.T) {
	vectors.Run(t, "route.json", checkRouteVector, "5.5.1")
}

// stubNameServer responds to each request with the same route.
type stubNameServer struct {
	remote.RemotingClient
	route json.RawMessage
}

func (s stubNameServer) InvokeSync(
	context.Context, string, *remote.RemotingCommand,
) (*remote.RemotingCommand, error) {
	body, err := json.Marshal(s.route) // without whitespace, as a name server sends it
	return &remote.RemotingCommand{Body: body}, err
}

func checkRouteVector(data []byte) error {
	var test struct {
		vectors.Expectation
		Route                 json.RawMessage
		DefaultTopicQueueNums int
	}
	if err := json.Unmarshal(data, &test); err != nil {
		return err
	}
	servers, err := NewNamesrv(primitive.NewPassthroughResolver([]string{"127.0.0.1:9"}), nil)
	if err != nil {
		return err
	}
	servers.nameSrvClient = stubNameServer{route: test.Route}

	template := ""
	if test.DefaultTopicQueueNums > 0 {
		template = "TBW102"
	}
	route, _, err := servers.UpdateTopicRouteInfoWithDefault("T", template, test.DefaultTopicQueueNums)
	if err != nil {
		return test.Compare(vectors.Object{"valid": false})
	}
	info := servers.routeData2PublishInfo("T", route)
	queues := []string{}
	for _, queue := range info.MqList {
		queues = append(queues, fmt.Sprintf("%s/%d", queue.BrokerName, queue.QueueId))
	}
	sorted := append([]string{}, queues...)
	sort.Strings(sorted)
	return test.Compare(vectors.Object{
		"valid": true, "queues": queues, "sortedQueues": sorted, "orderTopic": info.OrderTopic,
	})
}
