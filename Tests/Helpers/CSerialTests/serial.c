// Makes plain "swift test" run one test at a time, as Tests/Runner does in each of its processes.
//
// Many tests make blocking calls, which wait for a task in Swift's thread pool. If tests occupy all
// threads of that pool, none of them ever ends. Swift Testing has no trait for a whole package, and
// reads this variable before it runs any of our Swift code.
#include <stdlib.h>

__attribute__((constructor)) static void run_tests_serially(void) {
  setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", "1", 0);
}
