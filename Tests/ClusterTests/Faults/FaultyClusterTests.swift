import TestSupport
import Testing

/// Tests that interrupt the program in real clusters, or let its calls fail there.
@Suite(
  .serialized,
  .enabled(if: Availability.canRunLab, "\(Availability.needsLab)"))
struct FaultyClusterTests {}
