//! What the published files of the selection need from the rest of their project: a clock, plain
//! data, and the detector's surroundings. The detector never runs.
use cheetah_string::CheetahString;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

// Each path that those files use leads back to the root of this crate.
pub use crate as base;
pub use crate as client_config;
pub use crate as common;
pub use crate as default_mq_producer_impl;
pub use crate as message;
pub use crate as message_queue;
pub use crate as producer;
pub use crate as producer_impl;
pub use crate as protocol;
pub use crate as route;
pub use crate as runtime;
pub use crate as time_utils;
pub use crate as topic_route_data;
pub use crate as TimeUtils;

pub static NOW: AtomicU64 = AtomicU64::new(1_800_000_000_000);
pub fn current_millis() -> u64 { NOW.load(Ordering::Relaxed) }

#[derive(Clone)]
pub struct MessageQueue(pub CheetahString, pub i32);
impl MessageQueue {
    pub fn broker_name(&self) -> &CheetahString { &self.0 }
}

#[derive(Clone)]
pub struct TopicRouteData { pub queue_datas: Vec<QueueData> }
#[derive(Clone)]
pub enum QueueData {}
impl QueueData {
    pub fn broker_name(&self) -> &CheetahString { match *self {} }
    pub fn write_queue_nums(&self) -> u32 { match *self {} }
}

#[derive(Default)]
pub struct ClientConfig {
    pub send_latency_enable: bool,
    pub start_detector_enable: bool,
    pub detect_interval: u32,
    pub detect_timeout: u32,
}

/// 0.8.0: a shared pointer that allows changes. The adapter has one thread, and never frees it.
pub struct ArcMut<T: ?Sized>(*mut T);
unsafe impl<T> Send for ArcMut<T> {}
unsafe impl<T> Sync for ArcMut<T> {}
impl<T> ArcMut<T> {
    pub fn new(value: T) -> Self { Self(Box::leak(Box::new(value))) }
}
impl<T> Clone for ArcMut<T> {
    fn clone(&self) -> Self { Self(self.0) }
}
impl<T> std::ops::Deref for ArcMut<T> {
    type Target = T;
    fn deref(&self) -> &T { unsafe { &*self.0 } }
}
impl<T> std::ops::DerefMut for ArcMut<T> {
    fn deref_mut(&mut self) -> &mut T { unsafe { &mut *self.0 } }
}

// ---- the detector's surroundings ----

pub enum DefaultResolver {}
impl crate::latency::resolver::Resolver for DefaultResolver {
    async fn resolve(&self, _: &CheetahString) -> Option<CheetahString> { match *self {} }
}
pub enum DefaultServiceDetector {}
impl crate::latency::service_detector::ServiceDetector for DefaultServiceDetector {
    async fn detect(&self, _: &str, _: u64) -> bool { match *self {} }
}

pub struct ChildServiceContext;
impl ChildServiceContext {
    pub fn component(&self, _: &str) -> Self { Self }
}
pub struct ScheduledTaskSnapshot { pub runs: u64, pub active_runs: u64, pub skips: u64, pub overlaps: u64, pub failures: u64 }
pub enum ClientScheduledTaskHandle {}
impl ClientScheduledTaskHandle {
    pub fn is_running(&self) -> bool { match *self {} }
    pub fn is_healthy(&self) -> bool { match *self {} }
    pub fn to_json(&self) -> String { match *self {} }
    pub fn task_count(&self) -> usize { match *self {} }
    pub fn schedule_snapshot(&self) -> Vec<ScheduledTaskSnapshot> { match *self {} }
    pub fn shutdown_now(self) -> Self { self }
    pub async fn shutdown(self, _: Duration) -> Self { self }
}
pub fn schedule_client_fixed_delay_task_with_context<Task>(
    _: &ChildServiceContext, _: &str, _: Duration, _: Duration, _: impl Fn() -> Task,
) -> Result<ClientScheduledTaskHandle, &'static str> {
    Err("the adapter runs no detector")
}
