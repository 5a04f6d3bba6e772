// The labs of the 6.5840 track import this module. It adds their Contract folders to LabKit, so that students of the
// other labs do not compile them.
@_exported import LabKit
