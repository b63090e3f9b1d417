import CorosyncConf

/// The check that DNS answers the lookups that corosync makes, and fast enough for a reload.
struct NameServerCheck {
  let file: Configuration
  let survey: Survey

  private var members: [MemberLookups] { survey.possibleNodes.compactMap(\.memberLookups) }

  var findings: [DoctorReport.Finding] {
    let members = members
    let hosts = HostsFileAdvice(for: survey.locations(in: file), among: members)
    let unanswered = members.filter { file.hostNames.contains(where: $0.lookups.isUnanswered) }
    let outages = unanswered.map(\.lookups.nameServers).uniqued().map { servers in
      outage(on: unanswered.filter { $0.lookups.nameServers == servers }, hosts)
    }
    let delays: [DoctorReport.Finding] = members.compactMap { member in
      guard !unanswered.contains(where: { $0.place.name == member.place.name }),
        let objection = ReloadPause(of: member, loading: [file], over: file)?.objection(hosts)
      else { return nil }
      let cause = Cause(kind: .nameServerSlow, message: objection.message, advice: objection.advice)
      return DoctorReport.Finding(node: member.place.name, cause: cause)
    }
    return outages + delays
  }

  /// Returns one finding for the machines that have the same name servers.
  private func outage(on members: [MemberLookups], _ hosts: HostsFileAdvice) -> DoctorReport.Finding
  {
    let servers = members[0].lookups.nameServers.map { escaped($0) }
    let silence =
      switch servers.count {
      case 0: "no name server is configured"
      case 1: "the name server \(servers[0]) does not answer"
      default: "the name servers \(list(servers)) do not answer"
      }
    let labels = members.map(\.place.name)
    let names = list(labels.map { escaped($0) })
    let unanswered = file.hostNames.filter { name in
      members.contains { $0.lookups.isUnanswered(name) }
    }
    let addition = hosts.command(toAdd: unanswered, of: file)
    let cause = Cause(
      kind: .nameServerDown,
      message: "\(silence), so corosync can neither start nor reload on \(names)",
      advice: "repair DNS, or run on \(names): \(here: addition)")
    return DoctorReport.Finding(node: nil, cause: cause, concerned: Set(labels))
  }
}

extension SurveyedMachine {
  /// Its lookups of the cluster's host names; nil if the program there can't look up names.
  var memberLookups: MemberLookups? {
    facts.lookups.map { MemberLookups(node: state.nodeID, place: place, lookups: $0) }
  }
}
