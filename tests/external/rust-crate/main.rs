//! The adapter for the crate rocketmq-client-rust: the five lines of spec/guarantees.md.
#![allow(warnings)] // the published files have much that a selection does not use

// The published files reach the other crates of their project under these names.
extern crate self as rocketmq_common;
extern crate self as rocketmq_model;
extern crate self as rocketmq_protocol;
extern crate self as rocketmq_remoting;
extern crate self as rocketmq_runtime;
extern crate self as rocketmq_rust;

// Published, and unchanged.
mod latency;
pub mod queue_filter;
pub mod thread_local_index;
pub mod topic_publish_info;

mod stand_ins;
pub use stand_ins::*;

use latency::mq_fault_strategy::MQFaultStrategy;
use std::collections::HashMap;
use std::sync::atomic::Ordering;
use topic_publish_info::TopicPublishInfo;

fn new_strategy(send_latency_enable: bool) -> MQFaultStrategy {
    let config = ClientConfig { send_latency_enable, ..Default::default() };
    #[cfg(feature = "v1")]
    return MQFaultStrategy::new(ChildServiceContext, &config);
    #[cfg(not(feature = "v1"))]
    return MQFaultStrategy::new(&config);
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let mut strategy = new_strategy(false);
    let mut topics = HashMap::new();
    for line in std::io::stdin().lines().map(Result::unwrap) {
        match &line.split(' ').collect::<Vec<_>>()[..] {
            ["case", switch] => strategy = new_strategy(*switch == "on"),
            ["route", topic, brokers @ ..] => {
                let mut info = TopicPublishInfo::new();
                for broker in brokers.chunks(2) {
                    let ids = 0..broker[1].parse().unwrap();
                    info.message_queue_list.extend(ids.map(|id| MessageQueue(broker[0].into(), id)));
                }
                topics.insert(topic.to_string(), info);
            }
            ["update", broker, latency, failed, reachable] => {
                let (name, latency) = ((*broker).into(), latency.parse().unwrap());
                strategy.update_fault_item(name, latency, *failed == "1", *reachable == "1").await
            }
            ["wait", time] => _ = NOW.fetch_add(time.parse().unwrap(), Ordering::Relaxed),
            ["select", topic, last] => {
                let last = (*last != "-").then(|| (*last).into());
                let queue = strategy.select_one_message_queue(&topics[*topic], last.as_ref(), last.is_some());
                let MessageQueue(broker, id) = queue.unwrap();
                println!("sidestep: {broker}/{id}");
            }
            _ => panic!("unknown line: {line}"),
        }
    }
}
