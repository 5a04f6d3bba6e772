import RunRecord

extension GraderMessage {
    func send() {
        guard let path = LabEnvironment.current.messages else { return }
        do { try ResultsFile.append(json: self, to: path) } catch {
            TestProcess.noteOnce("\(path) cannot be written, so labs gets no report: \(error)")
        }
    }
}
