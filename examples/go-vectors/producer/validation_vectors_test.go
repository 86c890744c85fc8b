package producer

import (
	"encoding/json"
	"testing"

	"github.com/apache/rocketmq-client-go/v2/internal"
	"github.com/apache/rocketmq-client-go/v2/internal/vectors"
	"github.com/apache/rocketmq-client-go/v2/primitive"
)

func TestValidationVectors(t *testing.T) {
	vectors.Run(t, "validation.json", checkValidationVector, "5.5.1")
}

func checkValidationVector(data []byte) error {
	var test struct {
		vectors.Expectation
		Topic    string
		BodySize int
	}
	if err := json.Unmarshal(data, &test); err != nil {
		return err
	}
	p := &defaultProducer{state: int32(internal.StateRunning)}
	err := p.checkMsg(primitive.NewMessage(test.Topic, make([]byte, test.BodySize)))
	return test.Compare(vectors.Object{"valid": err == nil})
}
