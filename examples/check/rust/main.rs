// A program for `sidestep check`.
use std::collections::HashMap;
use std::sync::Arc;

use rocketmq::conf::{ClientOption, ProducerOption};
use rocketmq::model::message::MessageBuilder;
use rocketmq::Producer;
use tokio::task::JoinHandle;

async fn send(producer: Arc<Producer>, words: Vec<String>, previous: Option<JoinHandle<()>>) {
    if let Some(previous) = previous {
        previous.await.unwrap(); // messages with the same key keep their order
    }
    let mut message = MessageBuilder::builder().set_topic(&words[0]).set_body(words[1].clone().into());
    message = message.set_tag("TagA").set_keys(vec!["order-1"]).set_properties(HashMap::from([("colour", "blue")]));
    if let Some(key) = words.get(2) {
        message = message.set_message_group(key);
    }
    let message = message.build().unwrap();
    // In a task of its own, so that a panic of the client gives a result, too.
    match tokio::spawn(async move { producer.send(message).await }).await {
        Ok(Ok(_)) => println!("ok {}", words[1]),
        Ok(Err(error)) => println!("error {} {error}", words[1]),
        Err(panic) => println!("error {} {panic}", words[1]),
    }
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut option = ClientOption::default();
    option.set_access_url(std::env::var("NAMESRV_ADDR")?.replace(';', ","));
    let mut producer = Producer::new(ProducerOption::default(), option)?;
    producer.start().await?;
    let producer = Arc::new(producer);
    let mut without_key = Vec::new();
    let mut latest = HashMap::new(); // the latest send of each key
    for line in std::io::stdin().lines() {
        let words: Vec<String> = line?.split(' ').map(String::from).collect(); // TOPIC BODY [KEY]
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
        sending.await?;
    }
    Arc::into_inner(producer).expect("all sends have ended").shutdown().await.unwrap();
    Ok(())
}
