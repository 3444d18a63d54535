//! The allocator of every program that links this crate. Each thread keeps its small free blocks for reuse.
//!
//! The interpreter's memory limit needs the interpreter's own allocator, which calls the system and updates one shared
//! counter for every block. A kept block skips both, and still counts as used.

#![allow(unsafe_code, reason = "an allocator hands out raw memory")]

use monty_alloc::LimitedAllocator;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;
use std::ptr::null_mut;

/// The sizes of small blocks are rounded up to a multiple of this.
const SIZE_STEP: usize = 16;
const ALIGNMENT: usize = 2 * size_of::<usize>();
const CLASS_COUNT: usize = 64;
/// A thread keeps this many bytes per size class, and so at most 16 MiB.
const CLASS_BYTES_MAX: usize = 256 * 1024;

#[global_allocator]
static ALLOCATOR: CachingAllocator = CachingAllocator;

thread_local! {
    static CACHE: BlockCache = const { BlockCache([const { FreeList::new() }; CLASS_COUNT]) };
}

/// Turns the interpreter's memory limit on. Memory that is in use already doesn't count.
pub fn limit_memory() {
    // The interpreter recognises its allocator by a block that is in use.
    let _block = std::hint::black_box(Box::new(0));
    monty_alloc::set_hard_limit(None).expect("this crate installs the allocator");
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
                unsafe { LimitedAllocator.dealloc(block, layout_of(class)) };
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

// SAFETY: all blocks come from `LimitedAllocator`. A small block always has the layout of its class, which covers the
// requested layout. Any other block has exactly the requested one.
unsafe impl GlobalAlloc for CachingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let class = class_of(layout);
        let kept = class.and_then(|class| CACHE.try_with(|cache| cache.take(class)).ok()?);
        kept.unwrap_or_else(|| unsafe { LimitedAllocator.alloc(class.map_or(layout, layout_of)) })
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        let class = class_of(layout);
        if !class.is_some_and(|class| CACHE.try_with(|cache| unsafe { cache.keep(class, block) }) == Ok(true))
        {
            unsafe { LimitedAllocator.dealloc(block, class.map_or(layout, layout_of)) };
        }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        unsafe { LimitedAllocator.alloc_zeroed(class_of(layout).map_or(layout, layout_of)) }
    }

    unsafe fn realloc(&self, block: *mut u8, old: Layout, size: usize) -> *mut u8 {
        let new = unsafe { Layout::from_size_align_unchecked(size, old.align()) };
        match (class_of(old), class_of(new)) {
            (None, None) => unsafe { LimitedAllocator.realloc(block, old, size) },
            (before, after) if before == after => block,
            // `LimitedAllocator` ends the process instead of returning null.
            _ => unsafe {
                let moved = self.alloc(new);
                moved.copy_from_nonoverlapping(block, old.size().min(size));
                self.dealloc(block, old);
                moved
            },
        }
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
    fn a_thread_keeps_free_blocks_up_to_the_limit() {
        drop(std::hint::black_box(vec![Box::new([1_u8; SIZE_STEP]); CLASS_BYTES_MAX]));
        assert_eq!(CACHE.with(|cache| cache.0[0].bytes.get()), CLASS_BYTES_MAX);
    }
}
