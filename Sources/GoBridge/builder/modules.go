package builder

import (
	"fmt"
	"go/build"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

// A module that go.mod replaces with a folder is the student's own code, and is simulated. A vendored one is like one
// that has been downloaded: it is compiled as it is.

// folderReplacement matches a replaced module and its folder, on a line of their own or within a block.
var folderReplacement *regexp.Regexp = regexp.MustCompile(
	`(?m)^\s*(?:replace\s+)?"?([^\s"/][^\s"]*)"?(?:[ \t]+v\S+)?[ \t]+=>[ \t]+("[./][^"]*"|[./]\S*)`)

func (m module) folderOf(replacement string) string {
	if replacement = strings.Trim(replacement, `"`); filepath.IsAbs(replacement) {
		return replacement
	}
	return filepath.Join(m.root, replacement)
}

// replaced returns the folder in which go.mod puts a package, or "" if it does not replace the package's module.
func (m module) replaced(path string) (folder string) {
	longest := ""
	for _, match := range folderReplacement.FindAllStringSubmatch(m.text, -1) {
		if name := match[1]; strings.HasPrefix(path+"/", name+"/") && len(name) > len(longest) {
			longest, folder = name, filepath.Join(m.folderOf(match[2]), path[len(name):])
		}
	}
	return folder
}

func (m module) vendorFolder(path string) string { return filepath.Join(m.root, "vendor", path) }

// loadVendored copies a package and those that it imports, as far as the folder vendor has them.
func (s *solution) loadVendored(path string, visited map[string]bool) {
	host, _, _ := strings.Cut(path, "/")
	folder := s.module.vendorFolder(path)
	if visited[path] || isStandard(path) || !hasSources(folder) {
		return
	}
	visited[path] = true
	// One module for each host needs no vendor/modules.txt, which a submission may lack.
	s.vendored["vendored/"+host+"/go.mod"] = fmt.Sprintf("module %s\ngo 1.%d\n", host, s.module.language())
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if text, err := os.ReadFile(filepath.Join(folder, entry.Name())); err == nil && entry.Name() != "go.mod" {
			s.vendored["vendored/"+path+"/"+entry.Name()] = string(text)
		}
	}
	// The go command reports a package's mistakes later.
	p, _ := build.ImportDir(folder, 0)
	for _, imported := range p.Imports {
		s.loadVendored(imported, visited)
	}
}

// language returns the version for the go line of the tests' copy.
func (m module) language() int {
	version := m.version
	if version < 21 {
		version = 21
	}
	if version > release() {
		version = release()
	}
	return version
}

// moduleFiles keeps the solution's requirements only if it uses them, because MIT's own may not be downloaded.
func (s *solution) moduleFiles() map[string]string {
	files := map[string]string{"go.mod": fmt.Sprintf("module quorum\ngo 1.%d\n", s.module.language())}
	var requirements []string
	for name, text := range s.vendored {
		if files[name] = text; filepath.Base(name) == "go.mod" {
			host := filepath.Base(filepath.Dir(name))
			requirements = append(requirements,
				fmt.Sprintf("require %s v0.0.0\nreplace %[1]s => ./vendored/%[1]s\n", host))
		}
	}
	sort.Strings(requirements)
	files["go.mod"] += strings.Join(requirements, "")
	for _, path := range s.outside {
		if requirements == nil && !isStandard(path) {
			sums, _ := os.ReadFile(filepath.Join(s.module.root, "go.sum"))
			files["go.sum"] = string(sums)
			files["go.mod"] += s.module.requirements()
			break
		}
	}
	return files
}

// requirements returns the body of go.mod, for a module in another folder.
func (m module) requirements() string {
	return folderReplacement.ReplaceAllStringFunc(headerLine.ReplaceAllString(m.text, ""), func(line string) string {
		replacement := folderReplacement.FindStringSubmatch(line)[2]
		return fmt.Sprintf("%s%q", strings.TrimSuffix(line, replacement), m.folderOf(replacement))
	})
}
