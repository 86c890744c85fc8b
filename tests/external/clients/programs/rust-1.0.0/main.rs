#![recursion_limit = "256"]
use std::collections::HashMap;

use rocketmq_client_rust::{ClientRuntime, DefaultMQProducer, MessageQueueSelector, SelectMessageQueueByHash};
use rocketmq_model::common::message::message_single::Message;
use tokio::task::JoinHandle;

async fn send(producer: DefaultMQProducer, words: Vec<String>, previous: Option<JoinHandle<()>>) {
    if let Some(previous) = previous {
        previous.await.unwrap(); // messages with the same key keep their order
    }
    let message = Message::builder().topic(words[0].as_str()).body_slice(words[1].as_bytes());
    let message = message.tags("TagA").key("order-1").raw_property("colour", "blue").unwrap().build_unchecked();
    let result = match words.get(2) {
        Some(key) => producer.send_with_selector(message, |queues, message, key| SelectMessageQueueByHash.select(queues, message, key), key.clone()).await,
        None => producer.send(message).await,
    };
    match result {
        Ok(_) => println!("ok {}", words[1]),
        Err(error) => println!("error {} {error}", words[1]),
    }
}

#[tokio::main]
async fn main() {
    let owner = rocketmq_runtime::RuntimeOwner::plan(Default::default()).unwrap().build().unwrap();
    let telemetry = rocketmq_observability::install_global(&Default::default()).unwrap();
    let runtime = ClientRuntime::try_new(owner.root_context().component("client"), Default::default(), telemetry.handle()).unwrap();
    let address = std::env::var("NAMESRV_ADDR").unwrap();
    let mut producer = DefaultMQProducer::builder(runtime).producer_group("example").name_server_addr(address).build();
    producer.start().await.unwrap();
    let mut without_key = Vec::new();
    let mut latest = HashMap::new(); // the latest send of each key
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let words: Vec<String> = line.split(' ').map(String::from).collect(); // TOPIC BODY [KEY]
        let key = words.get(2).cloned();
        let previous = key.as_ref().and_then(|key| latest.remove(key));
        let sending = tokio::spawn(send(producer.clone(), words, previous));
        if let Some(key) = key {
            latest.insert(key, sending);
        } else {
            without_key.push(sending);
        }
    }
    for sending in without_key.into_iter().chain(latest.into_values()) {
        sending.await.unwrap();
    }
    producer.shutdown().await;
}
