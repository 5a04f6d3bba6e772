import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import CourseCommands

final class FormTests: XCTestCase {
    private let catalogue = TestCatalogue(kit: "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/"))
    private let rust = "[form Rust]\nfiles = Cargo.toml, *.rs\nbuild = a ; b # c\nrun = ./raft --level=1\n"

    private func read(_ text: String) throws -> Course {
        try CourseReader.read(Data("format = 3\n\(text)".utf8), named: "course.ini", against: catalogue)
    }

    func testFormsSurviveARelease() throws {
        XCTAssertEqual(try read("").forms, [.swift])
        let course = try read("labs = Lab2, Lab3A\nforms = Python, MIT-Go and rust  # no Swift\n" + rust)
        var own = Form.Custom(name: "rust")
        (own.files, own.build, own.run) = (["Cargo.toml", "*.rs"], "a ; b # c", "./raft --level=1")
        XCTAssertEqual(course.forms, [.python, .mitGo(), .custom(own)])
        let text = course.text(for: .student).replacing("format = 3\n", with: "")
        XCTAssertEqual(try read(text).forms, course.forms)
    }

    func testAYearOfMITSurvivesARelease() throws {
        let course = try read("forms = swift, mit-go-2022")
        XCTAssertEqual(course.forms, [.swift, .mitGo(year: 2022)])
        XCTAssertEqual(try read(course.text(for: .student).replacing("format = 3\n", with: "")).forms, course.forms)
        XCTAssertEqual(course.forms.variablesOfMITEdition, ["QUORUM_MIT_EDITION": "2022"])
        XCTAssertEqual(try read("forms = swift, mit-go").forms.variablesOfMITEdition, [:])
    }

    func testMistakesNameTheirLine() {
        let mistakes = [
            "forms = swift, java": "2: 'java' is not a form",
            "forms = swift, mit-go-2020": "2: 'mit-go-2020' is not a form. Write mit-go, or add a year from 2021",
            "forms = swift, mit-go, mit-go-2021": "2: a course follows one of MIT's testers",
            "forms = python": "2: a program can solve only Lab2, Lab3 and MIT3",
            "labs = Lab2, Lab4\nforms = python": "3: a program can solve only",
            rust: "2: the setting 'forms' lacks 'rust'",
            "forms = swift, c\n[form c]\nrun = ./a": "3: [form c] needs the setting 'files'",
            "forms = swift, c\n[form c]\nfiles = a.c": "3: [form c] needs the setting 'run'",
            "forms = swift, c\n[form c]\nrun = ./a 2>log": "4: 'run' must be one program",
            "forms = swift, c\n[form c]\nfiles = *.c": "4: 'files' needs names",
            "forms = swift, c\n[form c]\ntools = gcc": "4: 'tools' needs absolute paths",
            "forms = swift, c\n[form c]\nbiuld = make": "4: 'biuld' is not a setting of a form",
            "forms = swift, c\n[form c]\nrun = A=1 ./a": "4: 'run' must begin with a program",
            "[form go]": "2: there is a form 'go' already",
        ]
        for (text, expected) in mistakes {
            XCTAssertThrowsError(try read(text)) { XCTAssert("\($0)".contains("course.ini:" + expected), "\($0)") }
        }
    }
}
