use rocketmq::conf::{ClientOption, ProducerOption};
use rocketmq::model::message::MessageBuilder;
use rocketmq::Producer;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut option = ClientOption::default();
    option.set_access_url(std::env::var("NAMESRV_ADDR")?.replace(';', ","));
    let mut producer = Producer::new(ProducerOption::default(), option).unwrap();
    producer.start().await.unwrap();
    for line in std::io::stdin().lines() {
        let line = line?;
        let words: Vec<&str> = line.split(' ').collect(); // TOPIC BODY [KEY]
        let mut message = MessageBuilder::builder().set_topic(words[0]).set_body(words[1].into());
        if let Some(key) = words.get(2) {
            message = message.set_message_group(*key);
        }
        match producer.send(message.build().unwrap()).await {
            Ok(_) => println!("ok {}", words[1]),
            Err(error) => println!("error {} {error}", words[1]),
        }
    }
    Ok(())
}
