//! The allocator of every program that links this crate. It counts each thread's memory for the interpreter's limit.
//! Each thread also keeps its small free blocks for reuse, which is quicker than the system's allocator.

#![allow(unsafe_code, reason = "an allocator hands out raw memory")]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::ptr::null_mut;
use std::sync::OnceLock;

/// The sizes of small blocks are rounded up to a multiple of this.
const SIZE_STEP: usize = 16;
const ALIGNMENT: usize = 2 * size_of::<usize>();
const CLASS_COUNT: usize = 64;
/// A thread keeps this many bytes per size class, and so at most 16 MiB.
const CLASS_BYTES_MAX: usize = 256 * 1024;

#[global_allocator]
static ALLOCATOR: CachingAllocator = CachingAllocator;

static OUT_OF_MEMORY_HANDLER: OnceLock<fn() -> !> = OnceLock::new();

thread_local! {
    static BYTES: Cell<isize> = const { Cell::new(0) };
    static CACHE: BlockCache = const { BlockCache([const { FreeList::new() }; CLASS_COUNT]) };
}

/// Returns the bytes that this thread has allocated, less those that it has freed. It can free those of another thread.
pub fn thread_bytes() -> isize {
    BYTES.get()
}

/// Without a handler, Rust aborts if the system refuses memory. The handler must neither allocate nor panic. Only the
/// first call has an effect.
pub fn on_out_of_memory(handler: fn() -> !) {
    OUT_OF_MEMORY_HANDLER.get_or_init(|| handler);
}

fn checked(block: *mut u8) -> *mut u8 {
    if block.is_null()
        && let Some(handler) = OUT_OF_MEMORY_HANDLER.get()
    {
        handler();
    }
    block
}

fn count(allocated: usize, freed: usize) {
    BYTES.set(BYTES.get().wrapping_add_unsigned(allocated).wrapping_sub_unsigned(freed));
}

/// Each block holds the address of the next one.
struct FreeList {
    first: Cell<*mut u8>,
    bytes: Cell<usize>,
}

impl FreeList {
    const fn new() -> Self {
        Self { first: Cell::new(null_mut()), bytes: Cell::new(0) }
    }
}

struct BlockCache([FreeList; CLASS_COUNT]);

impl BlockCache {
    fn take(&self, class: usize) -> Option<*mut u8> {
        let FreeList { first, bytes } = &self.0[class];
        let block = Some(first.get()).filter(|block| !block.is_null())?;
        // SAFETY: `keep` has written an address there, and nothing else uses the block.
        first.set(unsafe { block.cast::<*mut u8>().read() });
        bytes.set(bytes.get() - layout_of(class).size());
        Some(block)
    }

    /// Returns whether there was room. The block must be unused, and have the layout of its class.
    unsafe fn keep(&self, class: usize, block: *mut u8) -> bool {
        let FreeList { first, bytes } = &self.0[class];
        let total = bytes.get() + layout_of(class).size();
        if total <= CLASS_BYTES_MAX {
            // SAFETY: every class has the size and the alignment for an address.
            unsafe { block.cast::<*mut u8>().write(first.replace(block)) };
            bytes.set(total);
        }
        total <= CLASS_BYTES_MAX
    }
}

impl Drop for BlockCache {
    fn drop(&mut self) {
        for class in 0..CLASS_COUNT {
            while let Some(block) = self.take(class) {
                // SAFETY: the block came from this allocator with this layout.
                unsafe { System.dealloc(block, layout_of(class)) };
            }
        }
    }
}

fn class_of(layout: Layout) -> Option<usize> {
    let class = layout.size().wrapping_sub(1) / SIZE_STEP;
    (class < CLASS_COUNT && layout.align() <= ALIGNMENT).then_some(class)
}

const fn layout_of(class: usize) -> Layout {
    // SAFETY: the alignment is a power of two, and the size is small.
    unsafe { Layout::from_size_align_unchecked((class + 1) * SIZE_STEP, ALIGNMENT) }
}

struct CachingAllocator;

// SAFETY: all blocks come from `System`. A small block always has the layout of its class, which covers the
// requested layout. Any other block has exactly the requested one.
unsafe impl GlobalAlloc for CachingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size(), 0);
        let class = class_of(layout);
        let kept = class.and_then(|class| CACHE.try_with(|cache| cache.take(class)).ok()?);
        kept.unwrap_or_else(|| checked(unsafe { System.alloc(class.map_or(layout, layout_of)) }))
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(0, layout.size());
        let class = class_of(layout);
        if !class.is_some_and(|class| CACHE.try_with(|cache| unsafe { cache.keep(class, block) }) == Ok(true))
        {
            unsafe { System.dealloc(block, class.map_or(layout, layout_of)) };
        }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        count(layout.size(), 0);
        checked(unsafe { System.alloc_zeroed(class_of(layout).map_or(layout, layout_of)) })
    }

    unsafe fn realloc(&self, block: *mut u8, old: Layout, size: usize) -> *mut u8 {
        let new = unsafe { Layout::from_size_align_unchecked(size, old.align()) };
        let class = class_of(old);
        if class == class_of(new) {
            count(size, old.size());
            return if class.is_some() {
                block
            } else {
                checked(unsafe { System.realloc(block, old, size) })
            };
        }
        let moved = unsafe { self.alloc(new) };
        if !moved.is_null() {
            unsafe { moved.copy_from_nonoverlapping(block, old.size().min(size)) };
            unsafe { self.dealloc(block, old) };
        }
        moved
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_keep_their_content_through_all_sizes_and_across_threads() {
        let mut lists = vec![Vec::new(); 8];
        for length in (0..1_200).chain((40..1_200).rev()) {
            for (mark, list) in (0_u8..).zip(&mut lists) {
                list.resize(length, mark);
                list.shrink_to_fit();
            }
            assert!((0_u8..).zip(&lists).all(|(mark, list)| *list == vec![mark; length]));
        }
        assert_eq!(
            std::thread::scope(|scope| scope.spawn(move || lists.swap_remove(3)).join().unwrap()),
            [3; 40]
        );
    }

    #[test]
    fn a_thread_counts_the_bytes_that_it_uses() {
        let before = thread_bytes();
        let mut list = vec![0_u8; 3];
        for length in [5, 100, 5_000, 9_000, 7, 0] {
            list.resize(length, 1);
            std::hint::black_box(&mut list).shrink_to_fit();
            assert_eq!(thread_bytes() - before, length.cast_signed());
        }
    }

    #[test]
    fn a_thread_keeps_free_blocks_up_to_the_limit() {
        drop(std::hint::black_box(vec![Box::new([1_u8; SIZE_STEP]); CLASS_BYTES_MAX]));
        assert_eq!(CACHE.with(|cache| cache.0[0].bytes.get()), CLASS_BYTES_MAX);
    }
}
