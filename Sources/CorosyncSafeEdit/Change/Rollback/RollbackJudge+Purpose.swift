import CorosyncConf

extension RollbackJudge {
  /// True unless nodes are missing, and nothing suggests that the change has to do with that.
  ///
  /// A rollback without a purpose could only take away what a missing node needs for its return.
  func hasPurpose(in state: ClusterState) -> Bool {
    let missing = missingNodes(in: state)
    guard !missing.isEmpty, let first = contents.first, let last = contents.last else {
      return true
    }
    // The probes take time, so they come last.
    return restoresOnlySettings(with: last) || restoresQuorum(with: first, in: state)
      || mayReach(missing, with: first, reopening: live.links(setUpDifferentlyIn: last), in: state)
  }

  /// True if a content keeps all links, and differs in more than nodes, votes and version.
  ///
  /// A series is judged by its last content here, since the others have temporary links.
  private func restoresOnlySettings(with content: Configuration) -> Bool {
    let keepsLinks =
      live.links.allSatisfy(content.links.contains) && live.links(movedIn: content).isEmpty
      && live.links(setUpDifferentlyIn: content).isEmpty
    return keepsLinks && content.otherSettings != live.otherSettings
  }

  private func restoresQuorum(with content: Configuration, in state: ClusterState) -> Bool {
    state.quorum?.isQuorate == false && verdict(afterLoading: content, in: state)?.isQuorate == true
  }

  /// True if a path to one of the nodes is unused now, and not known to be dead.
  ///
  /// Those are the other addresses of a content, and the `links` that get another port or transport.
  private func mayReach(
    _ nodes: Set<NodeID>, with content: Configuration, reopening links: [LinkNumber],
    in state: ClusterState
  ) -> Bool {
    let machine = localNode.setup.machine
    let forecast = LinkForecast(live: live, state: state, resolver: machine?.impatientResolver)
    let paths =
      forecast.unusedEnds(of: content, to: nodes) + forecast.ends(on: links, in: live, to: nodes)
    guard let machine, !paths.isEmpty else { return !paths.isEmpty }
    return machine.hasLivePath(among: paths.filter { machine.mayHave(address: $0.local) })
  }
}

extension Configuration {
  /// Returns the links that have another port or transport in another configuration.
  fileprivate func links(setUpDifferentlyIn other: Configuration) -> [LinkNumber] {
    links.filter(other.links.contains).filter { link in
      port(of: link) != other.port(of: link)
        || interfaces[link]?.transport?.value != other.interfaces[link]?.transport?.value
    }
  }

  /// The values outside of `nodelist` and `quorum`, without `config_version`.
  fileprivate var otherSettings: [CmapKey: CmapValue] {
    let others = projection.entries.filter { entry in
      let key = entry.key.description
      return !key.hasPrefix("nodelist.") && !key.hasPrefix("quorum.")
        && key != "totem.config_version"
    }
    return Dictionary(others.map { ($0.key, $0.value) }) { _, last in last }
  }
}
