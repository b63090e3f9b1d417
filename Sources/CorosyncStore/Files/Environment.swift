import Glibc

/// Returns the value of an environment variable; nil if it is not set.
package func variable(_ name: String) -> String? { getenv(name).map { String(cString: $0) } }

/// Returns the host name of this machine; empty if it can't be read.
package func hostName() -> String {
  var name = utsname()
  guard uname(&name) == 0 else { return "" }
  return withUnsafeBytes(of: name.nodename) {
    String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self)
  }
}
