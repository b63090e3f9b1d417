import TestSupport
import Testing

/// Compares the plan of each change with what real daemons do.
///
/// Every kind of change is put in place by hand in a lab whose nodes share the file, and loaded
/// with corosync-cfgtool. Only the daemon shows the result: its map and statistics, its log,
/// votequorum, and its sockets.
///
/// These tests check the effects that ``ChangeKind`` expects, and no change of the program alters
/// them. So a run tries a sample, while ``PlannedEffectTests`` checks the plan of every kind.
@Suite(.serialized, .needsLab)
struct PlanLabTests {}
