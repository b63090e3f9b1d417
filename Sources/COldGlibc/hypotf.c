// Swift's Glibc module refers to hypotf. The linker would bind that to a version of glibc 2.35, and
// the program would not start on RHEL 9, which has 2.34.

#include <math.h>

// The square of a float can't overflow a double.
__attribute__((visibility("hidden"))) float hypotf(float x, float y) {
  if (isinf(x) || isinf(y)) return INFINITY;
  return (float)sqrt((double)x * x + (double)y * y);
}
