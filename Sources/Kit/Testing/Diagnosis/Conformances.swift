// The harness finds this module through these conformances.

@_exported import HarnessCore

extension RunHistory: ServiceHistory {}

extension ServiceDiagnosis: ServiceReport {}

extension World: Diagnosable {
    package static var reportType: any ServiceReport.Type { ServiceDiagnosis.self }
}
