// swift-tools-version: 6.3

import PackageDescription

let package = Package(
  name: "corosync-edit",
  products: [
    .library(
      name: "CorosyncConf",
      targets: ["CorosyncConf", "CorosyncReport", "CorosyncStore"]),
    .library(
      name: "CorosyncSafeEdit",
      targets: ["CorosyncConf", "CorosyncRuntime", "CorosyncSafeEdit", "CorosyncStore"]),
    // Not for Swift programs: Packaging/link-library makes libcorosync-conf.so of it.
    .library(name: "corosync-conf", type: .static, targets: ["CorosyncConfExports"]),
    .executable(name: "corosync-edit", targets: ["corosync-edit"]),
  ],
  traits: [
    .trait(
      name: "Runtime",
      description: "Talk to a running corosync through libcmap, libcfg and libvotequorum."),
    .default(enabledTraits: ["Runtime"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-system", from: "1.8.1"),
    .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
  ],
  targets: [
    // MARK: The file

    .target(name: "CorosyncConf"),
    .testTarget(
      name: "CorosyncConfTests",
      dependencies: ["ConfTestSupport", "CorosyncConf", "TestSupport"],
      exclude: ["Rules/Golden"]),

    // MARK: What people are told of it

    .target(
      name: "CorosyncReport",
      dependencies: [
        "CorosyncConf", "CorosyncStore", .product(name: "SystemPackage", package: "swift-system"),
      ]),
    .testTarget(
      name: "CorosyncReportTests",
      dependencies: [
        "ConfTestSupport", "CorosyncConf", "CorosyncReport", "CorosyncStore", "LintTestSupport",
        "TestSupport", .product(name: "SystemPackage", package: "swift-system"),
      ],
      exclude: ["Drawing/Golden", "Lint/Golden"]),

    // MARK: The file, from C and Python

    .systemLibrary(name: "CCorosyncConf"),
    .target(
      name: "CorosyncConfExports",
      dependencies: [
        "CCorosyncConf", "COldGlibc", "CorosyncConf", "CorosyncReport", "CorosyncRuntime",
        "CorosyncStore", .product(name: "SystemPackage", package: "swift-system"),
      ]),
    .testTarget(
      name: "SharedLibraryTests", dependencies: ["TestSupport", "corosync-edit"],
      exclude: ["Programs"]),

    // MARK: Files and the running cluster

    // Calls of the C library that Swift's Glibc module leaves out.
    .systemLibrary(name: "CXattr"),

    .target(
      name: "CorosyncStore",
      dependencies: [
        "CXattr", "CorosyncConf", .product(name: "Subprocess", package: "swift-subprocess"),
        .product(name: "SystemPackage", package: "swift-system"),
      ]),
    .testTarget(
      name: "CorosyncStoreTests",
      dependencies: [
        "CSerialTests", "CorosyncStore", "MemoryFiles", "TestSupport",
        .product(name: "SystemPackage", package: "swift-system"),
      ]),

    // Loads corosync's libraries when they are first needed.
    .target(name: "CCorosync"),

    .target(
      name: "CorosyncRuntime",
      dependencies: [
        "CorosyncConf", "CorosyncStore", .product(name: "SystemPackage", package: "swift-system"),
        .target(name: "CCorosync", condition: .when(traits: ["Runtime"])),
      ]),
    .testTarget(
      name: "CorosyncRuntimeTests",
      dependencies: [
        "CorosyncConf", "CorosyncRuntime", "CorosyncStore", "TestSupport", "runtime-probe",
        .target(name: "CCorosync", condition: .when(traits: ["Runtime"])),
      ]),
    .executableTarget(
      name: "runtime-probe",
      dependencies: ["CorosyncConf", "CorosyncRuntime"],
      path: "Tests/Helpers/RuntimeProbe"),

    .target(
      name: "CorosyncSafeEdit",
      dependencies: [
        "CorosyncConf", "CorosyncReport", "CorosyncRuntime", "CorosyncStore",
        .product(name: "Subprocess", package: "swift-subprocess"),
        .product(name: "SystemPackage", package: "swift-system"),
      ]),
    .testTarget(
      name: "CorosyncSafeEditTests",
      dependencies: [
        "CorosyncConf", "CorosyncReport", "CorosyncRuntime", "CorosyncSafeEdit", "CorosyncStore",
        "TestSupport", .product(name: "SystemPackage", package: "swift-system"),
      ]),

    // Whole clusters in one process, by the thousand.
    .testTarget(
      name: "SimulationTests",
      dependencies: [
        "CFiber", "CorosyncConf", "CorosyncReport", "CorosyncRuntime", "CorosyncSafeEdit",
        "CorosyncStore", "MemoryFiles", "TestSupport", "corosync-edit",
        .product(name: "SystemPackage", package: "swift-system"),
      ],
      exclude: ["README.md", "Jobs/Unfenced"]),
    .target(name: "CFiber", path: "Tests/Helpers/CFiber"),

    // MARK: The command

    .target(
      name: "CCommit",
      cSettings: [
        .define("COMMIT", to: "\"\(Context.environment["COROSYNC_EDIT_COMMIT"] ?? "")\"")
      ]),
    // Lets the program and the shared library start with glibc 2.34.
    .target(name: "COldGlibc"),
    .executableTarget(
      name: "corosync-edit",
      dependencies: [
        "CCommit", "COldGlibc", "CorosyncConf", "CorosyncReport", "CorosyncSafeEdit",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Subprocess", package: "swift-subprocess"),
        .product(name: "SystemPackage", package: "swift-system"),
      ]),

    .testTarget(
      name: "CommandTests",
      dependencies: [
        "ConfTestSupport", "CorosyncConf", "CorosyncReport", "CorosyncSafeEdit", "TestSupport",
        "corosync-edit",
      ]),
    .testTarget(
      name: "LintCommandTests",
      dependencies: [
        "CorosyncConf", "CorosyncReport", "LintTestSupport", "TestSupport", "corosync-edit",
      ],
      exclude: ["Golden", "Schemas", "check"]),
    .testTarget(
      name: "DocumentationTests",
      dependencies: [
        "CorosyncConf", "CorosyncReport", "CorosyncRuntime",
        "CorosyncSafeEdit", "CorosyncStore", "DocumentedNames", "TestSupport", "check-file",
        "corosync-edit", "list-nodes", "move-link", "read-token", "set-token", "set-value",
        .product(name: "SystemPackage", package: "swift-system"),
      ]),
    // Compiles only while the names that the guides show are public.
    .target(
      name: "DocumentedNames",
      dependencies: [
        "CorosyncConf", "CorosyncReport", "CorosyncRuntime", "CorosyncSafeEdit", "CorosyncStore",
      ],
      path: "Tests/Helpers/DocumentedNames", packageAccess: false),

    // MARK: Examples

    .executableTarget(
      name: "check-file",
      dependencies: [
        "CorosyncConf", .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/check-file"),
    .executableTarget(
      name: "list-nodes",
      dependencies: [
        "CorosyncConf", .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/list-nodes"),
    .executableTarget(
      name: "move-link",
      dependencies: [
        "CorosyncConf", .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/move-link"),
    .executableTarget(
      name: "move-live-link",
      dependencies: [
        "CorosyncConf", "CorosyncSafeEdit",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/move-live-link"),
    .executableTarget(
      name: "read-token",
      dependencies: [
        "CorosyncConf", .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/read-token"),
    .executableTarget(
      name: "set-token",
      dependencies: [
        "CorosyncConf", "CorosyncSafeEdit",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      path: "Examples/set-token"),
    .executableTarget(
      name: "set-value",
      dependencies: [
        "CorosyncConf", .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "SystemPackage", package: "swift-system"),
      ],
      path: "Examples/set-value"),

    // MARK: Real clusters

    .testTarget(
      name: "ClusterTests",
      dependencies: [
        "CorosyncConf", "TestSupport", "async-call", "async-callers", "corosync-edit",
        "cpg-witness", "move-live-link", "set-token", "unchecked-edit",
      ]),
    .systemLibrary(name: "CCpg", path: "Tests/Helpers/CCpg"),
    .executableTarget(
      name: "cpg-witness",
      dependencies: [.target(name: "CCpg", condition: .when(traits: ["Runtime"]))],
      path: "Tests/Helpers/CpgWitness"),
    // A program that goes into a reload unchecked.
    .executableTarget(
      name: "unchecked-edit",
      dependencies: [
        "CorosyncConf", "CorosyncSafeEdit", "CorosyncStore",
        .product(name: "SystemPackage", package: "swift-system"),
      ],
      path: "Tests/Helpers/UncheckedEdit"),
    // A program that calls the library from many tasks.
    .executableTarget(
      name: "async-callers", dependencies: ["CorosyncConf", "CorosyncSafeEdit"],
      path: "Tests/Helpers/AsyncCallers"),
    // A program that makes one asynchronous call.
    .executableTarget(
      name: "async-call", dependencies: ["CorosyncConf", "CorosyncSafeEdit", "CorosyncStore"],
      path: "Tests/Helpers/AsyncCall"),

    // MARK: For the tests

    .target(name: "TestSupport", path: "Tests/Support/TestSupport"),
    .target(
      name: "ConfTestSupport", dependencies: ["CorosyncConf", "TestSupport"],
      path: "Tests/Support/ConfTestSupport"),
    .target(
      name: "LintTestSupport", dependencies: ["CorosyncConf", "CorosyncReport", "TestSupport"],
      path: "Tests/Support/LintTestSupport"),

    // SwiftPM links all test targets into one program, so one of them brings this along for all.
    .target(name: "CSerialTests", path: "Tests/Helpers/CSerialTests"),

    // A disk in memory that can fail, and lose its power.
    .target(
      name: "MemoryFiles",
      dependencies: ["CorosyncStore", .product(name: "SystemPackage", package: "swift-system")],
      path: "Tests/Support/MemoryFiles"),

    // What reading costs; Tests/Benchmarks/reader counts the instructions.
    .executableTarget(
      name: "reader-benchmark", dependencies: ["CorosyncConf"],
      path: "Tests/Benchmarks/ReaderBenchmark"),
  ],
  swiftLanguageModes: [.v6]
)

for target in package.targets where target.type != .system {
  target.swiftSettings =
    (target.swiftSettings ?? []) + [
      .enableUpcomingFeature("ExistentialAny"),
      .enableUpcomingFeature("InternalImportsByDefault"),
      .enableUpcomingFeature("MemberImportVisibility"),
    ]
}

// MARK: Switches for Tests/Scripts/build-tests

// Not for every build, because a later Swift can have new warnings.
if Context.environment["COROSYNC_EDIT_WARNINGS_AS_ERRORS"] != nil {
  for target in package.targets where target.type != .system {
    target.swiftSettings?.append(.treatAllWarnings(as: .error))
  }
}

/// Compiles a target of a release build without the optimizer.
let unoptimized = SwiftSetting.unsafeFlags(
  [
    "-Onone",
    // The compiler's checks of its own output only cost time here.
    "-Xfrontend", "-disable-llvm-verify", "-Xfrontend", "-sil-verify-none",
  ],
  .when(configuration: .release))

/// Compiles a target file by file, which makes the first build slower and the later ones fast.
let incremental = SwiftSetting.unsafeFlags(
  ["-no-whole-module-optimization", "-num-threads", "0", "-incremental", "-enable-batch-mode"],
  .when(configuration: .release))

/// Spares a test target a second expansion of its macros, and an index of the standard library.
let leanTestModule: [SwiftSetting] = [
  // No module file is written then, and a debug build needs one for its debugging information.
  .unsafeFlags(["-no-emit-module-separately"], .when(configuration: .release)),
  .unsafeFlags(["-index-ignore-system-modules"]),
]

let skipsOptimizer = Context.environment["COROSYNC_EDIT_UNOPTIMIZED"] != nil
let isBuiltOnce = Context.environment["COROSYNC_EDIT_BUILT_ONCE"] != nil
for target in package.targets where target.type != .system {
  // The tests spend over half of their time in this module, which repays one optimized build.
  if isBuiltOnce, target.name == "CorosyncConf" { continue }
  // Optimizing a test takes longer than running it, except for the simulation.
  let isPlainTest = target.isTest && target.name != "SimulationTests"
  if skipsOptimizer || isPlainTest {
    target.swiftSettings? += isBuiltOnce ? [unoptimized] : [unoptimized, incremental]
  }
  if isPlainTest { target.swiftSettings? += leanTestModule }
}

// SwiftPM links all test targets into one program, so "swift test --filter" builds them all.
if let wanted = Context.environment["COROSYNC_EDIT_TEST_TARGETS"]?.split(separator: " ") {
  package.targets.removeAll { $0.isTest && !wanted.contains(Substring($0.name)) }
}
