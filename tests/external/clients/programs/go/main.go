package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
)

func main() {
	address := producer.WithNameServer(strings.Split(os.Getenv("NAMESRV_ADDR"), ";"))
	plain, err := producer.NewDefaultProducer(address)
	if err != nil {
		log.Fatal(err)
	}
	// The default selector ignores keys, so messages with a key need a producer of their own.
	ordered, _ := producer.NewDefaultProducer(address, producer.WithInstanceName("ordered"), producer.WithQueueSelector(producer.NewHashQueueSelector()))
	plain.Start()
	ordered.Start()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text()) // TOPIC BODY [KEY]
		sender, message := plain, primitive.NewMessage(words[0], []byte(words[1]))
		if len(words) > 2 {
			sender, message = ordered, message.WithShardingKey(words[2])
		}
		if _, err := sender.SendSync(context.Background(), message); err != nil {
			fmt.Println("error", words[1], err)
		} else {
			fmt.Println("ok", words[1])
		}
	}
}
