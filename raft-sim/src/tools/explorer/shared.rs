//! What threads share while they search. They never wait long for one another, so they look again and again before they go
//! to sleep: to be woken would take longer than what they wait for.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard, RwLock, RwLockReadGuard};

/// Looks before a thread lets others run: some ten microseconds.
const LOOKS: usize = 1_000;

/// Data that all threads read nearly all the time, and one changes now and then.
pub(super) struct Shared<'a, T> {
    data: Apart<RwLock<&'a mut T>>,
    /// Threads that wait to change it.
    wanted: Apart<AtomicUsize>,
}

/// Something that shares no line of the caches with anything else: two of them, because they are fetched in pairs. What one
/// thread changes all the time would slow down others that read what lies next to it.
#[repr(align(128))]
pub(super) struct Apart<T>(pub(super) T);

impl<'a, T> Shared<'a, T> {
    pub(super) const fn new(data: &'a mut T) -> Self {
        Self { data: Apart(RwLock::new(data)), wanted: Apart(AtomicUsize::new(0)) }
    }

    pub(super) fn read(&self) -> RwLockReadGuard<'_, &'a mut T> {
        wait_until(|| !self.is_wanted());
        look(|| self.data.0.try_read().ok()).unwrap_or_else(|| self.data.0.read().expect("a search does not panic"))
    }

    /// Whether a thread waits to change the data. Whoever reads for long looks from time to time, and makes way.
    pub(super) fn is_wanted(&self) -> bool {
        self.wanted.0.load(Relaxed) > 0
    }

    pub(super) fn change<R>(&self, change: impl FnOnce(&mut T) -> R) -> R {
        self.wanted.0.fetch_add(1, Relaxed);
        let data = look(|| self.data.0.try_write().ok());
        let mut data = data.unwrap_or_else(|| self.data.0.write().expect("a search does not panic"));
        self.wanted.0.fetch_sub(1, Relaxed);
        change(&mut data)
    }
}

/// Takes a lock that is never held for long.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    look(|| mutex.try_lock().ok()).unwrap_or_else(|| mutex.lock().expect("a search does not panic"))
}

/// Waits for something that another thread is about to do.
pub(super) fn wait_until(is_done: impl Fn() -> bool) {
    while look(|| is_done().then_some(())).is_none() {
        std::thread::yield_now();
    }
}

fn look<T>(mut attempt: impl FnMut() -> Option<T>) -> Option<T> {
    (0..LOOKS).find_map(|_| {
        let found = attempt();
        if found.is_none() {
            std::hint::spin_loop();
        }
        found
    })
}
