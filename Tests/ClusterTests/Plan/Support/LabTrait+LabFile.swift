import TestSupport
import Testing

extension Trait where Self == LabTrait {
  /// A lab of three nodes whose usual file is edited before the start.
  static func lab(
    _ options: String..., edit: @escaping @Sendable (LabFile) -> LabFile
  ) -> LabTrait {
    LabTrait(options: options) { edit(LabFile(text: $0)).text }
  }
}
