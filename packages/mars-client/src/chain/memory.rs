//! Lets one job, such as a command, ask for the same thing twice and send the request once.

use std::any::Any;
use std::collections::HashMap;
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use futures_util::FutureExt;
use futures_util::future::{pending, select};

use super::Chain;
use super::transport::locked;
use crate::Result;

/// Bounds the age of an answer if the job has to wait, for example for a passphrase.
const LIFETIME: Duration = Duration::from_secs(10);

/// None once it has ended.
#[derive(Debug)]
pub(super) struct Memory(Mutex<Option<Arc<Answers>>>);

/// Forgetting replaces this as a whole, so an answer that was still on its way is forgotten too.
#[derive(Debug)]
struct Answers {
    since: SystemTime,
    by_call: Mutex<HashMap<String, Box<dyn Any + Send>>>,
}

impl Answers {
    fn none() -> Arc<Self> {
        Arc::new(Self { since: SystemTime::now(), by_call: Mutex::default() })
    }
}

impl Chain {
    /// A client that answers a repeated query or simulation from memory, for up to ten seconds. It and its clones stop
    /// doing so when one of them sends a transaction or waits for one.
    #[must_use]
    pub fn remembering(&self) -> Self {
        if self.remembers() {
            return self.clone();
        }
        Self { memory: Some(Arc::new(Memory(Mutex::new(Some(Answers::none()))))), ..self.clone() }
    }

    /// Makes the next queries ask the node, because time has passed.
    pub fn forget(&self) {
        if let Some(memory) = &self.memory
            && let Some(answers) = locked(&memory.0).as_mut()
        {
            *answers = Answers::none();
        }
    }

    /// Waits before asking the node again.
    pub async fn sleep(&self, time: Duration) {
        tokio::time::sleep(time).await;
        self.forget();
    }

    /// Runs `job`, and meanwhile `reads` that it will need later. The job reports their errors when it repeats them.
    pub async fn reading_ahead<T>(&self, reads: impl Future, job: impl Future<Output = T>) -> T {
        if !self.remembers() {
            return job.await;
        }
        select(pin!(reads.then(|_| pending())), pin!(job)).await.factor_first().0
    }

    pub(super) fn stop_remembering(&self) {
        if let Some(memory) = &self.memory {
            *locked(&memory.0) = None;
        }
    }

    pub(super) fn remembers(&self) -> bool {
        self.answers().is_some()
    }

    /// The remembered answer for `key`, or else that of `ask`. An error is not remembered.
    pub(crate) async fn recall<T: Clone + Send + 'static>(
        &self,
        key: String,
        ask: impl Future<Output = Result<T>>,
    ) -> Result<T> {
        let Some(answers) = self.answers() else { return ask.await };
        if let Some(known) = locked(&answers.by_call).get(&key).and_then(|known| known.downcast_ref::<T>()) {
            return Ok(known.clone());
        }
        let answer = ask.await?;
        locked(&answers.by_call).insert(key, Box::new(answer.clone()));
        Ok(answer)
    }

    /// Remembers an answer that another call has implied.
    pub(crate) fn note<T: Send + 'static>(&self, key: String, answer: T) {
        if let Some(answers) = self.answers() {
            locked(&answers.by_call).insert(key, Box::new(answer));
        }
    }

    fn answers(&self) -> Option<Arc<Answers>> {
        let mut memory = locked(&self.memory.as_ref()?.0);
        let answers = memory.as_mut()?;
        if !answers.since.elapsed().is_ok_and(|age| age < LIFETIME) {
            *answers = Answers::none();
        }
        Some(answers.clone())
    }
}
