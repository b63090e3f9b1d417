// The checked longjmp of glibc refuses to jump to another stack.
#undef _FORTIFY_SOURCE

#include "CFiber.h"

#include <setjmp.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

// The gap below the stack turns an overflow into a crash.
enum { gap_size = 64 << 10, stack_size = 1 << 20 };

// A context starts the fiber. Later switches are jumps, because they need no system call.
struct fiber {
  ucontext_t start;
  jmp_buf place;
  bool has_run;
  struct fiber *next_unused;
};

// The freed fibers with a stack, which cost less than new ones.
static _Thread_local struct fiber *unused;

static void *make_stack(void) {
  void *stack = mmap(NULL, stack_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (stack == MAP_FAILED || mprotect(stack, gap_size, PROT_NONE) != 0) abort();
  return stack;
}

Fiber fiber_make(void (*body)(void *), void *argument) {
  struct fiber *fiber = body ? unused : NULL;
  if (fiber) {
    unused = fiber->next_unused;
  } else {
    fiber = calloc(1, sizeof *fiber);
    if (!fiber || getcontext(&fiber->start) != 0) abort();
    fiber->start.uc_stack = (stack_t){.ss_sp = body ? make_stack() : NULL, .ss_size = stack_size};
  }
  fiber->has_run = false;
  // glibc passes whole pointers, although POSIX promises only int.
  if (body) makecontext(&fiber->start, (void (*)(void))body, 1, argument);
  return (Fiber){(uintptr_t)fiber};
}

void fiber_switch(Fiber current, Fiber next) {
  struct fiber *from = (struct fiber *)current.address, *to = (struct fiber *)next.address;
  from->has_run = true;
  if (_setjmp(from->place) != 0) return;
  if (to->has_run) _longjmp(to->place, 1);
  setcontext(&to->start);
  abort();
}

void fiber_free(Fiber handle) {
  struct fiber *fiber = (struct fiber *)handle.address;
  if (fiber->start.uc_stack.ss_sp) {
    fiber->next_unused = unused;
    unused = fiber;
  } else {
    free(fiber);
  }
}

// The hooks of Swift's runtime; a runtime without them is only slower.
extern void *_swift_willThrow __attribute__((weak));
extern void *_swift_willThrowTypedImpl __attribute__((weak));

void fiber_stop_backtraces(void) {
  if (&_swift_willThrow) __atomic_store_n(&_swift_willThrow, NULL, __ATOMIC_RELAXED);
  if (&_swift_willThrowTypedImpl) __atomic_store_n(&_swift_willThrowTypedImpl, NULL, __ATOMIC_RELAXED);
}
