// Package vectors runs the test vectors of sidestep, which it reads from testdata in the root of
// the module. That folder also has known_failures.txt, with a line "FILE: CASE" for each case that
// is expected to fail. A CASE that ends with * stands for all names with this prefix.
package vectors

import (
	"encoding/json"
	"fmt"
	"io/ioutil"
	"path/filepath"
	"strings"
	"testing"
)

// Object is a JSON object.
type Object = map[string]interface{}

// Check runs one case, given as JSON, and returns the first difference.
type Check func(data []byte) error

type vectorFile struct {
	SkipAtFirst   []string
	SkipByRelease []struct{ Releases, Flags []string }
	Cases         []json.RawMessage
}

func (f vectorFile) flagsOfRelease(t *testing.T, release string) []string {
	for _, skip := range f.SkipByRelease {
		if intersects(skip.Releases, []string{release}) {
			return skip.Flags
		}
	}
	t.Fatalf("the header of the file does not list Java %s", release)
	return nil
}

// Run makes a subtest of each case of a file. It skips the flags of the Java release that the client
// follows, those of the file's skipAtFirst, and skippedFlags. A known failure that passes, is skipped
// or does not exist fails the test, so the list cannot become stale.
func Run(t *testing.T, file string, check Check, release string, skippedFlags ...string) {
	var vectors vectorFile
	if err := json.Unmarshal(read(t, file), &vectors); err != nil {
		t.Fatal(err)
	}
	skippedFlags = append(skippedFlags, vectors.flagsOfRelease(t, release)...)
	skippedFlags = append(skippedFlags, vectors.SkipAtFirst...)
	known := knownFailures(t, file)
	used := map[string]bool{}
	for _, data := range vectors.Cases {
		var header struct {
			Name  string
			Flags []string
		}
		if err := json.Unmarshal(data, &header); err != nil {
			t.Fatal(err)
		}
		if intersects(header.Flags, skippedFlags) {
			continue
		}
		entry := entryFor(header.Name, known)
		used[entry] = true
		t.Run(header.Name, func(t *testing.T) {
			switch err := recovering(check, data); {
			case entry != "" && err == nil:
				t.Error("the case passes; remove it from known_failures.txt")
			case entry != "":
				t.Skip("known failure:", err)
			case err != nil:
				t.Errorf("%s: %s\n%v", file, header.Name, err)
			}
		})
	}
	for _, entry := range known {
		if !used[entry] {
			t.Errorf("no case %q has run; remove it from known_failures.txt", entry)
		}
	}
}

// entryFor returns the first known failure that matches the name of a case, or "".
func entryFor(name string, known []string) string {
	for _, entry := range known {
		prefix := strings.TrimSuffix(entry, "*")
		if name == entry || (prefix != entry && strings.HasPrefix(name, prefix)) {
			return entry
		}
	}
	return ""
}

// Compare looks only at the members that expected has. It compares their JSON, in which all types
// of numbers and lists are alike.
func Compare(expected, got Object) error {
	for name := range expected {
		want, _ := json.Marshal(expected[name])
		have, _ := json.Marshal(got[name])
		if string(want) != string(have) {
			return fmt.Errorf("expected %v, got %v", expected, got)
		}
	}
	return nil
}

// Expectation is that of a route or validation case.
type Expectation struct{ Expected, ExpectedInJava Object }

// Compare accepts both the specification's result and Java's.
func (e Expectation) Compare(got Object) error {
	if e.ExpectedInJava != nil && Compare(e.ExpectedInJava, got) == nil {
		return nil
	}
	return Compare(e.Expected, got)
}

func recovering(check Check, data []byte) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	return check(data)
}

func knownFailures(t *testing.T, file string) []string {
	var names []string
	for _, line := range strings.Split(string(read(t, "known_failures.txt")), "\n") {
		if name := strings.TrimPrefix(line, file+": "); name != line {
			names = append(names, strings.TrimSpace(name))
		}
	}
	return names
}

func read(t *testing.T, file string) []byte {
	data, err := ioutil.ReadFile(filepath.Join("..", "testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func intersects(left, right []string) bool {
	for _, a := range left {
		for _, b := range right {
			if a == b {
				return true
			}
		}
	}
	return false
}
