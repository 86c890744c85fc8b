package producer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/apache/rocketmq-client-go/v2/internal"
	"github.com/apache/rocketmq-client-go/v2/internal/remote"
	"github.com/apache/rocketmq-client-go/v2/internal/vectors"
	"github.com/apache/rocketmq-client-go/v2/primitive"
)

// As in Java 4.2.0, the loop gives each attempt the whole timeout, so it needs no fake clock.
func TestSendVectors(t *testing.T) {
	vectors.Run(t, "classic_send.json", checkSendVector, "4.2.0",
		"Interruption", "NamedQueue", "RetryNotStoreOK", // the client lacks these
		"InvalidResponseEscapes") // Java's unchecked exception
}

type sendVector struct {
	Options struct{ SendMsgTimeout, RetryTimesWhenSendFailed int }
	Sends   []scriptedSend
}

type scriptedSend struct {
	Mode, Topic    string
	Times          int
	Selections     []selection
	Outcomes       []attemptOutcome
	ExpectedCalls  []vectors.Object
	ExpectedResult vectors.Object
	ExpectedCause  vectors.Object
}

type selection struct {
	Broker  string
	QueueID int
}

type attemptOutcome struct {
	Kind string
	Code int16
}

// sendStub is the selector and the transport of one producer. The real client decodes the
// responses.
type sendStub struct {
	internal.RMQClient
	expected   []vectors.Object // the remaining calls, and then the result
	difference error            // the first one
	selections []selection
	outcomes   []attemptOutcome
	outcome    attemptOutcome // of the current attempt
}

// begin prepares the stub for the next send.
func (s *sendStub) begin(script scriptedSend) {
	s.selections, s.outcomes, s.expected = script.Selections, script.Outcomes, nil
	for _, call := range script.ExpectedCalls {
		if call["call"] != "update" { // the client has no fault table
			delete(call, "atMs") // and its selector needs no time
			s.expected = append(s.expected, call)
		}
	}
	if script.ExpectedCause != nil {
		s.expected = append(s.expected, script.ExpectedCause)
	} else {
		s.expected = append(s.expected, script.ExpectedResult)
	}
}

func (s *sendStub) record(got vectors.Object) {
	if s.difference == nil {
		s.difference = vectors.Compare(s.expected[0], got)
		s.expected = s.expected[1:]
	}
}

func (s *sendStub) Select(
	message *primitive.Message, _ []*primitive.MessageQueue, lastBroker string,
) *primitive.MessageQueue {
	call := vectors.Object{"call": "select", "topic": message.Topic}
	if lastBroker != "" {
		call["lastBroker"] = lastBroker
	}
	if s.record(call); s.difference != nil {
		return nil
	}
	queue := &primitive.MessageQueue{
		Topic: message.Topic, BrokerName: s.selections[0].Broker, QueueId: s.selections[0].QueueID,
	}
	s.outcome = s.outcomes[0]
	s.selections, s.outcomes = s.selections[1:], s.outcomes[1:]
	return queue
}

func (s *sendStub) InvokeSync(
	_ context.Context, address string, request *remote.RemotingCommand, limit time.Duration,
) (*remote.RemotingCommand, error) {
	s.record(vectors.Object{
		"call": "send", "broker": address, "queueId": json.Number(request.ExtFields["queueId"]),
		"timeLimitMs": limit.Milliseconds(),
	})
	switch s.outcome.Kind {
	case "stored", "error_code", "written":
		return &remote.RemotingCommand{Code: s.outcome.Code}, nil
	default:
		return nil, errors.New(s.outcome.Kind)
	}
}

func (s *sendStub) InvokeOneWay(
	ctx context.Context, address string, request *remote.RemotingCommand, limit time.Duration,
) error {
	_, err := s.InvokeSync(ctx, address, request, limit)
	return err
}

func (s *sendStub) GetNameSrv() internal.Namesrvs { return addressStub{send: s} }

// addressStub uses a broker's name as its address, and has none if the outcome is a client error.
type addressStub struct {
	internal.Namesrvs
	send *sendStub
}

func (a addressStub) FindBrokerAddrByName(broker string) string {
	if a.send.outcome.Kind != "client_error" {
		return broker
	}
	// The attempt ends before it has a request.
	delete(a.send.expected[0], "queueId")
	delete(a.send.expected[0], "timeLimitMs")
	a.send.record(vectors.Object{"call": "send", "broker": broker})
	return ""
}

func checkSendVector(data []byte) error {
	var test sendVector
	if err := json.Unmarshal(data, &test); err != nil {
		return err
	}
	stub := &sendStub{}
	p, err := NewDefaultProducer(
		WithInstanceName("vectors"),
		WithNameServer([]string{"127.0.0.1:9"}),
		WithQueueSelector(stub),
		WithRetry(test.Options.RetryTimesWhenSendFailed),
		WithSendMsgTimeout(time.Duration(test.Options.SendMsgTimeout)*time.Millisecond))
	if err != nil {
		return err
	}
	stub.RMQClient, p.client = p.client, stub
	p.state = int32(internal.StateRunning) // Start would contact the name server
	for _, script := range test.Sends {
		p.publishInfo.LoadOrStore(script.Topic, &internal.TopicPublishInfo{
			HaveTopicRouterInfo: true, MqList: []*primitive.MessageQueue{{}},
		})
		for i := 0; i == 0 || i < script.Times; i++ {
			stub.begin(script)
			if stub.record(resultOfSend(p, script)); stub.difference != nil {
				return stub.difference
			}
		}
	}
	return nil
}

var storeStatusCodes = map[primitive.SendStatus]interface{}{
	primitive.SendOK:                0,
	primitive.SendFlushDiskTimeout:  10,
	primitive.SendSlaveNotAvailable: 11,
	primitive.SendFlushSlaveTimeout: 12,
}

func resultOfSend(p *defaultProducer, script scriptedSend) vectors.Object {
	message := primitive.NewMessage(script.Topic, []byte("body"))
	if script.Mode == "oneway" {
		if err := p.SendOneWay(context.Background(), message); err != nil {
			return causeOf(err)
		}
		return vectors.Object{"kind": "written"}
	}
	result, err := p.SendSync(context.Background(), message)
	if err != nil {
		return causeOf(err)
	}
	return vectors.Object{"kind": "stored", "code": storeStatusCodes[result.Status]}
}

// The client's own errors differ only in their text.
func causeOf(err error) vectors.Object {
	var code int
	if _, failed := fmt.Sscanf(err.Error(), "CODE: %d,", &code); failed == nil {
		return vectors.Object{"kind": "error_code", "code": code}
	}
	if strings.HasSuffix(err.Error(), "route info not found") {
		return vectors.Object{"kind": "client_error"}
	}
	return vectors.Object{"kind": err.Error()} // an error of sendStub
}
