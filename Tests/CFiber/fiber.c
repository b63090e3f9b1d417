#include "CFiber.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

// The gap below the stack turns an overflow into a crash.
enum { gap_size = 64 << 10, stack_size = 1 << 20 };

Fiber fiber_make(void (*body)(void *), void *argument) {
  ucontext_t *context = calloc(1, sizeof *context);
  if (!context || getcontext(context) != 0) abort();
  context->uc_stack.ss_sp = NULL;
  if (body) {
    void *stack = mmap(NULL, stack_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (stack == MAP_FAILED || mprotect(stack, gap_size, PROT_NONE) != 0) abort();
    context->uc_stack = (stack_t){.ss_sp = stack, .ss_size = stack_size};
    // glibc passes whole pointers, although POSIX promises only int.
    makecontext(context, (void (*)(void))body, 1, argument);
  }
  return (Fiber){(uintptr_t)context};
}

void fiber_switch(Fiber current, Fiber next) {
  if (swapcontext((ucontext_t *)current.address, (ucontext_t *)next.address) != 0) abort();
}

void fiber_free(Fiber fiber) {
  ucontext_t *context = (ucontext_t *)fiber.address;
  if (context->uc_stack.ss_sp) munmap(context->uc_stack.ss_sp, stack_size);
  free(context);
}

// The hooks of Swift's runtime; a runtime without them is only slower.
extern void *_swift_willThrow __attribute__((weak));
extern void *_swift_willThrowTypedImpl __attribute__((weak));

void fiber_stop_backtraces(void) {
  if (&_swift_willThrow) __atomic_store_n(&_swift_willThrow, NULL, __ATOMIC_RELAXED);
  if (&_swift_willThrowTypedImpl) __atomic_store_n(&_swift_willThrowTypedImpl, NULL, __ATOMIC_RELAXED);
}
