import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The warnings agree with what real network managers did; see Tests/Data/Boots/README.md.
struct RecordedBootTests {
  private struct Case {
    var fields: [Substring: String] = [:]
    var files: [String: String] = [:]

    init(_ name: String) throws {
      var path: String?
      for line in try Repository.lines("Tests/Data/Boots/\(name)") {
        if line.hasPrefix("--- ") {
          path = String(line.dropFirst(4))
        } else if let path {
          files[path, default: ""] += line + "\n"
        } else if let field = line.wholeMatch(of: /(\w+): (.*)/) {
          fields[field.1] = String(field.2)
        }
      }
    }
  }

  private static func names() throws -> [String] {
    try LocalFileSystem().names(in: FilePath(Repository.path("Tests/Data/Boots"))).map(\.string)
      .filter { $0.hasSuffix(".txt") }.sorted()
  }

  @Test(arguments: try names()) func thereIsAWarningIfAndOnlyIfTheAddressWasMissing(name: String)
    throws
  {
    var recorded = try Case(name)
    if recorded.fields["manager"] == "ifupdown2" {
      recorded.files["network/ifupdown2/ifupdown2.conf"] = ""
    }
    let addresses = ["10.10.0.1", "10.10.1.1"].map {
      AssignedAddress(text: $0, prefixLength: 24, interfaceIndex: 0, lifetime: .unlimited)
    }
    let snapshot = NetworkSnapshot(
      interfaces: try #require(try RecordedHost().snapshot()).interfaces, addresses: addresses,
      configured: try .reading(recorded.files, interfaces: ["lo", "net0", "net1"]),
      isOfProxmox: false, route: { _, _ in [] })
    let warning = snapshot.origin(of: addresses[1]).transience

    let isKnownLimit = recorded.fields["limit"] != nil
    let agrees = (warning != nil) == (recorded.fields["address"] == "missing")
    #expect(agrees != isKnownLimit, "\(warning ?? "no warning")")
    if let warning { #expect(warning.contains(try #require(recorded.fields["warning"]))) }
  }
}
