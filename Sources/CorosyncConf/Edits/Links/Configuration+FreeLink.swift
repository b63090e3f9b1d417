extension Configuration {
  /// Returns the lowest link number that no node uses; throws if all are in use.
  package func freeLink() throws(EditError) -> LinkNumber {
    let used = links
    guard let free = LinkNumber.all.first(where: { !used.contains($0) }) else {
      throw .refused("all links, 0 to 7, are in use", instead: "remove a link first")
    }
    return free
  }
}
