package builder

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
)

// A rewriter moves one file of a solution onto package sim. It copies the text, replaces some nodes, and keeps the
// original positions with line directives.
type rewriter struct {
	fset        *token.FileSet
	pkg         *pkg
	file        *file
	replacement replacer
	// makeRaft is nil in a program without a Raft.
	makeRaft types.Object
	// added has the paths of the replacements in use.
	added []string
	// inits has the new names of the file's init functions.
	inits []string
}

// anchors keep an import in use after all its uses have been replaced.
var anchors map[string]string = map[string]string{
	"context": "Background", "crypto/rand": "Int", "encoding/gob": "NewEncoder", "fmt": "Sprint", "io/ioutil": "ReadAll",
	"log": "Flags", "maps": "Clone[map[int]int]", "math/rand": "Int", "math/rand/v2": "Int", "net/http": "StatusText",
	"os": "Getpid", "reflect": "TypeOf", "runtime": "NumCPU", "runtime/pprof": "Lookup", "runtime/trace": "IsEnabled",
	"sync": "NewCond", "time": "Unix",
}

// at makes the compiler give the following text a position in the original file.
func (r *rewriter) at(position token.Pos) string {
	p := r.fset.PositionFor(position, false)
	return fmt.Sprintf("/*line :%d:%d*/", p.Line, p.Column)
}

func (r *rewriter) between(start, end token.Pos) string {
	file := r.fset.File(start)
	return string(r.file.text[file.Offset(start):file.Offset(end)])
}

// render returns a node's new text.
func (r *rewriter) render(node ast.Node) string {
	if text, isReplaced := r.replace(node); isReplaced {
		return text
	}
	return r.renderWithin(node, node.Pos())
}

// renderWithin returns a node's text from a position on, with its descendants replaced.
func (r *rewriter) renderWithin(node ast.Node, start token.Pos) string {
	var out strings.Builder
	ast.Inspect(node, func(child ast.Node) bool {
		if child == node || child == nil || child.Pos() < start && child.End() > start {
			return true
		} else if child.Pos() < start {
			return false
		}
		text, isReplaced := r.replace(child)
		if isReplaced {
			out.WriteString(r.between(start, child.Pos()) + text + r.at(child.End()))
			start = child.End()
		}
		return !isReplaced
	})
	return out.String() + r.between(start, node.End())
}

// placed is render for a node that moves, or that follows new text.
func (r *rewriter) placed(node ast.Node) string { return r.at(node.Pos()) + r.render(node) }

func (r *rewriter) replace(node ast.Node) (text string, isReplaced bool) {
	switch n := node.(type) {
	case *ast.ImportSpec:
		text = r.importSpec(n)
	case *ast.SelectorExpr:
		if qualifier, isName := n.X.(*ast.Ident); isName {
			if _, isPackage := r.pkg.info.Uses[qualifier].(*types.PkgName); isPackage {
				text = r.name(n.Sel)
			}
			if r.makeRaft != nil && r.pkg.info.Uses[n.Sel] == r.makeRaft {
				text = "_q.Observed(" + r.between(n.Pos(), n.End()) + ")"
			}
		}
		if methods := r.pkg.methodsOf(n, r.replacement); methods != nil {
			text = r.qualified(methods.Pkg(), methods.Name()) + "(" + r.placed(n.X) + ")." + n.Sel.Name
		}
	case *ast.Ident:
		text = r.name(n)
	case *ast.FuncDecl:
		text = r.function(n)
	case *ast.CallExpr:
		text = r.atomicCall(n)
	case *ast.UnaryExpr:
		text = r.receive(n)
	case *ast.SendStmt:
		text = "_q.To(" + r.render(n.Chan) + ").Send(" + r.placed(n.Value) + ")"
	case *ast.GoStmt:
		text = r.goStatement(n)
	case *ast.SelectStmt:
		text = r.selectStatement(n)
	case *ast.RangeStmt:
		text = r.rangeStatement(n)
	case *ast.ForStmt:
		text = r.loopEntry(n) + r.forStatement(n)
	case *ast.LabeledStmt:
		text = r.labelledStatement(n)
	case *ast.BranchStmt:
		text = r.jump(n)
	}
	if text == "" {
		text = r.watched(node)
	}
	return text, text != ""
}

func (r *rewriter) importSpec(spec *ast.ImportSpec) string {
	path, _ := strconv.Unquote(spec.Path.Value)
	if mapped, exists := r.pkg.imports[path]; exists {
		return r.between(spec.Pos(), spec.Path.Pos()) + strconv.Quote(mapped)
	}
	return ""
}

