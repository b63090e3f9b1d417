// Stacks between which one thread can switch. Swift can't call setjmp(3) itself.
#pragma once
#include <stdint.h>

/// A function with its own stack, or the stack of the thread.
typedef struct { uintptr_t address; } Fiber;

/// Makes a fiber that calls `body` when it gets the thread; `body` must end with a switch.
///
/// Without a body, the fiber stands for the stack of the caller. Aborts if there is no memory.
Fiber fiber_make(void (*_Nullable body)(void *_Nullable), void *_Nullable argument);

/// Lets `next` run, and returns when some fiber switches to `current`.
void fiber_switch(Fiber current, Fiber next);

/// Frees a fiber that will not run again.
void fiber_free(Fiber fiber);

/// Stops the backtrace that Swift Testing takes of each thrown error, in the whole process.
///
/// Fibers throw errors by the million, and the backtraces would take a third of their time.
void fiber_stop_backtraces(void);
