import TestSupport
import Testing

/// Tests that interrupt the program in real clusters, or let its calls fail there.
///
/// They run one after the other. The daemons of several clusters would take the processor from the
/// tests that run at the same time, because they have a higher priority than any other program.
@Suite(
  .serialized, .ownThread,
  .enabled(if: Availability.canRunLab, "\(Availability.needsLab)"))
struct FaultyClusterTests {}
