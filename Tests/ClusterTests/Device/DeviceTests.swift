import TestSupport
import Testing

/// Tests of the quorum device in real clusters.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.deviceObstacle == nil, Comment(rawValue: LabCluster.deviceObstacle ?? "")))
struct DeviceTests {}
