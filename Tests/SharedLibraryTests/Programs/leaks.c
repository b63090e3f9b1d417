// Fails if calls leave memory in use: leaks CALLS

#include <malloc.h>

#include "check.h"

static size_t in_use(void) {
  struct mallinfo2 info = mallinfo2();
  return info.uordblks + info.hblkhd;
}

int main(int argc, char **argv) {
  CHECK(argc == 2);
  // The first calls make tables that stay.
  for (int round = 0; round < 5; round++) call_everything();
  size_t before = in_use();
  long calls = 0;
  while (calls < atol(argv[1])) calls += call_everything().calls;
  long growth = (long)in_use() - (long)before;
  printf("%ld calls; the memory in use grew by %ld bytes\n", calls, growth);
  CHECK(growth <= 0);
}
