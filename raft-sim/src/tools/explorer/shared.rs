//! Locks for the search threads. Waits are short, so threads spin before they block: waking up would take longer than
//! the wait.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard, RwLock, RwLockReadGuard};

/// Number of spins before a thread yields: some tens of microseconds.
const SPINS: usize = 1_000;

/// Data that all threads read nearly all the time, and one changes now and then.
pub(super) struct Shared<'a, T> {
    data: CachePadded<RwLock<&'a mut T>>,
    /// Threads that wait to change it.
    wanted: CachePadded<AtomicUsize>,
}

/// Pads a value to two cache lines, because lines are prefetched in pairs. This prevents false sharing.
#[repr(align(128))]
pub(super) struct CachePadded<T>(pub(super) T);

impl<'a, T> Shared<'a, T> {
    pub(super) const fn new(data: &'a mut T) -> Self {
        Self { data: CachePadded(RwLock::new(data)), wanted: CachePadded(AtomicUsize::new(0)) }
    }

    pub(super) fn read(&self) -> RwLockReadGuard<'_, &'a mut T> {
        wait_until(|| !self.is_wanted());
        spin(|| self.data.0.try_read().ok()).unwrap_or_else(|| self.data.0.read().expect("a search does not panic"))
    }

    /// Whether a thread is waiting to write. A long-running reader polls this and releases its lock.
    pub(super) fn is_wanted(&self) -> bool {
        self.wanted.0.load(Relaxed) > 0
    }

    pub(super) fn change<R>(&self, change: impl FnOnce(&mut T) -> R) -> R {
        self.wanted.0.fetch_add(1, Relaxed);
        let data = spin(|| self.data.0.try_write().ok());
        let mut data = data.unwrap_or_else(|| self.data.0.write().expect("a search does not panic"));
        self.wanted.0.fetch_sub(1, Relaxed);
        change(&mut data)
    }
}

/// Takes a lock that is never held for long.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    spin(|| mutex.try_lock().ok()).unwrap_or_else(|| mutex.lock().expect("a search does not panic"))
}

/// Waits for something that another thread is about to do.
pub(super) fn wait_until(is_done: impl Fn() -> bool) {
    while spin(|| is_done().then_some(())).is_none() {
        std::thread::yield_now();
    }
}

fn spin<T>(mut attempt: impl FnMut() -> Option<T>) -> Option<T> {
    (0..SPINS).find_map(|_| {
        let found = attempt();
        if found.is_none() {
            std::hint::spin_loop();
        }
        found
    })
}
