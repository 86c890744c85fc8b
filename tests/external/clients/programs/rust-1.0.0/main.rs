#![recursion_limit = "256"]
use rocketmq_client_rust::{ClientRuntime, DefaultMQProducer, MessageQueueSelector, SelectMessageQueueByHash};
use rocketmq_model::common::message::message_single::Message;

#[tokio::main]
async fn main() {
    let owner = rocketmq_runtime::RuntimeOwner::plan(Default::default()).unwrap().build().unwrap();
    let telemetry = rocketmq_observability::install_global(&Default::default()).unwrap();
    let runtime = ClientRuntime::try_new(owner.root_context().component("client"), Default::default(), telemetry.handle()).unwrap();
    let address = std::env::var("NAMESRV_ADDR").unwrap();
    let mut producer = DefaultMQProducer::builder(runtime).producer_group("example").name_server_addr(address).build();
    producer.start().await.unwrap();
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let words: Vec<&str> = line.split(' ').collect(); // TOPIC BODY [KEY]
        let message = Message::builder().topic(words[0]).body_slice(words[1].as_bytes()).build_unchecked();
        let result = match words.get(2) {
            Some(key) => producer.send_with_selector(message, |queues, message, key| SelectMessageQueueByHash.select(queues, message, key), *key).await,
            None => producer.send(message).await,
        };
        match result {
            Ok(_) => println!("ok {}", words[1]),
            Err(error) => println!("error {} {error}", words[1]),
        }
    }
    producer.shutdown().await;
}
