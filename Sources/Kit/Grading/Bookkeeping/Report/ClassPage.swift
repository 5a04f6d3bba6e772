import GradePolicy
import Grading

/// One HTML page about a class, for its instructor. It loads nothing, and its only script is the search.
package enum ClassPage {
    /// The page has a section for each assignment, without the submissions that have left the class folder.
    package static func html(title: String, of grades: ClassGrades) -> String {
        let assignments = grades.all.map { ClassSummary(title: $0.name, records: $0.distinctRecords) }
        return html(
            title: title, assignments: assignments.filter { !$0.sheets.isEmpty },
            warnings: grades.folder.unreadable.map { "\($0), so this page leaves it out." })
    }

    static func html(title: String, assignments: [ClassSummary], warnings: [String] = []) -> String {
        let sections = assignments.enumerated().map { AssignmentSection(summary: $1, number: $0) }
        let links: [Markup] = sections.map { "<a href=\"#a\($0.number)\">\($0.title)</a> " }
        let notices: [Markup] = warnings.map { "<li>\($0.capped)</li>" }
        let page: Markup = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; \
            script-src 'sha256-\(scriptDigest)'">
            <title>\(title.capped)</title>
            <style>\(style)</style>
            <header><h1>\(title.capped)</h1><nav>\(links.count > 1 ? links : [])</nav>
            <input id="search" type="search" placeholder="Find a student" aria-label="Find a student" \
            autocomplete="off" hidden><output id="found" class="muted"></output>
            <p>For instructors only: this page shows every grade, and the details of hidden tests.</p></header>
            <ul class="flags">\(notices)</ul>
            \(sections.map(\.markup))
            <script>\(script)</script>
            </html>

            """
        return page.html
    }

    /// The SHA-256 of `script`, in Base64. A browser runs no other script on this page.
    private static let scriptDigest: Markup = "ESFP+syKfHXbZ49hm7p4IPjnSnighqpJTCZUN/C2oME="

    private static let script: Markup = #"""
        const search = document.getElementById("search");
        const plain = text => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
        search.hidden = false;
        search.oninput = () => {
          const words = plain(search.value).split(/[\s,]+/).filter(Boolean);
          const sheets = [...document.querySelectorAll(".student")];
          for (const sheet of sheets) sheet.hidden = !words.every(word => plain(sheet.dataset.name).includes(word));
          document.body.classList.toggle("searching", words.length > 0);
          const count = sheets.filter(sheet => !sheet.hidden).length;
          document.getElementById("found").value = words.length > 0 ? `${count} of ${sheets.length} sheets` : "";
        };
        """#

    private static let style: Markup = """
        :root { color-scheme: light dark; --text: #1c2430; --muted: #5a6575; --page: #f4f5f7; --card: #fff;
          --line: #dde1e7; --good: #3672b9; --bad: #c2412d; --flag: #fdf3dc; --edge: #d99a1b }
        @media (prefers-color-scheme: dark) { :root { --text: #e4e8ee; --muted: #9fa9b8; --page: #14181e;
          --card: #1d232b; --line: #343d49; --good: #74aaf0; --bad: #f08a76; --flag: #372e18 } }
        * { box-sizing: border-box }
        body { font: 14px/1.45 system-ui, sans-serif; color: var(--text); background: var(--page); margin: 0 auto;
          max-width: 1320px; padding: 16px 24px 48px; overflow-wrap: anywhere }
        header { display: flex; flex-wrap: wrap; gap: 4px 20px; align-items: baseline }
        header p, .head p, small, .muted, th { color: var(--muted) }
        header p { margin: 0 0 0 auto }
        input { font: inherit; padding: 3px 8px; width: 220px }
        .searching section > :not(.head, [id$="-sheets"]) { display: none }
        nav a { margin-right: 10px }
        h1 { font-size: 17px; margin: 0 } h2 { font-size: 24px; margin: 0 } h3 { font-size: 15px; margin: 0 0 8px }
        h3 small { font-size: 13px; font-weight: 400; margin-left: 6px }
        a { color: var(--good) } p { margin: 6px 0 }
        .head { display: flex; flex-wrap: wrap; gap: 0 16px; align-items: baseline; margin: 12px 0 6px }
        .flags { list-style: none; margin: 0; padding: 0 }
        .flags li { background: var(--flag); border-left: 4px solid var(--edge); padding: 6px 12px; margin: 4px 0 }
        .card { background: var(--card); border: 1px solid var(--line); border-radius: 8px; padding: 14px 16px;
          margin-top: 12px; min-width: 0 }
        .columns { display: grid; grid-template-columns: 2fr 3fr; gap: 0 12px }
        .figures { display: flex; flex-wrap: wrap; gap: 0 28px; color: var(--muted) }
        .figures b { display: block; font-size: 24px; line-height: 1.2; color: var(--text) }
        .histogram { display: grid; grid-template-columns: repeat(11, minmax(0, 1fr)); gap: 4px; margin-top: 12px;
          text-align: center; font-size: 12px; white-space: nowrap }
        .histogram div { display: flex; flex-direction: column; justify-content: end; height: 245px }
        .histogram i { background: var(--good); border-radius: 3px 3px 0 0 }
        .histogram small { border-top: 1px solid var(--line); font-size: 10px; padding-top: 2px }
        .bar { display: block; height: 10px; background: var(--line); border-radius: 2px }
        .bar i { display: block; height: 100%; background: var(--good); border-radius: 2px }
        .finding .bar i { background: var(--bad) }
        .tag { font-size: 12px; border: 1px solid var(--line); border-radius: 9px; padding: 0 7px; color: var(--muted);
          white-space: nowrap }
        .tag.alarm { color: var(--bad); border-color: var(--bad) }
        summary { cursor: pointer } .more > summary { color: var(--good); padding-top: 6px }
        .finding, .student, td { border-top: 1px solid var(--line) }
        .finding > summary, .student > summary { display: grid; gap: 12px; align-items: baseline; padding: 5px 0 }
        .finding > summary { grid-template-columns: 1fr 90px 84px }
        .finding:not([open]) > summary > :first-child { display: -webkit-box; -webkit-box-orient: vertical;
          -webkit-line-clamp: 2; overflow: hidden }
        .student > summary { grid-template-columns: 12px 3fr 80px 120px 4fr; padding: 3px 0 }
        .student > summary::before { content: "▸"; color: var(--muted) }
        .student[open] > summary::before { content: "▾" }
        .finding > summary:hover, .student > summary:hover { background: var(--page) }
        .number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap }
        .names a { margin-right: 10px }
        table { width: 100%; border-collapse: collapse; table-layout: fixed } th { text-align: left; font-weight: 400 }
        td, th { padding: 3px 5px; vertical-align: baseline } td small { font-size: 13px }
        th, td:last-child { white-space: nowrap; overflow: hidden; text-overflow: ellipsis }
        .flagged { background: var(--flag) }
        pre { white-space: pre-wrap; font-size: 12px; background: var(--page); padding: 10px; margin: 0 0 8px;
          scroll-margin-top: 48px }
        @media (max-width: 900px) { .columns, table, tbody { display: block } colgroup { display: none }
          tr { display: grid; grid-template-columns: 60px 1fr 56px 90px; align-items: center;
            border-top: 1px solid var(--line) }
          tr > :first-child, tr > :last-child { grid-column: 1 / -1 } td { border: 0 } th:last-child { display: none }
          .student > summary { grid-template-columns: 12px 3fr 70px 40px 3fr } }
        @media (max-width: 520px) { body { padding-inline: 8px } .figures { gap: 0 10px }
          .histogram small { writing-mode: vertical-rl; height: 36px; align-content: center; flex: none }
          .histogram div { height: 260px } .finding > summary { grid-template-columns: 1fr 30px 70px } }
        """
}