// name replaces close, and each name of the standard library that a package below std declares too.
func (r *rewriter) name(name *ast.Ident) string {
	object := r.pkg.info.Uses[name]
	if _, isBuiltin := object.(*types.Builtin); isBuiltin && name.Name == "close" {
		return "_q.Close"
	}
	if object == nil || object.Pkg() == nil || object.Parent() != object.Pkg().Scope() {
		return ""
	}
	other := r.replacement("quorum/std/" + object.Pkg().Path())
	isMITs := filepath.Base(r.pkg.folder) == "labgob" || filepath.Base(r.file.name) == "persister.go"
	if isMITs && object.Pkg().Path() == "sync" && name.Name == "Mutex" {
		other = r.replacement("quorum/mit/sync")
	}
	if other == nil || other.Scope().Lookup(name.Name) == nil {
		return ""
	}
	return r.qualified(other, name.Name)
}

// qualified returns a name in a package of the bridge, which the file then imports.
func (r *rewriter) qualified(other *types.Package, name string) string {
	if !contains(r.added, other.Path()) {
		r.added = append(r.added, other.Path())
	}
	return aliasOf(other.Path()) + "." + name
}

func aliasOf(path string) string { return "_" + strings.ReplaceAll(path, "/", "_") }

// function renames an init, so that each server can run it, and adds the hooks to DPrintf and to the Persister.
func (r *rewriter) function(f *ast.FuncDecl) string {
	if f.Body == nil {
		return ""
	}
	hook := ""
	signature, _ := r.pkg.info.Defs[f.Name].Type().(*types.Signature)
	switch parameters := signature.Params(); {
	case f.Name.Name == "init" && f.Recv == nil:
		r.inits = append(r.inits, fmt.Sprintf("_qinit%d", f.Pos()))
		return "func " + r.inits[len(r.inits)-1] + "() " + r.placed(f.Body)
	case receiverOf(f) == "Persister" && strings.HasPrefix(f.Name.Name, "Save"):
		if hook = "defer _q.DidSave();"; f.Name.Name != "SaveSnapshot" {
			hook = "_q.WillSave(); " + hook
		}
	case f.Name.Name == "DPrintf" && isPrintf(signature):
		format, arguments := parameters.At(parameters.Len()-2).Name(), parameters.At(parameters.Len()-1).Name()
		hook = "_q.BeginDPrintf(" + format + ", " + arguments + "); defer _q.EndDPrintf();"
	default:
		return ""
	}
	return r.withPrologue(f, f.Body, hook)
}

func isPrintf(signature *types.Signature) bool {
	parameters := signature.Params()
	if !signature.Variadic() || parameters.Len() < 2 {
		return false
	}
	format, arguments := parameters.At(parameters.Len()-2), parameters.At(parameters.Len()-1)
	element, isInterface := arguments.Type().(*types.Slice).Elem().Underlying().(*types.Interface)
	return format.Type().String() == "string" && isInterface && element.Empty() && isVariable(format.Name()) &&
		isVariable(arguments.Name())
}

func isVariable(name string) bool { return name != "" && name != "_" }

// withPrologue renders a node whose body begins with one more statement.
func (r *rewriter) withPrologue(node ast.Node, body *ast.BlockStmt, prologue string) string {
	// The brace is the only part of the node that is not rendered, so it can be found again.
	const mark string = "\x00"
	offset := r.fset.File(body.Lbrace).Offset(body.Lbrace)
	r.file.text[offset] = mark[0]
	text := r.renderWithin(node, node.Pos())
	r.file.text[offset] = '{'
	return strings.Replace(text, mark, "{ "+prologue+r.at(body.Lbrace+1), 1)
}

// rewrite returns the whole file, with its initialisers appended as functions.
func (r *rewriter) rewrite() string {
	tree := r.file.ast
	body := r.renderWithin(tree, tree.Name.End()) + "\n" + r.initialisers()
	header := fmt.Sprintf("//line %s:1:1\n%spackage %s; import _q \"quorum/sim\"", r.file.name, r.at(tree.Package), tree.Name)
	sort.Strings(r.added)
	for _, path := range r.added {
		header += fmt.Sprintf("; import %s %q", aliasOf(path), path)
	}
	body += "var _ = _q.Go\n"
	for _, spec := range tree.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		name := strings.TrimSuffix(path, "/v2")
		if name = name[strings.LastIndex(name, "/")+1:]; spec.Name != nil {
			name = spec.Name.Name
		}
		if anchor, exists := anchors[path]; exists && name != "_" {
			body += "var _ = " + strings.TrimPrefix(name+"."+anchor, "..") + "\n"
		}
	}
	return header + r.at(tree.Name.End()) + body
}
